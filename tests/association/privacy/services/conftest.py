"""A stopped clock, so that a row can be placed on the very bound of a period."""

from dataclasses import replace

import pytest
import time_machine
from django.utils import timezone

from cms.privacy.subjects import Subject
from tests.association.privacy.services.erasure_helpers import EMAIL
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
