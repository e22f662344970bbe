"""The services that keep the invitations to future meetings in step with the members of a group."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.services import recipients
from association.groups.services.meeting_emails import get_withdrawal_email, send_emails
from association.meetings.emails import NotificationResult
from association.meetings.schedule import Slot
from cms.core import audit

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def sync_invitations(*, group: WorkingGroup, user: User | None = None) -> None:
    """Update the invitees of each convened future meeting of a group. Call it after changing a role."""
    meetings = group.meetings.awaited().select_for_update(of=("self",))
    for meeting in meetings.order_by("starts_at", "pk"):
        sync_meeting_invitations(meeting=meeting, user=user)


def sync_meeting_invitations(
    *, meeting: GroupMeeting, former_slot: Slot | None = None, user: User | None = None
) -> NotificationResult:
    """Invite those who are members on the day of a convened meeting, and uninvite those who no longer are.

    Guests stay, because they were invited personally. The caller must have locked the meeting.

    Args:
        former_slot: The date that the meeting had, if it has just moved.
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
    withdrawals = withdraw_invitations(meeting=meeting, invitees=leavers, former_slot=former_slot, user=user)
    return withdrawals + _invite(meeting, newcomers, user)


def withdraw_invitations(
    *,
    meeting: GroupMeeting,
    invitees: list[Invitee],
    former_slot: Slot | None = None,
    user: User | None = None,
) -> NotificationResult:
    """Delete invitees of a locked meeting and, if they await it, cancel it in their calendars.

    A mailbox keeps the meeting while anybody who uses it is invited.
    """
    result = _send_withdrawals(meeting, invitees, former_slot)
    for invitee in invitees:
        _log(meeting, "groups.withdraw_invitation", invitee, user)
        invitee.delete()
    return result


def _send_withdrawals(
    meeting: GroupMeeting, invitees: list[Invitee], former_slot: Slot | None = None
) -> NotificationResult:
    if not (invitees and meeting.is_awaited):
        return NotificationResult(meeting)
    remaining = recipients.get_invited(meeting).exclude(pk__in=[row.pk for row in invitees])
    kept_addresses = {row.person.preferred_email for row in remaining} - {None}
    to_notify = [row for row in invitees if get_withdrawal_email(row.person) not in kept_addresses]
    return send_emails(
        meeting, to_notify, "invitation_withdrawn", occasion=None, withdrawn=True, former_slot=former_slot
    )


@transaction.atomic
def update_organisations(*, invitees: QuerySet[Invitee]) -> None:
    """Make those of the invitations whose meeting is to come name the organisation of that day."""
    pending = invitees.filter(meeting__state__in=(GroupMeeting.State.DRAFT, GroupMeeting.State.CONVENED))
    for invitee in pending.filter(meeting__starts_at__gt=timezone.now()).select_related("meeting", "person"):
        invitee.organisation = recipients.build_invitee(invitee.meeting, invitee.person).organisation
        invitee.save(update_fields=["organisation"])


@contextmanager
def announce_restoration(invitees: QuerySet[Invitee]) -> Iterator[None]:
    """Update the calendars of those of the invitees that the block, which is an undo, adds or deletes."""
    awaited = invitees.filter(meeting__in=GroupMeeting.objects.awaited())
    awaited = awaited.select_related("meeting__group", "person")
    before = {row.pk: row for row in awaited.all()}
    yield
    for row in awaited.all():
        if before.pop(row.pk, None) is None:
            send_emails(row.meeting, [row], "convocation", occasion=None)
    for row in before.values():
        _send_withdrawals(row.meeting, [row])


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
