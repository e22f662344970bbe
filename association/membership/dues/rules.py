"""Pure rules for membership dues."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal

from django.db.models import TextChoices

from cms.core.french import ONE_CENT, ZERO_EUROS, euros, format_list


def get_last_missed_deadline(on: date) -> date:
    """Return the latest payment deadline that has passed on a date.

    An unpaid due is overdue from the day after its deadline. `DueQuerySet.with_account()` uses this too.
    """
    return on - timedelta(days=1)


def is_past_deadline(due_on: date | None, on: date) -> bool:
    """Return whether a payment deadline has passed on a date. A due that is not called has none."""
    return due_on is not None and due_on <= get_last_missed_deadline(on)


# Arrears and voting rights. The statutes define the rule and DuesSettings stores it.


@dataclass(frozen=True)
class ArrearsRule:
    """The statutes' rule on whether unpaid dues suspend a member's right to vote.

    Attributes:
        suspends: Whether arrears suspend the right to vote.
        grace_days: Days after the payment deadline during which the member can still vote.
        article: The article of the statutes, quoted in the explanation.
    """

    suspends: bool = False
    grace_days: int = 0
    article: str = ""


@dataclass(frozen=True)
class UnpaidDue:
    """The outstanding balance, in euros, and the payment deadline of a due that has been called."""

    year: int
    outstanding: Decimal
    due_on: date


@dataclass(frozen=True)
class VotingRight:
    """Whether a member may vote, given its arrears.

    Attributes:
        explanation: The reason, as a French sentence.
        overdue: The UnpaidDue items that are past their deadline, oldest first.
    """

    may_vote: bool
    explanation: str
    overdue: list[UnpaidDue] = field(default_factory=list)


def evaluate_voting_right(unpaid: Iterable[UnpaidDue], rule: ArrearsRule, on: date) -> VotingRight:
    """Decide whether a member may vote on a date, given its unpaid dues.

    If the rule says so, an overdue due suspends the right to vote from the day after the grace period ends.
    """
    late = sorted(
        (due for due in unpaid if due.outstanding > 0 and is_past_deadline(due.due_on, on)),
        key=_oldest_first_key,
    )
    if not late:
        return VotingRight(True, "À jour de ses cotisations : le droit de vote est maintenu.")
    owed = format_list([f"{euros(due.outstanding)} pour {due.year}" for due in late])
    if not rule.suspends:
        return VotingRight(
            True, f"Il reste dû {owed} : d’après les paramètres, un retard ne suspend pas le vote.", late
        )
    article = f" ({rule.article})" if rule.article else ""
    end_on = late[0].due_on + timedelta(days=rule.grace_days)
    if on <= end_on:
        return VotingRight(
            True,
            f"Il reste dû {owed}. Le vote sera suspendu après le {end_on:%d/%m/%Y}, sauf paiement{article}.",
            late,
        )
    return VotingRight(False, f"Vote suspendu depuis le {end_on + timedelta(days=1):%d/%m/%Y} : il reste dû "
                   f"{owed}{article}.", late)  # fmt: skip


def _oldest_first_key(overdue: UnpaidDue) -> tuple[date, int]:
    return (overdue.due_on, overdue.year)


# The balance and state of a due. Both are computed, never stored.


class DueState(TextChoices):
    TO_CALL = "to_call", "À appeler"
    CALLED = "called", "Appelée"
    PARTLY = "partly", "Partiellement payée"
    PAID = "paid", "Payée"
    EXEMPT = "exempt", "Exonérée"
    LATE = "late", "En retard"
    NOTHING = "nothing", "Rien à payer"

    @classmethod
    def unsettled(cls) -> frozenset[DueState]:
        """Return the states of a due that is called or partly paid, and still has a balance to pay."""
        return frozenset({cls.CALLED, cls.PARTLY, cls.LATE})


@dataclass(frozen=True)
class DueAccount:
    """The amounts and dates from which the balance and state of a due are computed.

    Attributes:
        amount: Euros, to the cent, like `paid`.
        called_on: The date of the call for payment. None until the due is called.
        due_on: The payment deadline, inclusive. None until the due is called.
    """

    amount: Decimal
    paid: Decimal = ZERO_EUROS
    called_on: date | None = None
    due_on: date | None = None
    exempt: bool = False

    @property
    def outstanding(self) -> Decimal:
        """The balance left to pay, which is zero for an exempt due."""
        return ZERO_EUROS if self.exempt else self.amount - self.paid

    def state(self, on: date) -> DueState:
        """Return the state on a date. An amount of zero gives NOTHING rather than PAID."""
        if self.exempt:
            return DueState.EXEMPT
        if self.amount == 0:
            return DueState.NOTHING
        if self.paid >= self.amount:
            return DueState.PAID
        if is_past_deadline(self.due_on, on):
            return DueState.LATE
        if self.paid:
            return DueState.PARTLY
        return DueState.CALLED if self.called_on else DueState.TO_CALL


def get_payment_error_code(account: DueAccount, amount: Decimal) -> str:
    """Return why a payment cannot be recorded: "not_an_amount", "exempt", "too_much", or "" if it can.

    An overpayment is rejected rather than kept as a credit: the excess is refunded, or recorded on next
    year's due once that exists. So the payments plus the outstanding balance always equal the amount.
    """
    if amount <= 0 or amount != amount.quantize(ONE_CENT):
        return "not_an_amount"
    if account.exempt:
        return "exempt"
    return "too_much" if amount > account.outstanding else ""


# The comparison of a row of the dues spreadsheet with the recorded due.


@dataclass(frozen=True)
class ImportedDue:
    """The values of one spreadsheet row. None stands for an empty cell.

    Attributes:
        paid: The total received for this due so far, in euros.
        settled: Whether the row says "paid in full" without giving an amount.
    """

    amount: Decimal | None = None
    called_on: date | None = None
    due_on: date | None = None
    paid: Decimal | None = None
    paid_on: date | None = None
    settled: bool = False


@dataclass
class DueImportResult:
    """The values that a due will have once a row is imported.

    Attributes:
        received: The amount of the payment to add, in euros, or zero.
        errors: French error messages. The row is rejected if there are any.
    """

    amount: Decimal = ZERO_EUROS
    called_on: date | None = None
    due_on: date | None = None
    received: Decimal = ZERO_EUROS
    received_on: date | None = None
    errors: list[str] = field(default_factory=list)


def compare_imported_due(
    recorded_account: DueAccount | None,
    imported: ImportedDue,
    *,
    college_rate: Decimal | None,
    payment_days: int,
    today: date,
) -> DueImportResult:
    """Compute what a spreadsheet row adds to a due, or why the row is rejected.

    Recorded dates and payments are never overwritten. The amount can change only while the due is not called,
    paid or exempt.

    Args:
        recorded_account: The existing due, or None if it has not been prepared.
        college_rate: The rate of the member's college for that year, or None if it is not set.
        payment_days: Days from the call to the payment deadline, used if the row gives no deadline.
    """
    result = DueImportResult()
    _set_amount(result, recorded_account, imported, college_rate)
    if not result.errors:
        _set_call(result, recorded_account, imported, payment_days, today)
        _add_payment(result, recorded_account, imported, today)
    return result


def _set_amount(
    result: DueImportResult, present: DueAccount | None, imported: ImportedDue, college_rate: Decimal | None
) -> None:
    recorded = present.amount if present else college_rate
    amount = recorded if imported.amount is None else imported.amount
    if amount is None:
        result.errors.append("Indiquez le montant : aucun n’est fixé pour ce collège cette année-là.")
        return
    result.amount = amount
    if present and amount != present.amount and (present.called_on or present.paid or present.exempt):
        result.errors.append(
            f"Cette cotisation est enregistrée à {euros(present.amount)}, et déjà appelée, payée ou exonérée."
        )


def _set_call(
    result: DueImportResult, present: DueAccount | None, imported: ImportedDue, payment_days: int, today: date
) -> None:
    recorded = present or DueAccount(result.amount)
    for imported_date, recorded_date, message in (
        (imported.called_on, recorded.called_on, "L’appel est enregistré au"),
        (imported.due_on, recorded.due_on, "L’échéance est enregistrée au"),
    ):
        if imported_date and recorded_date and imported_date != recorded_date:
            result.errors.append(f"{message} {recorded_date:%d/%m/%Y}.")
    result.called_on = recorded.called_on or imported.called_on
    if result.called_on is None:
        if imported.due_on:
            result.errors.append("Une échéance est indiquée : précisez aussi la date de l’appel.")
        return
    result.due_on = recorded.due_on or imported.due_on or result.called_on + timedelta(days=payment_days)
    if result.called_on > today:
        result.errors.append("La date de l’appel ne peut pas être dans le futur.")
    if result.due_on < result.called_on:
        result.errors.append("L’échéance ne peut pas précéder la date de l’appel.")


def _add_payment(
    result: DueImportResult, present: DueAccount | None, imported: ImportedDue, today: date
) -> None:
    """Set the payment to add. A date alone means paid in full, and an amount alone is dated today."""
    already_paid = present.paid if present else ZERO_EUROS
    settled = imported.settled or (imported.paid is None and imported.paid_on is not None)
    total = result.amount if settled else imported.paid
    if total is None or total == already_paid:
        return
    if total < already_paid:
        result.errors.append(
            f"{euros(already_paid)} ont déjà été reçus. Pour annuler un paiement, ouvrez la fiche de la "
            "cotisation."
        )
        return
    account = DueAccount(result.amount, already_paid, exempt=bool(present and present.exempt))
    result.received, result.received_on = total - already_paid, imported.paid_on or today
    if result.received_on > today:
        result.errors.append("La date du paiement ne peut pas être dans le futur.")
    if error_code := get_payment_error_code(account, result.received):
        result.errors.append(
            "Cette cotisation est exonérée : levez d’abord l’exonération."
            if error_code == "exempt"
            else f"Le paiement dépasse les {euros(result.amount)} dus."
        )
