"""The models of the directories, re-exported from the subpackages that define them."""

from care.boards.models import BoardCode, BoardSession, FormerValue, TumorBoard, YearlyReview
from care.boards.public.pages import BoardsPage
from care.care_services.models import CareService, ContactLink, CrisisDirectory
from care.care_services.public.pages import HelpPage
from care.coverage.models import RegionalNeed
from care.entries.models.changes import Change, ValidationBatch
from care.entries.models.contacts import CentreAttachment, DirectoryContact
from care.entries.models.entries import DirectorySettings, Entry, EntryConfirmation
from care.entries.models.error_reports import ErrorReport
from care.facilities.models import AssociatedSite, DccDeployment, DeclaredActivity
from care.facilities.pages import FacilitiesPage
from care.trials.models import Trial, TrialSite

__all__ = [
    "AssociatedSite",
    "BoardCode",
    "BoardSession",
    "BoardsPage",
    "CareService",
    "CentreAttachment",
    "Change",
    "CrisisDirectory",
    "DccDeployment",
    "DeclaredActivity",
    "DirectorySettings",
    "Entry",
    "EntryConfirmation",
    "ErrorReport",
    "FacilitiesPage",
    "FormerValue",
    "HelpPage",
    "DirectoryContact",
    "ContactLink",
    "RegionalNeed",
    "Trial",
    "TrialSite",
    "TumorBoard",
    "ValidationBatch",
    "YearlyReview",
]
