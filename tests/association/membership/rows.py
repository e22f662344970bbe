"""Memberships, representatives and dues written without their services."""

from datetime import date

from django.utils import timezone

from association.membership.models import Application, College, Due, Membership, Representative
from association.organisations.models import OrganisationContact
from cms.core.dated import today
from tests import factories
from tests.association.finance.rows import ago, create_invoice

SINCE = date(2020, 1, 1)


def create_membership(status="active", college=None, since=SINCE, organisation=None, **fields):
    """Create a membership that applied, entered its college and, unless a candidate, was admitted on one day.

    Args:
        fields: Those of its organisation, if it is a new one.
    """
    membership = Membership.objects.create(
        organisation=organisation or factories.OrganisationFactory(**fields),
        status=status,
        active_from=None if status in ("candidate", "admitted") else since,
    )
    college = college or College.objects.first() or factories.CollegeFactory()
    membership.college_periods.create(college=college, start_on=since)
    membership.events.create(kind="application", on=since)
    if status != "candidate":
        membership.events.create(kind="admission", on=since)
    return membership


def create_term(organisation, email=None, kind="holder", person=None, **fields):
    """Create the term of a representative, who is by default a new person."""
    person = person or factories.create_person(email=email)
    values = {"start_on": SINCE} | fields
    return Representative.objects.create(organisation=organisation, person=person, kind=kind, **values)


def create_contact(organisation, **fields):
    return OrganisationContact.objects.create(organisation=organisation, **fields)


def create_due(membership, amount=100, year=None, call=None, **fields):
    """Create a due, of this year by default. `call` gives the fields of its invoice, which is not posted."""
    if call is not None:
        values = {"organisation": membership.organisation, "source": "dues"} | call
        fields["invoice"] = create_invoice(amount, **values)
    college = membership.college_periods.first().college
    return Due.objects.create(
        membership=membership, college=college, year=year or today().year, amount=amount, **fields
    )


def create_link(membership, email="anne@ch.invalid", **fields):
    values = {"sent_at": timezone.now(), "expires_on": ago(0)} | fields
    return membership.signing_links.create(email=email, **values)


def create_application(state="received", **fields):
    values = {
        "name": "Association des Essais",
        "street": "3 rue de l’Exemple",
        "postcode": "31000",
        "city": "Toulouse",
        "college": College.objects.first() or factories.CollegeFactory(),
        "contact_first_name": "Anne",
        "contact_last_name": "Contact",
        "contact_email": "anne@essais.invalid",
        "holder_first_name": "Paul",
        "holder_last_name": "Titulaire",
        "holder_function": "Président",
        "holder_email": "paul@essais.invalid",
        "confirmed_at": None if state == "unconfirmed" else timezone.now(),
    }
    return Application.objects.create(state=state, **values | fields)


def reload(record):
    return type(record).objects.get(pk=record.pk)
