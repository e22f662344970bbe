"""A user signed in to Mon espace, the network's administrator, and erasures limited to a few tables."""

from types import SimpleNamespace

import pytest
from django.apps import apps

from association.privacy.services import (
    erasure,
    erasure_choices,
    export,
    extracts,
    identities,
    remaining_mentions,
)
from cms.backoffice.roles import Role
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.association.privacy.services.erasure_helpers import POLICIES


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


@pytest.fixture
def search_only(monkeypatch):
    """Return a function that limits the search for remaining mentions to some tables, to save time."""

    def limit(*labels):
        models = [apps.get_model(label) for label in labels]
        registry = SimpleNamespace(get_models=lambda: models, get_model=apps.get_model)
        monkeypatch.setattr(remaining_mentions, "apps", registry)

    return limit


@pytest.fixture
def few_tables(monkeypatch):
    """Limit an erasure and its plan to the main tables, to save time. test_every_table.py has them all."""
    labels = [
        "people.User",
        "people.Person",
        "people.PersonEmail",
        "people.InterestDeclaration",
        "merging.Merge",
        "organisations.OrganisationContact",
        "privacy.ErasureRequest",
    ]
    for module in (erasure, erasure_choices, export, extracts, identities):
        monkeypatch.setattr(module, "get_table_policies", lambda: [POLICIES[label] for label in labels])
