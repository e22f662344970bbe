"""Registration of the spreadsheet import formats for memberships, representatives and dues."""

from association.membership.dues.imports import DuesFormat
from association.membership.imports.workbook import WorkbookFormat
from association.membership.representatives.imports import RepresentativesFormat
from cms.imports.formats import register

register(WorkbookFormat())
register(RepresentativesFormat())
register(DuesFormat())
