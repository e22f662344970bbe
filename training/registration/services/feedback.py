"""Feedback questionnaires, with one link per person and stage. Answers are stored without their author."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Case, F, QuerySet, When
from django.tasks import task
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.ops.jobs.recovery import resumable
from training.catalogue.models import Course
from training.registration.models import FeedbackAnswer, FeedbackInvitation, Registration
from training.registration.rules.feedback import FeedbackSummary, summarize_feedback
from training.registration.rules.lifecycle import State
from training.registration.services import notifications
from training.registration.services.certificates import send_certificate_email

if TYPE_CHECKING:
    from association.people.models import Person
    from training.catalogue.models import CourseSession


Stage = FeedbackInvitation.Stage
#: The delay between a session and its follow-up questionnaire, and how long a questionnaire link stays valid.
FOLLOW_UP_DELAY = timedelta(days=90)
RESPONSE_PERIOD = timedelta(days=60)
#: How long before a session the self-assessment questionnaire is sent.
PRE_SESSION_LEAD_TIME = timedelta(days=5)
QUESTIONS_BY_STAGE: dict[str, tuple[str, ...]] = {
    Stage.BEFORE: (),
    Stage.HOT: ("useful", "reached", "organised"),
    Stage.COLD: ("useful", "applied"),
}
TEMPLATE_BY_STAGE: dict[str, str] = {Stage.BEFORE: "before", Stage.COLD: "afterwards"}


class FeedbackLink(PersonalLink):
    purpose = "registration.opinion"
    url_name = "training_opinion"
    may_be_quoted = True
    max_age = RESPONSE_PERIOD
    ends_with_unverified_email = False

    @classmethod
    def get_queryset(cls) -> QuerySet[FeedbackInvitation]:
        requests = FeedbackInvitation.objects.filter(registration__person__isnull=False)
        return requests.select_related("registration__session__course", "registration__person")

    def get_recipient(self) -> Person | None:
        return self.target.registration.person


@transaction.atomic
def send_questionnaire(*, registration: Registration, stage: str) -> FeedbackInvitation:
    """E-mail a participant the questionnaire for a stage, unless it has already been sent."""
    invitation, created = FeedbackInvitation.objects.get_or_create(registration=registration, stage=stage)
    if created and stage == Stage.HOT:
        send_thanks_later.enqueue(invitation.pk)
    elif created:
        notifications.send_registration_email(
            registration, TEMPLATE_BY_STAGE[stage], stage, token=FeedbackLink(invitation).token
        )
    return invitation


@resumable
@task(backend="background")
def send_thanks_later(invitation_id: int) -> None:
    """E-mail a participant their certificate and the questionnaire, unless since found absent."""
    invitation = FeedbackLink.get_queryset().filter(pk=invitation_id).first()
    if invitation and invitation.registration.state == State.ATTENDED:
        send_certificate_email(
            invitation.registration, "thanks", Stage.HOT, token=FeedbackLink(invitation).token
        )


@transaction.atomic
def record_answer(*, asked: FeedbackInvitation, **fields: object) -> FeedbackAnswer:
    """Store an anonymous answer to a questionnaire.

    All the invitations of the session and stage are rewritten. PostgreSQL records which transaction wrote
    each row, so updating only one would link the answer to its author.

    Raises:
        BusinessRuleError: The person has already answered.
    """
    invitations = FeedbackInvitation.objects.filter(
        registration__session=asked.registration.session_id, stage=asked.stage
    )
    answered = dict(invitations.select_for_update(of=("self",)).order_by("pk").values_list("pk", "answered"))
    if answered[asked.pk]:
        raise BusinessRuleError("Vous avez déjà répondu. Merci.")
    FeedbackInvitation.objects.filter(pk__in=answered).update(
        answered=Case(When(pk=asked.pk, then=True), default=F("answered"))
    )
    return FeedbackAnswer.objects.create(session=asked.registration.session, stage=asked.stage, **fields)


def get_open_questionnaire(registration: Registration) -> FeedbackLink | None:
    """Return the link of the latest questionnaire sent to a participant, if they can still answer it."""
    invitations = registration.feedback_invitations.filter(asked_at__gt=timezone.now() - RESPONSE_PERIOD)
    if registration.session.has_started() or registration.state != State.CONFIRMED:
        invitations = invitations.exclude(stage=Stage.BEFORE)
    latest = invitations.order_by("asked_at").last()
    return FeedbackLink(latest) if latest and not latest.answered else None


def get_objectives_to_rate(session: CourseSession, stage: str) -> list[str]:
    """Return the course objectives on which participants rate themselves. The follow-up has none."""
    return [] if stage == Stage.COLD else session.course.objectives.splitlines()


def send_pre_session_questionnaires() -> int:
    """Send the self-assessment questionnaire for imminent sessions and return the number of participants."""
    now = timezone.now()
    upcoming = Registration.objects.filter(
        state=State.CONFIRMED,
        person__isnull=False,
        session__course__in=Course.objects.training(),
        session__starts_at__range=(now, now + PRE_SESSION_LEAD_TIME),
    )
    not_yet_asked = upcoming.exclude(feedback_invitations__stage=Stage.BEFORE).select_related(
        "session__course", "person"
    )
    for registration in not_yet_asked:
        send_questionnaire(registration=registration, stage=Stage.BEFORE)
    return len(not_yet_asked)


def send_follow_up_questionnaires() -> int:
    """Send the follow-up questionnaire three months after a session and return the number of participants."""
    now = timezone.now()
    attendees = Registration.objects.filter(
        state=State.ATTENDED,
        person__isnull=False,
        session__ends_at__lte=now - FOLLOW_UP_DELAY,
        session__ends_at__gt=now - FOLLOW_UP_DELAY - timedelta(days=30),
        session__course__in=Course.objects.training(),
    )
    not_yet_asked = attendees.exclude(feedback_invitations__stage=Stage.COLD).select_related(
        "session__course", "person"
    )
    for registration in not_yet_asked:
        send_questionnaire(registration=registration, stage=Stage.COLD)
    return len(not_yet_asked)


def get_feedback_summary(session: CourseSession, stage: str) -> FeedbackSummary:
    """Return the aggregate answers of a session for one questionnaire stage."""
    answers = list(
        session.feedback_answers.filter(stage=stage).values(*QUESTIONS_BY_STAGE[stage], "influence")
    )
    return summarize_feedback(answers, QUESTIONS_BY_STAGE[stage])
