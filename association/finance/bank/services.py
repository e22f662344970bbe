"""Services that turn the lines of a bank statement into payments, cancellations and fees."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import F, Q, QuerySet

from association.finance.bank import returns, rules
from association.finance.bank.models import BankLine, BankLineState
from association.finance.bank.rules import Candidate, Match
from association.finance.journal import posting
from association.finance.journal.models import Journal, JournalEntry, JournalLine
from association.finance.models import MAX_AMOUNT, Invoice, Payment
from association.finance.services.invoices import lock_invoices
from association.finance.services.payments import cancel_payment, record_payment
from cms.core import audit
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, euros
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User

#: A cheque comes back within weeks, but a transfer may be recalled for thirteen months, and imported later.
MAX_RETURN_DELAY = timedelta(days=2 * 365)
CHANGED_MESSAGE = "Une facture ou un paiement choisi vient de changer : vérifiez votre choix."


def get_candidates(lines: Sequence[BankLine]) -> list[Candidate]:
    """Return what these credits may match: unpaid or quoted invoices, and payments without a credit.

    A quoted invoice whose balance was transferred gives way to the one that took it over, if that is unpaid.
    """
    if not lines:
        return []
    numbers = {number for line in lines for number in rules.find_invoice_numbers(line.label)}
    invoices = Invoice.objects.with_balance().filter(Q(outstanding_sum__gt=0) | Q(number__in=numbers))
    first_day = min(line.booked_on for line in lines) - timedelta(days=rules.MAX_PAYMENT_GAP_DAYS)
    rows = list(invoices.select_related("organisation").order_by("customer_name", "due_on", "pk"))
    earlier: dict[int | None, list[Invoice]] = {row.pk: [] for row in rows if row.outstanding}
    for row in list(rows):
        if row.transferred_to_id in earlier and not row.outstanding:
            earlier[row.transferred_to_id].append(row)
            rows.remove(row)
    invoice_candidates = [
        Candidate(
            pk=row.pk,
            number=row.number,
            amount=row.outstanding,
            on=row.issued_on,
            names=tuple(name for call in (row, *earlier.get(row.pk, ())) for name in _get_names(call)),
            invoice_numbers=frozenset(call.number for call in (row, *earlier.get(row.pk, ()))),
            subject=row.subject,
            order_number=row.order_number,
            customer_key=row.customer_key,
        )
        for row in rows
    ]
    payments = _get_payments_without_credit().filter(received_on__gte=first_day)
    return invoice_candidates + _describe_payments(payments)


def get_origins(**filters: object) -> list[Candidate]:
    """Return what a debit may undo: payments, and credits that are not reconciled.

    Args:
        filters: Lookups on `amount`.
    """
    first_day = today() - MAX_RETURN_DELAY
    payments = Payment.objects.banked().received().filter(received_on__gte=first_day, **filters)
    remainders = {key.replace("amount", "remainder_sum"): value for key, value in filters.items()}
    payment_origins = _describe_payments(payments)
    credit_origins = [
        Candidate(
            pk=row.pk,
            number=_get_reference(row),
            amount=row.remainder,
            on=row.booked_on,
            names=(),
            invoice_numbers=frozenset(rules.find_invoice_numbers(row.label)),
            means=rules.get_means(row.label),
            label=row.label,
        )
        for row in BankLine.objects.credits().pending().filter(**remainders)
    ]
    return payment_origins + credit_origins


def _get_close_origins(amounts: Sequence[Decimal]) -> list[Candidate]:
    """Return what returns of these amounts may undo, give or take the bank's charges."""
    if not amounts:
        return []
    margin = returns.MAX_RETURN_FEE
    return get_origins(amount__range=(min(amounts) - margin, max(amounts) + margin))


