"""Services that record arrivals and departures. Two secretaries can safely record the same one."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, TypedDict

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import officers, proxies
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.participants import (
    can_represent,
    check_seat_unchanged,
    check_single_seat,
)
from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.models import Elector, Meeting, Officer, Participant, Presence, Proxy
from cms.core.errors import BusinessRuleError
from cms.core.french import elide

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.people.models import Person, User


@transaction.atomic
def record_arrival(
    *, participant: Participant, person: Person | None = None, remote: bool = False, user: User | None = None
) -> Presence:
    """Check a participant in and return its Presence, or the existing one if it is already checked in.

    The proxy it gave ends. If somebody other than the holder attends, the holder is notified once.

    Args:
        person: Who attends for the participant. Defaults to the holder.

    Raises:
        BusinessRuleError: It is too early (MAX_EARLY_OPENING), the meeting is over or cancelled, the person
            may not represent this member or already counts for another seat, or the statutes do not allow
            remote attendance.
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
    person = person or participant.person
    if person is not None and not can_represent(participant, person):
        raise BusinessRuleError(f"{person} ne peut pas siéger {elide('pour', participant)}.")
    check_single_seat(participant, person)
    presence = Presence.objects.create(
        participant=participant, person=person, remote=remote, arrived_at=now, recorded_by=user
    )
    proxies.end_proxy_locked(meeting, participant, Proxy.EndReason.GIVER_CAME, user, person)
    log_meeting_action(
        meeting, "governance.arrive", user, data={"presence": presence.pk, "participant": participant.pk}
    )
    if person:
        notify_vote_activity(participant, person, f"sits{person.pk}", sits=person.formal_name)
    return presence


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
    current.left_at = timezone.now()
    current.save(update_fields=["left_at"])
    officers.end_officer_roles(current.roles.filter(until=None), meeting, current.left_at)
    participant.voting_codes.all().delete()
    log_meeting_action(
        meeting, "governance.leave", user, data={"presence": current.pk, "participant": participant.pk}
    )
    return current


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
