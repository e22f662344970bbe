"""Recording, signing and correcting attendance by half-day. Closing attendance issues the certificates."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from django.core import signing
from django.db import transaction
from django.db.models import Max, QuerySet
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import format_count, french_time
from cms.core.pacing import pace
from training.catalogue.models import SessionSlot
from training.registration.models import AttendanceMark, Registration, SlotSignature
from training.registration.rules.attendance import CHECK_IN_BEFORE_START, is_check_in_open
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import certificates, feedback, proof_notifications, seats
from training.registration.services.links import BADGE_SALT, get_current_registration
from training.registration.services.transitions import apply_transition, lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


Method = AttendanceMark.Method
#: A cell of the attendance grid: (registration id, slot id).
Cell = tuple[int, int]
#: The states of the registrations that appear on the attendance sheet.
EXPECTED_STATES = (State.CONFIRMED, State.ATTENDED, State.ABSENT)


def get_registration_by_badge(code: str) -> Registration | None:
    """Return the registration for a badge code, or None if the code is invalid or the person was erased."""
    try:
        pk = int(signing.Signer(salt=BADGE_SALT).unsign(code))
    except signing.BadSignature, ValueError:
        return None
    return get_current_registration(Registration.objects.select_related("person", "session"), pk)


def get_expected_registrations(session: CourseSession) -> QuerySet[Registration]:
    """Return the registrations on the attendance sheet, ordered by name."""
    registrations = session.registrations.filter(state__in=EXPECTED_STATES, person__isnull=False)
    registrations = registrations.select_related("person", "organisation", "ticket_type")
    return registrations.order_by("person__search_text", "pk")


def get_latest_marks(session: CourseSession, last_mark_id: int | None = None) -> dict[Cell, AttendanceMark]:
    """Return the marks in force, or those that were when get_last_mark_id() gave `last_mark_id`."""
    marks = AttendanceMark.objects.filter(slot__session=session).order_by("pk")
    if last_mark_id is not None:
        marks = marks.filter(pk__lte=last_mark_id)
    return {(mark.registration_id, mark.slot_id): mark for mark in marks}


def get_presences(session: CourseSession) -> dict[Cell, bool]:
    """Return {(registration id, slot id): present}, according to the latest marks."""
    return {cell: mark.present for cell, mark in get_latest_marks(session).items()}


def get_signed_slot_ids(session: CourseSession) -> set[int]:
    return set(SlotSignature.objects.filter(slot__session=session).values_list("slot", flat=True))


def get_morning_attendees(slot: SessionSlot) -> list[Registration]:
    """Return the people who attended the morning of the same day and have no mark yet for a later slot."""
    session = slot.session
    morning = session.slots.filter(day=slot.day, start__lt=min(slot.start, time(12))).last()
    if morning is None:
        return []
    presences = get_presences(session).items()
    attendees = [pk for (pk, slot_id), present in presences if present and slot_id == morning.pk]
    registrations = get_expected_registrations(session).filter(pk__in=attendees).exclude(marks__slot=slot)
    # A connection in the morning says nothing of the afternoon.
    connected = morning.marks.filter(method=Method.CONNECTION, present=True).values("registration")
    return list(registrations.exclude(pk__in=connected))


def get_attended_slot_ids(session: CourseSession) -> set[int]:
    """Return the ids of the half-days at which somebody is present. An undone arrival does not count."""
    return {slot_id for (_, slot_id), present in get_presences(session).items() if present}


def check_can_change_slots(session: CourseSession, new_days: Mapping[int, date | None]) -> None:
    """Raise BusinessRuleError if attendance forbids changing some half-days.

    Until it is closed, an event may change its hours within a day. The marks stay on their half-day.

    Args:
        new_days: The day that each changed half-day will have, by id. None means that it is deleted.
    """
    marked = list(SessionSlot.objects.filter(pk__in=new_days, marks__isnull=False).distinct())
    if not marked:
        return
    attended = get_attended_slot_ids(session)
    final = set(new_days) if is_closed(session) else get_signed_slot_ids(session)
    for slot in marked:
        if slot.pk in final:
            raise BusinessRuleError(
                f"Le créneau du {slot} ne peut plus être modifié : ses présences sont signées ou clôturées. "
                "Rétablissez-le pour enregistrer vos autres modifications."
            )
        if slot.pk in attended and (session.course.is_training or new_days[slot.pk] != slot.day):
            raise BusinessRuleError(
                f"Le créneau du {slot} ne peut pas être déplacé ni supprimé : des présences y sont "
                f"enregistrées. {_describe_how_to_undo(session)}"
            )


def _describe_how_to_undo(session: CourseSession) -> str:
    """Say in French where presences are undone. The record offers the grid once the session has started."""
    if session.has_started():
        return "Décochez-les d’abord dans « Saisir les présences », sur la fiche."
    return "Dans « Accueil des participants », cliquez d’abord sur « Annuler » pour chaque personne arrivée."


def clear_moved_slots(new_days: Mapping[int, date | None]) -> None:
    """Delete the marks of the half-days that leave their day, once check_can_change_slots() has passed.

    They are only absences and undone arrivals, which say nothing of another day.
    """
    for slot_id, day in new_days.items():
        marks = AttendanceMark.objects.filter(slot=slot_id)
        (marks.exclude(slot__day=day) if day else marks).delete()


def has_begun(slot: SessionSlot) -> bool:
    """Return whether check-in has started for a half-day."""
    return timezone.now() >= slot.starts_at - CHECK_IN_BEFORE_START


def is_closed(session: CourseSession) -> bool:
    """Return whether the attendance of a session has been closed and its certificates issued."""
    concluded = session.registrations.filter(state__in=(State.ATTENDED, State.ABSENT))
    return session.has_ended() and concluded.exists()


def get_current_slot(session: CourseSession, now: datetime | None = None) -> SessionSlot | None:
    """Return the half-day that is open for check-in, if any."""
    now = now or timezone.now()
    open_slots = [slot for slot in session.slots.all() if is_check_in_open(slot.starts_at, slot.ends_at, now)]
    # When two check-in periods overlap, the half-day that is about to start wins.
    return open_slots[-1] if open_slots else None


def get_last_mark_id(session: CourseSession) -> int:
    """Return the id of the session's latest mark, or 0. Pages send it back to detect conflicts."""
    return AttendanceMark.objects.filter(slot__session=session).aggregate(last=Max("pk"))["last"] or 0


