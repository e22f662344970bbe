"""Re-exports of the observatory's models, each defined in the subpackage of its topic."""

from observatory.activity.models import Alert, Bulletin, ExcludedPeriod
from observatory.audits.models import PracticeAudit, PracticeMeasure
from observatory.configuration import ObservatorySettings
from observatory.forwarding.models import Forwarding
from observatory.indicators.models import Definition, Indicator, IndicatorValue, OpenTrialCount, Target
from observatory.lessons.models import Lesson
from observatory.public import ObservatoryPage
from observatory.reports.models import (
    Annex,
    Chapter,
    Edition,
    EditionDelivery,
    FinanceLine,
    Highlight,
    Report,
)
from observatory.sentinels.models import Answer, Cycle, Difficulty, Sentinel
from observatory.submissions.models import Collection, Submission
from observatory.uploads.models import Extract, FortnightTotal, MeetingCount

__all__ = [
    "Alert", "Annex", "Answer", "Bulletin", "Chapter", "Collection", "Cycle", "Definition",
    "Difficulty", "Edition", "ExcludedPeriod", "Extract", "FinanceLine", "Forwarding", "Highlight",
    "Indicator",
    "IndicatorValue", "Lesson", "MeetingCount", "ObservatoryPage", "ObservatorySettings", "PracticeAudit",
    "PracticeMeasure", "Report", "Submission", "FortnightTotal", "EditionDelivery",
    "OpenTrialCount", "Sentinel", "Target",
]  # fmt: skip
