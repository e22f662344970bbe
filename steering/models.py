"""The tables of the app, gathered for Django."""

from steering.agreements.models import Agreement
from steering.disclosures.models import Disclosure
from steering.papers import Paper
from steering.projects.models import Call, Participant, Partner, Phase, Project, Step
from steering.public import ProjectsPage
from steering.readings.models import Reading, ReadingRound
from steering.regularity.models import Routine, WatchItem

__all__ = [
    "Agreement", "Call", "Disclosure", "Paper", "Participant", "Partner", "Phase", "Project", "ProjectsPage",
    "Reading", "ReadingRound", "Routine", "Step", "WatchItem",
]  # fmt: skip
