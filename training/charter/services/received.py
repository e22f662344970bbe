"""The amounts actually received: entered by one user, confirmed by another, then published and counted."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError, check_length
from training.charter import register
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterState
from training.charter.services.transitions import lock_charter

if TYPE_CHECKING:
    from association.people.models import User
    from training.charter.models import FundingCharter


def get_year_register_lines(charter: FundingCharter) -> tuple[register.RegisterLine, ...]:
    """Return the register lines of a published charter, including those withdrawn earlier in its year."""
    dossiers = register.get_dossiers(course=charter.course_id, year=charter.year)
    return next((dossier.lines for dossier in dossiers if dossier.charter == charter.pk), ())


def check_can_record(charter: FundingCharter) -> None:
    """Raise BusinessRuleError unless the charter was published and no amendment has replaced it."""
    if charter.published_at is None:
        raise BusinessRuleError("Ce dossier n’a jamais été mis en ligne.")
    if charter.state == CharterState.AMENDED:
        raise BusinessRuleError("Cette version est remplacée : saisissez les montants sur la suivante.")


@transaction.atomic
def record_received_amounts(
    *, charter: FundingCharter, received: Mapping[str, Decimal | None], source: str, user: User | None = None
) -> FundingCharter:
    """Record the amounts received, pending confirmation by another user.

    Args:
        received: Euros by line reference, or None if unknown. A confirmed amount stays unless a different one
            is given.
        source: Where the amounts come from, such as the March bank statement.

    Raises:
        BusinessRuleError: The charter was never published, the source is empty, or no amount is new.
    """
    charter = lock_charter(charter)
    check_can_record(charter)
    if not source.strip():
        raise BusinessRuleError("Indiquez le justificatif de ces montants.")
    known = {line.reference: line.received for line in get_year_register_lines(charter)}
    noted = {
        reference: f"{Decimal(amount):.2f}"
        for reference, amount in received.items()
        if reference in known and amount is not None and amount != known[reference]
    }
    if not noted:
        raise BusinessRuleError("Aucun montant n’a été modifié.")
    charter.received_pending = noted
    charter.received_source = check_length(source, 300)
    charter.received_noted_by = user
    charter.received_confirmed_by = None
    charter.save()
    changes = {reference: [known[reference], amount] for reference, amount in noted.items()}
    audit.record(charter, "charter.note_received", user=user, changes=changes)
    return charter


def check_has_pending_amounts(charter: FundingCharter) -> None:
    """Raise BusinessRuleError unless some amounts await review."""
    if not charter.received_pending:
        raise BusinessRuleError("Aucun montant n’est à relire.")


@transaction.atomic
def review_received_amounts(
    *, charter: FundingCharter, agrees: bool, expected_checksum: str | None = None, user: User | None = None
) -> FundingCharter:
    """Confirm or discard the amounts that another user recorded. Confirmed amounts are public and counted.

    Args:
        expected_checksum: The checksum of the amounts shown to the user.

    Raises:
        BusinessRuleError: No amounts are pending, the user recorded them, or they have changed since.
    """
    charter = lock_charter(charter)
    check_has_pending_amounts(charter)
    if user is not None and charter.received_noted_by_id == user.pk:
        raise BusinessRuleError(
            "Vous avez saisi ces montants : ils doivent être relus par une autre personne."
        )
    if expected_checksum is not None and expected_checksum != compute_checksum(charter.received_pending):
        raise BusinessRuleError("Ces montants ont changé pendant que vous les lisiez : relisez-les.")
    if agrees:
        charter.received = charter.received | charter.received_pending
        charter.received_confirmed_by = user
    charter.received_pending = {}
    charter.save()
    audit.record(charter, "charter.read_received" if agrees else "charter.refuse_received", user=user)
    return charter
