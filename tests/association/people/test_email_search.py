"""Tests that searching by e-mail needs permission to read addresses, since a search can reveal them."""

import pytest
from django.urls import reverse

from association.people.models import Person
from cms.backoffice.roles import Role
from tests import factories

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def hers(site):
    return factories.create_person(last_name="Garrigues", email="lolo34@perso.invalid")


def test_search_matches_only_names_without_permission():
    assert not Person.objects.matching("garrigues 34@").exists()


@pytest.mark.parametrize(
    ("role", "chooser", "finds"),
    [
        (Role.COMMUNICATION_OFFICER, "guideline_author_chooser", False),
        (Role.MEMBERSHIP_ADMINISTRATOR, "person_chooser", True),
    ],
)
def test_search_matches_emails_with_permission(staff_client, role, chooser, finds):
    client = staff_client(role)
    url = reverse(f"{chooser}:choose_results")
    assert "Garrigues" in client.get(url, {"q": "garrigues"}).text
    assert ("Garrigues" in client.get(url, {"q": "34@"}).text) is finds
