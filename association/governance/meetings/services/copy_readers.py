"""Notices to the correspondents who had a convocation in copy, when there is no original left to copy."""

from collections.abc import Iterable, Sequence
from typing import Literal

from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_meeting_email_context,
    get_message_key_prefix,
)
from association.governance.models import Meeting, Participant
from association.people.organisation_links import Role, get_contact_emails
from cms.mail.models import Message, State
from cms.mail.services import queue_email


def get_unwritten_members(recipients: Iterable[Recipient]) -> list[Participant]:
    """Return the members that have no representative to write to, so that nobody gets a copy."""
    return [row.participant for row in recipients if row.represented_member and not row.email]


def notify_copy_readers(
    meeting: Meeting,
    members: Iterable[Participant],
    event: Literal["moved", "cancelled", "removed"],
    *,
    occasion: str | int = "",
    changes: Sequence[dict] = (),
) -> None:
    """E-mail those who had the convocation of some members in copy, and are still their correspondents."""
    copies = Message.objects.filter(
        state__in=State.values, created_at__gte=meeting.created_at, kind="membership.copy"
    )
    for member in members:
        if member.seat_id or member.is_guest or member.organisation is None:
            continue
        addresses = get_contact_emails(member.organisation, [Role.CORRESPONDENT])
        told = copies.filter(
            key__startswith=f"copy:governance.convocation:{member.pk}:", address__in=addresses
        )
        for address in sorted(set(told.values_list("address", flat=True))):
            queue_email(
                kind="governance.copy_notice",
                to=address,
                template="association/governance/meetings/emails/copy_notice.html",
                context=get_meeting_email_context(meeting)
                | {"event": event, "changes": changes, "member": member.organisation},
                recipient=member.organisation,
                key=f"{get_message_key_prefix(meeting)}copy_notice:{member.pk}:{event}:{occasion}:{address}",
            )