def get_origin_choices(line: BankLine) -> list[Candidate]:
    """Return the money that a debit may undo, received by its day: the same means first, then by amount."""
    origins = [item for item in get_origins(amount__lte=-line.amount) if item.on <= line.booked_on]
    means = rules.get_means(line.label)
    return sorted(origins, key=lambda item: (item.means == means, item.amount, item.on), reverse=True)


def get_refunds(amounts: Iterable[Decimal]) -> list[Candidate]:
    """Return the refunds of these amounts that the network has recorded."""
    refunds = Payment.objects.banked().exclude(refunded_payment=None)
    return _describe_payments(refunds.filter(cancelled_on=None, amount__in=amounts))


def _get_payments_without_credit() -> QuerySet[Payment]:
    """Return the payments that no credit accounts for. One that the bank took back had a credit too."""
    links = BankLine.payments.through.objects.values("payment")
    returned_ids = links.filter(bankline__amount__lt=0)
    credited_ids = links.filter(bankline__amount__gt=0)
    was_received = Q(cancelled_on=None) | Q(pk__in=returned_ids)
    return Payment.objects.banked().filter(was_received, refunded_payment=None).exclude(pk__in=credited_ids)


def _join_labels(payment: Payment) -> str:
    return " ".join(line.label for line in payment.bank_lines.all())


def _describe_payments(payments: QuerySet[Payment]) -> list[Candidate]:
    payments = payments.select_related("organisation").prefetch_related("allocations__invoice", "bank_lines")
    return [
        Candidate(
            pk=row.pk,
            number=row.number,
            amount=row.amount,
            on=row.received_on,
            names=_get_names(row),
            invoice_numbers=frozenset(allocation.invoice.number for allocation in row.allocations.all()),
            is_payment=True,
            label=_join_labels(row),
            means=rules.get_means(_join_labels(row)) or row.means,
            returned_on=row.cancelled_on,
            customer_key=row.customer_key,
        )
        for row in payments
    ]


def _get_names(record: Invoice | Payment) -> tuple[str, ...]:
    organisation = record.organisation
    if organisation is None:
        return (record.customer_name,)
    return (record.customer_name, str(organisation), organisation.name)


def _get_reference(line: BankLine) -> str:
    """Return the name of a line as a supporting document of the journal."""
    return f"RB{line.pk}"


def match_lines(lines: Sequence[BankLine]) -> list[Match]:
    """Return the match of what remains of each line. The lines need `with_state()`."""
    credits = [line for line in lines if line.amount > 0]
    remainders = [line.as_transaction(line.remainder) for line in credits]
    credit_matches = rules.match_transactions(remainders, get_candidates(credits))
    matches = dict(zip(credits, credit_matches, strict=True))
    debits = [line.as_transaction() for line in BankLine.objects.returns().pending()]
    origins = _get_close_origins([-debit.amount for debit in debits])
    suspects = {item.number for debit in debits for item in returns.find_returned(debit, origins)}
    quoted = {number for debit in debits for number in rules.find_invoice_numbers(debit.label)}
    # A cancelled payment was a wrong match, or was rejected by the bank.
    cancelled = Payment.objects.filter(bank_lines__in=credits, cancelled_on__isnull=False)
    doubtful_ids = set(cancelled.values_list("bank_lines", flat=True))
    for line, match in matches.items():
        has_returned_invoice = bool(quoted & rules.find_invoice_numbers(line.label))
        match.is_contested = _get_reference(line) in suspects or has_returned_invoice
        if match.is_contested or line.pk in doubtful_ids or line.possible_original_id:
            match.is_exact = False
    for line in lines:
        if payout := get_payout(line):
            matches[line] = Match([], payout=payout)
        elif line.amount < 0 and line.kind == rules.Kind.RETURN:
            suggested = returns.suggest_origins(line.as_transaction(), origins)
            matches[line] = Match([(item,) for item in suggested[: rules.MAX_SUGGESTIONS]])
    return [matches.get(line) or Match([]) for line in lines]


