"""Actions of the quality app."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, TypedDict, cast

from django.conf import settings
from django.db import transaction
from django.db.models import Exists, F, OuterRef, QuerySet
from django.utils import timezone

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.requests.kinds import get_kind
from cms.requests.services import ask
from training.catalogue.models import CourseSession
from training.quality.models import (
    Complaint,
    DpcSession,
    Improvement,
    NeedsAnswer,
    PartnerOpinion,
    TraineeStatus,
)
from training.quality.request_kinds import RESPONSE_PERIOD
from training.quality.rules import IMPROVEMENT_REMINDER_NOTICE
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.attendance_sheet_link import get_session_trainers
from training.registration.services.notifications import send_registration_email

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.people.models import User


# Complaints and improvement actions.


def check_unanswered(complaint: Complaint) -> None:
    """Raise BusinessRuleError if the complaint is already answered."""
    if complaint.answered_on:
        raise BusinessRuleError("Une réponse a déjà été enregistrée.")


@transaction.atomic
def answer_complaint(*, complaint: Complaint, answer: str, user: User | None = None) -> Complaint:
    """Record the answer to a complaint, and e-mail it to the complainant if their address is known.

    Raises:
        BusinessRuleError: The complaint is already answered.
    """
    complaint = lock_record(complaint)
    check_unanswered(complaint)
    complaint.answer = answer.strip()
    complaint.answered_on = today()
    complaint.answered_by = user
    complaint.save()
    audit.record(complaint, "quality.answer_complaint", user=user)
    email = complaint.person.preferred_email if complaint.person else None
    if email:
        queue_email(
            kind="quality.complaint_answer",
            to=email,
            template="training/quality/emails/complaint_answer.html",
            context={"complaint": complaint, "person": complaint.person},
            recipient=complaint.person,
            key=f"complaint:{complaint.pk}",
        )
    return complaint


def check_not_done(improvement: Improvement) -> None:
    """Raise BusinessRuleError if the improvement action is already done."""
    if improvement.done_on:
        raise BusinessRuleError("Cette action est déjà marquée comme réalisée.")


@transaction.atomic
def finish_improvement(*, improvement: Improvement, effect: str, user: User | None = None) -> Improvement:
    """Mark an improvement action as done with its effect, or raise BusinessRuleError if it already is."""
    improvement = lock_record(improvement)
    check_not_done(improvement)
    improvement.done_on = today()
    improvement.effect = effect.strip()
    improvement.save()
    audit.record(improvement, "quality.finish_improvement", user=user)
    return improvement


def check_done(improvement: Improvement) -> None:
    """Raise BusinessRuleError unless the improvement action is done."""
    if improvement.done_on is None:
        raise BusinessRuleError("Cette action est déjà à faire.")


@transaction.atomic
def reopen_improvement(*, improvement: Improvement, user: User | None = None) -> Improvement:
    """Mark an improvement action as not done. Its effect is cleared but stays in the audit log."""
    improvement = lock_record(improvement)
    check_done(improvement)
    old_effect = improvement.effect
    improvement.done_on = None
    improvement.effect = ""
    improvement.reminded_due_on = None
    improvement.save()
    audit.record(improvement, "quality.reopen_improvement", user=user, changes={"effect": [old_effect, ""]})
    return improvement


def get_improvements_due_soon() -> QuerySet[Improvement]:
    """Return the open improvement actions that are overdue or due within the reminder notice."""
    return Improvement.objects.open().filter(due_on__lte=today() + IMPROVEMENT_REMINDER_NOTICE)


def send_improvement_reminders() -> int:
    """Remind the owners of improvement actions due soon, once per due date. Return the number of e-mails."""
    due_soon = get_improvements_due_soon().filter(responsible__is_active=True)
    sent_count = 0
    for improvement in due_soon.exclude(reminded_due_on=F("due_on")).select_related("responsible"):
        responsible = cast("User", improvement.responsible)  # The filter requires an active account.
        if not responsible.has_perm("quality.view_improvement"):
            continue
        with transaction.atomic():
            Improvement.objects.filter(pk=improvement.pk).update(reminded_due_on=improvement.due_on)
            queue_email(
                kind="quality.improvement_due",
                to=responsible.email,
                template="training/quality/emails/improvement_due.html",
                context={
                    "improvement": improvement,
                    "address": f"{settings.SITE_URL}{improvement.get_backoffice_url()}",
                },
                key=f"improvement:{improvement.pk}:{improvement.due_on}",
            )
        sent_count += 1
    return sent_count


# Accessibility requests. Each gets an answer: what will be provided, or why it cannot be.

TOO_LATE_TO_ANSWER_MESSAGE = "La session a commencé ou cette personne n’y est plus inscrite."


class NeedsAnnotations(TypedDict):
    is_answered: bool


def get_registrations_with_needs() -> QuerySet[WithAnnotations[Registration, NeedsAnnotations]]:
    """Return the registrations that have an accessibility request, annotated with `is_answered`.

    An answer counts only if it was given to the current text of the request.
    """
    answered = NeedsAnswer.objects.filter(registration=OuterRef("pk"), request=OuterRef("needs"))
    return Registration.objects.exclude(needs="").annotate(is_answered=Exists(answered))


def get_unanswered_needs() -> QuerySet[Registration]:
    """Return the upcoming registrations with an unanswered accessibility request, earliest session first."""
    upcoming = get_registrations_with_needs().filter(
        state__in=State.upcoming(), is_answered=False, person__isnull=False
    )
    upcoming = upcoming.exclude(session__starts_at__lte=timezone.now())
    return upcoming.order_by(F("session__starts_at").asc(nulls_last=True), "pk")


def can_answer_needs(registration: Registration) -> bool:
    """Return whether there is a request, the registration is still active and the session has not started."""
    has_started = registration.session.has_started()
    return bool(registration.needs) and registration.state in State.upcoming() and not has_started


@transaction.atomic
def answer_needs(*, registration: Registration, answer: str, user: User | None = None) -> NeedsAnswer:
    """Answer an accessibility request, by e-mail and on the participant's registration page.

    Raises:
        BusinessRuleError: There is no request, the session has started, or the person is no longer coming.
    """
    registration = lock_record(registration, Registration.objects.select_related("session__course", "person"))
    if not registration.needs:
        raise BusinessRuleError("Cette personne a retiré sa demande d’aménagement.")
    if not can_answer_needs(registration):
        raise BusinessRuleError(TOO_LATE_TO_ANSWER_MESSAGE)
    needs_answer = NeedsAnswer.objects.create(
        registration=registration, request=registration.needs, answer=answer.strip(), answered_by=user
    )
    audit.record(registration, "quality.answer_needs", user=user)
    send_registration_email(registration, "needs_answer", needs_answer.pk, answer=needs_answer)
    return needs_answer


# Feedback from trainers and employers, requested through a personal link.

#: How long after a session each group is asked, and how much longer the session stays eligible, so that the
#: job catches up after an outage.
TRAINERS_AFTER = timedelta(days=1)
EMPLOYERS_AFTER = timedelta(days=90)
CATCHES_UP = timedelta(days=30)


def get_sessions_due_for_feedback(after: timedelta) -> QuerySet[CourseSession]:
    """Return the network's attended sessions that ended between `after` and `after` plus 30 days ago."""
    now = timezone.now()
    ended = CourseSession.objects.filter(ends_at__range=(now - after - CATCHES_UP, now - after))
    attended = ended.network_training().filter(registrations__state=State.ATTENDED)
    return attended.select_related("course").distinct()


