"""Services for the contacts of an organisation."""

from django.db import transaction

from association.organisations.models import Organisation, OrganisationContact
from cms.core.cleaners import canonical_email


@transaction.atomic
def add_contact(
    *, organisation: Organisation, role: str, email: str, name: str = "", label: str = "", phone: str = ""
) -> OrganisationContact:
    """Add a contact after the others, or complete the one that has the same role and e-mail address."""
    Organisation.objects.select_for_update(of=("self",)).get(pk=organisation.pk)
    email = canonical_email(email)
    contacts = OrganisationContact.objects.filter(organisation=organisation)
    contact = contacts.filter(role=role, email__iexact=email).first()
    if contact is None:
        ranks = [row.sort_order or 0 for row in contacts]
        rank = max(ranks, default=-1) + 1
        contact = OrganisationContact(organisation=organisation, role=role, email=email, sort_order=rank)
    contact.name = name or contact.name
    contact.label = label or contact.label
    contact.phone = phone or contact.phone
    contact.save()
    return contact


@transaction.atomic
def set_billing_email(*, organisation: Organisation, email: str) -> None:
    """Replace the first billing contact by another address, or remove it if `email` is ""."""
    role = OrganisationContact.Role.BILLING
    contacts = OrganisationContact.objects.filter(organisation=organisation, role=role)
    first = contacts.first()
    if first and first.email == email:
        return
    if first:
        first.delete()
    if email:
        contact = add_contact(organisation=organisation, role=role, email=email)
        if first:
            contacts.filter(pk=contact.pk).update(sort_order=first.sort_order)
