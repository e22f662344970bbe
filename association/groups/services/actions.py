"""Services that add, change, finish and drop the action items of a group."""

from __future__ import annotations

from copy import copy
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
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import Person, User


@transaction.atomic
def add_action(
    *,
    group: WorkingGroup,
    text: str,
    owner: Person | None = None,
    due_on: date | None = None,
    kind: str = "",
    link: str = "",
    is_public: bool = False,
    meeting: GroupMeeting | None = None,
    user: User | None = None,
) -> Action:
    """Create an action item. If the meeting has published minutes, they are marked as outdated.

    Raises:
        BusinessRuleError: The group is not active or has too many actions, the owner is not a member today,
            the due date is past, or the meeting belongs to another group.
    """
    group = lock_active_group(group)
    _check_owner(group, owner)
    _check_due_date(due_on)
    if meeting is not None and meeting.group_id != group.pk:
        raise BusinessRuleError("Cette réunion appartient à un autre groupe.")
    check_row_limit(filter_last_year(group.actions.all()), "actions créées en un an")
    action = Action.objects.create(
        group=group,
        meeting=meeting,
        text=text.strip(),
        owner=owner,
        due_on=due_on,
        kind=kind,
        link=link,
        is_public=is_public,
    )
    _outdate_minutes(action)
    _log(action, "groups.add_action", user, _get_changes(Action(), action))
    return action


@transaction.atomic
def change_action(
    *,
    action: Action,
    text: str,
    owner: Person | None,
    due_on: date | None,
    kind: str,
    link: str,
    is_public: bool,
    done_on: date | None,
    user: User | None = None,
) -> Action:
    """Correct an action. Published minutes are marked as outdated if what they say of it changes.

    Args:
        done_on: The day on which it was done, or None to leave it open or to reopen it.

    Raises:
        BusinessRuleError: The group is not active, the action is dropped, the new owner is not a member
            today, the new due date of an open action is past, or `done_on` is in the future.
    """
    action = _lock_action(action)
    if owner != action.owner:
        _check_owner(action.group, owner)
    if done_on:
        check_not_future(done_on, "La date de fin")
    elif due_on != action.due_on:
        _check_due_date(due_on)
    before = copy(action)
    action.text = text.strip()
    action.owner = owner
    action.due_on = due_on
    action.kind = kind
    action.link = link
    action.is_public = is_public
    action.done_on = done_on
    action.save()
    changes = _get_changes(before, action)
    if changes.keys() & {"text", "owner", "due_on"}:
        _outdate_minutes(action)
    if changes:
        _log(action, "groups.change_action", user, changes)
    return action


@transaction.atomic
def hand_over_action(*, action: Action, owner: Person | None, user: User | None = None) -> None:
    """Give an action to another member or to nobody, even in a suspended group.

    Published minutes remain valid, because they say who took it on that day.

    Raises:
        BusinessRuleError: The new owner is not a member today.
    """
    _check_owner(lock_record(action.group), owner)
    before = copy(action)
    action.owner = owner
    action.save(update_fields=["owner", "updated_at"])
    _log(action, "groups.change_action", user, _get_changes(before, action))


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


def _lock_action(action: Action) -> Action:
    lock_active_group(action.group)
    locked_action = lock_record(action, Action.objects.select_related("group"))
    if locked_action.dropped_on:
        raise BusinessRuleError(f"Cette action est abandonnée depuis le {locked_action.dropped_on:%d/%m/%Y}.")
    return locked_action


def _check_owner(group: WorkingGroup, owner: Person | None) -> None:
    if owner and not is_group_member(group, owner):
        raise BusinessRuleError(f"{owner} n’est pas membre du groupe aujourd’hui.")


def _check_due_date(due_on: date | None) -> None:
    if due_on and due_on < today():
        raise BusinessRuleError("Cette échéance est déjà passée.")


def _get_logged_values(action: Action) -> dict[str, object]:
    return {
        "text": action.text,
        # The log of a group outlives the erasure of a person, so it holds no name.
        "owner": f"personne n° {action.owner_id}" if action.owner_id else None,
        "due_on": action.due_on,
        "deliverable": action.get_kind_display(),
        "link": action.link,
        "is_public": action.is_public,
        "done_on": action.done_on,
    }


def _get_changes(before: Action, after: Action) -> dict[str, list]:
    old = _get_logged_values(before)
    new = _get_logged_values(after)
    return {name: [old[name], new[name]] for name in new if old[name] != new[name]}


def _close_action(action: Action, date_field: str, audit_action: str, user: User | None) -> Action:
    locked_action = _lock_action(action)
    if locked_action.done_on:
        raise BusinessRuleError(f"Cette action est déjà terminée depuis le {locked_action.done_on:%d/%m/%Y}.")
    setattr(locked_action, date_field, today())
    locked_action.save(update_fields=[date_field, "updated_at"])
    _log(locked_action, audit_action, user, {date_field: [None, today()]})
    return locked_action


def _log(action: Action, name: str, user: User | None, changes: dict[str, list]) -> None:
    data = {"group": action.group_id, "action": action.pk, "person": action.owner_id}
    audit.record(action.group, name, user=user, data=data, changes=changes)
