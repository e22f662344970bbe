"""Services that add, finish and drop the action items of a group."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.groups.models import Action, GroupMeeting, WorkingGroup
from association.groups.services.active_groups import (
    check_row_limit,
    filter_last_year,
    is_group_member,
    lock_active_group,
)
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import Person, User


@transaction.atomic
def add_action(
    *,
    group: WorkingGroup,
    text: str,
    owner: Person,
    due_on: date,
    meeting: GroupMeeting | None = None,
    user: User | None = None,
) -> Action:
    """Create an action item. If the meeting has published minutes, they are marked as outdated.

    Raises:
        BusinessRuleError: The group is not active or has too many actions, the owner is not a member today,
            the due date is past, or the meeting belongs to another group.
    """
    group = lock_active_group(group)
    if not is_group_member(group, owner):
        raise BusinessRuleError(f"{owner} n’est pas membre du groupe aujourd’hui.")
    if due_on < today():
        raise BusinessRuleError("Cette échéance est déjà passée.")
    if meeting is not None and meeting.group_id != group.pk:
        raise BusinessRuleError("Cette réunion appartient à un autre groupe.")
    check_row_limit(filter_last_year(group.actions.all()), "actions créées en un an")
    action = Action.objects.create(
        group=group, meeting=meeting, text=text.strip(), owner=owner, due_on=due_on
    )
    _outdate_minutes(action)
    changes: dict[str, list] = {"text": [None, action.text], "due_on": [None, due_on]}
    _log(action, "groups.add_action", user, changes)
    return action


@transaction.atomic
def finish_action(*, action: Action, user: User | None = None) -> Action:
    """Mark an action as done today. Published minutes that mention it remain valid.

    Raises:
        BusinessRuleError: The action is already done or dropped, or the group is not active.
    """
    return _close_action(action, "done_on", "groups.finish_action", user)


@transaction.atomic
def drop_action(*, action: Action, user: User | None = None) -> Action:
    """Mark an action as dropped today. Published minutes that mention it are marked as outdated.

    Raises:
        BusinessRuleError: The action is already done or dropped, or the group is not active.
    """
    action = _close_action(action, "dropped_on", "groups.drop_action", user)
    _outdate_minutes(action)
    return action


def _outdate_minutes(action: Action) -> None:
    published = GroupMeeting.objects.filter(actions=action, minutes_version__gt=0)
    published.filter(has_uploaded_minutes=False).update(has_outdated_minutes=True)


def _close_action(action: Action, date_field: str, audit_action: str, user: User | None) -> Action:
    lock_active_group(action.group)
    locked_action = Action.objects.select_for_update(of=("self",)).select_related("group").get(pk=action.pk)
    if locked_action.done_on:
        raise BusinessRuleError(f"Cette action est déjà terminée depuis le {locked_action.done_on:%d/%m/%Y}.")
    if locked_action.dropped_on:
        raise BusinessRuleError(f"Cette action est abandonnée depuis le {locked_action.dropped_on:%d/%m/%Y}.")
    setattr(locked_action, date_field, today())
    locked_action.save(update_fields=[date_field, "updated_at"])
    _log(locked_action, audit_action, user, {date_field: [None, today()]})
    return locked_action


def _log(action: Action, name: str, user: User | None, changes: dict[str, list]) -> None:
    data = {"group": action.group_id, "action": action.pk, "person": action.owner_id}
    audit.record(action.group, name, user=user, data=data, changes=changes)
