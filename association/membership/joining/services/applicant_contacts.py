"""The contacts that an online application gives to its organisation."""

from association.membership.joining.rules.applications import ERASED_CONTACT_EMAIL
from association.membership.models import Membership
from association.organisations.models import OrganisationContact
from association.organisations.services.contacts import add_contact

Role = OrganisationContact.Role


def add_applicant_contacts(membership: Membership) -> None:
    """Give an organisation the contacts of its online application, if it made one.

    Call it at admission and no sooner, because anybody can apply in the name of a hospital. The person who
    applied becomes its correspondent, unless they represent it.
    """
    application = getattr(membership, "application", None)
    if application is None:
        return
    organisation = membership.organisation
    others = {application.holder_email.lower(), application.deputy_email.lower(), ERASED_CONTACT_EMAIL}
    if application.contact_email.lower() not in others:
        add_contact(
            organisation=organisation,
            role=Role.CORRESPONDENT,
            email=application.contact_email,
            name=application.contact_name[:120],
            label=application.contact_function,
            phone=application.contact_phone,
        )
    emails = {Role.BILLING: application.billing_email, Role.TRAINING: application.training_email}
    for role, email in emails.items():
        if email:
            add_contact(organisation=organisation, role=role, email=email)