@transaction.atomic
def record_attendance(
    *,
    registration: Registration,
    slot: SessionSlot,
    present: bool,
    method: str,
    reason: str = "",
    minutes: int | None = None,
    user: User | None = None,
    last_seen_mark_id: int | None = None,
) -> AttendanceMark:
    """Record whether a participant attended a half-day and return the mark.

    Recording the same value again (a double click, a badge scanned twice) returns the existing mark.

    Args:
        reason: The reason, which is required once the half-day is signed or attendance is closed.
        minutes: The connection time of a remote participant.
        user: The staff member. None means the trainer, who can record attendance only during the check-in
            period and before signing.
        last_seen_mark_id: The value of get_last_mark_id() when the page was rendered. A conflicting mark
            recorded since then is not overwritten.

    Raises:
        BusinessRuleError: The person is not expected, the half-day has not begun, or one of the conditions
            above is not met.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    slot = session.slots.get(pk=slot.pk)
    if last_seen_mark_id is not None and (
        existing_mark := _find_equivalent_mark(registration, slot, present, last_seen_mark_id)
    ):
        return existing_mark
    if registration.state not in EXPECTED_STATES:
        raise BusinessRuleError("Cette personne n’est pas inscrite à cette session.")
    if user is None and not is_check_in_open(slot.starts_at, slot.ends_at, timezone.now()):
        raise BusinessRuleError(
            "La saisie des présences n’est possible que pendant la formation. Contactez le réseau pour "
            "une correction."
        )
    if not has_begun(slot):
        raise BusinessRuleError("Ce créneau n’a pas commencé.")
    latest_mark = registration.marks.filter(slot=slot).order_by("pk").last()
    if latest_mark and latest_mark.present == present:
        return latest_mark
    is_correction = SlotSignature.objects.filter(slot=slot).exists() or registration.state != State.CONFIRMED
    if is_correction and user is None:
        raise BusinessRuleError("Ces présences sont signées : demandez au réseau de les corriger.")
    if is_correction and not reason.strip():
        raise BusinessRuleError("Ces présences sont signées : indiquez le motif de la correction.")
    mark = AttendanceMark.objects.create(
        registration=registration,
        slot=slot,
        present=present,
        method=method,
        minutes=minutes,
        reason=check_length(reason, 200),
        marked_by=user,
    )
    # A mark made through a link has no user, so the audit log records whose link it was.
    if is_correction or user is None:
        action = "registration.correct" if is_correction else "registration.note_by_link"
        audit.record(registration, action, user=user, data={"slot": slot.pk})
    if registration.state != State.CONFIRMED:
        conclude_and_request_feedback(registration, user)
    return mark


def _find_equivalent_mark(
    registration: Registration, slot: SessionSlot, present: bool, last_seen_mark_id: int
) -> AttendanceMark | None:
    """Return a mark that makes a new one unnecessary, if any.

    It is either the mark displayed on the page, or one saved by a request whose response was lost.

    Raises:
        BusinessRuleError: A conflicting mark was recorded after the page was rendered.
    """
    marks = registration.marks.filter(slot=slot).order_by("pk")
    displayed_mark = marks.filter(pk__lte=last_seen_mark_id).last()
    if displayed_mark and displayed_mark.present == present:
        return displayed_mark
    newer_mark = marks.filter(pk__gt=last_seen_mark_id).first()
    if newer_mark is None or newer_mark.present == present:
        return newer_mark
    raise BusinessRuleError(_describe_conflict(registration, newer_mark))


def _describe_conflict(registration: Registration, newer_mark: AttendanceMark) -> str:
    """Explain in French that an entry was rejected because the opposite was recorded meanwhile."""
    recorded_label = "présent" if newer_mark.present else "absent"
    rejected_label = "absent" if newer_mark.present else "présent"
    where = "par le réseau" if newer_mark.marked_by_id else "sur la feuille des intervenants"
    return (
        f"{registration.participant.formal_name} : « {recorded_label} » a été enregistré "
        f"entre-temps {where}, à "
        f"{french_time(newer_mark.marked_at)}. Votre saisie « {rejected_label} » n’a pas été prise en "
        "compte : recommencez si elle est exacte."
    )


@dataclass(frozen=True)
class RollCallEntry:
    """Whether one person attended a half-day, with their minutes of connection if it was remote."""

    present: bool
    minutes: int | None = None


def record_roll_call(
    *,
    slot: SessionSlot,
    entries: Mapping[Registration, RollCallEntry],
    method: str = Method.PAPER,
    user: User,
) -> int:
    """Call record_grid() for one half-day."""
    cells = {(registration.pk, slot.pk): entry for registration, entry in entries.items()}
    return record_grid(session=slot.session, entries=cells, method=method, user=user)


@transaction.atomic
def record_grid(
    *,
    session: CourseSession,
    entries: Mapping[Cell, RollCallEntry],
    defaults: Mapping[Cell, RollCallEntry] | None = None,
    method: str = Method.PAPER,
    reason: str = "",
    last_seen_mark_id: int | None = None,
    user: User,
) -> int:
    """Record many presences and absences, all or nothing, and return the number of new marks.

    The number of queries is fixed, except for corrections. People who are no longer expected are left out.

    Args:
        defaults: Entries that count only where no mark exists and the half-day is not signed.
        method: The evidence for the entries that have no minutes.
        reason: See record_attendance().
        last_seen_mark_id: See record_attendance().

    Raises:
        BusinessRuleError: A half-day has not begun, a correction has no reason, or the opposite of an entry
            was recorded since the page was rendered.
    """
    session = seats.lock_session(session.pk)
    registrations = {row.pk: row for row in get_expected_registrations(session)}
    started = {slot.pk for slot in session.slots.all() if has_begun(slot)}
    signed = get_signed_slot_ids(session)
    latest_marks = get_latest_marks(session)
    wanted = {}
    for (registration_id, slot_id), entry in (defaults or {}).items():
        if (registration_id, slot_id) not in latest_marks and slot_id not in signed:
            wanted[registration_id, slot_id] = entry
    wanted.update(entries)
    marks = []
    corrections = []
    conflicts = []
    for (registration_id, slot_id), entry in wanted.items():
        registration = registrations.get(registration_id)
        latest = latest_marks.get((registration_id, slot_id))
        if registration is None or (latest and latest.present == entry.present):
            continue
        if slot_id not in started:
            raise BusinessRuleError("Ce créneau n’a pas commencé.")
        if latest and last_seen_mark_id is not None and latest.pk > last_seen_mark_id:
            conflicts.append(_describe_conflict(registration, latest))
        mark = AttendanceMark(
            registration=registration,
            slot_id=slot_id,
            present=entry.present,
            method=method if entry.minutes is None else Method.CONNECTION,
            minutes=entry.minutes,
            marked_by=user,
        )
        marks.append(mark)
        if slot_id in signed or registration.state != State.CONFIRMED:
            mark.reason = check_length(reason, 200)
            corrections.append(mark)
    if conflicts:
        raise BusinessRuleError(" ".join(dict.fromkeys(conflicts)))
    if corrections and not reason.strip():
        raise BusinessRuleError(
            "Ces présences sont signées ou clôturées : indiquez le motif de la correction."
        )
    AttendanceMark.objects.bulk_create(marks)
    _follow_corrections(corrections, user)
    return len(marks)


def _follow_corrections(corrections: list[AttendanceMark], user: User) -> None:
    """Log marks that correct a signed or closed half-day, and update each person's certificate once."""
    for mark in corrections:
        audit.record(mark.registration, "registration.correct", user=user, data={"slot": mark.slot_id})
    for registration in dict.fromkeys(mark.registration for mark in corrections):
        if registration.state != State.CONFIRMED:
            conclude_and_request_feedback(registration, user)


