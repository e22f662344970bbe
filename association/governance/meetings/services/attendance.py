"""Services that record arrivals and departures. Two secretaries can safely record the same one."""

from __future__ import annotations

from datetime import datetime, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING, TypedDict

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import officers, proxies
from association.governance.meetings.services.delegates import clean_delegate, get_delegate_answers
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.participants import (
    can_represent,
    check_seat_unchanged,
    check_single_seat,
    get_attendee_presences,
    get_other_members,
)
from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.meetings.services.voting_links import send_voting_links
from association.governance.models import (
    Answer,
    Delegate,
    Elector,
    Meeting,
    Officer,
    Participant,
    Presence,
    Proxy,
)
from cms.core.errors import BusinessRuleError
from cms.core.french import elide

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.people.models import Person, User

#: The arrivals of one attendee that are this close were recorded by the same check-in.
SAME_CHECK_IN_WINDOW = timedelta(seconds=5)


@transaction.atomic
def check_in(
    *,
    participant: Participant,
    attendee: Person | Delegate | None,
    remote: bool = False,
    user: User | None = None,
) -> list[Presence]:
    """Check somebody in for a participant, and for the other members that expect them.

    A member that gave a proxy, announced somebody else or is already present is left as it is.

    Returns:
        The presences, that of `participant` first.

    Raises:
        BusinessRuleError: As for `record_arrival()`.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    if current := participant.presences.filter(left_at=None).first():
        return [current]
    if not isinstance(attendee, Delegate):
        presence = record_arrival(participant=participant, person=attendee, remote=remote, user=user)
        others = _get_members_expecting(participant, presence.person) if presence.person else []
        arrivals = [
            record_arrival(participant=other, person=presence.person, remote=remote, user=user)
            for other in _keep_unrepresented(meeting, others)
        ]
        return [presence, *arrivals]
    presence = record_arrival(participant=participant, delegate=attendee, remote=remote, user=user)
    answers = get_delegate_answers(meeting).filter(participant__person=participant.person_id or 0)
    others = [answer.participant for answer in answers if attendee.is_named(answer.delegate_name)]
    arrivals = [
        record_arrival(participant=other, delegate=attendee, remote=remote, user=user)
        for other in _keep_unrepresented(meeting, others)
    ]
    return [presence, *arrivals]


@transaction.atomic
def check_in_oneself(
    *, participant: Participant, attendee: Person | Delegate | None, remote: bool, user: User | None = None
) -> bool:
    """Check in somebody who has typed the room's code, and return False if the member was already present.

    They always get their voting link by e-mail, which also tells them if somebody else has used their link.

    Raises:
        BusinessRuleError: As for `record_arrival()`.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    if participant.presences.filter(left_at=None).exists():
        return False
    send_voting_links(meeting, check_in(participant=participant, attendee=attendee, remote=remote, user=user))
    return True


def get_open_presences(meeting: Meeting) -> QuerySet[Presence]:
    """Return the presences of those who are attending now, with their participant and their person."""
    presences = Presence.objects.filter(participant__meeting=meeting, left_at=None)
    return presences.select_related("participant", "person").order_by("pk")


def _get_members_expecting(participant: Participant, person: Person) -> list[Participant]:
    others = get_other_members(participant, person)
    return [
        other
        for other in others
        if other.answer not in (Answer.Kind.DEPUTY, Answer.Kind.DELEGATE) or other.answer_deputy == person.pk
    ]


def _keep_unrepresented(meeting: Meeting, members: list[Participant]) -> list[Participant]:
    """Keep the members for which nobody is present or holds a proxy."""
    rows = meeting.participants.filter(pk__in=[member.pk for member in members])
    return list(rows.with_presence().with_proxy().filter(is_present=False, has_given_proxy=False))


