"""E-mails about a meeting, with the convocation PDF, the calendar file and a personal link."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any, Self, cast

from django.db.models import QuerySet, prefetch_related_objects

from association.governance.meetings.convocation_letter import get_letter_wording
from association.governance.meetings.services.issued_convocations import make_convocation_attachment
from association.governance.meetings.services.meeting_state import is_over
from association.governance.meetings.services.participants import (
    can_represent,
    get_holders_and_deputies,
    get_representatives,
)
from association.governance.models import Answer, Meeting, Participant
from association.meetings.emails import get_calendar_event, get_email_context, get_organiser
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.organisation_links import send_copies
from cms.core import merged_records
from cms.core.french import format_list
from cms.links.tokens import RevocableLink
from cms.mail.calendar import ParticipationStatus
from cms.mail.invitations import Invitation
from cms.mail.models import Message, State
from cms.mail.services import queue_email

#: E-mails sent without a calendar file, because they change who attends or votes and not the meeting.
KINDS_WITHOUT_CALENDAR_FILE = (
    "deputy_released", "deputy_away", "proxy_refused", "proxy_taken_back", "new_link", "minutes",
    "text_changed", "documents_added",
)  # fmt: skip
#: E-mails that have the convocation attached as a PDF.
KINDS_WITH_PDF = ("convocation", "meeting_changed")
#: E-mails to a member's representative that its correspondents receive in copy.
COPIED_KINDS = (
    "convocation", "meeting_changed", "reminder", "cancelled", "documents_added", "minutes", "consultation",
    "consultation_result",
)  # fmt: skip
#: The `data` of a link that can vote. A reply to a convocation quotes its link, which therefore cannot.
CAN_VOTE = "vote"


@dataclass(frozen=True)
class Recipient:
    """A participant and the person e-mailed for it: its representative, else the first deputy."""

    participant: Participant
    person: Person | None
    #: The other members for which the person gets the same e-mail. See `merge_recipients()`.
    others: tuple[Participant, ...] = ()

    @property
    def participants(self) -> list[Participant]:
        return [self.participant, *self.others]

    @property
    def email(self) -> str | None:
        return self.person.preferred_email if self.person else None

    @property
    def represented_member(self) -> Organisation | None:
        """The member whose representative this is. A seat or an invitation is held in one's own name."""
        participant = self.participant
        if participant.seat_id or participant.is_guest:
            return None
        return participant.organisation


def merge_recipients(recipients: Iterable[Recipient]) -> list[Recipient]:
    """Return one recipient for each person who represents several members, a voting member first."""
    groups: dict[object, list[Recipient]] = {}
    for recipient in recipients:
        is_mergeable = recipient.person is not None and recipient.represented_member is not None
        groups.setdefault(recipient.person if is_mergeable else object(), []).append(recipient)
    merged = []
    for group in groups.values():
        first, *others = sorted(group, key=lambda recipient: not recipient.participant.has_vote)
        merged.append(replace(first, others=tuple(other.participant for other in others)))
    return merged


def get_meeting_recipients(meeting: Meeting, lines: Iterable[Participant] | None = None) -> list[Recipient]:
    """Return the recipient for each participant, in the same order, in a constant number of queries.

    Args:
        lines: The participants, saved or not. Defaults to the roll and the guests.
    """
    if lines is None:
        lines = meeting.participants.on_roll().with_names()
    lines = list(lines)
    result = [
        Recipient(participant, next(iter(representatives.everybody), None))
        for participant, representatives in zip(lines, get_holders_and_deputies(meeting, lines), strict=True)
    ]
    prefetch_related_objects([recipient.person for recipient in result if recipient.person], "emails")
    return result


def get_expected_deputies(meeting: Meeting) -> list[Recipient]:
    """Return the announced deputies who still hold that role, in a constant number of queries."""
    participants = list(
        meeting.participants.on_roll().with_names().with_answer().filter(answer=Answer.Kind.DEPUTY)
    )
    representatives = get_holders_and_deputies(meeting, participants)
    deputies = [
        Recipient(participant, deputy)
        for participant, people in zip(participants, representatives, strict=True)
        for deputy in people.deputies
        if deputy.pk == participant.answer_deputy
    ]
    prefetch_related_objects([recipient.person for recipient in deputies if recipient.person], "emails")
    return deputies


def get_expected_recipients(meeting: Meeting) -> list[Recipient]:
    """Return those who should have the meeting in their calendar: the roll, guests and announced deputies."""
    return [*get_meeting_recipients(meeting), *get_expected_deputies(meeting)]


