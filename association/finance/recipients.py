"""Who receives the invoices, calls for dues and reminders of a customer."""

from collections.abc import Sequence
from typing import Any

from django.db.models import prefetch_related_objects

from association.organisations.models import Organisation
from association.people.models import Person
from association.people.organisation_links import Role, format_with_copies, get_copy_addresses
from association.people.recipients import Recipient, find_organisation_recipients, get_billing_recipient


def get_invoice_recipient(customer: Any) -> Recipient | None:
    """Return the recipient for an invoice or a `Customer`, or None if no address is known.

    The address given for the invoice comes first, then the organisation's billing contact, then the usual
    recipient: its representative, or the person.
    """
    email = customer.email
    if not customer.person and customer.organisation and not email:
        email = customer.organisation.billing_email
    return get_billing_recipient(customer.organisation, customer.person, email)


def get_copied_organisation(customer: Any) -> Organisation | None:
    """Return the organisation whose contacts are in copy of an invoice, unless it has its own address."""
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
    recipient = get_invoice_recipient(customer)
    return format_billing_address(recipient.address, get_copied_organisation(customer)) if recipient else ""


def get_invoice_emails(invoices: Sequence[Any]) -> list[str]:
    """Return the address of each invoice's recipient, or "", in a constant number of queries."""
    prefetch_related_objects(invoices, "organisation__contacts", "person__emails")
    usual = find_organisation_recipients(row.organisation_id for row in invoices if row.organisation_id)
    emails = []
    for invoice in invoices:
        organisation = invoice.organisation
        if organisation and not (invoice.email or invoice.person or organisation.billing_email):
            recipient = usual.get(organisation.pk)
        else:
            recipient = get_invoice_recipient(invoice)
        emails.append(recipient.address if recipient else "")
    return emails
