"""Pure rules of reconciliation: which transactions are new, and what each one may pay."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import cached_property

from association.finance.rules import Series
from cms.core.french import ZERO_EUROS
from cms.core.words import STOP_WORDS, tokenize_text

MAX_LABEL_LENGTH = 500
MAX_SUGGESTIONS = 6
MAX_OVERPAYMENT_FACTOR = 5
#: How many days from the bank's date a payment entered by hand is offered, and is taken to be the same.
MAX_PAYMENT_GAP_DAYS = 45
MAX_SURE_PAYMENT_GAP_DAYS = 7
#: Banks drop or replace the hyphen. « REF 20260012 » is the payer's own reference.
NUMBER_PATTERN = re.compile(
    rf"((?<!RE){Series.INVOICE.value}|(?<![A-Z]){Series.IMPORTED.value})\W?(20\d\d)\W?(\d{{4,5}})(?!\d)",
    re.IGNORECASE,
)
#: The `Payment.Means` that a label may state. The first wins: « VIR CHEQUE VACANCES » is a transfer.
MEANS_PATTERNS = {"transfer": r"\bvir(t|ement)?s?\b", "cheque": r"chq|\bcheq"}
#: A payout of HelloAsso may come in the name of its payment institution.
PAYOUT_PATTERN = re.compile(r"hello\W?asso|\bstripe\b|lemon\W?way", re.IGNORECASE)
ABBREVIATIONS = {
    "centre hospitalier universitaire": "chu",
    "centre hospitalier": "ch",
    "ctre hospitalier": "ch",
    "sainte": "ste",
    "saint": "st",
}
IGNORED_WORDS = STOP_WORDS | {"dr", "pr", "mme", "sa", "sas", "sarl", "vir", "virement", "sepa", "recu"}
#: Words that many names share, and that therefore suggest nobody.
COMMON_WORDS = {
    "association",
    "centre",
    "ch",
    "chu",
    "clinique",
    "hopital",
    "polyclinique",
    "sante",
    "st",
    "ste",
}


class Kind(StrEnum):
    """What a transaction is. A return undoes an earlier one: an unpaid cheque, a recalled transfer."""

    ORDINARY = ""
    RETURN = "return"
    FEE = "fee"


@dataclass(frozen=True)
class Transaction:
    """A line of a statement. Its amount is in euros, and negative for a debit.

    Attributes:
        kind: What the bank's own codes say. Most files have none: see `get_kind()`.
        account: The IBAN or the number of the account, if the file gives it.
        is_cancelled: Whether the bank lists it as cancelled or declined.
    """

    booked_on: date
    amount: Decimal
    label: str
    kind: Kind = field(default=Kind.ORDINARY, compare=False)
    account: str = field(default="", compare=False)
    is_cancelled: bool = field(default=False, compare=False)


def get_new_transactions(
    incoming: Iterable[Transaction], same_format: Iterable[Transaction], other_formats: Iterable[Transaction]
) -> list[Transaction]:
    """Return the transactions that are not stored yet. Each stored one accounts for one incoming at most.

    Two identical transfers on one day are therefore both kept. The banks' own identifiers are not used: CSV
    files have none, and some banks change them at each download.

    Args:
        same_format: What is stored from files of the same format. The date, amount and label must be equal.
        other_formats: The rest, whose labels are worded differently. Among the transactions of the same date
            and amount, the closest label is taken, unless they name different things.
    """
    by_day: dict[tuple[date, Decimal], list[Transaction]] = defaultdict(list)
    for line in (Counter(incoming) - Counter(same_format)).elements():
        by_day[line.booked_on, line.amount].append(line)
    for stored in other_formats:
        if twins := by_day.get((stored.booked_on, stored.amount)):
            words = get_words(stored.label)
            shared = [len(words & get_words(twin.label)) for twin in twins]
            closest = twins[shared.index(max(shared))]
            if max(shared) or not (words and get_words(closest.label)):
                twins.remove(closest)
    return [line for lines in by_day.values() for line in lines]


def is_same_account(account: str, iban: str) -> bool:
    """Return whether an IBAN, or a number as a bank writes it in a file, is the account of this IBAN."""
    account, iban = (re.sub("[^0-9A-Z]", "", text.upper()) for text in (account, iban))
    if not iban or re.match(r"[A-Z]{2}\d\d.{11}", account):
        return account == iban
    # In a French IBAN, the account's number follows those of the bank and the branch.
    return iban[14:25].lstrip("0") in account or (len(account) > 6 and account in iban)


def find_invoice_numbers(label: str) -> set[str]:
    """Return the invoice numbers that a label quotes, written as we print them."""
    return {f"{series.upper()}{year}-{rank}" for series, year, rank in NUMBER_PATTERN.findall(label)}


def get_means(label: str) -> str:
    """Return the means of payment that a label states, or ""."""
    text = " ".join(tokenize_text(label))
    return next((means for means, words in MEANS_PATTERNS.items() if re.search(words, text)), "")


def get_words(text: str) -> frozenset[str]:
    """Return the words of a name or a label, without case or accents, and abbreviated as banks do."""
    text = f" {' '.join(tokenize_text(text))} "
    for words, abbreviation in ABBREVIATIONS.items():
        text = text.replace(f" {words} ", f" {abbreviation} ")
    return frozenset(text.split()) - IGNORED_WORDS


@dataclass(frozen=True)
class Candidate:
    """An invoice that a transaction may pay, or a payment entered by hand that may be that transaction.

    For a debit, it is a payment that the debit may undo, or else a credit that is not reconciled.

    Attributes:
        amount: The euros outstanding on the invoice, or the amount of the payment.
        on: The day the invoice was issued, or the payment received.
        names: The names of the customer, the usual one first.
        invoice_numbers: The invoice's number, or those of the invoices that the payment settles.
        means: A value of `Payment.Means`, by the bank's label or else as entered. It may be empty.
        label: For a debit, how the bank worded the money received. It is empty if no statement had it.
        returned_on: The day the bank took the payment back, if it did.
        subject: What an invoice is for. It tells the dues of one year from those of the next.
    """

    pk: int
    number: str
    amount: Decimal
    on: date
    names: tuple[str, ...]
    invoice_numbers: frozenset[str]
    is_payment: bool = False
    means: str = ""
    label: str = ""
    returned_on: date | None = None
    subject: str = ""

    @cached_property
    def name_words(self) -> list[frozenset[str]]:
        return [words for name in self.names if (words := get_words(name)) - COMMON_WORDS]

    def is_named_in(self, words: frozenset[str]) -> bool:
        return any(name <= words for name in self.name_words)

    def count_shared_words(self, words: frozenset[str]) -> int:
        """Return how many words of a name are among these. A number or a single letter names nobody."""
        shared = ((name & words) - COMMON_WORDS for name in self.name_words)
        return max((sum(len(word) > 1 and not word.isdigit() for word in name) for name in shared), default=0)


#: The invoices that one transaction pays together, or the payment that already records it.
Suggestion = tuple[Candidate, ...]


@dataclass
class Match:
    """The suggestions for one transaction, best first.

    Attributes:
        is_exact: Whether the first has the exact amount, and nothing contradicts it.
        has_number: Whether the label quotes an invoice. A name and an amount alone prove nothing: a member
            also sends grants and refunds, and dues are round sums.
        is_contested: Whether a return that nobody has handled may undo this credit.
        payout: The euros of card payments that this credit may pay out. There is then no suggestion.
    """

    suggestions: list[Suggestion]
    is_exact: bool = False
    has_number: bool = False
    is_contested: bool = False
    payout: Decimal = ZERO_EUROS

    @property
    def is_sure(self) -> bool:
        return self.is_exact and self.has_number


def get_total(suggestion: Iterable[Candidate]) -> Decimal:
    return sum((candidate.amount for candidate in suggestion), ZERO_EUROS)


def match_transactions(transactions: Iterable[Transaction], candidates: Sequence[Candidate]) -> list[Match]:
    """Return the match of each transaction. If two would settle the same invoice, neither is exact."""
    matches = [_match(line, candidates) for line in transactions]
    claims = Counter(candidate for match in matches if match.is_exact for candidate in match.suggestions[0])
    for match in matches:
        match.is_exact = match.is_exact and all(claims[candidate] == 1 for candidate in match.suggestions[0])
    return matches


def _match(line: Transaction, candidates: Sequence[Candidate]) -> Match:
    """Match by reference, then by amount and name. A payment already entered comes before any invoice."""
    numbers = find_invoice_numbers(line.label)
    words = get_words(line.label)
    gaps = {
        item: gap
        for item in candidates
        if item.is_payment
        and item.amount == line.amount
        and line.booked_on <= (item.returned_on or date.max)
        and (gap := abs((item.on - line.booked_on).days)) <= MAX_PAYMENT_GAP_DAYS
    }
    invoices = [item for item in candidates if not item.is_payment]
    unpaid = [item for item in invoices if item.amount]
    quoted = tuple(item for item in invoices if item.number in numbers)
    named = tuple(item for item in unpaid if item.is_named_in(words))
    entered: list[Suggestion] = [
        (item,)
        for item in gaps
        if item.invoice_numbers & numbers or (not numbers and item.is_named_in(words))
    ]
    if entered:
        best = entered
        is_exact = gaps[entered[0][0]] <= MAX_SURE_PAYMENT_GAP_DAYS
        # Without a number, the transfer may as well pay another invoice of the same amount.
        is_exact = is_exact and bool(numbers or all(item.amount != line.amount for item in named))
    elif quoted:
        # A label that names only another customer probably has a mistyped number.
        best = [quoted]
        is_exact = len(quoted) == len(numbers) and (not named or any(item in named for item in quoted))
    else:
        best = [(item,) for item in named if item.amount == line.amount]
        best = best or ([named] if get_total(named) == line.amount else [])
        # Dues are the same every year: an old transfer must not settle a later call.
        is_exact = not numbers and len({item.names for item in named}) == 1
        is_exact = is_exact and all(item.on <= line.booked_on for group in best for item in group)
    if not entered and any(
        payment.names == item.names for payment in gaps for group in best for item in group
    ):
        is_exact = False  # The transfer may have been entered by hand on another invoice of this customer.
    is_exact = is_exact and len(best) == 1 and get_total(best[0]) == line.amount
    returned = [item for item in gaps if item.returned_on and (not numbers or (item,) in entered)]
    others = returned + _rank_similar(line, words, [*gaps, *unpaid])
    suggestions = list(dict.fromkeys([*best, *((item,) for item in others)]))[:MAX_SUGGESTIONS]
    return Match(suggestions, is_exact and not returned and line.kind != Kind.RETURN, bool(numbers))


def _rank_similar(line: Transaction, words: frozenset[str], candidates: list[Candidate]) -> list[Candidate]:
    """Return the candidates whose name resembles the label, then those of the same amount if they are few."""
    scores = {item: score for item in candidates if (score := item.count_shared_words(words))}
    similar = sorted(scores, key=lambda item: (-scores[item], item.amount != line.amount))
    same_amount = [item for item in candidates if item.amount == line.amount]
    # A transfer many times larger than an invoice does not pay it.
    similar = [item for item in similar if line.amount <= MAX_OVERPAYMENT_FACTOR * item.amount]
    return similar + (same_amount if len(same_amount) <= MAX_SUGGESTIONS else [])
