"""Pure rules of reconciliation: which transactions are new, and what each one may pay."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Sequence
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
#: A shorter order number could be a year or a date.
MIN_ORDER_NUMBER_DIGITS = 5
MAX_OVERPAYMENT_FACTOR = 5
#: How many days from the bank's date a payment entered by hand is offered, and is taken to be the same.
MAX_PAYMENT_GAP_DAYS = 45
MAX_SURE_PAYMENT_GAP_DAYS = 7
#: Banks drop or replace the hyphen. « REF 20260012 » is the payer's own reference.
NUMBER_PATTERN = re.compile(
    rf"((?<!RE){Series.INVOICE.value}|(?<![A-Z]){Series.IMPORTED.value})\W?(20\d\d)\W?(\d{{4,5}})(?!\d)",
    re.IGNORECASE,
)
BARE_NUMBER_PATTERN = re.compile(r"(?<!\d)(20\d\d)\W?(\d{4,5})(?!\d)")
#: The `Payment.Means` that a label may state. The first wins: « VIR CHEQUE VACANCES » is a transfer.
MEANS_PATTERNS = {"transfer": r"\bvir(t|ement)?s?\b", "cheque": r"chq|\bcheq"}
#: A payout of HelloAsso may come in the name of its payment institution.
PAYOUT_PATTERN = re.compile(r"hello\W?asso|\bstripe\b|lemon\W?way", re.IGNORECASE)
#: Cash that is paid in at a counter or a machine, in a label without accents.
CASH_PATTERN = re.compile(r"\bespeces?\b|\b(vrst|verst?|versement|depot|remise) (esp|gab|dab|automate)\b")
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
        same_day = by_day.get((stored.booked_on, stored.amount), [])
        if twins := [twin for twin in same_day if not _quote_other_invoices(twin, stored)]:
            words = get_words(stored.label)
            shared = [len(words & get_words(twin.label)) for twin in twins]
            closest = twins[shared.index(max(shared))]
            if max(shared) or not (words and get_words(closest.label)):
                same_day.remove(closest)
    return [line for lines in by_day.values() for line in lines]


def _quote_other_invoices(first: Transaction, second: Transaction) -> bool:
    numbers = [find_invoice_numbers(line.label) for line in (first, second)]
    return all(numbers) and numbers[0].isdisjoint(numbers[1])


def is_same_account(account: str, iban: str) -> bool:
    """Return whether an IBAN, or a number as a bank writes it in a file, is the account of this IBAN."""
    account = re.sub("[^0-9A-Z]", "", account.upper())
    iban = re.sub("[^0-9A-Z]", "", iban.upper())
    if not iban or re.match(r"[A-Z]{2}\d\d.{11}", account):
        return account == iban
    # In a French IBAN, the account's number follows those of the bank and the branch.
    account_number = iban[14:25].lstrip("0")
    return account_number in account or (len(account) > 6 and account in iban)


def find_invoice_numbers(label: str) -> set[str]:
    """Return the invoice numbers that a label quotes, written as we print them."""
    return {f"{series.upper()}{year}-{rank}" for series, year, rank in NUMBER_PATTERN.findall(label)}


def find_bare_numbers(label: str) -> set[str]:
    """Return the invoice numbers that a label may quote without their letter, in both series."""
    found = BARE_NUMBER_PATTERN.findall(NUMBER_PATTERN.sub(" ", label))
    prefixes = (Series.INVOICE.value, Series.IMPORTED.value)
    return {f"{prefix}{year}-{rank}" for year, rank in found for prefix in prefixes}


def get_means(label: str) -> str:
    """Return the means of payment that a label states, or ""."""
    text = " ".join(tokenize_text(label))
    for means, pattern in MEANS_PATTERNS.items():
        if re.search(pattern, text):
            return means
    return ""


def is_cash_deposit(label: str) -> bool:
    """Return whether a label announces the network's own cash. One that quotes an invoice is a customer's."""
    is_cash = CASH_PATTERN.search(" ".join(tokenize_text(label)))
    return bool(is_cash) and not get_means(label) and not find_invoice_numbers(label)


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
        invoice_numbers: Those of the invoice and of what it took over, or of what the payment settles.
        means: A value of `Payment.Means`, by the bank's label or else as entered. It may be empty.
        label: For a debit, how the bank worded the money received. It is empty if no statement had it.
        returned_on: The day the bank took the payment back, if it did.
        subject: What an invoice is for. It tells the dues of one year from those of the next.
        customer_key: What is equal for the records of one customer, even after a change of name.
        order_number: The buyer's reference on an invoice, which the public treasury often quotes instead.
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
    customer_key: Hashable = None
    order_number: str = ""

    @property
    def customer(self) -> Hashable:
        return self.customer_key or self.names

    @cached_property
    def name_words(self) -> list[frozenset[str]]:
        """The words of each name, except the names that are made only of common words."""
        return [words for words in map(get_words, self.names) if words - COMMON_WORDS]

    def is_named_in(self, words: frozenset[str]) -> bool:
        """Return whether the words of a label hold a name of the customer, or its order number."""
        order_words = get_words(self.order_number)
        is_distinctive = len(re.findall(r"\d", self.order_number)) >= MIN_ORDER_NUMBER_DIGITS
        if is_distinctive and order_words <= words:
            return True
        return any(name <= words for name in self.name_words)

    def count_shared_words(self, words: frozenset[str]) -> int:
        """Return how many words of a name are among these. A number or a single letter names nobody."""
        best_count = 0
        for name in self.name_words:
            shared = (name & words) - COMMON_WORDS
            significant = [word for word in shared if len(word) > 1 and not word.isdigit()]
            best_count = max(best_count, len(significant))
        return best_count


@dataclass(frozen=True)
class UninvoicedDebt:
    """What a customer owes without having been invoiced, so that no credit can settle it yet.

    Attributes:
        names: The names of the customer, the usual one first.
        subject: What it is for, in French, such as « cotisation 2027 ».
        url: The back-office page from which it is invoiced.
    """

    names: tuple[str, ...]
    subject: str
    url: str

    def is_named_in(self, words: frozenset[str]) -> bool:
        """Return whether the words of a label hold a name of the customer that is not only common words."""
        return any(name - COMMON_WORDS and name <= words for name in map(get_words, self.names))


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
        payout: The euros of cards or cash that this credit may bring in. There is then no suggestion.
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
    words = get_words(line.label)
    payments = [item for item in candidates if _may_record(item, line)]
    invoices = [item for item in candidates if not item.is_payment]
    unpaid = [item for item in invoices if item.amount]
    named = tuple(item for item in unpaid if item.is_named_in(words))
    guessed = _guess_numbers(line, words, payments, unpaid)
    numbers = find_invoice_numbers(line.label) | guessed
    quoted = tuple(item for item in invoices if item.invoice_numbers & numbers)
    if numbers:
        entered = [payment for payment in payments if payment.invoice_numbers & numbers]
    else:
        entered = [payment for payment in payments if payment.is_named_in(words)]

    if entered:
        best = _match_entered_payments(line, entered, named, numbers)
    elif quoted:
        best = _match_balance(line, quoted, unpaid) or _match_quoted_invoices(quoted, named, numbers)
    else:
        best = _match_named_invoices(line, named, numbers)

    # The transfer may have been entered by hand on another invoice of this customer.
    customers = {item.customer for suggestion in best.suggestions for item in suggestion}
    customer_payments = [payment for payment in payments if payment.customer in customers]
    may_be_entered_elsewhere = not entered and bool(customer_payments)
    related_payments = entered if numbers else payments
    returned = [payment for payment in related_payments if payment.returned_on]
    is_exact = (
        best.is_exact
        and len(best.suggestions) == 1
        and get_total(best.suggestions[0]) == line.amount
        and not may_be_entered_elsewhere
        and not returned
        and line.kind != Kind.RETURN
        # A number without its letter may be the payer's own reference, unless the name confirms it.
        and (not guessed or all(item.is_named_in(words) for item in best.suggestions[0]))
    )

    others = _rank_similar(line, words, payments + unpaid)
    if any(get_total(suggestion) == line.amount for suggestion in best.suggestions):
        # Beside a suggestion that adds up, only another reading that adds up is worth showing.
        others = [group for group in others if _is_rival(line, words, group, customers)]
    suggestions = best.suggestions + [(payment,) for payment in returned + customer_payments] + others
    distinct: dict[frozenset[Candidate], Suggestion] = {}
    for suggestion in suggestions:
        distinct.setdefault(frozenset(suggestion), suggestion)
    return Match(list(distinct.values())[:MAX_SUGGESTIONS], is_exact=is_exact, has_number=bool(numbers))


def _guess_numbers(
    line: Transaction, words: frozenset[str], payments: list[Candidate], unpaid: list[Candidate]
) -> set[str]:
    """Return the invoice numbers that a label seems to quote without their letter.

    Such digits may be a date or the payer's own reference. They need the amount or our hyphen, and count for
    nothing if the label names only other customers.
    """
    bare = find_bare_numbers(line.label)
    meant = [item for item in payments + unpaid if item.invoice_numbers & bare]
    if not meant:
        return set()
    numbers = find_invoice_numbers(line.label)
    quoted = [item for item in unpaid if item.invoice_numbers & numbers]
    named = {item.customer for item in payments + unpaid if item.is_named_in(words)}
    if named and named.isdisjoint(item.customer for item in meant + quoted):
        return set()
    missing = line.amount - get_total(quoted)
    if get_total(meant) != missing:
        same_amount = [item for item in meant if item.amount == missing]
        hyphenated = [item for item in meant if item.number[1:] in line.label and not numbers]
        meant = same_amount[:1] or hyphenated
    return {number for item in meant for number in item.invoice_numbers & bare}


def _is_rival(line: Transaction, words: frozenset[str], group: Suggestion, customers: set[Hashable]) -> bool:
    """Return whether a suggestion has the exact amount, and is of these customers or of one that is named."""
    is_related = group[0].customer in customers or group[0].is_named_in(words)
    return is_related and get_total(group) == line.amount


def _count_gap_days(payment: Candidate, line: Transaction) -> int:
    return abs((payment.on - line.booked_on).days)


def _may_record(candidate: Candidate, line: Transaction) -> bool:
    """Return whether a candidate is a payment of a transaction's amount, received at about its date."""
    return (
        candidate.is_payment
        and candidate.amount == line.amount
        and line.booked_on <= (candidate.returned_on or date.max)
        and _count_gap_days(candidate, line) <= MAX_PAYMENT_GAP_DAYS
    )


