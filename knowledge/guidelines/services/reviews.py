"""Services for the internal and external reviews of a guideline, built on a Wagtail workflow."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from wagtail.models import TaskState, Workflow, WorkflowState, WorkflowTask

from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from knowledge.guidelines.models.reviews import Stage
from knowledge.guidelines.models.versions import GuidelineStanding
from knowledge.guidelines.rules import GuidelineAction, State
from knowledge.guidelines.services.review_links import (
    STAGE_BY_STATE,
    is_review_open,
    send_pending_review_links,
    send_review_link,
)
from knowledge.guidelines.services.states import (
    apply_guideline_action,
    check_unchanged_since_submission,
    lock_guideline,
    reset_validation,
)
from knowledge.guidelines.services.validation_checks import get_author_ids, get_latest_contents
from knowledge.models import GuidelinePage, GuidelineReview, GuidelineReviewTask

if TYPE_CHECKING:
    from association.people.models import Person, User


#: The roles that can approve a review task in Wagtail's own workflow screens.
APPROVER_ROLES = (Role.EDITOR_IN_CHIEF, Role.NETWORK_ADMINISTRATOR)


def get_or_create_review_workflow() -> Workflow:
    """Return the two-stage review workflow, creating it on first use."""
    tasks = {"workflow_tasks__task__content_type": ContentType.objects.get_for_model(GuidelineReviewTask)}
    if existing := Workflow.objects.active().filter(**tasks).order_by("pk").first():
        return existing
    new_workflow = Workflow.objects.create(name="Relecture d’un référentiel")
    approver_groups = Group.objects.filter(name__in=[role.label for role in APPROVER_ROLES])
    for order, stage in enumerate(Stage):
        task = GuidelineReviewTask.objects.create(name=f"{stage.label} d’un référentiel", stage=stage)
        task.groups.set(approver_groups)
        WorkflowTask.objects.create(workflow=new_workflow, task=task, sort_order=order)
    return new_workflow


@transaction.atomic
def submit(*, standing: GuidelineStanding, user: User | None = None) -> GuidelineStanding:
    """Submit the latest page revision for internal review, which locks the text.

    Raises:
        BusinessRuleError: The guideline is neither being drafted nor under revision.
    """
    standing = lock_guideline(standing)
    reset_validation(standing)
    end_workflow(standing, user)
    page = standing.page
    if page.latest_revision_id is None:
        page.save_revision(user=user)
    standing.submitted_revision_id = page.latest_revision_id
    apply_guideline_action(standing, GuidelineAction.SUBMIT, user=user)
    get_or_create_review_workflow().start(page, user)
    send_pending_review_links(standing)
    return standing


@transaction.atomic
def request_review(
    *,
    standing: GuidelineStanding,
    stage: str,
    person: Person,
    on: date | None = None,
    by_mail: bool = False,
    user: User | None = None,
) -> GuidelineReview:
    """Record that a person was asked to review the version in preparation.

    Args:
        by_mail: Whether to e-mail them the review link, immediately if the stage is open or else when it
            starts.

    Raises:
        BusinessRuleError: No version is being written or reviewed, an author is chosen as an external
            reviewer, the person has already been asked, or `by_mail` is set and they have no e-mail address.
    """
    standing = lock_guideline(standing)
    if standing.state not in State.written() | State.reviewed():
        raise BusinessRuleError("Une relecture se demande pendant la préparation d’une version.")
    if stage == Stage.EXTERNAL and person.pk in get_author_ids(get_latest_contents([standing])[standing.pk]):
        raise BusinessRuleError(f"{person} est auteur de ce référentiel : choisissez quelqu’un d’autre.")
    if by_mail and not person.preferred_email:
        raise BusinessRuleError(
            f"{person} n’a pas d’adresse e-mail : notez-en une, ou ne lui écrivez pas d’ici."
        )
    on = on or today()
    defaults = {"asked_on": on, "by_mail": by_mail}
    review, created = GuidelineReview.objects.get_or_create(
        page=standing.page, version=standing.next_number, stage=stage, person=person, defaults=defaults
    )
    if not created:
        if review.withdrawn_on is None:
            raise BusinessRuleError(f"Cette relecture est déjà demandée à {person}.")
        review.asked_on, review.by_mail, review.withdrawn_on = on, by_mail, None
        review.save()
    audit.record(standing, "knowledge.ask_review", user=user, data={"person": person.pk, "review": review.pk})
    if by_mail and is_review_open(standing, review):
        send_review_link(review, standing)
    return review


@transaction.atomic
def record_review_answer(
    *,
    standing: GuidelineStanding,
    review: GuidelineReview,
    answer: str,
    comment: str = "",
    on: date | None = None,
    user: User | None = None,
) -> GuidelineReview:
    """Record a reviewer's answer.

    Raises:
        BusinessRuleError: The request is for another version, is already answered or was withdrawn, or `on`
            is before the request date or in the future.
    """
    standing, on = lock_guideline(standing), on or today()
    locked = standing.page.reviews.select_for_update(of=("self",)).filter(pk=review.pk).first()
    if locked is None or locked.version != standing.next_number:
        raise BusinessRuleError("Cette relecture n’est pas celle de la version en préparation.")
    review = locked
    if review.answered_on:
        raise BusinessRuleError("Cette réponse est déjà notée.")
    if review.withdrawn_on:
        raise BusinessRuleError("Cette demande de relecture a été retirée.")
    if on < review.asked_on or on > today():
        raise BusinessRuleError("La réponse vient après la demande, et pas dans le futur.")
    review.answer, review.comment, review.answered_on = answer, comment.strip(), on
    review.save()
    data = {"person": review.person_id, "review": review.pk}
    audit.record(standing, "knowledge.answer_review", user=user, data=data)
    return review


@transaction.atomic
def close_review(
    *, standing: GuidelineStanding, user: User | None = None, comment: str = ""
) -> GuidelineStanding:
    """Close the current review stage: internal review leads to external review, then to validation.

    Raises:
        BusinessRuleError: No review is open, no reviewer has answered, or the text changed after it was
            submitted.
    """
    standing = lock_guideline(standing)
    stage = STAGE_BY_STATE.get(State(standing.state))
    if stage is None or standing.reviews_closed_on:
        raise BusinessRuleError("Aucune relecture n’est en cours.")
    check_unchanged_since_submission(standing)
    if not standing.page.answered_reviews(stage).exists():
        raise BusinessRuleError("Aucun relecteur n’a répondu : notez d’abord une réponse.")
    _get_current_task_state(standing).approve(user=user, comment=comment)
    return lock_guideline(standing)


@transaction.atomic
def send_back(*, standing: GuidelineStanding, reason: str, user: User | None = None) -> GuidelineStanding:
    """Send the text back to its authors. It becomes editable and must be reviewed again.

    Raises:
        BusinessRuleError: The reason is blank, or the state does not allow it.
    """
    if not reason.strip():
        raise BusinessRuleError("Dites aux auteurs ce qu’il faut reprendre.")
    standing = lock_guideline(standing)
    reset_validation(standing)
    apply_guideline_action(
        standing, GuidelineAction.SEND_BACK, user=user, changes={"reason": ["", reason.strip()]}
    )
    end_workflow(standing, user)
    return standing


@transaction.atomic
def handle_review_approved(*, page: GuidelinePage, stage: str, user: User | None = None) -> GuidelineStanding:
    """Advance the guideline after the Wagtail task for a review stage is approved."""
    standing = lock_guideline(GuidelineStanding.objects.get(page=page))
    if stage == Stage.INTERNAL:
        apply_guideline_action(standing, GuidelineAction.PASS, user=user)
        send_pending_review_links(standing)
        return standing
    standing.reviews_closed_on = today()
    standing.save()
    audit.record(standing, "knowledge.close_reviews", user=user)
    return standing


@transaction.atomic
def handle_review_stopped(*, page: GuidelinePage, user: User | None = None) -> GuidelineStanding:
    """Send the text back to its authors after a Wagtail task is rejected or the workflow is cancelled."""
    standing = lock_guideline(GuidelineStanding.objects.get(page=page))
    if standing.state in State.reviewed():
        reset_validation(standing)
        apply_guideline_action(standing, GuidelineAction.SEND_BACK, user=user)
        end_workflow(standing, user)
    return standing


def _get_current_task_state(standing: GuidelineStanding) -> TaskState:
    state = standing.page.current_workflow_task_state
    if state is None:
        raise BusinessRuleError(
            "Aucune relecture n’est en cours : rendez le texte aux auteurs, puis soumettez-le."
        )
    return state


def end_workflow(standing: GuidelineStanding, user: User | None) -> None:
    """Cancel the page's active workflow, if any.

    Call this while the guideline is outside the review states, so that the cancellation signal causes no
    further transition.
    """
    state = WorkflowState.objects.for_instance(standing.page).active().first()
    if state is not None and state.current_task_state_id:
        state.cancel(user=user)