@transaction.atomic
def reconcile(
    *, line: BankLine, candidates: Sequence[Candidate], fee: Decimal = ZERO_EUROS, user: User | None = None
) -> None:
    """Account for a line of a statement.

    A credit is linked to the payments already entered, and its rest is recorded as the payment of invoices.
    A debit cancels payments on its own date, or else undoes a credit that no payment records.

    Args:
        candidates: From `get_candidates()` for a credit, and from `get_origins()` for a debit.
        fee: The euros that the bank kept out of a credit, or that it included in a debit. The candidates
            must then make up the line exactly. It is negative if a return is net of its charges.

    Raises:
        BusinessRuleError: The line is not pending or is in the future, a payment or a balance has changed
            since the candidates were read, the amounts do not add up, or a debit precedes what it undoes.
    """
    line = _lock_pending(line)
    check_not_future(line.booked_on)
    expected = abs(line.remainder + fee)
    total = rules.get_total(candidates)
    min_fee = -returns.MAX_RETURN_FEE if line.amount < 0 else ZERO_EUROS
    if fee < min_fee or (line.amount < 0 and fee > -line.amount):
        raise BusinessRuleError("Ces frais ne sont pas possibles sur cette opération.")
    if total != expected and (fee or line.amount < 0):
        raise BusinessRuleError(f"Votre choix totalise {euros(total)}, et il faut {euros(expected)}.")
    if not candidates:
        payments = []
        if fee:
            label = returns.describe_fee(line.as_transaction())
            _post(line, label, {"bank_fee": fee, "bank": -fee})
    elif line.amount > 0:
        payments = _record_credit(line, candidates, fee, user)
    else:
        payments = _record_return(line, candidates, fee, user)
    line.payments.add(*payments)
    BankLine.objects.filter(pk=line.pk).update(fee=F("fee") + fee)
    audit.record(line, "finance.reconcile", user=user)


def get_payout(line: BankLine) -> Decimal:
    """Return the euros of recorded payments that a payout of HelloAsso or a deposit of cash brings, or 0.

    They are at most what HelloAsso or the till held on that day: the payments, less refunds, chargebacks and
    earlier payouts. What a later payout has already taken of that sum is not paid out twice. The rest of the
    line comes from outside the ledger, such as the network's other HelloAsso forms.
    """
    is_cash = rules.is_cash_deposit(line.label)
    if line.amount < 0 or not (is_cash or rules.PAYOUT_PATTERN.search(line.label)):
        return ZERO_EUROS
    role = "cash" if is_cash else "card"
    moves = JournalLine.objects.filter(role=role).exclude(entry__journal=Journal.HISTORY)
    amounts = moves.values_list("amount", flat=True)
    held = sum(amounts.filter(entry__dated_on__lte=line.booked_on), ZERO_EUROS)
    # A later refund does not count: it may come after the money has left HelloAsso.
    received = amounts.filter(entry__dated_on__gt=line.booked_on, entry__reversed_entry=None, amount__gt=0)
    later_lines = BankLine.objects.filter(booked_on__gt=line.booked_on, is_cash_payout=is_cash)
    paid_out = later_lines.values_list("payout", flat=True)
    still_held = held + sum(received) - sum(paid_out)
    payout = min(held, still_held, line.remainder)
    return max(payout, ZERO_EUROS)


@transaction.atomic
def reconcile_payout(*, line: BankLine, user: User | None = None) -> None:
    """Move a payout from the account of cards, or of cash, to that of the bank. No payment is recorded.

    Raises:
        BusinessRuleError: The line is not pending or is in the future, or that account held nothing.
    """
    line = _lock_pending(line)
    check_not_future(line.booked_on)
    posting.lock_journal()
    amount = get_payout(line)
    if not amount:
        raise BusinessRuleError(
            "Aucun paiement par carte ou en espèces n’attendait de versement à cette date."
        )
    is_cash = rules.is_cash_deposit(line.label)
    BankLine.objects.filter(pk=line.pk).update(payout=F("payout") + amount, is_cash_payout=is_cash)
    if is_cash:
        _post(line, "Versement d’espèces", {"bank": amount, "cash": -amount})
    else:
        _post(line, "Versement de HelloAsso", {"bank": amount, "card": -amount})
    audit.record(line, "finance.reconcile", user=user)


