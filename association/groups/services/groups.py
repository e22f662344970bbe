"""Services that create, suspend, resume and close a working group."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db import IntegrityError, transaction
from django.db.models import QuerySet

from association.groups.models import GroupMeeting, StatusPeriod, WorkingGroup
from association.groups.rules.periods import (
    Period,
    StatusAction,
    StatusChangeProblem,
    get_last_status,
    plan_status_change,
)
from association.groups.services import meetings
from association.groups.services.invitations import sync_invitations
from association.groups.services.roles import roles
from association.records.changes import apply_changes
from cms.core import audit
from cms.core.dated import has_ended
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.slugs import make_unique_slug

if TYPE_CHECKING:
    from association.meetings.emails import NotificationResult
    from association.people.models import User


AUDIT_ACTIONS = {
    StatusAction.SUSPEND: "groups.suspend",
    StatusAction.RESUME: "groups.resume",
    StatusAction.CLOSE: "groups.close",
}
STATUS_LABELS = {"active": "actif", "suspended": "suspendu", None: "clos"}


@transaction.atomic
def start_group(
    *, group: WorkingGroup, on: date, decision: str = "", user: User | None = None
) -> StatusPeriod:
    """Create the first period of a new group, which makes it active from a day.

    Raises:
        BusinessRuleError: The group already has periods. Use `resume()` instead.
    """
    group = lock_record(group)
    if group.periods.exists():
        raise BusinessRuleError(f"« {group} » a déjà commencé : rouvrez-le.")
    period = StatusPeriod.objects.create(group=group, start_on=on, decision=decision)
    changes: dict[str, list] = {"start_on": [None, on]}
    if decision:
        changes["decision"] = [None, decision]
    audit.record(group, "groups.create", user=user, data={"period": period.pk}, changes=changes)
    return period


@transaction.atomic
def create_group(
    *,
    name: str,
    kind: str,
    start_on: date,
    decision: str = "",
    user: User | None = None,
    **fields: object,
) -> WorkingGroup:
    """Create a group that is active from `start_on`.

    Args:
        **fields: Other fields of WorkingGroup. By default, the slug is derived from the name.

    Raises:
        BusinessRuleError: Another group has this name, or a concurrent request took the name or the slug.
    """
    if WorkingGroup.objects.filter(name__iexact=name).exists():
        raise BusinessRuleError(f"Un groupe s’appelle déjà « {name} ».")
    fields.setdefault("slug", make_unique_slug(WorkingGroup, name))
    try:
        with transaction.atomic():
            group = WorkingGroup.objects.create(name=name, kind=kind, **fields)
    except IntegrityError as error:
        raise BusinessRuleError(
            f"Un groupe ayant le même nom ou la même adresse que « {name} » vient d’être créé : consultez "
            "la liste."
        ) from error
    start_group(group=group, on=start_on, decision=decision, user=user)
    return group


@transaction.atomic
def correct_start_date(*, group: WorkingGroup, start_on: date, user: User | None = None) -> None:
    """Change the first day of a group, typically to enter roles and meetings older than its record.

    Raises:
        BusinessRuleError: A role, a meeting or a change of status would precede that day.
    """
    group = lock_record(group)
    first = group.periods.earliest("start_on")
    if (
        has_ended(first, start_on)
        or group.roles.filter(start_on__lt=start_on).exists()
        or group.meetings.filter(starts_at__date__lt=start_on).exists()
    ):
        raise BusinessRuleError(
            "Le groupe a un rôle, une réunion ou un changement de statut avant cette date."
        )
    changes = apply_changes(first, {"start_on": start_on})
    first.save()
    audit.record(group, "groups.correct_history", user=user, changes=changes)


@dataclass(frozen=True)
class StoppedGroup:
    """A group that was just suspended or closed, and who was notified of each cancelled meeting."""

    group: WorkingGroup
    cancellations: list[NotificationResult]


@transaction.atomic
def suspend(
    *,
    group: WorkingGroup,
    on: date,
    decision: str = "",
    reason: str = "",
    cancel_meetings: bool = False,
    user: User | None = None,
) -> StoppedGroup:
    """Suspend an active group from a day. Its roles continue, but it cannot convene meetings.

    Args:
        cancel_meetings: Cancel the meetings convened for that day or later.

    Raises:
        BusinessRuleError: The status cannot change on that day.
    """
    notifications = _cancel_meetings(group, on, "suspendu", user) if cancel_meetings else []
    group = _change_status(group, StatusAction.SUSPEND, on, decision, reason, user)
    return StoppedGroup(group, notifications)


def resume(
    *, group: WorkingGroup, on: date, decision: str = "", reason: str = "", user: User | None = None
) -> WorkingGroup:
    """Make a suspended or closed group active again from a day.

    The roles that ended when the group was closed are not restored.
    """
    return _change_status(group, StatusAction.RESUME, on, decision, reason, user)


@transaction.atomic
def close(
    *, group: WorkingGroup, on: date, decision: str = "", reason: str = "", user: User | None = None
) -> StoppedGroup:
    """Close a group, end its current roles and cancel the meetings convened for that day or later.

    Args:
        on: The first day on which the group is closed.

    Raises:
        BusinessRuleError: The status cannot change on that day, or a role starts on that day or later.
    """
    notifications = _cancel_meetings(group, on, "clos", user)
    group = _change_status(group, StatusAction.CLOSE, on, decision, reason, user)
    return StoppedGroup(group, notifications)


@transaction.atomic
def _change_status(
    group: WorkingGroup, action: StatusAction, on: date, decision: str, reason: str, user: User | None
) -> WorkingGroup:
    group = lock_record(group)
    periods = list(group.periods.all())
    history = [period.as_period for period in periods]
    change = plan_status_change(history, action, on)
    if isinstance(change, StatusChangeProblem):
        raise BusinessRuleError(describe_status_problem(change, history, group))
    data: dict[str, object] = {}
    if action == StatusAction.CLOSE:
        data["roles"] = _end_roles(group, on, user)
    if change.ends:
        current = next(period for period in periods if period.end_on is None)
        current.end_on = on
        if change.begins is None:
            # Closing creates no period, so its decision and reason are stored on the last one.
            closing_decision = f"Clôture : {decision}" if decision else ""
            current.reason = _join_lines(current.reason, closing_decision, reason)
        current.save()
    if change.begins:
        new_period = StatusPeriod.objects.create(
            group=group, status=change.begins, start_on=on, decision=decision, reason=reason
        )
        data["period"] = new_period.pk
    statuses = (get_last_status(history), change.begins)
    labels = [StatusPeriod.Status(status).label if status else None for status in statuses]
    changes: dict[str, list] = {"status": labels, "on": [None, on]}
    changes |= {name: ["", text] for name, text in (("decision", decision), ("reason", reason)) if text}
    audit.record(group, AUDIT_ACTIONS[action], user=user, data=data, changes=changes)
    return group


def describe_status_problem(
    problem: StatusChangeProblem, history: Sequence[Period], group: WorkingGroup
) -> str:
    """Return the French message that explains why the status of a group cannot be changed."""
    status = get_last_status(history)
    if problem == StatusChangeProblem.NOT_FROM_HERE:
        closed_on = max((period.end_on for period in history if period.end_on), default=None)
        since = f" depuis le {closed_on:%d/%m/%Y}" if status is None and closed_on else ""
        return f"« {group} » est {STATUS_LABELS[status]}{since}."
    if status is None:
        last = max(period.end_on for period in history if period.end_on)
        return f"« {group} » est clos le {last:%d/%m/%Y} : choisissez ce jour ou plus tard."
    last = max(period.start_on for period in history)
    return (
        f"« {group} » est {STATUS_LABELS[status]} depuis le {last:%d/%m/%Y} : choisissez une date "
        "postérieure."
    )


def get_meetings_convened_from(group: WorkingGroup, on: date) -> QuerySet[GroupMeeting]:
    """Return the future meetings that a group has convened for a day or later."""
    return group.meetings.awaited().filter(starts_at__date__gte=on).order_by("starts_at")


def _cancel_meetings(
    group: WorkingGroup, on: date, status_label: str, user: User | None
) -> list[NotificationResult]:
    reason = f"Le groupe est {status_label} à partir du {on:%d/%m/%Y}."
    upcoming = get_meetings_convened_from(lock_record(group), on)
    return [meetings.cancel(meeting=meeting, reason=reason, user=user) for meeting in upcoming]


def _end_roles(group: WorkingGroup, on: date, user: User | None) -> list[int]:
    """End the current roles of a group that is being closed, and return their ids.

    Raises:
        BusinessRuleError: A role starts on that day or later. It was promised, so staff must review it first.
    """
    rows = group.roles.select_related("person")
    running = [row for row in rows if not has_ended(row, on)]
    if future_role := next((row for row in running if row.start_on >= on), None):
        raise BusinessRuleError(
            f"{future_role.person} est {future_role.get_role_display().lower()} à partir du "
            f"{future_role.start_on:%d/%m/%Y} : corrigez d’abord ce rôle."
        )
    for row in running:
        roles.end_locked(row, on, user)
    sync_invitations(group=group, user=user)
    return [row.pk for row in running]


def _join_lines(*texts: str) -> str:
    return "\n".join(text for text in texts if text)
