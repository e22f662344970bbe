"""Registration of the spreadsheet import formats of the directories."""

from care.boards.imports import BoardsFormat
from care.care_services.imports import ServicesFormat
from care.trials.imports import TrialsFormat
from cms.imports.formats import register

register(BoardsFormat())
register(ServicesFormat())
register(TrialsFormat())
