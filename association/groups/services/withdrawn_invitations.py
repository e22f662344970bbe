"""The service that withdraws the invitations of people who leave a group before a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.services.meeting_emails import send_emails
from association.meetings.emails import NotificationResult
from cms.core import audit

if TYPE_CHECKING:
    from association.people.models import User


State = GroupMeeting.State


@transaction.atomic
def withdraw_invitations(*, group: WorkingGroup, user: User | None = None) -> list[NotificationResult]:
    """Withdraw the invitations to future meetings of people who are no longer members, and notify them.

    Guests keep theirs, because they were invited personally. Call this after changing the dates of a role or
    of a meeting.

    Returns:
        One NotificationResult per withdrawn invitation.
    """
    upcoming = Invitee.objects.filter(
        meeting__group=group,
        meeting__state__in=(State.DRAFT, State.CONVENED),
        meeting__starts_at__gt=timezone.now(),
        invited_at__isnull=False,
    ).exclude(role=GroupRole.Role.GUEST)
    lapsed = upcoming.exclude(pk__in=Invitee.objects.still_valid().filter(meeting__group=group).values("pk"))
    rows = lapsed.select_related("meeting__group", "person").prefetch_related("person__emails")
    return [_withdraw(row, user) for row in rows.order_by("meeting__starts_at", "pk")]


def _withdraw(invitee: Invitee, user: User | None) -> NotificationResult:
    result = NotificationResult(invitee.meeting)
    if invitee.meeting.state == State.CONVENED:
        result = send_emails(
            invitee.meeting, [invitee], "invitation_withdrawn", occasion="once", withdrawn=True
        )
    data = {"group": invitee.meeting.group_id, "invitee": invitee.pk, "person": invitee.person_id}
    audit.record(invitee.meeting, "groups.withdraw_invitation", user=user, data=data)
    invitee.delete()
    return result
