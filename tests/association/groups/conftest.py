"""Fixtures for group tests: a group, its lead, a member and outsiders."""

from types import SimpleNamespace

import pytest

from cms.backoffice.roles import Role
from tests import factories
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture


def account(first_name, last_name, address, organisation=None, **fields):
    """Create a person with an account, a verified e-mail address and, optionally, a main affiliation."""
    person = factories.person(
        first_name=first_name, last_name=last_name, email=address,
        user=factories.UserFactory(email=address), **fields,
    )  # fmt: skip
    if organisation:
        factories.affiliation(person, organisation, main=True)
    return person


@shared_fixture
def room():
    """Create the « Sein » group, led by Anne with Marc as member. Léa leads another; Paul is in none."""
    make_site()
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    factories.member(hospital)
    group = factories.working_group(name="Sein", slug="sein")
    other = factories.working_group(name="Poumon", slug="poumon")
    data = SimpleNamespace(
        group=group,
        other=other,
        hospital=hospital,
        anne=account("Anne", "Martin", "anne@essais.invalid", hospital, title="dr"),
        marc=account("Marc", "Petit", "marc@essais.invalid", hospital),
        lea=account("Léa", "Roux", "lea@essais.invalid", hospital),
        paul=account("Paul", "Blanc", "paul@essais.invalid", hospital, rpps="10001234565"),
    )
    data.lead = factories.group_role(group, data.anne, "lead")
    data.member = factories.group_role(group, data.marc)
    factories.group_role(other, data.lea, "lead")
    return data


@pytest.fixture
def lead(client, room):
    """A client signed in as Anne, the group's lead."""
    client.force_login(room.anne.user)
    return client


@shared_fixture
def thorax():
    return factories.working_group(name="Thorax", kind="specialty")


@pytest.fixture
def staffer(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