@transaction.atomic
def record_arrival(
    *,
    participant: Participant,
    person: Person | None = None,
    delegate: Delegate | None = None,
    remote: bool = False,
    user: User | None = None,
) -> Presence:
    """Check a participant in and return its Presence, or the existing one if it is already checked in.

    The proxy it gave ends. If somebody other than the holder attends, the holder is notified once. At an
    assembly, the attendee gets their voting link. In a smaller body, that waits for an electronic vote.

    Args:
        person: Who attends for the participant. Defaults to the holder.
        delegate: Who attends instead of a person on file.

    Raises:
        BusinessRuleError: It is too early (MAX_EARLY_OPENING), the meeting is over or cancelled, the person
            may not represent this member or already counts for another seat, or the statutes do not allow
            remote attendance or delegates.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    now = timezone.now()
    if now < meeting.check_in_opens_at:
        raise BusinessRuleError("L’émargement commence trois heures avant la séance.")
    participant = meeting.participants.with_names().get(pk=participant.pk)
    if current := participant.presences.filter(left_at=None).first():
        return current
    if remote and not meeting.rule_set.remote_attendance:
        raise BusinessRuleError("Les statuts n’autorisent pas la participation à distance.")
    check_seat_unchanged(participant)
    person = None if delegate else person or participant.person
    if person is not None and not can_represent(participant, person):
        raise BusinessRuleError(f"{person} ne peut pas siéger {elide('pour', participant)}.")
    check_single_seat(participant, person)
    presence = Presence(
        participant=participant, person=person, remote=remote, arrived_at=now, recorded_by=user
    )
    if delegate:
        _name_delegate(presence, delegate)
    presence.save()
    proxies.end_proxy_locked(meeting, participant, Proxy.EndReason.GIVER_CAME, user, person)
    log_meeting_action(
        meeting, "governance.arrive", user, data={"presence": presence.pk, "participant": participant.pk}
    )
    if person:
        notify_vote_activity(participant, person, f"sits{person.pk}", sits=person.formal_name)
    if delegate:
        _notify_of_unannounced_delegate(presence)
    if meeting.body.is_assembly and not meeting.is_opened_afterwards:
        send_voting_links(meeting, [presence])
    return presence


@transaction.atomic
def correct_attendee(*, participant: Participant, delegate: Delegate, user: User | None = None) -> None:
    """Correct a delegate's name, or name the delegate who came when somebody on file was checked in.

    The time of arrival is kept.

    Raises:
        BusinessRuleError: Nobody is present for the member, the statutes allow no delegate, or the person on
            file has voted or is an officer of the meeting.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    current = _get_current_presences(meeting).filter(participant=participant).first()
    if current is None:
        raise BusinessRuleError(f"{participant} n’est pas dans la salle.")
    if current.person and (current.has_voted or current.roles.exists()):
        raise BusinessRuleError(
            f"{current.person} a pris part à la séance : enregistrez son départ, puis l’arrivée de la "
            "personne qui prend sa place."
        )
    presences = get_attendee_presences(participant) if current.delegate else [current]
    for presence in presences:
        _name_delegate(presence, delegate)
        presence.save(update_fields=["person", "delegate_name", "delegate_function"])
        presence.roles.update(name=presence.delegate_name)
        data = {"presence": presence.pk, "participant": presence.participant_id}
        log_meeting_action(meeting, "governance.correct_attendee", user, data=data)
        _notify_of_unannounced_delegate(presence)


def _name_delegate(presence: Presence, delegate: Delegate) -> None:
    delegate = clean_delegate(presence.participant, delegate)
    presence.person = None
    presence.delegate_name = delegate.name
    presence.delegate_function = delegate.function


def _notify_of_unannounced_delegate(presence: Presence) -> None:
    participant = presence.participant
    answer = participant.answers.announcing_delegate().first()
    if answer and answer.delegate and answer.delegate.is_named(presence.delegate_name):
        return
    name_hash = sha256(presence.delegate_name.encode()).hexdigest()[:8]
    notify_vote_activity(participant, None, f"sits{name_hash}", sits=str(presence.delegate))


@transaction.atomic
def check_out(*, participant: Participant, user: User | None = None) -> list[Participant]:
    """Check out whoever attends for a participant, and return all the members that they attended for."""
    lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    members = [presence.participant for presence in get_attendee_presences(participant)]
    for member in members:
        record_departure(participant=member, user=user)
    return members


@transaction.atomic
def undo_check_in(*, participant: Participant, user: User | None = None) -> list[Participant]:
    """Undo an arrival and those recorded with it for the same attendee, and return their members.

    Raises:
        BusinessRuleError: As for `undo_arrival()`.
    """
    lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    presences = get_attendee_presences(participant)
    members = [
        presence.participant
        for presence in presences
        if abs(presence.arrived_at - presences[0].arrived_at) < SAME_CHECK_IN_WINDOW
    ]
    for member in members:
        undo_arrival(participant=member, user=user)
    return members


