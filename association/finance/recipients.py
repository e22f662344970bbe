"""Who receives the invoices, calls for dues and reminders of a customer."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import prefetch_related_objects

from association.finance.successors import get_successors
from association.organisations.models import Organisation
from association.people.models import Person
from association.people.organisation_links import Role, format_with_copies, get_copy_addresses
from association.people.recipients import Recipient, find_organisation_recipients, get_billing_recipient


@dataclass(frozen=True)
class Addressee:
    """Whom to write to about an invoice. The functions below also take it in place of the invoice."""

    organisation: Organisation | None
    person: Person | None
    email: str


def find_addressees(customers: Sequence[Any]) -> list[Addressee]:
    """Return the addressee of each invoice or `Customer`: its customer or, once absorbed, the successor.

    The address that was given for the invoice of an absorbed body is that of a former contact.
    """
    successors = get_successors() if any(row.organisation for row in customers) else {}
    addressees = []
    for row in customers:
        if successor := successors.get(row.organisation):
            addressees.append(Addressee(successor, None, ""))
        else:
            addressees.append(Addressee(row.organisation, row.person, row.email))
    return addressees


def get_addressee(customer: Any) -> Addressee:
    return customer if isinstance(customer, Addressee) else find_addressees([customer])[0]


def get_invoice_recipient(customer: Any) -> Recipient | None:
    """Return the recipient for an invoice or a `Customer`, or None if no address is known.

    The address given for the invoice comes first, then the organisation's billing contact, then the usual
    recipient: its representative, or the person.
    """
    customer = get_addressee(customer)
    email = customer.email
    if not customer.person and customer.organisation and not email:
        email = customer.organisation.billing_email
    return get_billing_recipient(customer.organisation, customer.person, email)


def get_copied_organisation(customer: Any) -> Organisation | None:
    """Return the organisation whose contacts are in copy of an invoice, unless it has its own address."""
    customer = get_addressee(customer)
    return None if customer.person or customer.email else customer.organisation


def get_link_reader(invoice: Any, recipient: Recipient) -> Person | str | None:
    """Return whose `InvoiceLink` an e-mail carries: its recipient's, if they get it through a role."""
    return recipient.reader if get_copied_organisation(invoice) else None


def get_copy_role(organisation: Organisation) -> str:
    """Return who is in copy of invoices: the billing contacts or, if there is none, the correspondents."""
    return Role.BILLING if organisation.billing_email else Role.CORRESPONDENT


def format_billing_address(address: str, organisation: Organisation | None) -> str:
    """Return the address of an invoice as a preview shows it, with the organisation's contacts in copy."""
    if not address or organisation is None:
        return address
    return format_with_copies(address, get_copy_addresses(organisation, address, get_copy_role(organisation)))


def describe_invoice_recipients(customer: Any) -> str:
    """Return everybody who would receive an invoice, or "" if no address is known."""
    customer = get_addressee(customer)
    recipient = get_invoice_recipient(customer)
    return format_billing_address(recipient.address, get_copied_organisation(customer)) if recipient else ""


def get_invoice_emails(invoices: Sequence[Any]) -> list[str]:
    """Return the address of each invoice's recipient, or "", in a constant number of queries."""
    return [email for email, _ in find_invoice_addresses(invoices)]


def find_invoice_addresses(invoices: Sequence[Any]) -> list[tuple[str, Organisation | None]]:
    """Return what `get_invoice_emails()` and `get_copied_organisation()` give for each invoice."""
    prefetch_related_objects(invoices, "organisation", "person__emails")
    addressees = find_addressees(invoices)
    organisations = [row.organisation for row in addressees if row.organisation]
    prefetch_related_objects(organisations, "contacts")
    usual = find_organisation_recipients(organisation.pk for organisation in organisations)
    addresses = []
    for row in addressees:
        copied = get_copied_organisation(row)
        recipient = (
            usual.get(copied.pk) if copied and not copied.billing_email else get_invoice_recipient(row)
        )
        addresses.append((recipient.address if recipient else "", copied))
    return addresses


def list_invoice_addresses(customer: Any) -> list[str]:
    """Return each address to which an invoice or a credit note would be sent, copies included."""
    customer = get_addressee(customer)
    recipient = get_invoice_recipient(customer)
    if recipient is None:
        return []
    copied = get_copied_organisation(customer)
    copies = get_copy_addresses(copied, recipient.address, get_copy_role(copied)) if copied else []
    return [recipient.address, *copies]
