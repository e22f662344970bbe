"""The removal of a meeting from the calendars of those who are no longer expected at it.

The outbox says who was sent the meeting. The roll, which proves who was convened, is not changed.
"""

from dataclasses import replace

from association.governance.meetings.services.meeting_emails import (
    get_expected_recipients,
    get_latest_invitations,
    get_message_key_prefix,
)
from association.governance.models import Meeting
from association.meetings.emails import (
    get_calendar_event,
    get_email_context,
    get_organiser,
    get_outdated_context,
)
from association.meetings.schedule import Slot
from association.people.models import Person
from cms.core.merged_records import get_record_or_successor
from cms.mail.invitations import Invitation
from cms.mail.models import Message
from cms.mail.services import queue_email


def withdraw_invitations(meeting: Meeting, *, former: Slot | None = None) -> None:
    """Send a calendar cancellation, once, to each mailbox that has the meeting and should no longer.

    A mailbox keeps the meeting while anybody who uses it is expected. The caller must have locked the
    meeting.

    Args:
        former: The date that the meeting had, if it has just moved.
    """
    if meeting.state != Meeting.State.CONVENED or meeting.is_past_end_time:
        return
    expected = get_expected_recipients(meeting)
    addresses = {recipient.email for recipient in expected}
    people = {recipient.person for recipient in expected}
    for address, message in get_latest_invitations(meeting).items():
        if address in addresses or message.invitation["method"] == "CANCEL":
            continue
        person = get_record_or_successor(Person.objects.not_erased(), message.recipient_id or 0)
        if person is None or person.departure_reason == Person.DepartureReason.DIED:
            continue
        if person.departed_on or person not in people:
            send_cancellation(meeting, person, message, former)


def get_open_invitations(meeting: Meeting, person: Person) -> list[Message]:
    """Return the e-mails by which a person has a coming meeting in a calendar that nobody else needs."""
    if meeting.state != Meeting.State.CONVENED or meeting.is_past_end_time:
        return []
    others = {recipient.email for recipient in get_expected_recipients(meeting) if recipient.person != person}
    return [
        message
        for address, message in get_latest_invitations(meeting).items()
        if message.recipient_id == person.pk
        and message.invitation["method"] != "CANCEL"
        and address not in others
    ]


def send_cancellation(meeting: Meeting, person: Person, request: Message, former: Slot | None = None) -> None:
    """Take back the invitation that an e-mail carried. The notice names the date that its reader knows."""
    heard = get_outdated_context(meeting, request.address, default=former)
    # The place and the video link may have changed since the person left.
    event = replace(get_calendar_event(meeting, withdrawn=True), place="", url="", description="")
    queue_email(
        kind="governance.invitation_withdrawn",
        to=request.address,
        template="association/governance/meetings/emails/invitation_withdrawn.html",
        context=get_email_context(meeting) | {"person": person, "heard": heard},
        recipient=person,
        invitation=Invitation(event=event, organiser=get_organiser(meeting), attendee_name=str(person)),
        key=f"{get_message_key_prefix(meeting)}invitation_withdrawn:{request.pk}",
    )
