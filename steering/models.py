"""The models of the steering subpackages, imported here so that Django finds them."""

from steering.acknowledgements.models import Acknowledgement, AcknowledgementRound
from steering.agreements.models import Agreement
from steering.attachments import Attachment
from steering.editorial_calendar.models import PublicationSchedule, WatchItem
from steering.projects.models import Call, Partner, Phase, Project, Step
from steering.public import FundersPage, ProjectsPage

__all__ = [
    "Agreement", "Call", "Attachment", "Partner", "Phase", "Project",
    "ProjectsPage", "Acknowledgement", "AcknowledgementRound", "PublicationSchedule", "Step", "WatchItem",
    "FundersPage",
]  # fmt: skip
