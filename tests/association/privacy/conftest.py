"""Fixtures for a user signed in to Mon espace and for the network's administrator."""

import pytest

from cms.backoffice.roles import Role
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate


@pytest.fixture
def person(site, client):
    """A professional who has just reauthenticated."""
    professional = factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@chu.invalid",
        user=factories.UserFactory(email="anne@chu.invalid"),
    )  # fmt: skip
    client.force_login(professional.user)
    reauthenticate(client)
    return professional


@pytest.fixture
def administrator(staff_client):
    """An administrator who has just reauthenticated."""
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    return client