def _record_credit(
    line: BankLine, candidates: Sequence[Candidate], fee: Decimal, user: User | None
) -> list[Payment]:
    amount = line.remainder + fee
    ids = [item.pk for item in candidates if item.is_payment]
    _lock_payments(ids)
    payments = list(_get_payments_without_credit().filter(pk__in=ids))
    invoices = lock_invoices(Invoice(pk=item.pk) for item in candidates if not item.is_payment)
    entered = sum((payment.amount for payment in payments), ZERO_EUROS)
    if entered + _get_outstanding(invoices) != rules.get_total(candidates):
        raise BusinessRuleError(CHANGED_MESSAGE)
    rest = amount - entered
    if rest < 0 or (invoices and not rest):
        raise BusinessRuleError(f"Votre choix dépasse le montant à rapprocher, {euros(amount)}.")
    customers = {invoice.customer_key for invoice in invoices}
    if not fee and len(payments) + len(customers) == 1:
        return payments + _pay_invoices(line, rest, invoices, "bank", user)
    if payments:
        # Their entries are on the bank account, and the accountant may already have them.
        numbers = ", ".join(payment.number for payment in payments)
        label = f"Remise en banque, regroupement de {numbers}"
        _post(line, label, {"deposit": entered, "bank": -entered}, Journal.OTHER)
    payments += _pay_invoices(line, rest, invoices, "deposit", user)
    _post_total(line, "Encaissement", payments, fee)
    return payments


def _record_return(
    line: BankLine, candidates: Sequence[Candidate], fee: Decimal, user: User | None
) -> list[Payment]:
    if any(item.on > line.booked_on for item in candidates):
        raise BusinessRuleError(
            f"Ce débit du {line.booked_on:%d/%m/%Y} ne peut pas annuler une somme reçue après lui."
        )
    if all(item.is_payment for item in candidates):
        reason = f"Revenu impayé le {line.booked_on:%d/%m/%Y}, selon le relevé bancaire"
        cash_role = "deposit" if fee or len(candidates) > 1 else "bank"
        payments = [
            cancel_payment(payment=payment, reason=reason, on=line.booked_on, cash_role=cash_role, user=user)
            for payment in _lock_payments([item.pk for item in candidates])
        ]
        if cash_role == "deposit":
            _post_total(line, "Impayé", payments, fee)
        return payments
    if len(candidates) > 1:
        raise BusinessRuleError("Cochez soit des paiements, soit un seul encaissement non rapproché.")
    credit = _lock_pending(BankLine(pk=candidates[0].pk))
    if credit.remainder != candidates[0].amount:
        raise BusinessRuleError(CHANGED_MESSAGE)
    BankLine.objects.filter(pk=line.pk).update(returned_line=credit)
    amount = credit.remainder
    posting.post_entry(
        journal=Journal.BANK,
        on=credit.booked_on,
        reference=_get_reference(line),
        label="Encaissement revenu impayé, selon le relevé",
        debits={"bank": amount, "deposit": -amount},
    )
    _post(line, "Impayé, selon le relevé", {"bank": -amount - fee, "bank_fee": fee, "deposit": amount})
    return []


def _lock_payments(ids: Sequence[int]) -> list[Payment]:
    return list(Payment.objects.filter(pk__in=ids).select_for_update(of=("self",)).order_by("pk"))


def _post(line: BankLine, label: str, debits: dict[str, Decimal], journal: str = Journal.BANK) -> None:
    reference = _get_reference(line)
    posting.post_entry(journal=journal, on=line.booked_on, reference=reference, label=label, debits=debits)


