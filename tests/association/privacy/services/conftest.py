"""A stopped clock, so that a row can be placed on the very bound of a period."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.utils import timezone

from association.privacy.services import erasure, export, remaining_mentions
from cms.privacy.subjects import Subject
from tests.association.privacy.services.erasure_helpers import EMAIL, POLICIES
from tests.association.privacy.services.factories import create_row


@pytest.fixture(autouse=True)
def now(db):
    """Stop the clock at noon today, when the date is the same in UTC and in France."""
    with time_machine.travel(timezone.now().replace(hour=12, minute=0).timestamp(), tick=False):
        yield timezone.now()


@pytest.fixture
def today(now):
    return now.date()


@pytest.fixture
def user():
    return create_row("people.User", email=EMAIL)


@pytest.fixture
def person(user):
    return create_row("people.Person", first_name="Zoé", last_name="Canari", user=user)


@pytest.fixture
def subject(person):
    return Subject(person.pk, person.user_id, emails=(EMAIL,), names=(("Zoé", "Canari"),), rpps="10001234567")


@pytest.fixture
def signed_in_subject(subject):
    """The subject of the export that a person downloads from Mon espace."""
    return replace(subject, names=(), is_self_service=True)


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
    """Limit an erasure and its plan to the main tables, to save time. ../test_every_table.py has them all."""
    labels = [
        "people.User",
        "people.Person",
        "people.InterestDeclaration",
        "merging.Merge",
        "organisations.OrganisationContact",
        "privacy.ErasureRequest",
    ]
    for module in (erasure, export):
        monkeypatch.setattr(module, "get_table_policies", lambda: [POLICIES[label] for label in labels])
