"""Pure rules for membership dues."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal

from django.db.models import TextChoices

from association.finance.rules import InvoiceState
from cms.core.french import ZERO_EUROS, euros, format_count, format_list, round_to_cents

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
        (due for due in unpaid if due.outstanding > 0 and due.due_on < on),
        key=_oldest_first_key,
    )
    if not late:
        return VotingRight(True, "À jour de ses cotisations : le droit de vote est maintenu.")
    by_year: dict[int, Decimal] = defaultdict(Decimal)
    for due in late:
        by_year[due.year] += due.outstanding  # A merger can bring a second due for the same year.
    owed = format_list([f"{euros(amount)} pour {year}" for year, amount in by_year.items()])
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
    suspended_on = end_on + timedelta(days=1)
    explanation = f"Vote suspendu depuis le {suspended_on:%d/%m/%Y} : il reste dû {owed}{article}."
    return VotingRight(False, explanation, late)


def _oldest_first_key(overdue: UnpaidDue) -> tuple[date, int]:
    return (overdue.due_on, overdue.year)


# The state and the amount of a due.


class DueState(TextChoices):
    """The state of a due. Once it is called, the value is the state of its invoice."""

    TO_CALL = "to_call", "À appeler"
    CALLED = InvoiceState.TO_PAY.value, "Appelée"
    PARTLY = InvoiceState.PARTLY.value, "Payée en partie"
    PAID = InvoiceState.PAID.value, "Payée"
    EXEMPT = InvoiceState.CREDITED.value, "Exonérée"
    LATE = InvoiceState.LATE.value, "En retard"
    WRITTEN_OFF = InvoiceState.WRITTEN_OFF.value, "Passée en perte"
    NOTHING = "nothing", "Rien à payer"

    @classmethod
    def unsettled(cls) -> frozenset[DueState]:
        """Return the states of a due that is called and still has a balance to pay."""
        return frozenset({cls.CALLED, cls.PARTLY, cls.LATE})


@dataclass(frozen=True)
class Price:
    """What a rate asks of one organisation.

    Attributes:
        amount: Euros, or None if they cannot be known.
        bracket: A French sentence about its bracket. It is empty for a single rate.
    """

    amount: Decimal | None
    bracket: str = ""


@dataclass(frozen=True)
class ProRata:
    """The euros owed for a part of a year, and the French reason that a call or a credit note prints."""

    amount: Decimal
    reason: str


def prorate(amount: Decimal, year: int, start_on: date | None, end_on: date | None) -> ProRata:
    """Return the share of a yearly amount for the days of membership in that year, and its French reason.

    Args:
        start_on: The first day of membership, or None for a member from before that year.
        end_on: The first day after the membership, or None if it goes on.
    """
    year_start = date(year, 1, 1)
    next_year_start = date(year + 1, 1, 1)
    period_start = max(start_on or year_start, year_start)
    period_end = min(end_on or next_year_start, next_year_start)
    days = max((period_end - period_start).days, 0)
    length = (next_year_start - year_start).days
    reason = f"Au prorata de la durée d’adhésion : {format_count(days, 'jour')} sur {length}"
    return ProRata(round_to_cents(amount * days / length), reason)


# Rates by bracket of a number, such as the beds of a facility.

#: « 400 : 1 200 € », or « à partir de 400 : 1200,50 », once its spaces are removed.
BRACKET_PATTERN = re.compile(r"(?:[àa]partirde)?(\d{1,12}(?:,\d{1,4})?):(\d{1,7}(?:[.,]\d\d?)?)€?")


@dataclass(frozen=True)
class Bracket:
    """The numbers from `start` (included) to `end` (excluded), and their euros. None is no bound."""

    start: Decimal | None
    end: Decimal | None
    amount: Decimal

    def __str__(self) -> str:
        if self.start is None:
            return f"moins de {format_number(self.end)}" if self.end else "tranche unique"
        if self.end is None:
            return f"{format_number(self.start)} et plus"
        return f"de {format_number(self.start)} à moins de {format_number(self.end)}"


def format_number(number: Decimal) -> str:
    return f"{number:,f}".replace(",", "\u00a0").replace(".", ",")


def parse_brackets(base_amount: Decimal, text: str) -> list[Bracket]:
    """Return brackets that cover every number once, in increasing order.

    Args:
        base_amount: The euros owed below the lowest threshold.
        text: One « threshold : euros » per line, in any order.

    Raises:
        ValueError: A line is unreadable, or a threshold is zero or repeated. The message is in French.
    """
    amounts: dict[Decimal, Decimal] = {}
    for line in filter(str.strip, text.splitlines()):
        compact = "".join(line.lower().split())
        match = BRACKET_PATTERN.fullmatch(compact)
        if not match:
            raise ValueError(f"« {line} » est illisible. Écrivez le seuil, puis le montant : « 400 : 1200 ».")
        threshold, amount = (Decimal(number.replace(",", ".")) for number in match.groups())
        if not threshold or threshold in amounts:
            raise ValueError(f"« {line} » : chaque seuil doit être supérieur à 0 et différent des autres.")
        amounts[threshold] = round_to_cents(amount)
    thresholds = sorted(amounts)
    return [
        Bracket(start, end, base_amount if start is None else amounts[start])
        for start, end in zip([None, *thresholds], [*thresholds, None], strict=True)
    ]


def find_bracket(brackets: Sequence[Bracket], number: Decimal) -> Bracket:
    """Return the bracket of a number, among those of parse_brackets(). A threshold starts its bracket."""
    return next(bracket for bracket in brackets if bracket.end is None or number < bracket.end)


# The comparison of a row of the dues spreadsheet with the recorded due.


@dataclass(frozen=True)
class DueAccount:
    """What is recorded of a due.

    Attributes:
        amount: Euros after reductions.
        written_off: Euros that are no longer expected.
        is_reduced: Whether staff have reduced the amount.
        deadline: The last day to pay, which exports give. A deposit on Chorus Pro moves it past `due_on`.
    """

    amount: Decimal
    paid: Decimal = ZERO_EUROS
    called_on: date | None = None
    due_on: date | None = None
    written_off: Decimal = ZERO_EUROS
    is_reduced: bool = False
    deadline: date | None = None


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

    Recorded dates and payments are never overwritten. The amount can change only while the due is neither
    called nor reduced. A payment needs a call, which by default takes the date of the payment.

    Args:
        recorded_account: The existing due, or None if it has not been prepared.
        college_rate: The rate of the member's college for that year, or None if it is not set.
        payment_days: Days from the call to the payment deadline, used if the row gives no deadline.
    """
    result = DueImportResult()
    _set_amount(result, recorded_account, imported, college_rate)
    if not result.errors:
        _add_payment(result, recorded_account, imported, today)
        _set_call(result, recorded_account, imported, payment_days, today)
    return result


