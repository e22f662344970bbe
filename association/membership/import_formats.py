"""Registration of the import format of the members' workbook."""

from association.membership.imports.workbook import WorkbookFormat
from cms.imports.formats import register

register(WorkbookFormat())
