"""The account of a customer: what it owes and the credit that it holds, as every screen shows them."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import TYPE_CHECKING, Self

from association.finance.credits import sum_credit
from association.finance.models import Invoice, Payment
from association.finance.querysets import WHOLE_LEDGER_PERMISSION, InvoiceQuerySet, PaymentQuerySet
from association.finance.rules import InvoiceState, Source
from association.finance.successors import get_absorbed
from cms.core.french import ZERO_EUROS, euros

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


@dataclass
class Account:
    """Some invoices and payments, usually those of one customer. Each amount is in euros, and read once."""

    invoices: InvoiceQuerySet
    payments: PaymentQuerySet

    @classmethod
    def of_ledger(cls) -> Self:
        return cls(Invoice.objects.all(), Payment.objects.all())

    @classmethod
    def of_dues(cls) -> Self:
        return cls(Invoice.objects.filter(source=Source.DUES), Payment.objects.filter(source=Source.DUES))

    @classmethod
    def for_finance_staff(cls, user: User) -> Self:
        """Return what the screens of the ledger show to a user: all of it, or only training."""
        return cls(Invoice.objects.for_staff(user), Payment.objects.for_staff(user))

    @classmethod
    def for_membership_staff(cls, user: User) -> Self:
        """Return what the screens of the members show to a user: the whole ledger, or only the dues."""
        return cls.of_ledger() if user.has_perm(WHOLE_LEDGER_PERMISSION) else cls.of_dues()

    def for_customer(self, record: object) -> Account:
        """Return the part of the customer of an invoice, a payment or a `Customer`."""
        return Account(self.invoices.for_customer(record), self.payments.for_customer(record))

    def for_organisation(self, organisation: Organisation) -> Account:
        """Return the part of an organisation. Its sites have their own."""
        invoices = self.invoices.filter(organisation=organisation)
        return Account(invoices, self.payments.filter(organisation=organisation))

    def for_person(self, person: Person) -> Account:
        """Return the part of a person who pays in their own name."""
        invoices = self.invoices.filter(organisation=None, person=person)
        return Account(invoices, self.payments.filter(organisation=None, person=person))

    def get_absorbed_accounts(self, organisation: Organisation) -> dict[Organisation, Account]:
        """Return the part of each body that an organisation has absorbed, if it has a debt or a credit."""
        if not organisation.absorbed_memberships.exists():
            return {}
        bodies = get_absorbed([organisation])
        whole = Account(
            self.invoices.filter(organisation__in=bodies), self.payments.filter(organisation__in=bodies)
        )
        credits = whole.get_credits()
        accounts = {body: self.for_organisation(body) for body in bodies}
        for body, account in accounts.items():
            account.unpaid = [invoice for invoice in whole.unpaid if invoice.organisation_id == body.pk]
            account.credit = credits.get(body.pk, ZERO_EUROS)
        return {body: account for body, account in accounts.items() if account.owed or account.credit}

    @cached_property
    def unpaid(self) -> list[Invoice]:
        """The invoices that have a balance, latest first."""
        return list(self.invoices.unpaid())

    @property
    def owed(self) -> Decimal:
        """« Reste dû », from which the credit is not deducted. A list uses `build_amount_owed()`."""
        return sum((invoice.outstanding for invoice in self.unpaid), ZERO_EUROS)

    @property
    def overdue(self) -> Decimal:
        """The part of `owed` that is on late invoices."""
        late = [invoice for invoice in self.unpaid if invoice.state == InvoiceState.LATE]
        return sum((invoice.outstanding for invoice in late), ZERO_EUROS)

    @cached_property
    def credit(self) -> Decimal:
        """« Trop-perçu »: what was received, and is neither allocated nor refunded."""
        return sum_credit(self.payments.unallocated())

    @cached_property
    def owed_back(self) -> Decimal:
        """What was refunded out of payments that the bank has since returned."""
        return sum((refund.amount for refund in self.payments.owed_back()), ZERO_EUROS)

    def get_credits(self) -> dict[int, Decimal]:
        """Return the credit of each organisation that has one, by primary key, in one query."""
        credits: dict[int, Decimal] = defaultdict(Decimal)
        for payment in self.payments.unallocated():
            if payment.organisation_id:
                credits[payment.organisation_id] += payment.credit
        return dict(credits)


def describe_account(account: Account) -> str:
    """Return what a customer owes and the credit that it holds, which never cancel each other out."""
    amounts = {
        "à recevoir": account.owed,
        "de remboursement à récupérer": account.owed_back,
        "de trop-perçu": account.credit,
    }
    parts = [f"{euros(amount)} {label}" for label, amount in amounts.items() if amount]
    return ", ".join(parts) or "soldé"


def get_credit_to_offer(invoice: Invoice) -> Decimal:
    """Return the euros of credit to name to whoever is asked to pay an invoice loaded by `with_balance()`.

    An address that was given for one invoice of an organisation learns nothing of the rest of its account.
    """
    is_for_account_holder = invoice.organisation_id is None or not invoice.email
    has_record = bool(invoice.organisation_id or invoice.person_id)  # A mere name may have namesakes.
    if not (invoice.outstanding and has_record and is_for_account_holder):
        return ZERO_EUROS
    return Account.of_ledger().for_customer(invoice).credit
