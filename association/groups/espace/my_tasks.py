"""A person's tasks in their groups: invitations to answer and action items to finish."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.utils import timezone

from association.groups.models import Action, GroupMeeting, Invitee, WorkingGroup
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services.meetings import is_action_allowed

if TYPE_CHECKING:
    from association.people.models import Person


def can_answer(meeting: GroupMeeting, invitee: Invitee | None) -> bool:
    """Return whether there is an invitation whose answer can still be given or changed."""
    return invitee is not None and is_action_allowed(meeting, GroupMeetingAction.ANSWER)


def filter_upcoming_meetings(
    meetings: QuerySet[GroupMeeting], at: datetime | None = None
) -> QuerySet[GroupMeeting]:
    """Keep the convened meetings that have not ended, soonest first."""
    at = at or timezone.now()
    return meetings.filter(state=GroupMeeting.State.CONVENED, ends_at__gte=at).order_by("starts_at", "pk")


def get_upcoming_invitations(person: Person, at: datetime | None = None) -> QuerySet[Invitee]:
    """Return a person's valid invitations to convened meetings that have not started."""
    at = at or timezone.now()
    invitations = Invitee.objects.still_valid().filter(
        person=person,
        meeting__state=GroupMeeting.State.CONVENED,
        meeting__starts_at__gt=at,
    )
    invitations = invitations.select_related("meeting__group").defer("meeting__agenda", "meeting__summary")
    return invitations.order_by("meeting__starts_at", "pk")


def get_open_actions() -> QuerySet[Action]:
    """Return the action items that are neither done nor dropped."""
    return Action.objects.filter(done_on=None, dropped_on=None)


def get_assigned_actions(person: Person, groups: Iterable[WorkingGroup | int]) -> QuerySet[Action]:
    """Return a person's open action items in these groups."""
    return get_open_actions().filter(owner=person, group__in=groups).select_related("group")
