"""The services that keep the invitations to future meetings in step with the members of a group."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.services import recipients
from association.groups.services.meeting_emails import get_withdrawal_email, send_emails
from association.meetings.emails import NotificationResult
from cms.core import audit

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def sync_invitations(*, group: WorkingGroup, user: User | None = None) -> None:
    """Update the invitees of each convened future meeting of a group. Call it after changing a role."""
    meetings = group.meetings.awaited().select_for_update(of=("self",))
    for meeting in meetings.order_by("starts_at", "pk"):
        sync_meeting_invitations(meeting=meeting, user=user)


def sync_meeting_invitations(*, meeting: GroupMeeting, user: User | None = None) -> NotificationResult:
    """Invite those who are members on the day of a convened meeting, and uninvite those who no longer are.

    Guests stay, because they were invited personally. The caller must have locked the meeting.
    """
    members = {row.person_id: row for row in recipients.build_member_invitees(meeting)}
    listed = {row.person_id: row for row in meeting.invitees.select_related("person")}
    leavers = []
    for person_id, invitee in listed.items():
        member = members.get(person_id)
        if member and member.role != invitee.role:
            invitee.role = member.role
            invitee.save(update_fields=["role"])
        elif not member and invitee.role != GroupRole.Role.GUEST:
            leavers.append(invitee)
    newcomers = [member for person_id, member in members.items() if person_id not in listed]
    withdrawals = withdraw_invitations(meeting=meeting, invitees=leavers, user=user)
    return withdrawals + _invite(meeting, newcomers, user)


def withdraw_invitations(
    *, meeting: GroupMeeting, invitees: list[Invitee], user: User | None = None
) -> NotificationResult:
    """Delete invitees of a locked meeting and, if they await it, cancel it in their calendars.

    A mailbox keeps the meeting while anybody who uses it is invited.
    """
    result = NotificationResult(meeting)
    if invitees and meeting.is_awaited:
        remaining = recipients.get_invited(meeting).exclude(pk__in=[row.pk for row in invitees])
        kept_addresses = {row.person.preferred_email for row in remaining} - {None}
        to_notify = [row for row in invitees if get_withdrawal_email(row.person) not in kept_addresses]
        result = send_emails(meeting, to_notify, "invitation_withdrawn", occasion="once", withdrawn=True)
    for invitee in invitees:
        _log(meeting, "groups.withdraw_invitation", invitee, user)
        invitee.delete()
    return result


def _invite(meeting: GroupMeeting, newcomers: list[Invitee], user: User | None) -> NotificationResult:
    if not newcomers:
        return NotificationResult(meeting)
    for invitee in newcomers:
        invitee.invited_at = timezone.now()
        invitee.save()
        _log(meeting, "groups.invite", invitee, user)
    return send_emails(meeting, newcomers, "convocation", occasion="first")


def _log(meeting: GroupMeeting, action: str, invitee: Invitee, user: User | None) -> None:
    data = {"group": meeting.group_id, "invitee": invitee.pk, "person": invitee.person_id}
    audit.record(meeting, action, user=user, data=data)
