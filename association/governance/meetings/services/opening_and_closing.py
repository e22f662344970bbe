"""Services that open a meeting, move through its agenda and close it, with or without a quorum."""

from collections.abc import Sequence
from datetime import datetime, time
from typing import cast

from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from association.governance.bodies.signatories import get_offices
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import officers
from association.governance.meetings.services.attendance import close_presences
from association.governance.meetings.services.meeting_state import (
    change_state,
    check_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.minutes_approval import approve_voted_minutes
from association.governance.meetings.services.quorum import get_current_quorums, record_quorum_locked
from association.governance.meetings.services.roll_updates import (
    note_unapplied_changes,
    update_representatives,
)
from association.governance.models import AgendaItem, Ballot, ItemKind, Meeting, Presence, Proxy, Resolution
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.services.elections import end_unrenewed_terms
from association.meetings.schedule import make_datetime_range
from association.people.models import User
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date, french_time
from cms.core.models import AuditEntry


@transaction.atomic
def open_meeting(
    *,
    meeting: Meeting,
    chair: Presence | None = None,
    secretary: Presence | None = None,
    assessors: Sequence[Presence] = (),
    user: User | None = None,
) -> Meeting:
    """Open a convened meeting on the roll of its convocation: record the quorum and name its officers.

    Opening needs no quorum.

    Args:
        chair: Required unless nobody who could chair is present: nobody came, or the meeting is being
            recorded after its day. The chair is then asked for before a vote and before closing.
        secretary: By default the user takes the minutes.

    Raises:
        BusinessRuleError: The meeting is not convened, it is too early, or the chair is missing or has left.
    """
    meeting = lock_meeting(meeting, MeetingAction.OPEN)
    now = timezone.now()
    if now < meeting.check_in_opens_at:
        raise BusinessRuleError("La séance peut être ouverte au plus tôt trois heures avant l’heure prévue.")
    if chair is None and officers.needs_chair(meeting):
        raise BusinessRuleError(officers.NO_CHAIR_MESSAGE)
    update_representatives(meeting)
    offices = [[person.pk, office] for person, office in get_offices(meeting.body, meeting.day).items()]
    change_state(
        meeting,
        MeetingAction.OPEN,
        "governance.open_meeting",
        user=user,
        opened_at=now,
        opening_offices=offices,
    )
    record_quorum_locked(meeting, user=user)
    if chair:
        officers.appoint_officers(
            meeting=meeting, chair=chair, secretary=secretary, assessors=assessors, user=user
        )
    return meeting


@transaction.atomic
def start_agenda_item(*, item: AgendaItem, user: User | None = None) -> AgendaItem:
    """Make an item the current one and record the quorum for it.

    Raises:
        BusinessRuleError: The meeting is not open, or a vote is still running.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.RUN)
    if meeting.current_item_id == item.pk:
        return item
    _check_votes_are_over(meeting)
    item = meeting.items.get(pk=item.pk)
    if item.opened_at is None:
        item.opened_at = timezone.now()
        item.save(update_fields=["opened_at"])
    meeting.current_item = item
    meeting.save(update_fields=["current_item", "updated_at"])
    record_quorum_locked(meeting, item=item, user=user)
    return item


@transaction.atomic
def save_item_notes(
    *,
    item: AgendaItem,
    notes: str,
    original_notes: str | None = None,
    typing: bool = False,
    user: User | None = None,
) -> AgendaItem:
    """Save the notes on an agenda item, which can be edited until the minutes are approved.

    Args:
        notes: The new text.
        original_notes: The text that the user started from in the console, to detect a concurrent edit. The
            console cannot edit signed or approved minutes, because it does not generate them again.
        typing: This is an autosave. Consecutive autosaves make a single audit log entry.

    Raises:
        BusinessRuleError: Somebody else edited the notes, or the meeting is closed and the notes of the
            patients' slot would be emptied.
    """
    meeting = lock_meeting(item.meeting)
    if meeting.state not in (Meeting.State.OPEN, Meeting.State.CLOSED, Meeting.State.DRAFTED):
        check_action_allowed(meeting, MeetingAction.RUN)
    row = meeting.items.get(pk=item.pk)
    notes = notes.strip()
    if original_notes is not None and row.notes not in (original_notes.strip(), notes):
        raise BusinessRuleError(
            "Quelqu’un vient de modifier cette note : relisez-la, complétez-la, puis enregistrez de nouveau."
        )
    if original_notes is not None and (meeting.signed_hash or meeting.minutes_approved_on):
        raise BusinessRuleError(
            "Le procès-verbal est signé ou approuvé : modifiez-le depuis la fiche de la séance, dans "
            "« Établir le procès-verbal »."
        )
    needs_notes = row.kind == ItemKind.PATIENTS and meeting.rule_set.speaking_slot
    if not notes and needs_notes and meeting.state != Meeting.State.OPEN:
        raise BusinessRuleError(_get_missing_notes_message(row))
    if row.notes != notes:
        former = row.notes
        row.notes = notes
        row.save(update_fields=["notes"])
        if not typing:
            changes = {"notes": [former, notes]}
            log_meeting_action(
                meeting, "governance.change_agenda", user, data={"item": row.pk}, changes=changes
            )
        elif not _is_still_taking_notes(meeting, row, user):
            log_meeting_action(meeting, "governance.take_notes", user, data={"item": row.pk})
    return row


def _is_still_taking_notes(meeting: Meeting, item: AgendaItem, user: User | None) -> bool:
    """Return whether the meeting's latest audit log entry is this user taking notes on this item."""
    last = AuditEntry.objects.for_instance(meeting).order_by("-pk").first()
    if last is None:
        return False
    return last.action == "governance.take_notes" and last.user == user and last.data["item"] == item.pk


@transaction.atomic
def close_meeting(*, meeting: Meeting, ended: time | None = None, user: User | None = None) -> Meeting:
    """Close an open meeting, check everybody out, and approve the earlier minutes if it voted to.

    Args:
        ended: The time it really ended, if it was left open. Its first occurrence after the last recorded
            event is used.

    Raises:
        BusinessRuleError: A vote is unfinished, an election is not proclaimed, or the patients' slot does not
            record who spoke or that nobody asked to (circulaire 2007/357).
    """
    meeting = lock_meeting(meeting, MeetingAction.CLOSE)
    _check_votes_are_over(meeting)
    _check_no_pending_result(meeting)
    _check_patients_slot_has_notes(meeting)
    at = timezone.now() if ended is None else _resolve_end_time(meeting, ended)
    return _close(meeting, "governance.close_meeting", user, at)


def _resolve_end_time(meeting: Meeting, end_time: time) -> datetime:
    presences = Presence.objects.filter(participant__meeting=meeting)
    latest_times = presences.aggregate(arrived=Max("arrived_at"), left=Max("left_at"))
    latest_times |= meeting.quorum_records.aggregate(stamped=Max("recorded_at"))
    last = timezone.localtime(max(filter(None, [meeting.opened_at, *latest_times.values()])))
    at = make_datetime_range(last.date(), last.time(), end_time).ends_at
    if at > timezone.now():
        noted = french_date(last, "j F à H:i")
        raise BusinessRuleError(
            f"L’heure de fin doit être postérieure au dernier enregistrement ({noted}) et ne peut pas être "
            "dans le futur."
        )
    return at


@transaction.atomic
def close_without_quorum(*, meeting: Meeting, user: User | None = None) -> Meeting:
    """Record that the quorum is not reached, as proof, and close the meeting.

    The minutes are then a record of non-quorum. If the quorum was lost along the way, the items handled
    before stay decided, except the current one, and the meeting gets normal minutes.

    Raises:
        BusinessRuleError: The scheduled start has not come, or one part of the agenda has its quorum and can
            go ahead.
    """
    meeting = lock_meeting(meeting, MeetingAction.CLOSE)
    _check_votes_are_over(meeting)
    _check_no_pending_result(meeting)
    if timezone.now() < meeting.starts_at:
        hour = french_time(meeting.starts_at)
        raise BusinessRuleError(
            f"La séance est convoquée à {hour} : la carence ne peut pas être constatée avant."
        )
    if quorate := [part for part in get_current_quorums(meeting) if part.reached]:
        raise BusinessRuleError(
            f"Le quorum est atteint ({quorate[0].label.lower()}) : {quorate[0].explanation}."
        )
    voted = Resolution.objects.decided().filter(item__meeting=meeting)
    # The stubs refuse None as a primary key, which matches no row.
    other_items = meeting.items.deciding().exclude(pk=meeting.current_item_id)  # type: ignore[misc]
    decided = voted.exists() or meeting.quorum_records.filter(item__in=other_items, reached=True).exists()
    if decided:
        _check_patients_slot_has_notes(meeting)
    record_quorum_locked(meeting, user=user)
    if current := meeting.items.awaiting_decision().filter(pk=meeting.current_item_id).first():  # type: ignore[misc]
        record_quorum_locked(meeting, item=current, user=user)
    return _close(meeting, "governance.non_quorum", user, timezone.now(), without_quorum=not decided)


def _check_votes_are_over(meeting: Meeting) -> None:
    running = Ballot.objects.running().filter(resolution__item__meeting=meeting)
    if ballot := running.select_related("resolution").first():
        raise BusinessRuleError(f"Un vote est en cours : « {ballot.resolution} ». Clôturez-le d’abord.")


def _check_no_pending_result(meeting: Meeting) -> None:
    """Refuse to close with an unproclaimed election or an unbroken tie, which could not be settled later."""
    waiting = Resolution.objects.filter(item__meeting=meeting, state=Resolution.State.PREPARED)
    for resolution in waiting.filter(kind=Resolution.Kind.ELECTION):
        if resolution.has_unbroken_tie():
            raise BusinessRuleError(f"« {resolution} » : départagez d’abord les candidats à égalité.")
    if elected := waiting.filter(candidates__elected=True).first():
        raise BusinessRuleError(f"« {elected} » : proclamez d’abord les élus.")
    tied = Ballot.objects.filter(
        resolution__in=waiting, state=Ballot.State.CLOSED, outcome=BallotOutcome.TIED
    )
    if ballot := tied.select_related("resolution").first():
        raise BusinessRuleError(f"« {ballot.resolution} » : les voix sont à égalité, départagez-les d’abord.")


def _check_patients_slot_has_notes(meeting: Meeting) -> None:
    item = meeting.items.filter(kind=ItemKind.PATIENTS, notes="").first()
    if item and meeting.rule_set.speaking_slot:
        raise BusinessRuleError(_get_missing_notes_message(item))


def _get_missing_notes_message(item: AgendaItem) -> str:
    return f"« {item.title} » : indiquez qui a pris la parole, ou que personne ne l’a demandée."


def _close(meeting: Meeting, action: str, user: User | None, at: datetime, **values: object) -> Meeting:
    signers = meeting.get_signers()
    if not signers.chair and officers.needs_chair(meeting):
        raise BusinessRuleError(officers.NO_CHAIR_MESSAGE)
    if user and user.get_full_name() and not signers.secretary:  # Nobody came, so the user signs the record.
        meeting.officers.create(
            role=officers.Role.SECRETARY, name=str(user)[:150], since=cast(datetime, meeting.opened_at)
        )
    # Each ballot noted the changes that it ignored, and those after the last one affect nothing.
    if not Ballot.objects.filter(resolution__item__meeting=meeting).exists():
        note_unapplied_changes(meeting)
    close_presences(meeting, at)
    Proxy.objects.filter(giver__meeting=meeting).exclude(instruction="").update(instruction="")
    approve_voted_minutes(meeting, user)
    end_unrenewed_terms(meeting, user)
    return change_state(
        meeting, MeetingAction.CLOSE, action, user=user, closed_at=at, current_item=None, **values
    )