class RepresentativeLink(RevocableLink[Participant]):
    """The base of the links sent to a representative, who may get one link for several members.

    Such a link lasts while they represent any of these members.
    """

    #: The IDs of the other participants that the link is sent for.
    other_ids: tuple[int, ...] = ()

    def get_data(self) -> object:
        return list(self.other_ids) or None

    def get_allowed_recipients(self) -> list[Person]:
        participants = [self.target, *self._get_other_targets()]
        return [person for participant in participants for person in get_representatives(participant)]

    def get_revocation_target_id(self) -> int:
        return self.target.meeting_id

    @classmethod
    def load_payload(cls, payload: list[Any]) -> Self | None:
        link = super().load_payload(payload)
        if link is None or not link.other_target_ids:
            return link
        for participant in (link.target, *link._get_other_targets()):
            if can_represent(participant, cast(Person, link.person)):
                link.target = participant
                return link
        return None

    @property
    def other_target_ids(self) -> list[int]:
        """The `other_ids` that a loaded link was sent with."""
        return self.data if isinstance(self.data, list) else []

    def _get_other_targets(self) -> list[Participant]:
        return list(self.get_queryset().filter(pk__in=self.other_target_ids))


class ConvocationLink(RepresentativeLink):
    """The personal link of a participant's representative, valid until the meeting's last day.

    It is revoked for a whole meeting: `ConvocationLink.revoke(meeting, people)`.
    """

    purpose = "governance.convocation"
    url_name = "governance_convocation"

    @classmethod
    def get_queryset(cls) -> QuerySet[Participant]:
        participants = Participant.objects.with_names().exclude(invited_at=None)
        return participants.select_related("meeting__body", "meeting__rule_set__body")

    def is_valid(self) -> bool:
        return not is_over(self.target.meeting)

    @property
    def can_vote(self) -> bool:
        return self.data == CAN_VOTE


class MinutesLink(RepresentativeLink):
    """The personal link with which a member's representative downloads the minutes of a meeting."""

    purpose = "governance.minutes"
    url_name = "governance_minutes"
    max_age = timedelta(days=366)

    @classmethod
    def get_queryset(cls) -> QuerySet[Participant]:
        return ConvocationLink.get_queryset().filter(is_guest=False)


def load_participant_and_person(
    participant_id: int, person_id: int, kind: str
) -> tuple[Participant, Person] | None:
    """Load a participant and a person, or return None if an e-mail of this kind is no longer for them."""
    participant = ConvocationLink.get_target(participant_id)
    person = merged_records.get_record_or_successor(Person.objects.not_erased(), person_id)
    if participant is None or person is None or not can_represent(participant, person):
        return None
    return None if kind != "minutes" and is_over(participant.meeting) else (participant, person)


def make_email_sender(
    meeting: Meeting, kind: str, *, occasion: str | int, **context: object
) -> Callable[[Recipient], None]:
    """Return a function that queues an e-mail of this kind for a recipient, who must have an address.

    The attachments and the shared context are built only once. With `withdrawn=True` in the context, the
    e-mail removes the meeting from the calendar.
    """
    make_invitation = None
    if context.get("withdrawn"):
        make_invitation = _make_invitation_builder(meeting, withdrawn=True)
    elif not meeting.is_consultation and kind not in KINDS_WITHOUT_CALENDAR_FILE:
        make_invitation = _make_invitation_builder(meeting)
    attachments = []
    if kind in KINDS_WITH_PDF:
        attachments.append(make_convocation_attachment(meeting))
    if kind == "convocation":
        context["letter"] = get_letter_wording(meeting)
    if kind == "consultation":
        context["texts"] = [resolution.text for resolution in meeting.items.get().resolutions.all()]
    common = get_meeting_email_context(meeting) | context
    template = f"association/governance/meetings/emails/{kind}.html"
    link_class = MinutesLink if kind == "minutes" else ConvocationLink

    def write_to(recipient: Recipient) -> None:
        person = cast(Person, recipient.person)
        link = link_class(recipient.participant, person)
        link.other_ids = tuple(other.pk for other in recipient.others)
        participant_ids = "+".join(str(participant.pk) for participant in recipient.participants)
        is_tracked = kind in (*KINDS_WITH_PDF, "new_link", "consultation")
        personal = {"person": person, "participant": recipient.participant}
        several_members = (
            format_list([str(member) for member in recipient.participants]) if recipient.others else ""
        )
        message = queue_email(
            kind=f"governance.{kind}",
            to=cast(str, recipient.email),
            template=template,
            context=common | personal | {"link": link.url, "several_members": several_members},
            recipient=person,
            related_record=recipient.participant if is_tracked else None,
            attachments=attachments,
            invitation=make_invitation(recipient) if make_invitation else None,
            key=f"{get_message_key_prefix(meeting)}{kind}:{participant_ids}:{person.pk}:{occasion}",
        )
        if kind not in COPIED_KINDS or not recipient.represented_member:
            return
        for member in recipient.participants:
            # The link of the minutes only opens their PDF. The other one answers and gives a proxy.
            copied_link = MinutesLink(member, person).url if kind == "minutes" else ""
            send_copies(
                message,
                organisation=cast(Organisation, member.organisation),
                template=template,
                context=common | personal | {"participant": member, "link": copied_link},
                addressee=person.formal_name,
                attachments=attachments,
                key=f"governance.{kind}:{member.pk}:{occasion}",
            )

    return write_to


