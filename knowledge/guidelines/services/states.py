"""Helpers that lock a guideline, change its state and record the change in the audit log."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import GuidelineAction, State, next_state

if TYPE_CHECKING:
    from association.people.models import User


AUDIT_ACTIONS = {
    GuidelineAction.SUBMIT: "knowledge.submit",
    GuidelineAction.PASS: "knowledge.pass_review",
    GuidelineAction.SEND_BACK: "knowledge.send_back",
    GuidelineAction.VALIDATE: "knowledge.validate",
    GuidelineAction.PUBLISH: "knowledge.publish",
    GuidelineAction.PUBLISH_PDF: "knowledge.publish_pdf",
    GuidelineAction.REVISE: "knowledge.revise",
    GuidelineAction.WITHDRAW: "knowledge.withdraw",
}


def lock_guideline(lifecycle: GuidelineLifecycle) -> GuidelineLifecycle:
    """Reload a guideline with its page and current version, locking its row until the transaction ends."""
    return lock_record(lifecycle, GuidelineLifecycle.objects.select_related("page", "current_version"))


def check_action_allowed(lifecycle: GuidelineLifecycle, action: GuidelineAction) -> State:
    """Return the state that an action leads to. Raise BusinessRuleError if the current one forbids it."""
    after = next_state(State(lifecycle.state), action, published=lifecycle.is_published)
    if after is None:
        label = lifecycle.get_state_display().lower()
        raise BusinessRuleError(f"« {lifecycle} » a le statut « {label} » : cette action n’est pas possible.")
    return after


def check_in_preparation(lifecycle: GuidelineLifecycle) -> None:
    """Raise BusinessRuleError unless a version is being written or reviewed."""
    if lifecycle.state not in State.editable_states() | State.review_states():
        raise BusinessRuleError("Cette action n’est possible que pour une version en préparation.")


def check_review_in_progress(lifecycle: GuidelineLifecycle) -> None:
    """Raise BusinessRuleError unless the internal or the external review is open."""
    if lifecycle.state not in State.review_states() or lifecycle.reviews_closed_on:
        raise BusinessRuleError("Aucune relecture n’est en cours.")


def apply_guideline_action(
    lifecycle: GuidelineLifecycle,
    action: GuidelineAction,
    *,
    on: date | None = None,
    user: User | None = None,
    changes: dict[str, list] | None = None,
    data: dict | None = None,
) -> GuidelineLifecycle:
    """Apply a transition to a locked guideline, save it and add it to the audit log.

    Args:
        changes: Additional changes to log, as {name: [old value, new value]}.

    Raises:
        BusinessRuleError: The action is not allowed in the current state.
    """
    before = lifecycle.state
    after = check_action_allowed(lifecycle, action)
    lifecycle.state = after
    lifecycle.state_since = on or today()
    lifecycle.save()
    changes = {"state": [State(before).label, after.label]} | (changes or {})
    audit.record(lifecycle, AUDIT_ACTIONS[action], user=user, data=data, changes=changes)
    return lifecycle


def reset_validation(lifecycle: GuidelineLifecycle) -> None:
    """Clear the review and validation fields of the version in preparation, without saving."""
    lifecycle.reviews_closed_on = None
    lifecycle.validated_on = None
    lifecycle.review_due = None
    lifecycle.validating_body = ""
    lifecycle.validated_revision = None


def check_unchanged_since_submission(lifecycle: GuidelineLifecycle) -> None:
    """Raise BusinessRuleError if a locked guideline's latest revision is not the one submitted for review.

    The page is locked during review, but a save that started just before the submission can finish after it.
    """
    if lifecycle.page.latest_revision_id != lifecycle.submitted_revision_id:
        raise BusinessRuleError(
            "Le texte a changé depuis qu’il a été soumis : renvoyez-le aux auteurs, puis soumettez-le."
        )