@transaction.atomic
def sign(*, slot: SessionSlot, signatory: str, user: User | None = None) -> SlotSignature:
    """Certify the attendance of a half-day. If it is already signed, return the existing signature.

    Args:
        user: The staff member who transcribes a paper attendance sheet. None if the trainer signs through
            their link.

    Raises:
        BusinessRuleError: The name is blank, the half-day has not ended, or a participant has no mark.
    """
    session = seats.lock_session(slot.session_id)
    existing = SlotSignature.objects.filter(slot=slot).first()
    if existing:
        return existing
    if not signatory.strip():
        raise BusinessRuleError("Saisissez votre nom.")
    if timezone.now() < slot.ends_at:
        raise BusinessRuleError(
            f"Ce créneau se termine à {french_time(slot.ends_at)} : vous pourrez signer ensuite."
        )
    presence_by_registration = {
        registration_id: present
        for (registration_id, slot_id), present in get_presences(session).items()
        if slot_id == slot.pk
    }
    missing = get_expected_registrations(session).exclude(pk__in=presence_by_registration).count()
    if missing:
        raise BusinessRuleError(
            f"Il reste {format_count(missing, 'personne')} dont la présence ou l’absence est à saisir."
        )
    audit.record(session, "registration.sign", user=user, data={"slot": slot.pk})
    text = json.dumps(sorted(presence_by_registration.items()))
    # Staff who certify a remote half-day in their own name have no paper sheet to transcribe.
    is_own = (slot.modality or session.modality) == slot.Modality.REMOTE and signatory.strip() == str(user)
    return SlotSignature.objects.create(
        slot=slot,
        signatory=check_length(signatory, 150),
        copied_by=str(user)[:150] if user and not is_own else "",
        present=sum(presence_by_registration.values()),
        checksum=hashlib.sha256(text.encode()).hexdigest(),
    )