def _match_entered_payments(
    line: Transaction, entered: Sequence[Candidate], named: Suggestion, numbers: set[str]
) -> Match:
    is_close = _count_gap_days(entered[0], line) <= MAX_SURE_PAYMENT_GAP_DAYS
    # Without a number, the transfer may as well pay another invoice of the same amount.
    is_ambiguous = not numbers and any(invoice.amount == line.amount for invoice in named)
    return Match([(payment,) for payment in entered], is_exact=is_close and not is_ambiguous)


def _match_balance(line: Transaction, quoted: Suggestion, unpaid: list[Candidate]) -> Match | None:
    """Match a transfer that also pays all the other invoices of the quoted customers, or one of them."""
    missing = line.amount - get_total(quoted)
    if missing <= 0:
        return None
    customers = {invoice.customer for invoice in quoted}
    owed = tuple(invoice for invoice in quoted if invoice.amount)
    others = tuple(item for item in unpaid if item.customer in customers and item not in quoted)
    groups = [others, *((invoice,) for invoice in others)]
    suggestions = [owed + group for group in groups if get_total(group) == missing]
    if not suggestions:
        return None
    # An invoice that is already settled may have been paid twice.
    return Match(suggestions if owed else [*suggestions, quoted])


def _match_quoted_invoices(quoted: Suggestion, named: Suggestion, numbers: set[str]) -> Match:
    are_all_known = len(quoted) == len(numbers)
    # A label that names only another customer probably has a mistyped number.
    is_name_consistent = not named or any(invoice in named for invoice in quoted)
    return Match([quoted], is_exact=are_all_known and is_name_consistent)


