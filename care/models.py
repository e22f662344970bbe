"""The tables of the directories; each is written in the folder of its subject."""

from care.boards.models import BoardCode, BoardSession, TumorBoard, YearlyReview
from care.boards.public.pages import BoardsPage
from care.entries.models.changes import Change, ValidationBatch
from care.entries.models.entries import DirectorySettings, Entry, EntryConfirmation
from care.entries.models.error_reports import ErrorReport
from care.entries.models.keepers import CentreAttachment, Keeper
from care.facilities.models import AssociatedSite, DeclaredActivity
from care.facilities.pages import FacilitiesPage

__all__ = [
    "AssociatedSite",
    "BoardCode",
    "BoardSession",
    "BoardsPage",
    "CentreAttachment",
    "Change",
    "DeclaredActivity",
    "DirectorySettings",
    "Entry",
    "EntryConfirmation",
    "ErrorReport",
    "FacilitiesPage",
    "Keeper",
    "TumorBoard",
    "ValidationBatch",
    "YearlyReview",
]
