"""Browser test of merging two duplicate person records and undoing the merge."""

import pytest
from playwright.sync_api import expect

from association.merging.services.detection import scan
from association.people.models import Person
from cms.backoffice.roles import Role
from tests import factories
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def twice(db):
    """Hélène Roux, entered twice by two secretaries."""
    make_site()
    organisation = factories.OrganisationFactory()
    first = factories.create_person(
        first_name="Hélène", last_name="Roux", email="helene.roux@chu.invalid", phone="05 61 00 00 01"
    )
    second = factories.create_person(
        first_name="Helene", last_name="ROUX", email="h.roux@chu.invalid", phone="05 61 00 00 02"
    )
    for person, function in ((first, "Oncologue"), (second, "Cheffe de service")):
        factories.create_affiliation(person, organisation, function=function)
    scan("people.Person")
    return first, second


def test_duplicate_records_are_merged_then_unmerged(open_page_as_role, twice, assert_accessible):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto("/admin/doublons/")
    expect(page.locator("main")).to_contain_text("Hélène Roux")
    assert_accessible(page)
    page.get_by_role("link", name="Comparer").first.click()
    expect(page.locator("main")).to_contain_text("À choisir")
    assert_accessible(page)
    page.get_by_label("05 61 00 00 02").check()
    page.get_by_role("button", name="Fusionner").press("Enter")
    expect(page.locator(".messages")).to_contain_text("Annuler cette fusion")
    assert phones() == {"05 61 00 00 02"}
    expect(page.locator("main")).to_contain_text("Cheffe de service")

    page.get_by_role("link", name="Annuler cette fusion").click()
    expect(page.locator("main")).to_contain_text("redevient une fiche distincte")
    assert_accessible(page)
    page.get_by_role("button", name="Annuler la fusion").press("Enter")
    expect(page.locator(".messages")).to_contain_text("de nouveau une fiche distincte")
    assert phones() == {"05 61 00 00 01", "05 61 00 00 02"}


def phones():
    return set(Person.objects.filter(last_name__iexact="roux").values_list("phone", flat=True))
