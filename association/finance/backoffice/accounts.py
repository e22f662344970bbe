"""A customer's account: on a page of its own, and on the detail page of an organisation or a person."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.finance.customer_accounts import Account
from association.finance.models import CustomerRecord, WriteOff
from association.finance.services.invoices import Customer
from association.organisations.backoffice import sections as organisation_sections
from association.people.backoffice import sections as person_sections
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.core.french import ZERO_EUROS, euros

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


#: The tab of an organisation's page that holds its dues and its account.
ACCOUNT_TAB = "Cotisations et factures"


def build_account_section(
    customer: CustomerRecord | Customer, user: User, tab: str = "Factures"
) -> TableSection | None:
    """Build a customer's statement, latest first, with the balance after each row. Return None if empty."""
    account = Account.for_finance_staff(user).for_customer(customer)
    invoices = account.invoices
    entries = [(row.issued_on, row, row.subject, row.sign(row.total)) for row in invoices.reverse()]
    payments = account.payments.reverse()
    if not entries and not payments:
        return None
    entries += [(row.received_on, row, row.get_means_display(), -row.signed_amount) for row in payments]
    entries += [
        (row.cancelled_on, row, f"Annulation : {row.cancellation_reason}", row.signed_amount)
        for row in payments
        if row.cancelled_on
    ]
    write_offs = WriteOff.objects.filter(invoice__in=invoices).select_related("invoice")
    entries += [(row.written_off_on, row.invoice, "Passage en perte", -row.amount) for row in write_offs]
    entries += [
        (row.reversed_on, row.invoice, "Annulation de la perte", row.amount)
        for row in write_offs
        if row.reversed_on
    ]
    rows = []
    balance = ZERO_EUROS
    for day, record, label, amount in sorted(entries, key=lambda entry: entry[0]):
        balance += amount
        rows.append([f"{day:%d/%m/%Y}", link_to_record(record), label, euros(amount), euros(balance)])
    headings = ["Date", "Document", "Objet", "Montant", "Solde"]
    return TableSection(f"Compte client : {describe_account(account)}", headings, rows[::-1], tab=tab)


def describe_account(account: Account) -> str:
    """Return what a customer owes and the credit that it holds, which never cancel each other out."""
    amounts = {
        "à recevoir": account.owed,
        "de remboursement à récupérer": account.owed_back,
        "de trop-perçu": account.credit,
    }
    parts = [f"{euros(amount)} {label}" for label, amount in amounts.items() if amount]
    return ", ".join(parts) or "soldé"


class AccountView(RecordInspectView):
    """The account of an invoice's customer, who may have no record of their own."""

    template_name = "cms/backoffice/record.html"
    header_more_buttons = ()

    def get_header_title(self):
        return self.object.customer_name

    def get_action_buttons(self):
        return []

    def get_sections(self):
        return [build_account_section(self.object, self.request.user)]


@organisation_sections.register_section(tab=ACCOUNT_TAB, permission="finance.view_invoice")
def organisation_account(organisation: Organisation, user: User) -> TableSection | None:
    return build_account_section(Customer("", organisation=organisation), user, ACCOUNT_TAB)


@organisation_sections.register_section(tab=ACCOUNT_TAB, permission="finance.view_invoice")
def absorbed_accounts(organisation: Organisation, user: User) -> TableSection | None:
    rows = []
    for body, account in Account.for_finance_staff(user).get_absorbed_accounts(organisation).items():
        name = link_to_record(body)
        rows += [[name, link_to_record(row), euros(row.outstanding), ""] for row in account.unpaid]
        if account.credit:
            rows.append([name, "", "", euros(account.credit)])
    headings = ["Au nom de", "Document", "Reste dû", "Trop-perçu"]
    return (
        TableSection("Comptes des organisations absorbées", headings, rows, tab=ACCOUNT_TAB) if rows else None
    )


@person_sections.register_section
def person_account(person: Person, user: User) -> TableSection | None:
    if not user.has_perm("finance.view_invoice"):
        return None
    return build_account_section(Customer("", person=person), user)


def link_to_customer(record: CustomerRecord) -> str:
    customer = record.organisation or record.person
    return link_to_record(customer, record.customer_name) if customer else record.customer_name
