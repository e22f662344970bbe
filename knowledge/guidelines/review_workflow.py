"""Signal receivers that update a guideline's state when its Wagtail review workflow advances or stops."""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail.signals import task_approved, task_rejected, workflow_cancelled

from knowledge.guidelines.services import reviews
from knowledge.models import GuidelinePage, GuidelineReviewTask

if TYPE_CHECKING:
    from wagtail.models import WorkflowState


def connect_signals() -> None:
    """Connect the workflow signal receivers, once at Django startup."""
    task_approved.connect(on_task_approved, dispatch_uid="knowledge.review_passed")
    task_rejected.connect(on_task_rejected, dispatch_uid="knowledge.review_stopped")
    workflow_cancelled.connect(on_workflow_cancelled, dispatch_uid="knowledge.review_cancelled")


def on_task_approved(sender, instance, user=None, **kwargs):
    task = instance.task.specific
    if isinstance(task, GuidelineReviewTask):
        reviews.handle_review_approved(
            page=get_guideline_page(instance.workflow_state), stage=task.stage, user=user
        )


def on_task_rejected(sender, instance, user=None, **kwargs):
    if isinstance(instance.task.specific, GuidelineReviewTask):
        reviews.handle_review_stopped(page=get_guideline_page(instance.workflow_state), user=user)


def on_workflow_cancelled(sender, instance, user=None, **kwargs):
    page = get_guideline_page(instance)
    if page is not None:
        reviews.handle_review_stopped(page=page, user=user)


def get_guideline_page(workflow_state: WorkflowState) -> GuidelinePage | None:
    return GuidelinePage.objects.filter(pk=workflow_state.object_id).first()