def _set_amount(
    result: DueImportResult, present: DueAccount | None, imported: ImportedDue, college_rate: Decimal | None
) -> None:
    recorded = present.amount if present else college_rate
    amount = recorded if imported.amount is None else imported.amount
    if amount is None:
        result.errors.append("Indiquez le montant : aucun n’est fixé pour cet adhérent cette année-là.")
        return
    result.amount = amount
    if present and amount != present.amount and (present.called_on or present.is_reduced):
        result.errors.append(
            f"Cette cotisation est enregistrée à {euros(present.amount)}, et déjà appelée ou réduite."
        )


def _set_call(
    result: DueImportResult, present: DueAccount | None, imported: ImportedDue, payment_days: int, today: date
) -> None:
    recorded = present or DueAccount(result.amount)
    recorded_due_on = recorded.deadline if imported.due_on == recorded.deadline else recorded.due_on
    for imported_date, recorded_date, message in (
        (imported.called_on, recorded.called_on, "L’appel est enregistré au"),
        (imported.due_on, recorded_due_on, "L’échéance est enregistrée au"),
    ):
        if imported_date and recorded_date and imported_date != recorded_date:
            result.errors.append(f"{message} {recorded_date:%d/%m/%Y}.")
    if not result.amount and not recorded.called_on:
        return
    default_on = min(result.received_on, imported.due_on or today, today) if result.received_on else None
    result.called_on = recorded.called_on or imported.called_on or default_on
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
            f"{euros(already_paid)} ont déjà été reçus. Pour annuler un paiement, ouvrez sa fiche."
        )
        return
    result.received = total - already_paid
    result.received_on = imported.paid_on or today
    if result.received_on > today:
        result.errors.append("La date du paiement ne peut pas être dans le futur.")
    limit = result.amount - present.written_off if present else result.amount
    if total > limit:
        result.errors.append(f"Le paiement dépasse les {euros(limit)} dus.")