def _match_named_invoices(line: Transaction, named: Suggestion, numbers: set[str]) -> Match:
    suggestions: list[Suggestion] = [(invoice,) for invoice in named if invoice.amount == line.amount]
    if not suggestions and get_total(named) == line.amount:
        suggestions = [named]
    has_one_customer = len({invoice.customer for invoice in named}) == 1
    # Dues are the same every year: an old transfer must not settle a later call.
    are_earlier = all(invoice.on <= line.booked_on for suggestion in suggestions for invoice in suggestion)
    return Match(suggestions, is_exact=not numbers and has_one_customer and are_earlier)


def _rank_similar(line: Transaction, words: frozenset[str], candidates: list[Candidate]) -> list[Suggestion]:
    """Return the suggestions whose name resembles the label, then those of the same amount if they are few.

    Each is one candidate, or all the invoices of a customer if the transaction is exactly their balance.
    """
    by_customer: dict[Hashable, list[Candidate]] = defaultdict(list)
    for item in candidates:
        if not item.is_payment:
            by_customer[item.customer].append(item)
    balances = [tuple(invoices) for invoices in by_customer.values() if len(invoices) > 1]
    groups: list[Suggestion] = [(item,) for item in candidates]
    groups += [balance for balance in balances if get_total(balance) == line.amount]
    scores = {group: group[0].count_shared_words(words) for group in groups}
    similar = [group for group, score in scores.items() if score]
    similar.sort(key=lambda group: (-scores[group], get_total(group) != line.amount))
    same_amount = [group for group in groups if get_total(group) == line.amount]
    # A transfer many times larger than an invoice does not pay it.
    similar = [group for group in similar if line.amount <= MAX_OVERPAYMENT_FACTOR * get_total(group)]
    if len(same_amount) > MAX_SUGGESTIONS:
        return similar
    return similar + same_amount
