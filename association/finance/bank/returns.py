"""Pure rules about debits: which ones take money back or are the bank's fees, and what they undo."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from association.finance.bank.rules import (
    COMMON_WORDS,
    MAX_LABEL_LENGTH,
    MAX_PAYMENT_GAP_DAYS,
    Candidate,
    Kind,
    Transaction,
    find_bare_numbers,
    find_invoice_numbers,
    get_means,
    get_words,
)
from cms.core.cleaners import fold_text

#: How many days the bank may move the date of a transaction when it cancels it.
MAX_CANCELLATION_GAP_DAYS = 10
#: How many days may separate the date entered for a refund from that of its debit.
MAX_REFUND_GAP_DAYS = 15
REFUND_WORDS = get_words("remboursement rembt remb rbt")
#: A bank returns a cheque within two months, and it may have waited a month to be deposited.
MAX_CHEQUE_RETURN_DAYS = 90
#: The most euros that a bank is taken to add to a return, or to deduct from it.
MAX_RETURN_FEE = Decimal(50)
#: How a return says that it includes charges. These words name nobody.
CHARGES_PATTERN = re.compile(r"\b(frais|bancaires|inclus|compris|deduits?|dont|moins|plus|eur|euros)\b")
RETURN_PATTERN = re.compile(
    r"\b(impaye|imp\b|rejet|(?<!aller.)retour|annul|extourne|contre.?pass|rappel de fonds|sans provision"
    r"|recall|return|reversal|chargeback)"
)
#: « FRAIS SUR IMPAYE » is a fee and not a return. Travel expenses are neither.
FEE_START_PATTERN = re.compile(r"\W*(f )?(frais|commissions?|agios?)\b(?!.*\b(deplacement|mission|repas))")
FEE_PATTERN = re.compile(r"frais (bancaire|(de )?tenue)|cotis\w* (carte|cb|offre|forfait)|interets debiteurs")
#: What the journal may say of a fee. It never quotes the label, which may name a person.
FEE_NATURES = {
    "impaye|rejet": "impayé",
    "tenue": "tenue de compte",
    "carte|cb": "carte",
    "cotis|abonnement|forfait": "abonnement",
    "agio|interets": "agios",
    "commission": "commission",
}
#: Words that banks write on any line, and that tie no debit to a credit.
BANK_WORDS = COMMON_WORDS | get_words(
    "debit credit emis inst instantane prlv prelevement cheque cheques chq remise rem fonds ref motif no "
    "facture paiement operation annulee annulation retour rejet rejete impaye libelle"
)


def get_kind(line: Transaction) -> Kind:
    """Return what a transaction is, by the bank's codes or else by the words of its label."""
    if line.kind:
        return line.kind
    text = fold_text(line.label)
    if FEE_START_PATTERN.match(text):
        return Kind.FEE
    if RETURN_PATTERN.search(text):
        return Kind.RETURN
    return Kind.FEE if FEE_PATTERN.search(text) else Kind.ORDINARY


def describe_fee(line: Transaction) -> str:
    """Return the label of a fee in the journal."""
    text = fold_text(line.label)
    label = f"Frais bancaires du {line.booked_on:%d/%m/%Y}"
    for words, nature in FEE_NATURES.items():
        if re.search(rf"\b({words})", text):
            return f"{label} ({nature})"
    return label


def classify_debit(debit: Transaction, origins: Sequence[Candidate], our_numbers: Collection[str]) -> Kind:
    """Return what a debit is. One that mirrors money received, or quotes one of our invoices, is a return."""
    if any(_is_mirror(debit, origin) for origin in find_origins(debit, origins)):
        return Kind.RETURN
    if kind := get_kind(debit):
        return kind
    is_quoting = any(number in our_numbers for number in find_invoice_numbers(debit.label))
    return Kind.RETURN if is_quoting else Kind.ORDINARY


def is_own_refund(debit: Transaction, refund: Candidate) -> bool:
    """Return whether a debit is a recorded refund: its amount, about its day, and its customer or its word.

    A debit that the bank itself calls a return never is.
    """
    return (
        refund.amount == -debit.amount
        and abs((refund.on - debit.booked_on).days) <= MAX_REFUND_GAP_DAYS
        and not get_kind(debit)
        and bool((get_words(debit.label) - BANK_WORDS) & (_get_origin_words(refund) | REFUND_WORDS))
    )


def find_origins(debit: Transaction, origins: Sequence[Candidate]) -> list[Candidate]:
    """Return the payments and credits of exactly a debit's amount that it may undo, best first."""
    return _rank_origins(debit, [origin for origin in origins if origin.amount == -debit.amount])


def find_returned(debit: Transaction, origins: Sequence[Candidate]) -> list[Candidate]:
    """Return what a debit that is known to be a return may undo, with or without charges, best first.

    What its label designates comes before what only has its amount. A larger sum than the debit must be
    designated, because banks add their charges more often than they deduct them.
    """
    debit = replace(debit, label=CHARGES_PATTERN.sub("", fold_text(debit.label)))
    exact = find_origins(debit, origins)
    if designated := [origin for origin in exact if _is_designated(debit, origin)]:
        return designated
    close = [origin for origin in origins if _may_differ_by_charges(debit, origin)]
    close = _rank_origins(debit, close)
    if designated := [origin for origin in close if _is_designated(debit, origin)]:
        return designated + exact
    return exact or [origin for origin in close if origin.amount < -debit.amount]


