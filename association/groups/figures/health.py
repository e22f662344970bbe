"""The health warnings of working groups, computed in a constant number of queries."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Count, F, Min, Q, QuerySet, Window
from django.db.models.functions import RowNumber
from django.utils import timezone

from association.groups.figures.composition import get_member_roles
from association.groups.figures.missing_disciplines import get_missing_disciplines
from association.groups.figures.participation import get_end_of_day
from association.groups.models import Action, GroupMeeting, GroupRole, Invitee, StatusPeriod, WorkingGroup
from association.groups.rules.health import (
    SILENT_MEETING_COUNT,
    GroupHealthData,
    HealthWarning,
    get_health_warnings,
)
from cms.core.dated import today

#: A member who was present or excused is not silent.
_PRESENT_OR_EXCUSED = [
    *(presence.value for presence in Invitee.Presence.present()),
    Invitee.Presence.EXCUSED.value,
]


@dataclass(frozen=True)
class GroupHealth:
    """A group with its last meeting and its health warnings on a day."""

    group: WorkingGroup
    last_meeting_at: datetime | None
    reasons: list[HealthWarning]

    @property
    def kinds(self):
        return {reason.kind for reason in self.reasons}


def get_group_health(
    groups: QuerySet[WorkingGroup] | None = None, on: date | None = None
) -> list[GroupHealth]:
    """Return the health of each of these groups (all by default) that exists on a day, in the same order."""
    on = on or today()
    groups = WorkingGroup.objects.all() if groups is None else groups
    existing_groups = list(groups.running(on).with_status(on).with_member_count(on))
    meetings = _get_last_meetings(existing_groups, on)
    data_by_group = {
        group.pk: GroupHealthData(is_suspended=group.status == StatusPeriod.Status.SUSPENDED, started_on=None)
        for group in existing_groups
    }
    _fill_start_dates(data_by_group)
    _fill_leads(data_by_group)
    _fill_silent_members(data_by_group, groups, meetings, on)
    _fill_overdue_counts(data_by_group, on)
    for pk, sentences in get_missing_disciplines(existing_groups, on).items():
        data_by_group[pk].missing_disciplines = sentences
    rows = []
    for group in existing_groups:
        latest = max((starts_at for _, starts_at in meetings.get(group.pk, ())), default=None)
        data_by_group[group.pk].last_meeting_on = timezone.localtime(latest).date() if latest else None
        rows.append(GroupHealth(group, latest, get_health_warnings(data_by_group[group.pk], on)))
    return rows


def _get_last_meetings(groups: Sequence[WorkingGroup], on: date) -> dict[int, list[tuple[int, datetime]]]:
    """Return, by group id, the (id, start) of its latest held meetings."""
    latest_first = Window(RowNumber(), partition_by=F("group"), order_by=F("starts_at").desc())
    held = (
        GroupMeeting.objects.filter(
            state=GroupMeeting.State.HELD, starts_at__lt=get_end_of_day(on), group__in=groups
        )
        .annotate(rank=latest_first)
        .filter(rank__lte=SILENT_MEETING_COUNT)
        .order_by()
    )
    by_group = {}
    for group, pk, starts_at in held.values_list("group", "pk", "starts_at"):
        by_group.setdefault(group, []).append((pk, starts_at))
    return by_group


def _fill_start_dates(data_by_group: Mapping[int, GroupHealthData]) -> None:
    started = StatusPeriod.objects.filter(group__in=data_by_group).order_by().values("group")
    for group, day in started.annotate(first=Min("start_on")).values_list("group", "first"):
        data_by_group[group].started_on = day


def _fill_leads(data_by_group: Mapping[int, GroupHealthData]) -> None:
    """Add the past, current and future lead roles. A future one may follow one that ends."""
    roles = GroupRole.objects.filter(group__in=data_by_group, role=GroupRole.Role.LEAD)
    for group, start, end in roles.order_by().values_list("group", "start_on", "end_on"):
        data_by_group[group].leads.append((start, end))


def _fill_silent_members(
    data_by_group: Mapping[int, GroupHealthData],
    groups: QuerySet[WorkingGroup],
    meetings: Mapping[int, list[tuple[int, datetime]]],
    on: date,
) -> None:
    """Add the members invited to all the latest meetings who never attended, were excused or answered."""
    meeting_ids = [pk for rows in meetings.values() if len(rows) == SILENT_MEETING_COUNT for pk, _ in rows]
    unresponsive = (
        Invitee.objects.filter(meeting__in=meeting_ids, invited_at__isnull=False)
        .order_by()
        .values("meeting__group", "person")
        .annotate(
            times=Count("pk"), signs=Count("pk", filter=Q(presence__in=_PRESENT_OR_EXCUSED) | ~Q(answer=""))
        )
        .filter(times=SILENT_MEETING_COUNT, signs=0)
    )
    silent_pairs = set(unresponsive.values_list("meeting__group", "person"))
    members = get_member_roles(groups, on).filter(person__in={person for _, person in silent_pairs})
    named = members.order_by("person__search_text", "person").values_list(
        "group", "person", "person__first_name", "person__last_name"
    )
    for group, person, first_name, last_name in dict.fromkeys(named):
        if (group, person) in silent_pairs:
            data_by_group[group].silent_members.append(f"{first_name} {last_name}".strip())


def _fill_overdue_counts(data_by_group: Mapping[int, GroupHealthData], on: date) -> None:
    """Count the actions that were past their due date, and neither done nor dropped, on that day."""
    not_done = Q(done_on__isnull=True) | Q(done_on__gt=on)
    not_dropped = Q(dropped_on__isnull=True) | Q(dropped_on__gt=on)
    late = Action.objects.filter(not_done, not_dropped, group__in=data_by_group, due_on__lt=on).order_by()
    for group, number in late.values("group").annotate(number=Count("pk")).values_list("group", "number"):
        data_by_group[group].overdue_action_count = number
