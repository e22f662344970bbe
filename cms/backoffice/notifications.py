"""Workflow notifiers that e-mail only the users who can still edit the page.

Wagtail notifies any active account, and the accounts of former staff stay active.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail import signals
from wagtail.admin import mail
from wagtail.models import Page, TaskState, WorkflowState

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def is_current_editor(user: User, page: Page | None) -> bool:
    """Return whether a user works in the back office today and may edit the page, if one is given."""
    if not user.works_in_back_office:
        return False
    return not isinstance(page, Page) or page.permissions_for_user(user).can_edit()


class EditorsOnlyMixin:
    def get_valid_recipients(self, instance, **kwargs):
        page = getattr(instance, "content_object", None)  # A task state has none.
        recipients = super().get_valid_recipients(instance, **kwargs)
        return {user for user in recipients if is_current_editor(user, page)}


class TaskSubmissionNotifier(EditorsOnlyMixin, mail.GroupApprovalTaskStateSubmissionEmailNotifier):
    pass


class SubmissionNotifier(EditorsOnlyMixin, mail.WorkflowStateSubmissionEmailNotifier):
    pass


class ApprovalNotifier(EditorsOnlyMixin, mail.WorkflowStateApprovalEmailNotifier):
    pass


class RejectionNotifier(EditorsOnlyMixin, mail.WorkflowStateRejectionEmailNotifier):
    pass


def connect_notifiers() -> None:
    """Connect our notifiers under the `dispatch_uid` of Wagtail's, which Django then ignores as duplicates.

    This must run before `wagtail.admin` is ready.
    """
    for signal, sender, notifier, event in (
        (signals.task_submitted, TaskState, TaskSubmissionNotifier, "group_approval_task_submitted"),
        (signals.workflow_submitted, WorkflowState, SubmissionNotifier, "workflow_state_submitted"),
        (signals.workflow_approved, WorkflowState, ApprovalNotifier, "workflow_state_approved"),
        (signals.workflow_rejected, WorkflowState, RejectionNotifier, "workflow_state_rejected"),
    ):
        signal.connect(notifier(), sender, weak=False, dispatch_uid=f"{event}_email_notification")
