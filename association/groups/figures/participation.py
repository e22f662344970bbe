"""Attendance statistics of group meetings, by person, organisation, group and year.

Only held meetings count. The figures come from the Invitee rows, which store the role and the organisation on
the day of the meeting, so people who have since left still appear.
"""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from typing import TYPE_CHECKING

from django.db.models import Case, Count, F, FloatField, IntegerField, Max, Min, Q, QuerySet, Value, When
from django.db.models.functions import Cast, Concat, NullIf
from django.utils import timezone

from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from cms.core.dated import today

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: Maps each level of detail of the report to the columns that its rows are grouped by.
COLUMNS_BY_DETAIL_LEVEL = {
    "detail": ("person", "organisation", "group", "year"),
    "person": ("person",),
    "organisation": ("organisation",),
    "group": ("group",),
    "year": ("year",),
}

NAME_COLUMNS = {
    "person": "person_name",
    "organisation": "organisation_name",
    "group": "group_name",
    "year": "year",
}

_PRESENT_VALUES = [presence.value for presence in Invitee.Presence.present()]

_SORTED_BY = {
    "person": ("sorted_by", "person_pk"),
    "organisation": ("organisation_name", "organisation_pk"),
    "group": ("group_name", "group_pk"),
    "year": ("year",),
}


def get_end_of_day(day: date) -> datetime:
    """Return midnight at the start of the next day, in the current time zone."""
    return timezone.make_aware(datetime.combine(day + timedelta(days=1), time()))


def get_meeting_years() -> list[int]:
    """Return the years from the first held meeting to the last, latest first."""
    held = GroupMeeting.objects.filter(state=GroupMeeting.State.HELD)
    first, last = held.aggregate(first=Min("starts_at"), last=Max("starts_at")).values()
    if first is None:
        return []
    return list(range(timezone.localtime(last).year, timezone.localtime(first).year - 1, -1))


def get_past_invitees(
    *,
    on: date | None = None,
    year: int | None = None,
    group: WorkingGroup | None = None,
    organisation: Organisation | None = None,
) -> QuerySet[Invitee]:
    """Return the invitees of the meetings held up to and including a day.

    Args:
        organisation: Keep the invitees of this organisation and of its sites.
    """
    rows = Invitee.objects.filter(
        meeting__state=GroupMeeting.State.HELD, meeting__starts_at__lt=get_end_of_day(on or today())
    )
    if year:
        rows = rows.filter(meeting__starts_at__year=year)
    if group:
        rows = rows.filter(meeting__group=group)
    if organisation:
        rows = rows.filter(Q(organisation=organisation) | Q(organisation__parent=organisation))
    return rows


def get_participation_rows(rows: QuerySet[Invitee], level: str = "detail") -> QuerySet:
    """Aggregate invitees into the rows of the attendance report.

    Args:
        level: A key of COLUMNS_BY_DETAIL_LEVEL.

    Returns:
        Dictionaries with the grouping columns, the numbers of meetings `invited`, `answered`, `on_site`,
        `remote`, `excused` and `absent`, and `rate`. The rate is the attendances over the meetings with a
        recorded presence, from 0 to 1, or None if there are none.
    """
    columns = COLUMNS_BY_DETAIL_LEVEL[level]
    names = {
        "person": {
            "person_pk": F("person"),
            "person_name": Concat("person__last_name", Value(" "), "person__first_name"),
            "sorted_by": F("person__search_text"),
        },
        "organisation": {
            "organisation_pk": F("organisation"),
            "organisation_name": F("organisation__display_name"),
        },
        "group": {"group_pk": F("meeting__group"), "group_name": F("meeting__group__name")},
        "year": {"year": _build_year_expression()} if "year" in columns else {},
    }
    keys = {name: value for column in columns for name, value in names[column].items()}
    present = Count("pk", filter=Q(presence__in=_PRESENT_VALUES))
    noted = Count("pk", filter=~Q(presence=""))
    return (
        rows.order_by()
        .values(**keys)
        .annotate(
            invited=Count("pk", filter=Q(invited_at__isnull=False)),
            answered=Count("pk", filter=~Q(answer="")),
            on_site=Count("pk", filter=Q(presence=Invitee.Presence.ON_SITE)),
            remote=Count("pk", filter=Q(presence=Invitee.Presence.REMOTE)),
            excused=Count("pk", filter=Q(presence=Invitee.Presence.EXCUSED)),
            absent=Count("pk", filter=Q(presence=Invitee.Presence.ABSENT)),
            rate=Cast(present, FloatField()) / NullIf(Cast(noted, FloatField()), Value(0.0)),
        )
        .order_by(*(name for column in columns for name in _SORTED_BY[column]))
    )


def _build_year_expression() -> Case:
    """Return an SQL expression for the year of each meeting, in local time.

    It compares with the start of each year, because extracting the year makes SQLite call a function per row.
    """
    bounds = [
        When(meeting__starts_at__gte=get_end_of_day(date(year - 1, 12, 31)), then=Value(year))
        for year in get_meeting_years()
    ]
    return Case(*bounds, default=Value(None), output_field=IntegerField())
