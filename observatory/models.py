"""The tables of the observatory; each is written in the folder of its subject."""

from observatory.activity.models import Alert, Bulletin, ExcludedPeriod
from observatory.configuration import ObservatorySettings
from observatory.deposits.models import BoardAlias, Extract, MeetingCount, RefusedFile, SeenTotal
from observatory.forwarding.models import Forwarding
from observatory.lessons.models import Lesson
from observatory.public import ObservatoryPage
from observatory.sentinels.models import Answer, Cycle, Difficulty, Sentinel

__all__ = [
    "Alert",
    "Answer",
    "BoardAlias",
    "Bulletin",
    "Cycle",
    "Difficulty",
    "ExcludedPeriod",
    "Extract",
    "Forwarding",
    "Lesson",
    "MeetingCount",
    "ObservatoryPage",
    "ObservatorySettings",
    "RefusedFile",
    "SeenTotal",
    "Sentinel",
]
