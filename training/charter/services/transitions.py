"""Helpers that lock a charter, change its state and write the audit log."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from training.catalogue.models import Course
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterAction, CharterState, next_state

if TYPE_CHECKING:
    from association.people.models import User


def lock_course(course: Course) -> Course:
    """Lock the course row until the transaction ends and return it, to serialise changes to its charters."""
    return lock_record(course, full=True)


def lock_charter(charter: FundingCharter) -> FundingCharter:
    """Lock the charter's course and return the charter reloaded from the database."""
    lock_course(charter.course)
    return FundingCharter.objects.select_related("course__provider", "text").get(pk=charter.pk)


def check_unsigned(charter: FundingCharter) -> None:
    """Raise BusinessRuleError if the charter is signed."""
    if charter.is_signed:
        raise BusinessRuleError("Ce dossier est signé et ne peut plus être modifié. Créez un avenant.")


def lock_unsigned_charter(charter: FundingCharter) -> FundingCharter:
    """Lock and reload the charter, or raise BusinessRuleError if it is signed."""
    charter = lock_charter(charter)
    check_unsigned(charter)
    return charter


def check_action_allowed(charter: FundingCharter, action: CharterAction) -> CharterState:
    """Return the state that the action leads to, or raise BusinessRuleError if it is not allowed."""
    if (target := next_state(charter.state, action)) is None:
        state = CharterState(charter.state).label.lower()
        raise BusinessRuleError(
            f"L’action « {action.label.lower()} » n’est pas possible pour un dossier au statut « {state} »."
        )
    return target


def apply_charter_action(
    charter: FundingCharter, action: CharterAction, *, user: User | None = None, **values: object
) -> FundingCharter:
    """Move a locked charter to its next state, set the given field values and write the audit log.

    Raises:
        BusinessRuleError: The charter's state does not allow the action.
    """
    before = charter.state
    after = check_action_allowed(charter, action)
    charter.state = after
    for name, value in values.items():
        setattr(charter, name, value)
    charter.save()
    changes = {"state": [CharterState(before).label, after.label]}
    if values.get("closing_note"):
        changes["closing_note"] = ["", charter.closing_note]
    audit.record(charter, f"charter.{action}", user=user, changes=changes)
    return charter


def reset_checks(charter: FundingCharter) -> None:
    """Save an unsigned charter as a draft, which its signer cannot open until it is sent again.

    Raises:
        ValueError: The charter is signed.
    """
    if charter.is_signed:
        raise ValueError("A signed charter does not change.")
    charter.state = CharterState.DRAFT
    charter.save()