def _make_invitation_builder(
    meeting: Meeting, *, withdrawn: bool = False
) -> Callable[[Recipient], Invitation]:
    """Return a function that gives the meeting request of a recipient without running a query."""
    event = get_calendar_event(meeting, withdrawn=withdrawn)
    organiser = get_organiser(meeting)
    answers = Answer.objects.valid().filter(participant__meeting=meeting).order_by("pk")
    latest_answers = {answer.participant_id: answer for answer in answers}

    def make_invitation(recipient: Recipient) -> Invitation:
        answer = latest_answers.get(recipient.participant.pk)
        return Invitation(
            event=event,
            organiser=organiser,
            attendee_name=str(recipient.person),
            status=get_participation_status(answer, cast(Person, recipient.person)),
            record=recipient.participant,
            sets_reply_to=False,  # The link of the e-mail can give a proxy.
        )

    return make_invitation


def get_participation_status(answer: Answer | None, person: Person) -> ParticipationStatus:
    """Return what a member's answer means for the calendar of its representative or deputy."""
    if answer is None:
        return ParticipationStatus.NEEDS_ACTION
    is_expected_deputy = answer.kind == Answer.Kind.DEPUTY and answer.deputy_id == person.pk
    if is_expected_deputy or answer.kind in (Answer.Kind.PRESENT, Answer.Kind.REMOTE):
        return ParticipationStatus.ACCEPTED
    return ParticipationStatus.DECLINED


def get_meeting_messages(meeting: Meeting) -> QuerySet[Message]:
    """Return the outbox messages about a meeting, latest first, with their bodies deferred."""
    # The filters on state and date use the outbox's index; the key alone would scan every e-mail ever sent.
    messages = Message.objects.filter(
        state__in=State.values,
        created_at__gte=meeting.created_at,
        key__startswith=get_message_key_prefix(meeting),
    )
    if meeting.state in Meeting.State.ended():  # Sending the minutes also updates the meeting.
        messages = messages.filter(created_at__lte=meeting.updated_at + timedelta(days=1))
    return messages.defer("text", "html").order_by("-created_at", "-pk")


def get_latest_invitations(meeting: Meeting) -> dict[str, Message]:
    """Map each address to the last meeting request or cancellation that it was sent for a meeting."""
    messages = get_meeting_messages(meeting).exclude(invitation_key="")
    return {message.address: message for message in messages.order_by("pk")}


def get_withdrawals(meeting: Meeting) -> dict[str, Message]:
    """Map each address from whose calendar the meeting is now removed to the e-mail that removed it."""
    return {
        address: message
        for address, message in get_latest_invitations(meeting).items()
        if message.invitation["method"] == "CANCEL"
    }


def get_message_key_prefix(meeting: Meeting) -> str:
    """Return the prefix shared by the outbox keys of all the e-mails about a meeting."""
    return f"governance:{meeting.pk}:"


def notify_participant(
    participant: Participant, kind: str, occasion: str | int, **context: object
) -> Person | None:
    """E-mail one participant about an answer or a proxy, and return the person e-mailed, if any."""
    (recipient,) = get_meeting_recipients(participant.meeting, [participant])
    _notify(recipient, kind, occasion, **context)
    return recipient.person if recipient.email else None


def notify_deputy(answer: Answer, kind: str, deputy: Person) -> None:
    """E-mail a deputy that they are expected at the meeting, or no longer are."""
    expected = {recipient.email for recipient in get_expected_recipients(answer.participant.meeting)}
    recipient = Recipient(answer.participant, deputy)
    _notify(recipient, kind, answer.pk, withdrawn=recipient.email not in expected)


def _notify(recipient: Recipient, kind: str, occasion: str | int, **context: object) -> None:
    if recipient.email:
        make_email_sender(recipient.participant.meeting, kind, occasion=occasion, **context)(recipient)


def get_meeting_email_context(meeting: Meeting) -> dict[str, object]:
    """Return the template variables shared by all the e-mails about a meeting."""
    return get_email_context(meeting) | {"body": meeting.body, "items": list(meeting.items.all())}


def get_rate_limit_start(participant: Participant) -> datetime:
    """Return the time from which the answers and proxies of a participant count towards their limits.

    The count starts again when staff replace the links of those who represent the participant.
    """
    revocations = ConvocationLink.get_revocations(participant.meeting_id)
    times = [datetime(1970, 1, 1, tzinfo=UTC)]
    if revocations.exists():
        people = get_holders_and_deputies(participant.meeting, [participant])[0].everybody
        theirs = revocations.filter(recipient_id__in=[person.pk for person in people])
        times += theirs.values_list("revoked_at", flat=True)
    return max(times)
