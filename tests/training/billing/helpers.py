"""Test helpers for an employer, the registrations it pays for and their attendance."""

from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.training.registration.helpers import create_professional
from training.registration.models import Registration
from training.registration.services.registering import register

SIRET = "73282932000074"


def configure_invoicing():
    """Set the network's identity and payment instructions, which invoices require."""
    set_finance_settings()


def create_employer(**fields):
    """Return a member with a postal address and a SIRET, and its representative, who has an account."""
    address = {"street": "2 rue des Soins", "postcode": "81000", "city": "Albi", "siret": SIRET}
    organisation = factories.create_member(factories.OrganisationFactory(**address | fields)).organisation
    person = factories.create_person(
        first_name="Claude",
        last_name="Petit",
        email="direction@exemple.invalid",
        user=factories.UserFactory(),
    )
    factories.create_representative(person, organisation)
    return organisation, person


def register_employees(organisation, session, number=1, first=1):
    """Register `number` people whose employer pays, and return the registrations."""
    return [
        register(
            session=session,
            person=create_professional(index),
            organisation=organisation,
            fee={"payer": "employer", "siret": organisation.siret},
        )[0]
        for index in range(first, first + number)
    ]


def mark_attended(*registrations):
    """Mark the registrations as having attended the whole session, with attendance closed."""
    keys = [registration.pk for registration in registrations]
    Registration.objects.filter(pk__in=keys).update(state="attended")
