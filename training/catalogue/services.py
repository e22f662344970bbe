"""The write operations of the catalogue: training needs, trainers and sessions."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.finance.services.income import move_income
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, check_length
from cms.core.locks import lock_record
from training.billing.services.fees import get_session_invoices
from training.catalogue.models import Course, CourseSession, SessionSlot, Trainer, TrainingNeed
from training.catalogue.rules import SessionStatus
from training.charter.services.years import move_funding_income, update_funding_year
from training.registration.services import attendance, cancelling, speaker_notices, tickets, waiting_list

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User
    from cms.site.pages.models import Theme


# Training needs.

State = TrainingNeed.State


@transaction.atomic
def settle_need(
    *,
    need: TrainingNeed,
    state: str,
    course: Course | None = None,
    answer: str = "",
    user: User | None = None,
) -> TrainingNeed:
    """Record the network's response to a training need, and add it to the audit log.

    Raises:
        BusinessRuleError: The need is marked as met without a course, or declined without a reason.
    """
    need = lock_record(need)
    if state == State.MET and course is None:
        raise BusinessRuleError("Choisissez la formation proposée.")
    if state == State.DECLINED and not answer.strip():
        raise BusinessRuleError("Indiquez le motif : il sera visible par la personne dans son espace.")
    changes = {"state": [need.get_state_display(), State(state).label]}
    need.state = state
    need.answer = check_length(answer, 300)
    need.settled_by = user
    need.course = course if state == State.MET else None
    need.save()
    audit.record(need, "catalogue.settle_need", user=user, changes=changes)
    return need


@transaction.atomic
def record_need(
    *,
    person: Person,
    subject: str,
    details: str = "",
    theme: Theme | None = None,
    people: int = 1,
    organisation: Organisation | None = None,
) -> TrainingNeed:
    """Record a training need that a person expresses for themselves or for an organisation.

    The need stores the person's main profession, and the department of the organisation or else of their
    workplace.
    """
    affiliation = person.affiliations.active().select_related("organisation").order_by("start_on").first()
    workplace = organisation
    if workplace is None and affiliation:
        workplace = affiliation.organisation
    return TrainingNeed.objects.create(
        person=person,
        subject=subject,
        details=details,
        theme=theme,
        people=people,
        organisation=organisation,
        profession=person.professions.first(),
        department_id=workplace.department_id if workplace else None,
    )


# Trainers.


@transaction.atomic
def retire_trainer(*, trainer: Trainer, user: User | None = None) -> None:
    """Stop offering a trainer for new courses."""
    trainer.in_use = False
    trainer.save(update_fields=["in_use", "updated_at"])
    audit.record(trainer, "wagtail.edit", user=user, changes={"in_use": [True, False]})


# Sessions: setting their dates from their half-days, cancelling them, repeating them.


@transaction.atomic
def update_session_dates(session: CourseSession) -> CourseSession:
    """Recompute a session's start and end from its saved half-days, then update what depends on them."""
    session = lock_record(session)
    former_year = timezone.localdate(session.starts_at).year if session.starts_at else None
    slots = session.slots.all()
    starts_at = min((slot.starts_at for slot in slots), default=None)
    ends_at = max((slot.ends_at for slot in slots), default=None)
    if (starts_at, ends_at) != (session.starts_at, session.ends_at):
        session.starts_at = starts_at
        session.ends_at = ends_at
        session.save(update_fields=["starts_at", "ends_at", "updated_at"])
    update_funding_year(session.course_id)
    if starts_at and (year := timezone.localdate(starts_at).year) != former_year:
        move_income(invoices=get_session_invoices(session), year=year)
        if former_year:
            move_funding_income(course_id=session.course_id, from_year=former_year, to_year=year)
    tickets.ensure_ticket_types(session)
    waiting_list.update(session)
    if starts_at and not session.announced_to_speakers and not session.has_ended():
        speaker_notices.note_team(session)
    return session


def check_can_cancel(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session is already cancelled, or took place with people."""
    if session.cancelled_on:
        raise BusinessRuleError("Cette session est déjà annulée.")
    if session.status() == SessionStatus.PAST and session.taken:
        raise BusinessRuleError("Cette session a déjà eu lieu : elle ne peut plus être annulée.")


@transaction.atomic
def cancel_session(*, session: CourseSession, reason: str, user: User | None = None) -> CourseSession:
    """Cancel a session and all its registrations.

    Args:
        reason: The reason, which is shown on the public course page.

    Raises:
        BusinessRuleError: The reason is blank, or the session is already cancelled, is past with seats taken,
            or has several half-days and recorded attendance.
    """
    session = lock_record(session, CourseSession.objects.select_related("course"), full=True)
    check_can_cancel(session)
    if attendance.get_attended_slot_ids(session) and session.slots.count() > 1:
        raise BusinessRuleError(
            "Cette session ne peut plus être annulée, car des présences y sont enregistrées. Supprimez les "
            "créneaux qui n’auront pas lieu."
        )
    if not reason.strip():
        raise BusinessRuleError("Indiquez le motif : il sera affiché sur la page de la formation.")
    session.cancelled_on = today()
    session.cancellation_reason = check_length(reason, 200)
    session.save()
    changes = {"cancelled_on": [None, today()], "cancellation_reason": ["", session.cancellation_reason]}
    audit.record(session, "catalogue.cancel_session", user=user, changes=changes)
    cancelling.cancel_all(session, user)
    update_funding_year(session.course_id)
    return session


#: The venue fields of a session or half-day, then all the fields copied when a session is repeated.
VENUE_FIELDS = ("modality", "place", "address", "city", "department", "remote_link")
REPEATED_FIELDS = (*VENUE_FIELDS, "capacity", "registration_url")


def check_is_dated(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session has no half-day."""
    if session.starts_at is None:
        raise BusinessRuleError("Cette session n’a pas de date : elle ne peut pas être dupliquée.")


@transaction.atomic
def repeat_session(
    *, session: CourseSession, first_day: date, course: Course | None = None, user: User | None = None
) -> CourseSession:
    """Create a copy of a session that starts on another day, and return it.

    The half-days keep their spacing, venues and trainers.

    Args:
        course: The course of the copy, if it is not the session's own.

    Raises:
        BusinessRuleError: The session has no half-days.
    """
    slots = list(session.slots.all())
    check_is_dated(session)
    shift = first_day - min(slot.day for slot in slots)
    new_session = CourseSession.objects.create(
        course=course or session.course, **{name: getattr(session, name) for name in REPEATED_FIELDS}
    )
    for slot in slots:
        venue = {name: getattr(slot, name) for name in VENUE_FIELDS}
        copy = SessionSlot(session=new_session, day=slot.day + shift, start=slot.start, end=slot.end, **venue)
        copy.trainers = slot.trainers.all()
        copy.save()
    new_session = update_session_dates(new_session)
    audit.record(new_session, "catalogue.copy_session", user=user, data={"session": session.pk})
    return new_session


@transaction.atomic
def apply_ticket_types(course: Course) -> None:
    """After a course's tickets are saved, complete those of its hybrid sessions and offer the new seats."""
    upcoming = CourseSession.objects.not_cancelled().filter(course=course, ends_at__gt=timezone.now())
    for session in upcoming.select_for_update(of=("self",), no_key=True).order_by("pk"):
        tickets.ensure_ticket_types(session)
        waiting_list.update(session)
