"""Browser tests of a secretary's everyday tasks about members, each done in one form or one list."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.organisations.models import Department
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages
from tests.association.membership.dues_factories import create_called_due

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def make_member(name, college, department, holder_name):
    """Create a member that owes 500 €, and whose director is its holder."""
    organisation = factories.OrganisationFactory(
        display_name=name, department=Department.objects.get(code=department)
    )
    due = create_called_due(amount="500.00", organisation=organisation, college=college)
    email = f"{holder_name.lower()}@exemple.invalid"
    holder = factories.create_person(
        first_name="Anne", last_name=holder_name, email=email, phone="05 36 49 00 01"
    )
    factories.create_affiliation(holder, organisation, function="Directrice")
    factories.create_representative(holder, organisation)
    return due.membership


@pytest.fixture
def members():
    factories.create_member(factories.OrganisationFactory(display_name="Clinique à jour"))
    first, second = (
        factories.CollegeFactory(name=name, short_name=name) for name in ("Collège A", "Collège B")
    )
    return [
        make_member("Clinique du Médoc", second, "33", "Martin"),
        make_member("Clinique de Dax", second, "40", "Petit"),
        make_member("Hôpital de Libourne", first, "33", "Roux"),
    ]


@pytest.fixture
def secretary(open_page_as_role, members):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR, unfolded=False)
    page.goto(reverse("membership:index"))
    return page


def tick_filter(page, label, choice, result_count):
    page.locator("summary", has_text=label).click()
    page.get_by_role("checkbox", name=choice).check()
    expect(page.get_by_text(f"{result_count} résultat")).to_be_visible()
    page.keyboard.press("Escape")


def test_college_in_a_department_is_listed_with_emails_then_written_to(secretary, assert_accessible):
    tick_filter(secretary, "Collège", "Collège B", 2)
    tick_filter(secretary, "Département", "Gironde", 1)
    expect(secretary.get_by_role("row", name="Clinique du Médoc")).to_contain_text("martin@exemple.invalid")
    secretary.get_by_role("link", name="Écrire à ces adhérents").click()
    expect(secretary.get_by_text("1 destinataire")).to_be_visible()
    secretary.get_by_label("Objet").fill("Réunion en Gironde")
    secretary.get_by_role("textbox", name="Message").fill("Rendez-vous le 3 mars.")
    secretary.get_by_role("button", name="Envoyer").click()
    expect(secretary.get_by_text("son envoi commence")).to_be_visible()
    queue_pending_messages()
    assert Message.objects.get(kind="membership.message").address == "martin@exemple.invalid"

    secretary.get_by_role("link", name="Clinique du Médoc", exact=True).click()
    secretary.get_by_role("link", name="Ajouter une note").click()
    secretary.get_by_role("textbox", name="Note").fill("Viendra le 3 mars.")
    secretary.get_by_role("button", name="Ajouter une note").click()
    expect(secretary.get_by_role("cell", name="Viendra le 3 mars.")).to_be_visible()
    tops = {tab.bounding_box()["y"] for tab in secretary.get_by_role("tab").all()}
    assert len(tops) == 1, "the tabs are on one line"
    secretary.get_by_role("tab", name="Représentants").click()
    expect(secretary.get_by_role("row", name="Réunion en Gironde martin@exemple.invalid")).to_be_visible()
    assert_accessible(secretary, fits=True)


def test_unpaid_dues_are_listed_with_whom_to_call(secretary):
    secretary.get_by_label("Impayés").check()
    expect(secretary.get_by_text("3 résultats")).to_be_visible()
    secretary.locator("summary", has_text="Colonnes").click()
    secretary.get_by_label("Téléphone du représentant").check()
    secretary.get_by_role("button", name="Appliquer").click()
    row = secretary.get_by_role("row", name="Clinique de Dax")
    for text in ("05 36 49 00 01", "petit@exemple.invalid", "500"):
        expect(row).to_contain_text(text)