@transaction.atomic
def record_departure(*, participant: Participant, user: User | None = None) -> Presence | None:
    """Check a participant out and return the ended Presence, or None if there was none to end.

    The person's officer roles end. The participant's voting codes are deleted, so that the phone of the
    person who left can no longer vote: somebody else may take their place.

    Raises:
        BusinessRuleError: The meeting is over or cancelled.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    current = participant.presences.filter(left_at=None).first()
    if current is None:
        return None
    end_presence(current, meeting, user)
    return current


def end_presence(presence: Presence, meeting: Meeting, user: User | None) -> None:
    """End a presence now, whatever the state of the meeting. See `record_departure()`."""
    participant = presence.participant
    presence.left_at = timezone.now()
    presence.save(update_fields=["left_at"])
    officers.end_officer_roles(presence.roles.filter(until=None), meeting, presence.left_at)
    participant.voting_codes.all().delete()
    log_meeting_action(
        meeting, "governance.leave", user, data={"presence": presence.pk, "participant": participant.pk}
    )


@transaction.atomic
def undo_arrival(*, participant: Participant, user: User | None = None) -> bool:
    """Delete an arrival recorded by mistake and reinstate the proxy that it ended.

    Returns:
        Whether there was an arrival to undo.

    Raises:
        BusinessRuleError: Since the arrival, the quorum was recorded (that record is immutable), or the
            member voted or was assessor of a secret ballot.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    presence = _get_current_presences(meeting).filter(participant=participant).first()
    if presence is None:
        return False
    if presence.is_in_quorum_record:
        raise BusinessRuleError(
            f"Le quorum a été vérifié avec {participant} dans la salle : enregistrez plutôt son départ."
        )
    if presence.has_voted:
        raise BusinessRuleError(f"{participant} a pris part à un vote : enregistrez plutôt son départ.")
    if presence.has_assessed_secret_ballot:
        raise BusinessRuleError(
            f"{participant} est scrutateur d’un vote secret : enregistrez plutôt son départ."
        )
    proxies.reinstate_proxy(meeting, participant, ended_since=presence.arrived_at)
    participant.voting_codes.all().delete()
    log_meeting_action(
        meeting,
        "governance.undo_arrival",
        user,
        data={"presence": presence.pk, "participant": participant.pk},
    )
    presence.delete()
    return True


def get_undoable_arrivals(meeting: Meeting) -> set[int]:
    """Return the IDs of the participants whose arrival `undo_arrival()` would accept to undo."""
    undoable = _get_current_presences(meeting).filter(
        is_in_quorum_record=False, has_voted=False, has_assessed_secret_ballot=False
    )
    return set(undoable.values_list("participant", flat=True))


class EventsSinceArrival(TypedDict):
    """What has happened since an arrival, and prevents undoing it."""

    is_in_quorum_record: bool
    has_voted: bool
    has_assessed_secret_ballot: bool


def _get_current_presences(meeting: Meeting) -> QuerySet[WithAnnotations[Presence, EventsSinceArrival]]:
    """Return the current presences, annotated with what has happened since each arrival."""
    since = OuterRef("arrived_at")
    votes = Elector.objects.filter(
        Q(ballot__closed_at=None) | Q(ballot__closed_at__gte=since),
        caster=OuterRef("participant"),
        voted=True,
    )
    secret_ballots = officers.get_secret_ballots_since(meeting, since)
    assessor_roles = meeting.officers.filter(presence=OuterRef("pk"), role=Officer.Role.ASSESSOR)
    return Presence.objects.filter(participant__meeting=meeting, left_at=None).annotate(
        is_in_quorum_record=Exists(meeting.quorum_records.filter(recorded_at__gte=since)),
        has_voted=Exists(votes),
        has_assessed_secret_ballot=Exists(assessor_roles) & Exists(secret_ballots),
    )


def close_presences(meeting: Meeting, at: datetime) -> int:
    """End all officer roles and presences, and return the number of presences ended.

    The caller must have locked the meeting.
    """
    meeting.officers.filter(until=None).update(until=at)
    return Presence.objects.filter(participant__meeting=meeting, left_at=None).update(left_at=at)
