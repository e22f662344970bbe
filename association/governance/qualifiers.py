"""The qualifiers of the conditions on the governing bodies."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Q, QuerySet

from association.governance.models import Answer, Body, Mandate, Meeting
from association.involvements.asking import Asking
from association.involvements.qualifiers import Case, Cases, DateRange, Records
from cms.core.dated import today
from cms.core.french import french_date

VIEW_MEETINGS = "governance.view_meeting"

#: Its rows have the aliases `has_sat`, `was_present` and `was_represented`.
ATTENDANCE = Cases(
    "attendance",
    "Émargement",
    {
        "present": Case("Présence", Q(has_sat=True)),
        "represented": Case(
            "Pouvoir donné ou remplacement",
            Q(has_sat=False) & (Q(was_present=True) | Q(was_represented=True)),
        ),
        "absent": Case("Absence", Q(was_present=False, was_represented=False)),
    },
    default=("present",),
)
#: Its rows come from `with_answer()`.
ANSWER = Cases(
    "answer",
    "Réponse",
    {
        "yes": Case("Vient", Q(answer__in=(Answer.Kind.PRESENT, Answer.Kind.REMOTE))),
        "replaced": Case("Se fait remplacer", Q(answer__in=(Answer.Kind.DEPUTY, Answer.Kind.DELEGATE))),
        "proxy": Case("Donne pouvoir", Q(answer=Answer.Kind.PROXY)),
        "no": Case("Ne vient pas", Q(answer=Answer.Kind.ABSENT)),
        "none": Case("Sans réponse", Q(answer="")),
    },
)


def build_body_qualifier(path: str, offered: Q | None = None, label: str = "Instance") -> Records:
    return Records("body", label, path, lambda asking: Body.objects.all(), offered or Q())


def build_meeting_qualifier(path: str, offered: Q, label: str = "Séance") -> Records:
    return Records("meeting", label, path, _get_meetings, offered, _name_meeting)


def _get_meetings(asking: Asking) -> QuerySet[Meeting]:
    """Return the meetings, latest first. Whoever only reads the mandates knows those that were held."""
    meetings = Meeting.objects.select_related("body").order_by("-starts_at", "-pk")
    if asking.user.has_perm(VIEW_MEETINGS):
        return meetings
    return meetings.filter(state__in=Meeting.State.held(), is_consultation=False)


def _name_meeting(meeting: Meeting) -> str:
    """Name a meeting as a record does, without its title. Two of one day differ by their hour."""
    return f"{meeting.body}, {french_date(meeting.starts_at, 'j F Y à H:i')}"


@dataclass(frozen=True)
class TermEndRange(DateRange):
    """The last day of a mandate, whose exclusive end is at `path`.

    A term that lasts until an election has only a year, any day of which may be its last. Once that year
    is over, it is the present one.
    """

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        first_day, last_day = self.parse(values)
        has_date = Q(end_on__isnull=False) & ~Q(end_reason=Mandate.EndReason.MOVED)
        has_year = Q(end_on=None, renewal_year__isnull=False)
        if first_day:
            has_date &= Q((f"{self.path}__gt", first_day))
        if first_day and first_day.year > today().year:
            has_year &= Q(renewal_year__gte=first_day.year)
        if last_day:
            has_date &= Q((f"{self.path}__lte", last_day + timedelta(days=1)))
            has_year &= Q(renewal_year__lte=last_day.year)
        if last_day and last_day < today():
            return rows.filter(has_date)
        return rows.filter(has_date | has_year)
