"""Who receives the invoices, calls for dues and reminders of a customer."""

from typing import Any

from association.people.recipients import Recipient, get_billing_recipient


def get_invoice_recipient(customer: Any) -> Recipient | None:
    """Return the recipient for an invoice or a `Customer`, or None if no address is known.

    The address given for the invoice comes first, then the organisation's billing contact, then the usual
    recipient: its representative, or the person.
    """
    email = customer.email
    if not customer.person and customer.organisation and not email:
        email = customer.organisation.billing_email
    return get_billing_recipient(customer.organisation, customer.person, email)
