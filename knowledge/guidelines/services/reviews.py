"""Services for the internal and external reviews of a guideline, built on a Wagtail workflow."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import Q
from wagtail.models import TaskState, Workflow, WorkflowState, WorkflowTask

from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.requests.kinds import get_kind
from cms.requests.sending import send_soon
from cms.requests.services import ask_again
from knowledge.guidelines.models.reviews import STAGE_BY_STATE, Stage
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import GuidelineAction, State
from knowledge.guidelines.services.states import (
    apply_guideline_action,
    check_in_preparation,
    check_review_in_progress,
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
DEFAULT_REVIEW_TIME = timedelta(weeks=3)
#: When a stage opens, its reviewers have at least this long, whatever deadline was planned.
MIN_REVIEW_TIME = timedelta(weeks=2)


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
def submit(*, lifecycle: GuidelineLifecycle, user: User | None = None) -> GuidelineLifecycle:
    """Submit the latest page revision for internal review, which locks the text.

    Raises:
        BusinessRuleError: The guideline is neither being drafted nor under revision.
    """
    lifecycle = lock_guideline(lifecycle)
    reset_validation(lifecycle)
    end_workflow(lifecycle, user)
    page = lifecycle.page
    if page.latest_revision_id is None:
        page.save_revision(user=user)
    lifecycle.submitted_revision_id = page.latest_revision_id
    apply_guideline_action(lifecycle, GuidelineAction.SUBMIT, user=user)
    get_or_create_review_workflow().start(page, user)
    _email_reviewers_of_stage(lifecycle, user)
    return lifecycle


def _email_reviewers_of_stage(lifecycle: GuidelineLifecycle, user: User | None) -> None:
    """Write to the silent reviewers of the stage that has just opened, unless asked without e-mail."""
    kind = get_kind(GuidelineReview)
    awaited = kind.get_rows(lifecycle).filter(kind.get_awaited_filter())
    reviews = awaited.filter(stage=STAGE_BY_STATE[lifecycle.state]).exclude(sent_at=None, next_email_on=None)
    if reviews:
        earliest = today() + MIN_REVIEW_TIME
        reviews.filter(Q(due_on=None) | Q(due_on__lt=earliest)).update(due_on=earliest)
        ask_again(kind=kind, campaign=lifecycle, requests=reviews, user=user)


def check_can_review(lifecycle: GuidelineLifecycle, stage: str, person: Person) -> None:
    """Raise BusinessRuleError if an author is chosen as an external reviewer."""
    if stage == Stage.EXTERNAL:
        content = get_latest_contents([lifecycle])[lifecycle.pk]
        if person.pk in get_author_ids(content):
            raise BusinessRuleError(f"{person} est auteur de ce référentiel : choisissez quelqu’un d’autre.")


def get_default_deadline() -> date:
    return today() + DEFAULT_REVIEW_TIME


@transaction.atomic
def request_review(
    *,
    lifecycle: GuidelineLifecycle,
    stage: str,
    person: Person,
    on: date | None = None,
    due_on: date | None = None,
    is_requested_by_email: bool = False,
    user: User | None = None,
) -> GuidelineReview:
    """Record that a person was asked to review the version in preparation.

    Args:
        due_on: The deadline, by default in three weeks.
        is_requested_by_email: Whether to e-mail them the review link, immediately if the stage is open or
            else when it starts.

    Raises:
        BusinessRuleError: No version is being written or reviewed, an author is chosen as an external
            reviewer, the person has left or has already been asked, or `is_requested_by_email` is set and
            they have no e-mail address or the deadline has passed.
    """
    lifecycle = lock_guideline(lifecycle)
    check_in_preparation(lifecycle)
    person.check_not_departed()
    check_can_review(lifecycle, stage, person)
    if is_requested_by_email and not person.preferred_email:
        raise BusinessRuleError(
            f"{person} n’a pas d’adresse e-mail : ajoutez-en une, ou décochez « Lui envoyer un e-mail »."
        )
    due_on = due_on or get_default_deadline()
    if is_requested_by_email and due_on < today():
        raise BusinessRuleError("La date limite est déjà passée.")
    review, created = lifecycle.page.reviews.get_or_create(
        version=lifecycle.next_number, stage=stage, person=person
    )
    if not created and review.withdrawn_on is None:
        raise BusinessRuleError(f"Cette relecture est déjà demandée à {person}.")
    review.asked_on = on or today()
    review.due_on = due_on
    review.withdrawn_on = None
    review.sent_at = None
    review.next_email_on = today() if is_requested_by_email else None
    review.save()
    audit.record(
        lifecycle, "knowledge.ask_review", user=user, data={"person": person.pk, "review": review.pk}
    )
    send_soon(get_kind(GuidelineReview), lifecycle)
    return review


@transaction.atomic
def close_review(
    *, lifecycle: GuidelineLifecycle, user: User | None = None, comment: str = ""
) -> GuidelineLifecycle:
    """Close the current review stage: internal review leads to external review, then to validation.

    Raises:
        BusinessRuleError: No review is open, no reviewer has answered, or the text changed after it was
            submitted.
    """
    lifecycle = lock_guideline(lifecycle)
    check_review_in_progress(lifecycle)
    check_unchanged_since_submission(lifecycle)
    if not lifecycle.page.answered_reviews(STAGE_BY_STATE[State(lifecycle.state)]).exists():
        raise BusinessRuleError("Aucun relecteur n’a répondu : enregistrez d’abord une réponse.")
    _get_current_task_state(lifecycle).approve(user=user, comment=comment)
    return lock_guideline(lifecycle)


@transaction.atomic
def send_back(*, lifecycle: GuidelineLifecycle, reason: str, user: User | None = None) -> GuidelineLifecycle:
    """Send the text back to its authors. It becomes editable and must be reviewed again.

    Raises:
        BusinessRuleError: The reason is blank, or the state does not allow it.
    """
    if not reason.strip():
        raise BusinessRuleError("Indiquez aux auteurs les corrections à apporter.")
    lifecycle = lock_guideline(lifecycle)
    reset_validation(lifecycle)
    apply_guideline_action(
        lifecycle, GuidelineAction.SEND_BACK, user=user, changes={"reason": ["", reason.strip()]}
    )
    end_workflow(lifecycle, user)
    return lifecycle


@transaction.atomic
def handle_review_approved(
    *, page: GuidelinePage, stage: str, user: User | None = None
) -> GuidelineLifecycle:
    """Advance the guideline after the Wagtail task for a review stage is approved."""
    lifecycle = lock_guideline(GuidelineLifecycle.objects.get(page=page))
    if stage == Stage.INTERNAL:
        apply_guideline_action(lifecycle, GuidelineAction.PASS, user=user)
        _email_reviewers_of_stage(lifecycle, user)
        return lifecycle
    lifecycle.reviews_closed_on = today()
    lifecycle.save()
    audit.record(lifecycle, "knowledge.close_reviews", user=user)
    return lifecycle


@transaction.atomic
def handle_review_stopped(*, page: GuidelinePage, user: User | None = None) -> GuidelineLifecycle:
    """Send the text back to its authors after a Wagtail task is rejected or the workflow is cancelled."""
    lifecycle = lock_guideline(GuidelineLifecycle.objects.get(page=page))
    if lifecycle.state in State.review_states():
        reset_validation(lifecycle)
        apply_guideline_action(lifecycle, GuidelineAction.SEND_BACK, user=user)
        end_workflow(lifecycle, user)
    return lifecycle


def _get_current_task_state(lifecycle: GuidelineLifecycle) -> TaskState:
    state = lifecycle.page.current_workflow_task_state
    if state is None:
        raise BusinessRuleError(
            "Aucune relecture n’est en cours : renvoyez le texte aux auteurs, puis soumettez-le."
        )
    return state


def end_workflow(lifecycle: GuidelineLifecycle, user: User | None) -> None:
    """Cancel the page's active workflow, if any.

    Call this while the guideline is outside the review states, so that the cancellation signal causes no
    further transition.
    """
    state = WorkflowState.objects.for_instance(lifecycle.page).active().first()
    if state is not None and state.current_task_state_id:
        state.cancel(user=user)