@transaction.atomic
def complete_and_sign(*, session: CourseSession, signatory: str, user: User) -> None:
    """Prepare the closing: whoever has no mark was absent, and the half-days of a training are signed.

    Raises:
        BusinessRuleError: The session has not ended, or a training has no signatory.
    """
    session = seats.lock_session(session.pk)
    if not session.has_ended():
        raise BusinessRuleError("Cette session n’est pas terminée.")
    is_training = session.course.is_training
    unsigned = list(session.slots.filter(signature=None))
    open_ids = get_expected_registrations(session).filter(state=State.CONFIRMED).values_list("pk", flat=True)
    absences = {(pk, slot.pk): RollCallEntry(present=False) for pk in open_ids for slot in unsigned}
    method = Method.PAPER if is_training else Method.LIST
    record_grid(session=session, entries={}, defaults=absences, method=method, user=user)
    if is_training:
        for slot in unsigned:
            sign(slot=slot, signatory=signatory, user=user)


def close(*, session: CourseSession, user: User | None = None) -> int:
    """Close the attendance of a session and return the number of attendees.

    Each attendee gets a certificate and the feedback questionnaire. Each person has a transaction of their
    own, since a congress takes seconds. After an interruption, closing again concludes those who are left.

    Raises:
        BusinessRuleError: The session has not ended, or a half-day is unsigned. An event needs no signature,
            but each of its half-days needs at least one mark.
    """
    session.refresh_from_db()
    if not session.has_ended():
        raise BusinessRuleError("Cette session n’est pas terminée.")
    unsigned = session.slots.filter(signature=None).count()
    if unsigned and session.course.is_training:
        raise BusinessRuleError(f"Il manque la signature de {format_count(unsigned, 'créneau')}.")
    if unmarked := session.slots.filter(signature=None, marks=None).count():
        raise BusinessRuleError(f"Il manque les présences de {format_count(unmarked, 'créneau')}.")
    with transaction.atomic():
        seats.update_count(seats.lock_session(session.pk))
        audit.record(session, "registration.close_attendance", user=user)
    confirmed = list(get_expected_registrations(session).filter(state=State.CONFIRMED))
    attendee_count = 0
    for registration in pace(confirmed):
        if _conclude_if_confirmed(registration, user):
            attendee_count += 1
    proof_notifications.announce_proofs_later.enqueue(session.pk)
    return attendee_count


@transaction.atomic
def _conclude_if_confirmed(registration: Registration, user: User | None) -> bool:
    """Conclude a registration unless another request has done so, and return whether it attended."""
    registration = lock_and_reload(registration)
    if registration.state != State.CONFIRMED:
        return False
    return conclude_and_request_feedback(registration, user)


def conclude_and_request_feedback(registration: Registration, user: User | None) -> bool:
    """Conclude a registration, send the questionnaire if the person attended, and return whether they did."""
    attended = conclude_registration(registration, user)
    if attended:
        feedback.send_questionnaire(registration=registration, stage="hot")
    return attended


def conclude_registration(registration: Registration, user: User | None = None) -> bool:
    """Set a registration's state and certificate from its marks, and return whether the person attended.

    The session must be locked.
    """
    attended_slots = registration.get_attended_slots()
    if attended_slots:
        transition = RegistrationTransition.ATTEND
        state = State.ATTENDED
    else:
        transition = RegistrationTransition.MISS
        state = State.ABSENT
    if registration.state != state:
        apply_transition(registration, transition, state, user=user, seat=registration.seat, notify=False)
    certificates.sync_certificate(registration=registration, slots=attended_slots, user=user)
    return bool(attended_slots)