def _post_total(line: BankLine, name: str, payments: Sequence[Payment], fee: Decimal) -> None:
    """Post one line on the bank account for payments that wait on the account of deposits, and their fee."""
    total = sum((payment.amount for payment in payments), ZERO_EUROS).copy_sign(line.amount)
    numbers = ", ".join(payment.number for payment in payments)
    debits = {"bank": total - fee, "bank_fee": fee, "deposit": -total}
    if total or fee:
        _post(line, f"{name}, selon le relevé ({numbers})", debits)


def _pay_invoices(
    line: BankLine, amount: Decimal, invoices: list[Invoice], cash_role: str, user: User | None
) -> list[Payment]:
    """Record one payment per customer. A single customer may pay less or more than they owe."""
    by_customer: dict[object, list[Invoice]] = {}
    for invoice in invoices:
        by_customer.setdefault(invoice.customer_key, []).append(invoice)
    is_shared = len(by_customer) > 1
    if is_shared and amount != _get_outstanding(invoices):
        raise BusinessRuleError(
            f"Ces factures de plusieurs clients totalisent {euros(_get_outstanding(invoices))}, et non "
            f"{euros(amount)}. Indiquez les frais retenus, ou enregistrez le paiement de chacun sur sa "
            "facture, puis cochez-les ici."
        )
    if amount > MAX_AMOUNT and invoices:
        raise BusinessRuleError(f"Un paiement ne peut pas dépasser {euros(MAX_AMOUNT)}.")
    is_only_payer = not is_shared and amount == line.amount  # A receipt must not name other customers.
    payments = []
    for group in by_customer.values():
        share = _get_outstanding(group) if is_shared else amount
        if not share:
            continue
        payment = record_payment(
            invoices=group,
            amount=share,
            received_on=line.booked_on,
            means=rules.get_means(line.label) or Payment.Means.TRANSFER,
            reference=line.label[:100] if is_only_payer else "",
            cash_role=cash_role,
            user=user,
        )
        payments.append(payment)
    return payments


def _get_outstanding(invoices: Iterable[Invoice]) -> Decimal:
    return sum((invoice.outstanding for invoice in invoices), ZERO_EUROS)


@transaction.atomic
def ignore_line(*, line: BankLine, user: User | None = None) -> None:
    """Mark a pending line as outside the ledger: a grant, interest, or a debit that undoes no payment."""
    BankLine.objects.filter(pk=_lock_pending(line).pk).update(is_ignored=True)
    audit.record(line, "finance.ignore_line", user=user)


@transaction.atomic
def reopen_line(*, line: BankLine, user: User | None = None) -> None:
    """Make a line pending again, and reverse its fees. Its payments stay recorded, or stay cancelled."""
    BankLine.objects.filter(pk=line.pk).update(
        is_ignored=False, fee=0, payout=0, is_cash_payout=False, returned_line=None
    )
    line.payments.clear()
    entries = JournalEntry.objects.filter(reference=_get_reference(line)).standing()
    moves = JournalLine.objects.filter(entry__in=entries, role="deposit").values_list("amount", flat=True)
    # What the line took from the account of deposits is the money of its payments, which stays in the bank.
    cash_role = "bank" if sum(moves) else ""
    posting.reverse_documents([_get_reference(line)], date.min, cash_role=cash_role)
    audit.record(line, "finance.reopen_line", user=user)
    for debit in line.returns.all():
        reopen_line(line=debit, user=user)


def check_pending(line: BankLine) -> None:
    """Raise BusinessRuleError if a line is reconciled or ignored. It needs `with_state()`."""
    if line.state != BankLineState.PENDING:
        raise BusinessRuleError(f"Cette opération est déjà {line.status_display.lower()}e.")


def _lock_pending(line: BankLine) -> BankLine:
    lock_record(line, full=True)
    line = BankLine.objects.with_state().get(pk=line.pk)
    check_pending(line)
    return line
