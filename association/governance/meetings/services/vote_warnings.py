"""Security notifications sent to a member's representatives when somebody else uses or changes its vote.

Staff can briefly make anybody a representative, mark anybody as departed, and merge records. The notification
therefore goes wherever the convocation went, not only to the current representative.
"""

from collections import defaultdict
from collections.abc import Iterable
from functools import reduce
from hashlib import sha256
from operator import or_
from typing import cast

from django.db.models import Q

from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.services.meeting_emails import (
    get_meeting_email_context,
    get_meeting_messages,
    get_message_key_prefix,
)
from association.governance.meetings.services.participants import get_holders_and_deputies
from association.governance.models import Meeting, Participant, Proxy
from association.people.models import Person
from association.people.models.interests import hash_declarant_email
from association.people.services.departures import get_email_before_departure
from cms.core import merged_records
from cms.core.french import format_list
from cms.mail.services import queue_email

EMPTY_EVENT_CONTEXT = dict.fromkeys(
    (
        "given",
        "reworded",
        "ends",
        "sits",
        "delegate",
        "withdraws_from",
        "changed_member",
        "renamed",
        "called",
        "receipt",
    )
)
#: Events that reveal the debates. A former representative is only told that the vote was used.
CONFIDENTIAL_EVENTS = {"withdraws_from", "called", "receipt"}
#: The kinds of e-mail that contain a link for answering the convocation.
KINDS_WITH_ANSWER_LINK = (
    "convocation",
    "reminder",
    "documents_added",
    "meeting_changed",
    "new_link",
    "deputy_expected",
    "consultation",
)


def hash_participant_name(participant: Participant) -> str:
    """Return a short hash of the current display name of a participant."""
    return sha256(format_participant(participant).encode()).hexdigest()[:16]


def notify_of_renamed_holders(meeting: Meeting) -> None:
    """Notify, once, each giver whose proxy holder has been renamed or replaced since the proxy was given."""
    participants = meeting.participants.with_names().in_bulk()
    for proxy in Proxy.objects.filter(holder__meeting=meeting, ended_at=None).exclude(holder_name_hash=""):
        holder = participants[proxy.holder_id]
        if (current_hash := hash_participant_name(holder)) != proxy.holder_name_hash:
            occasion = f"renamed{proxy.pk}:{current_hash}"
            notify_vote_activity(
                participants[proxy.giver_id], None, occasion, renamed=format_participant(holder)
            )


def notify_vote_activity(
    participant: Participant,
    by: Person | None,
    occasion: str,
    *,
    is_receipt: bool = False,
    others: Iterable[Participant] = (),
    **what: object,
) -> None:
    """Notify the people convened for a participant that somebody else used or changed its vote.

    Args:
        by: The person who acted, or who was already notified; None for staff. Nothing is sent to their
            current address.
        occasion: Identifies the event, so that each address gets one e-mail about it.
        is_receipt: Whether to write to the person who acted as well.
        others: Other members that announce the same delegate. Each address is told of its own members.
        what: One of these: the proxy that is `given`, is `reworded` or `ends`; the name of the person who
            `sits`; the agenda item that the participant `withdraws_from`; the participant whose right to vote
            changed (`changed_member`); the new name of a `renamed` proxy holder; the roll-call answer
            (`called`), as {resolution, member, answer, corrected}; the `receipt` of a written vote, as
            {member, at, via, is_change, texts}; the `delegate` who is announced.
    """
    insider_ids = _get_insider_ids(participant) if what.keys() & CONFIDENTIAL_EVENTS else None
    skipped_id = by.pk if by and not is_receipt else None
    people_by_email: dict[str, Person] = {}
    members_by_email = defaultdict(list)
    for member in (participant, *others):
        for email, person in _get_emails_to_notify(member, but=skipped_id).items():
            people_by_email[email] = person
            members_by_email[email].append(member)
    for email, person in people_by_email.items():
        members = members_by_email[email]
        named = format_list(sorted(map(str, members))) if members[1:] else members[0]
        email_hash = hash_declarant_email(email)[:16]
        # After a record was taken back from somebody, a former address may be theirs, so it gets no names.
        is_former = email != _get_current_email(person)
        is_doubtful = person.links_revoked_at and is_former
        is_outside = insider_ids is not None and (is_former or person.pk not in insider_ids)
        if is_doubtful or is_outside:
            template = "association/governance/meetings/emails/vote_used.html"
        else:
            template = "association/governance/meetings/emails/acted_for_you.html"
        context = get_meeting_email_context(participant.meeting) | EMPTY_EVENT_CONTEXT | what
        key_prefix = get_message_key_prefix(participant.meeting)
        queue_email(
            kind="governance.acted_for_you",
            to=email,
            template=template,
            context=context
            | {"participant": named, "by": by, "is_own_action": person == by and not is_former},
            recipient=person,
            key=f"{key_prefix}acted_for_you:{participant.pk}:{email_hash}:{occasion}",
        )


def _get_insider_ids(participant: Participant) -> set[int | None]:
    """Return the IDs of the people who may represent a participant, or are attending for it now."""
    representatives = get_holders_and_deputies(participant.meeting, [participant])[0].everybody
    return {
        *(person.pk for person in representatives),
        *participant.presences.filter(left_at=None).values_list("person", flat=True),
    }


def _get_emails_to_notify(participant: Participant, but: int | None) -> dict[str, Person]:
    """Map each e-mail address to notify to its person.

    The people are the participant's holder and all who were convened or attended for it. Each is notified at
    their current address and at those where they were convened.

    Args:
        but: The ID of a person whose current address is left out.
    """
    convened = _get_convocation_emails(participant)
    holder = get_holders_and_deputies(participant.meeting, [participant])[0].holder
    attendee_ids = participant.presences.values_list("person", flat=True)
    people_by_email: dict[str, Person] = {}
    person_ids = {*convened, *attendee_ids, participant.person_id, holder.pk if holder else None}
    for person_id in filter(None, person_ids):
        if person := merged_records.get_record_or_successor(Person.objects.not_erased(), person_id):
            current_email = _get_current_email(person)
            skipped = current_email if person.pk == but else None
            people_by_email |= dict.fromkeys(
                filter(None, {current_email, *convened[person_id]} - {skipped}), person
            )
    return people_by_email


def _get_current_email(person: Person) -> str | None:
    return person.preferred_email or get_email_before_departure(person)


def _get_convocation_emails(participant: Participant) -> defaultdict[int | None, set[str]]:
    """Map person IDs to the addresses they were convened at, for a participant and those merged into it."""
    prefix = get_message_key_prefix(participant.meeting)
    is_merged = bool(participant.organisation and merged_records.get_merged_pks(participant.organisation))
    key_filters = [Q(key__startswith=f"{prefix}{kind}:") for kind in KINDS_WITH_ANSWER_LINK]
    sent = get_meeting_messages(participant.meeting).filter(reduce(or_, key_filters))
    if not is_merged:
        sent = sent.filter(key__regex=f"[:+]{participant.pk}[:+]")
    existing_ids = (
        set(participant.meeting.participants.values_list("pk", flat=True)) if is_merged else {participant.pk}
    )
    emails = defaultdict(set)
    for key, person, address in sent.values_list("key", "recipient_id", "address"):
        original_ids = cast(str, key).removeprefix(prefix).split(":")[1].split("+")
        for original_id in map(int, original_ids):
            current_id: int | None = original_id
            if is_merged and original_id not in existing_ids:
                current_id = merged_records.get_successor_pk(Participant, original_id)
            if current_id == participant.pk:
                emails[person].add(address)
    return emails
