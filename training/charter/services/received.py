"""The amounts actually received, which are published and counted once they are confirmed.

One user enters them. The signer of the charter confirms them from their link, or another user does. Without a
company's money or a signer, nobody has to. What is invoiced is not entered here: see ledger.py.
"""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import euros
from cms.core.modules import Module
from cms.mail.services import queue_email
from training.charter import register
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterState
from training.charter.services.approval import RESEND_DELAY, SigningLink, could_be_signer
from training.charter.services.transitions import lock_charter
from training.charter.services.turns import notify_preparers

if TYPE_CHECKING:
    from association.people.models import User
    from training.charter.models import FundingCharter

OWN_AMOUNTS_MESSAGE = "Vous avez saisi ces montants : ils doivent être relus par une autre personne."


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


def can_ask_signer(charter: FundingCharter, user: User | None) -> bool:
    """Return whether the charter was signed from a link, by somebody else than the user."""
    if not charter.signer_email or charter.sent_at is None:
        return False
    return user is None or not could_be_signer(charter, user)


def describe_pending_amounts(charter: FundingCharter) -> list[str]:
    """Return a French sentence for each amount that awaits review, beside the amount that was signed."""
    lines = {line.reference: line for line in get_year_register_lines(charter)}
    sentences = []
    for reference, amount in charter.received_pending.items():
        line = lines[reference]
        withdrawn = ", financement retiré" if line.withdrawn else ""
        sentences.append(
            f"{line.payer} : {euros(Decimal(amount))} reçus, pour {euros(line.amount)} signés{withdrawn}."
        )
    return sentences


@transaction.atomic
def record_received_amounts(
    *,
    charter: FundingCharter,
    received: Mapping[str, Decimal | None],
    source: str,
    ask_signer: bool = False,
    user: User | None = None,
) -> FundingCharter:
    """Record the amounts received, pending confirmation by another person.

    Those of a self-declared charter count at once, unless one of them comes from a company.

    Args:
        received: Euros by line reference, or None if unknown. A confirmed amount stays unless a different one
            is given.
        source: Where the amounts come from, such as the March bank statement.
        ask_signer: E-mail the signer the link to confirm them, if can_ask_signer() allows it.

    Raises:
        BusinessRuleError: The charter was never published, the source is empty, no amount is new, or an
            invoice already answers for one.
    """
    charter = lock_charter(charter)
    check_can_record(charter)
    if not source.strip():
        raise BusinessRuleError("Indiquez le justificatif de ces montants.")
    lines = get_year_register_lines(charter)
    known = {line.reference: line.noted for line in lines}
    noted = {
        reference: f"{Decimal(amount):.2f}"
        for reference, amount in received.items()
        if reference in known and amount is not None and amount != known[reference]
    }
    if not noted:
        raise BusinessRuleError("Aucun montant n’a été modifié.")
    for line in lines:
        if line.reference in noted:
            _check_not_invoiced(line, Decimal(noted[line.reference]))
    if noted == charter.received_pending and timezone.now() - charter.updated_at < RESEND_DELAY:
        return charter
    has_company = any(line.industry for line in lines if line.reference in noted)
    if charter.is_self_declared and not has_company:
        charter.received = charter.received | noted
        charter.received_pending = {}
    else:
        charter.received_pending = noted
    charter.received_source = check_length(source, 300)
    charter.received_noted_by = user
    charter.received_confirmed_by = None
    charter.save()
    changes = {reference: [known[reference], amount] for reference, amount in noted.items()}
    audit.record(charter, "charter.note_received", user=user, changes=changes)
    if ask_signer and can_ask_signer(charter, user):
        _ask_signer(charter, user)
    return charter


def _check_not_invoiced(line: register.RegisterLine, amount: Decimal) -> None:
    """Refuse a total that the invoices of its line cover, unless it lowers one that was typed before."""
    if line.ledger is None or not line.ledger.invoiced or amount > line.ledger.invoiced:
        return
    if line.noted is None or amount > line.noted:
        raise BusinessRuleError(
            f"{line.payer} : {euros(line.ledger.invoiced)} sont facturés. Enregistrez ce paiement sur la "
            f"facture, dans le module « {Module.BILLING.label} » : le registre le reprendra."
        )


def _ask_signer(charter: FundingCharter, user: User | None) -> None:
    queue_email(
        kind="charter.received",
        to=charter.signer_email,
        template="training/charter/emails/received_to_confirm.html",
        context={
            "charter": charter,
            "course": charter.course,
            "amounts": describe_pending_amounts(charter),
            "by": user.get_full_name() if user else "",
            "link": SigningLink(charter).url,
        },
    )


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
        raise BusinessRuleError(OWN_AMOUNTS_MESSAGE)
    if expected_checksum is not None and expected_checksum != compute_checksum(charter.received_pending):
        raise BusinessRuleError("Ces montants ont changé pendant que vous les lisiez : relisez-les.")
    if agrees:
        charter.received = charter.received | charter.received_pending
        charter.received_confirmed_by = user
    charter.received_pending = {}
    charter.save()
    audit.record(charter, "charter.read_received" if agrees else "charter.refuse_received", user=user)
    return charter


@transaction.atomic
def review_as_signer(*, charter: FundingCharter, agrees: bool, expected_checksum: str) -> FundingCharter:
    """Confirm or discard the pending amounts for the signer. A refusal is e-mailed to the preparers.

    Raises:
        BusinessRuleError: No amounts are pending, the signer recorded them, or they have changed since.
    """
    charter = lock_charter(charter)
    check_can_record(charter)
    if not can_ask_signer(charter, charter.received_noted_by):
        raise BusinessRuleError(OWN_AMOUNTS_MESSAGE)
    charter = review_received_amounts(charter=charter, agrees=agrees, expected_checksum=expected_checksum)
    if not agrees:
        notify_preparers(charter, "training/charter/emails/received_refused.html")
    return charter
