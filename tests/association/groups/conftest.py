"""Fixtures for group tests: a group, its lead, a member and outsiders."""

from types import SimpleNamespace

import pytest

from cms.backoffice.roles import Role
from tests import factories
from tests.newsletter.own_servers import only_own_servers as only_own_servers
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture


def create_person_with_account(first_name, last_name, address, organisation=None, **fields):
    """Create a person with an account, a verified e-mail address and, optionally, a main affiliation."""
    person = factories.create_person(
        first_name=first_name, last_name=last_name, email=address,
        user=factories.UserFactory(email=address), **fields,
    )  # fmt: skip
    if organisation:
        factories.create_affiliation(person, organisation, main=True)
    return person


@shared_fixture
def workspace():
    """Create the « Sein » group, led by Anne with Marc as member. Léa leads another; Paul is in none."""
    make_site()
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    factories.create_member(hospital)
    group = factories.create_working_group(name="Sein", slug="sein")
    other = factories.create_working_group(name="Poumon", slug="poumon")
    data = SimpleNamespace(
        group=group,
        other=other,
        hospital=hospital,
        anne=create_person_with_account("Anne", "Martin", "anne@essais.invalid", hospital, title="dr"),
        marc=create_person_with_account("Marc", "Petit", "marc@essais.invalid", hospital),
        lea=create_person_with_account("Léa", "Roux", "lea@essais.invalid", hospital),
        paul=create_person_with_account("Paul", "Blanc", "paul@essais.invalid", hospital, rpps="10001234565"),
    )
    data.lead = factories.create_group_role(group, data.anne, "lead")
    data.member = factories.create_group_role(group, data.marc)
    factories.create_group_role(other, data.lea, "lead")
    return data


@pytest.fixture
def lead_client(client, workspace):
    """A client signed in as Anne, the group's lead."""
    client.force_login(workspace.anne.user)
    return client


@shared_fixture
def thorax():
    return factories.create_working_group(name="Thorax", kind="specialty")


@pytest.fixture
def backoffice_client(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