def _may_differ_by_charges(debit: Transaction, origin: Candidate) -> bool:
    fee = abs(debit.amount + origin.amount)
    return 0 < fee <= min(MAX_RETURN_FEE, origin.amount, -debit.amount)


def _is_designated(debit: Transaction, origin: Candidate) -> bool:
    return (
        _is_mirror(debit, origin)
        or origin.is_named_in(get_words(debit.label))
        or bool(find_bare_numbers(debit.label) & origin.invoice_numbers)
    )


def _rank_origins(debit: Transaction, origins: Sequence[Candidate]) -> list[Candidate]:
    """Return the payments and credits that precede a debit: those that it mirrors, or else all.

    Those of another invoice than the debit quotes are left out, as are the implausible ones. The closest in
    words come first, then those of the same means, then payments before credits, then the latest.
    """
    words = get_words(debit.label) - BANK_WORDS
    numbers = find_invoice_numbers(debit.label)
    means = get_means(debit.label)

    def is_possible(origin: Candidate) -> bool:
        if origin.on > debit.booked_on:
            return False
        if numbers and origin.invoice_numbers:
            return bool(numbers & origin.invoice_numbers)
        return _is_plausible(debit, origin)

    def get_rank(origin: Candidate) -> tuple[int, bool, bool, date]:
        shared_words = [word for word in words & _get_origin_words(origin) if len(word) > 1]
        has_same_means = bool(means) and origin.means == means
        return len(shared_words), has_same_means, origin.is_payment, origin.on

    possible = sorted(filter(is_possible, origins), key=get_rank, reverse=True)
    mirrored = [origin for origin in possible if _is_mirror(debit, origin)]
    return mirrored or possible


def _is_plausible(debit: Transaction, origin: Candidate) -> bool:
    """Return whether the means agree and, for a cheque, whether the origin is recent or named."""
    means = get_means(debit.label)
    if means and origin.means not in (means, "other", ""):
        return False
    return (
        means != "cheque"
        or (debit.booked_on - origin.on).days <= MAX_CHEQUE_RETURN_DAYS
        or origin.count_shared_words(get_words(debit.label) - BANK_WORDS) > 0
        or _is_mirror(debit, origin)
    )


def may_include(deposit: Transaction, debit: Transaction) -> bool:
    """Return whether a returned cheque may be one of several in a deposit."""
    return (
        deposit.amount > -debit.amount > 0
        and 0 <= (debit.booked_on - deposit.booked_on).days <= MAX_CHEQUE_RETURN_DAYS
        and get_means(deposit.label) == "cheque"
        and get_means(debit.label) != "transfer"
    )


def suggest_origins(debit: Transaction, origins: Sequence[Candidate]) -> list[Candidate]:
    """Return `find_returned()`, less the credits that a payment entered by hand may stand for.

    To undo such a credit alone would leave the invoice paid.
    """
    possible = find_returned(debit, origins)
    entered_days = [origin.on for origin in possible if origin.is_payment and not origin.label]
    suggested = []
    for origin in possible:
        may_be_entered = any(abs((origin.on - day).days) <= MAX_PAYMENT_GAP_DAYS for day in entered_days)
        if origin.is_payment or not may_be_entered:
            suggested.append(origin)
    return suggested


def _is_mirror(debit: Transaction, origin: Candidate) -> bool:
    """Return whether a debit quotes the origin's invoice or cheque, or says nothing that the origin does not.

    The rent paid to a member names it too, but also says « loyer ».
    """
    if find_invoice_numbers(debit.label) & origin.invoice_numbers:
        return True
    words = get_words(debit.label) - BANK_WORDS
    known = _get_origin_words(origin)
    names = {word for word in words if word.isalpha() and len(word) > 1}
    if names:
        return names <= known
    return any(len(word) > 4 for word in words & known)


def _get_origin_words(origin: Candidate) -> frozenset[str]:
    return get_words(" ".join((*origin.names, origin.label)))


def undo_cancelled(lines: Sequence[Transaction], stored: Sequence[Transaction]) -> Iterator[Transaction]:
    """Yield a return for each cancelled credit of a statement that an earlier statement gave as booked.

    A transfer that failed and was sent again appears twice, and its stored line is then the booked one.
    """
    booked = Counter((line.booked_on, line.amount) for line in lines if not line.is_cancelled)
    unconfirmed = Counter((line.booked_on, line.amount) for line in stored) - booked
    cancelled_credits = [line for line in lines if line.is_cancelled and line.amount > 0]
    for line in cancelled_credits:
        for twin in stored:
            if (
                twin.amount == line.amount
                and unconfirmed[twin.booked_on, twin.amount]
                and abs((twin.booked_on - line.booked_on).days) <= MAX_CANCELLATION_GAP_DAYS
                and (twin.label == line.label or _name_same_payer(twin.label, line.label))
            ):
                unconfirmed[twin.booked_on, twin.amount] -= 1
                label = f"Opération annulée : {twin.label}"[:MAX_LABEL_LENGTH]
                yield Transaction(max(line.booked_on, twin.booked_on), -line.amount, label, Kind.RETURN)
                break


def _name_same_payer(first: str, second: str) -> bool:
    """Return whether two labels quote the same invoice, or one says all that the other does."""
    if find_invoice_numbers(first) & find_invoice_numbers(second):
        return True
    shorter, longer = sorted((get_words(first) - BANK_WORDS, get_words(second) - BANK_WORDS), key=len)
    return bool(shorter) and shorter <= longer
