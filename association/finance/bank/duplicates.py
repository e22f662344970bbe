"""The pure rule that tells which new lines of a statement may repeat stored ones in other words."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from association.finance.bank.returns import BANK_WORDS
from association.finance.bank.rules import Transaction, find_invoice_numbers, get_means, get_words

#: One export gives the day of a transaction, and another the day on which it was booked or took value.
MAX_GAP_DAYS = 7
#: Words that any payer writes, and those of a line that has no label.
VAGUE_WORDS = BANK_WORDS | get_words("cotisation cotis adhesion formation sans libelle")


def find_possible_originals(
    new: Sequence[Transaction], known: Iterable[Transaction], stored: Mapping[int, Transaction]
) -> list[int | None]:
    """Return, for each new transaction, the key of a stored one that it may repeat, or None.

    A bank rewords its labels and moves its dates from one export to another. A stored transaction explains
    one line at most, so a statement that lists it and a second one like it raises no doubt.

    Args:
        known: The other transactions of the statement, which `get_new_transactions()` has recognised.
    """
    by_amount: dict[Decimal, dict[int, Transaction]] = defaultdict(dict)
    for key, line in stored.items():
        by_amount[line.amount][key] = line
    for line in known:
        twins = by_amount[line.amount]
        _take_closest(line, twins, [key for key, twin in twins.items() if twin.booked_on == line.booked_on])
    originals = []
    for line in new:
        twins = by_amount[line.amount]
        keys = [key for key, twin in twins.items() if _may_repeat(line, twin)]
        originals.append(_take_closest(line, twins, keys))
    return originals


def _take_closest(line: Transaction, twins: dict[int, Transaction], keys: Sequence[int]) -> int | None:
    """Remove from `twins` the one, among some keys, that is most like a line, and return its key."""
    if not keys:
        return None
    words = get_words(line.label)

    def get_likeness(key: int) -> tuple[bool, int, int]:
        twin = twins[key]
        return twin == line, len(words & get_words(twin.label)), -_count_gap_days(line, twin)

    closest = max(keys, key=get_likeness)
    del twins[closest]
    return closest


def _count_gap_days(line: Transaction, twin: Transaction) -> int:
    return abs((line.booked_on - twin.booked_on).days)


def _may_repeat(line: Transaction, twin: Transaction) -> bool:
    """Return whether two transactions of one amount are close in time, and their labels do not disagree."""
    if _count_gap_days(line, twin) > MAX_GAP_DAYS:
        return False
    numbers = find_invoice_numbers(line.label)
    twin_numbers = find_invoice_numbers(twin.label)
    if numbers and twin_numbers:
        return bool(numbers & twin_numbers)
    if {get_means(line.label), get_means(twin.label)} == {"transfer", "cheque"}:
        return False
    names = _get_names(line.label)
    twin_names = _get_names(twin.label)
    if not names or not twin_names:
        return True
    # Some exports cut a label in the middle of a name.
    return any(name.startswith(other) or other.startswith(name) for name in names for other in twin_names)


def _get_names(label: str) -> set[str]:
    return {word for word in get_words(label) - VAGUE_WORDS if word.isalpha() and len(word) > 2}