def request_partner_opinions() -> int:
    """Send the feedback requests that are due to trainers and employers. Return how many there are."""
    asked_count = 0
    for session in get_sessions_due_for_feedback(TRAINERS_AFTER):
        trainer_ids = {person.pk for person in get_session_trainers(session) if person.preferred_email}
        asked_count += _request_opinions(session, PartnerOpinion.Source.TRAINER, "person_id", trainer_ids)
    for session in get_sessions_due_for_feedback(EMPLOYERS_AFTER):
        seats = session.registrations.filter(state=State.ATTENDED, organisation__email__gt="")
        employer_ids = set(seats.values_list("organisation", flat=True))
        asked_count += _request_opinions(
            session, PartnerOpinion.Source.EMPLOYER, "organisation_id", employer_ids
        )
    return asked_count


@transaction.atomic
def _request_opinions(session: CourseSession, source: str, column: str, keys: set[int]) -> int:
    """Ask those of some trainers or employers who have not been asked about a session."""
    lock_record(session)
    missing = keys - set(session.partner_opinions.values_list(column, flat=True))
    opinions = [
        PartnerOpinion(session=session, source=source, due_on=today() + RESPONSE_PERIOD, **{column: key})
        for key in sorted(missing)
    ]
    return ask(kind=get_kind(PartnerOpinion), campaign=session, requests=opinions) if opinions else 0


# Data entered for official declarations.


@transaction.atomic
def set_statuses(*, statuses: Mapping[Registration, str], user: User | None = None) -> int:
    """Save each trainee's category for the yearly report, and return how many were saved."""
    for registration, status in statuses.items():
        TraineeStatus.objects.update_or_create(registration=registration, defaults={"status": status})
        audit.record(registration, "quality.set_status", user=user, data={"status": status})
    return len(statuses)


@transaction.atomic
def set_dpc_number(*, session: CourseSession, number: str, user: User | None = None) -> DpcSession:
    """Save the number that the ANDPC gave to a session."""
    dpc_session, _ = DpcSession.objects.update_or_create(session=session, defaults={"number": number.strip()})
    audit.record(session, "quality.set_dpc_number", user=user, data={"number": dpc_session.number})
    return dpc_session
