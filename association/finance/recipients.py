"""Who receives the invoices, calls for dues and reminders of a customer."""

from collections.abc import Sequence
from typing import Any

from django.db.models import prefetch_related_objects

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
