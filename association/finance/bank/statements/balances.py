"""The check of the balances that a table states, on each row or on rows of their own."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal

from association.finance.bank.rules import Transaction
from association.finance.bank.statements.base import Statement
from cms.core.french import euros


@dataclass(frozen=True)
class Step:
    """A row of one account: a booked transaction, a balance, or both.

    Attributes:
        number: The number of the row, from 1.
        balance: The euros on the account, after the transaction if there is one.
    """

    number: int
    transaction: Transaction | None
    balance: Decimal | None


def check_steps(statement: Statement, steps: Sequence[Step]) -> None:
    """Note the first gap between the balances of an account, which a bank lists from either end."""
    if any(step.transaction and step.balance is not None for step in steps):
        # Beside running balances, a row of its own may give the balance on the day of the download.
        steps = [step for step in steps if step.transaction]
    if len({step.balance for step in steps} - {None}) < 2:
        return  # BoursoBank repeats today's balance on each row.
    forwards = _find_gaps(steps)
    backwards = _find_gaps(steps[::-1])
    if not forwards or not backwards or _is_shuffled_chain(steps):
        return
    days = [step.transaction.booked_on for step in steps if step.transaction]
    is_newest_first = days[0] > days[-1] or (days[0] == days[-1] and len(backwards) < len(forwards))
    statement.gaps.append(backwards[0] if is_newest_first else forwards[0])


def _find_gaps(steps: Sequence[Step]) -> list[str]:
    """Return a French sentence for each balance that does not follow from the one before it."""
    gaps = []
    opening = None
    amounts = []
    for step in steps:
        if step.transaction:
            amounts.append(step.transaction.amount)
        if step.balance is None:
            continue
        if opening is not None and amounts:
            expected = opening + sum(amounts)
            if expected != step.balance:
                gaps.append(
                    f"Ligne {step.number}. Le solde est de {euros(step.balance)}, mais le solde précédent et "
                    f"les opérations lues donnent {euros(expected)} : il manque peut-être une opération."
                )
        opening = step.balance
        amounts = []
    return gaps


def _is_shuffled_chain(steps: Sequence[Step]) -> bool:
    """Return whether the running balances follow one another in some order, as in a table that was sorted."""
    before: Counter[Decimal] = Counter()
    after: Counter[Decimal] = Counter()
    for step in steps:
        if step.transaction is None or step.balance is None:
            return False
        before[step.balance - step.transaction.amount] += 1
        after[step.balance] += 1
    return (before - after).total() <= 1
