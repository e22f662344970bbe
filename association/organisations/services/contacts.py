"""Services for the contacts of an organisation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation, OrganisationContact
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@transaction.atomic
def add_contact(
    *, organisation: Organisation, role: str, email: str, name: str = "", label: str = "", phone: str = ""
) -> OrganisationContact:
    """Add a contact after the others, or complete the one that has the same role and e-mail address."""
    lock_record(organisation)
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


@transaction.atomic
def set_contact_email(*, contact: OrganisationContact, email: str, name: str, user: User | None) -> None:
    """Give a contact another address and name, or none.

    The contact is deleted if its role is left without an address, if nothing names it any more, or if another
    contact already has that role and that address.
    """
    organisation = lock_record(contact.organisation_id, Organisation.objects)
    others = OrganisationContact.objects.filter(organisation=organisation).exclude(pk=contact.pk)
    contact.email = email
    contact.name = name
    if contact.role:
        is_kept = bool(email) and not others.filter(role=contact.role, email__iexact=email).exists()
    else:
        is_kept = bool(str(contact))
    if is_kept:
        contact.save(update_fields=["email", "name"])
    else:
        contact.delete()
    action = "organisations.change_contact" if is_kept else "organisations.remove_contact"
    audit.record(organisation, action, user=user)


@transaction.atomic
def set_general_email(*, organisation: Organisation, email: str, user: User | None) -> None:
    """Replace an organisation's own address, or remove it if `email` is ""."""
    organisation = lock_record(organisation)
    audit.record(organisation, "wagtail.edit", user=user, changes={"email": [organisation.email, email]})
    organisation.email = email
    organisation.save(update_fields=["email", "updated_at"])
