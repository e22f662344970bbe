"""The height of the lead's page on a phone."""

import pytest

from tests import factories
from tests.association.groups.conftest import create_person_with_account
from tests.association.groups.helpers import create_planned_meeting, move_to_past
from tests.browser.conftest import NARROW
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def group(db):
    """A group of three led by Anne Martin."""
    make_site()
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    factories.create_member(hospital)
    group = factories.create_working_group(name="Sein", slug="sein")
    people = [("Anne", "Martin", "lead"), ("Marc", "Petit", "member"), ("Inès", "Faure", "expert")]
    for first_name, last_name, role in people:
        person = create_person_with_account(
            first_name, last_name, f"{first_name.lower()}@essais.invalid", hospital
        )
        factories.create_group_role(group, person, role)
    return group


def get_user(group, role):
    return group.roles.get(role=role).person.user


def test_lead_page_of_large_group_stays_short_on_mobile(open_page_as_user, group):
    for _ in range(25):
        factories.create_group_role(group)
    move_to_past(create_planned_meeting(group))
    page = open_page_as_user(get_user(group, "lead"), NARROW)
    for tab, max_height in (("prochaine", 2000), ("membre", 5000), ("derniere", 3000)):
        page.goto(f"/espace/groupes/sein/animer/?onglet={tab}")
        assert page.locator("main").bounding_box()["height"] < max_height, tab
