"""Browser tests of a secretary's everyday tasks about members, each done in one form or one list."""

from datetime import date

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.membership.models import Due
from association.organisations.models import Department
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.membership.dues import called

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def make_member(name, college, department, holder_name):
    """Create a member that owes 500 €, and whose director is its holder."""
    organisation = factories.OrganisationFactory(
        display_name=name, department=Department.objects.get(code=department)
    )
    due = called(amount="500.00", organisation=organisation, college=college)
    email = f"{holder_name.lower()}@exemple.invalid"
    holder = factories.person(first_name="Anne", last_name=holder_name, email=email, phone="05 36 49 00 01")
    factories.affiliation(holder, organisation, function="Directrice")
    factories.representative(holder, organisation)
    return due.membership


@pytest.fixture
def members():
    first, second = (
        factories.CollegeFactory(name=name, short_name=name) for name in ("Collège 1", "Collège 2")
    )
    return [
        make_member("Clinique du Médoc", second, "33", "Martin"),
        make_member("Clinique de Dax", second, "40", "Petit"),
        make_member("Hôpital de Libourne", first, "33", "Roux"),
    ]


@pytest.fixture
def secretary(enter, members):
    page = enter(Role.MEMBERSHIP_ADMINISTRATOR, unfolded=False)
    page.goto(reverse("membership:index"))
    return page


def open_action(page, member_name, label):
    page.get_by_role("link", name=member_name, exact=True).click()
    page.get_by_role("button", name="Autres actions").click()
    page.get_by_role("link", name=label).click()


def tick_filter(page, label, choice, result_count):
    page.locator("summary", has_text=label).click()
    page.get_by_role("checkbox", name=choice).check()
    expect(page.get_by_text(f"{result_count} résultat")).to_be_visible()
    page.keyboard.press("Escape")


def test_college_in_a_department_is_listed_with_emails_then_written_to(secretary, sound):
    tick_filter(secretary, "Collège", "Collège 2", 2)
    tick_filter(secretary, "Département", "Gironde", 1)
    expect(secretary.get_by_role("row", name="Clinique du Médoc")).to_contain_text("martin@exemple.invalid")
    secretary.get_by_role("link", name="Écrire à ces adhérents").click()
    secretary.get_by_label("Objet").fill("Réunion en Gironde")
    secretary.get_by_role("textbox", name="Message").fill("Rendez-vous le 3 mars.")
    secretary.get_by_role("button", name="Envoyer").click()
    expect(secretary.get_by_text("enregistré pour 1 destinataire")).to_be_visible()
    assert Message.objects.get(kind="membership.message").address == "martin@exemple.invalid"

    open_action(secretary, "Clinique du Médoc", "Ajouter une note")
    secretary.get_by_role("textbox", name="Note").fill("Viendra le 3 mars.")
    secretary.get_by_role("button", name="Ajouter une note").click()
    expect(secretary.get_by_role("cell", name="Viendra le 3 mars.")).to_be_visible()
    expect(secretary.get_by_role("cell", name="Réunion en Gironde")).to_be_visible()
    sound(secretary, fits=True)


def test_unpaid_dues_are_listed_with_whom_to_call(secretary):
    factories.member(factories.OrganisationFactory(display_name="Clinique à jour"))
    secretary.reload()
    secretary.get_by_label("Impayés").check()
    expect(secretary.get_by_text("3 résultats")).to_be_visible()
    secretary.locator("summary", has_text="Colonnes").click()
    secretary.get_by_label("Téléphone du titulaire").check()
    secretary.get_by_role("button", name="Appliquer").click()
    row = secretary.get_by_role("row", name="Clinique de Dax")
    for text in ("05 36 49 00 01", "petit@exemple.invalid", "500"):
        expect(row).to_contain_text(text)


def test_new_director_takes_the_post_and_represents_the_member(secretary, members):
    open_action(secretary, "Clinique du Médoc", "Changer de direction")
    secretary.get_by_role("button", name="Choisir une personne").click()
    secretary.get_by_role("tab", name="Nouvelle personne").click()
    secretary.locator("#id_new-last_name").fill("Lenoir")
    secretary.locator("#id_new-email").fill("lenoir@exemple.invalid")
    secretary.get_by_role("button", name="Enregistrer et choisir").click()
    expect(secretary.get_by_role("dialog")).to_be_hidden()
    secretary.get_by_role("button", name="Changer de direction").click()
    expect(secretary.get_by_text("le changement de direction est enregistré")).to_be_visible()
    secretary.get_by_role("tab", name="Personnes").click()
    for name in ("Représentants", "Personnes en poste"):
        table = secretary.get_by_role("region", name=name)
        expect(table).to_contain_text("lenoir@exemple.invalid")
        expect(table).not_to_contain_text("martin@exemple.invalid")


def test_absorbed_hospital_hands_over_its_people(secretary):
    open_action(secretary, "Clinique de Dax", "Enregistrer une fusion")
    secretary.get_by_role("button", name="Choisir une organisation").click()
    secretary.get_by_role("dialog").get_by_role("link", name="Hôpital de Libourne").click()
    secretary.get_by_role("button", name="Enregistrer une fusion").click()
    secretary.get_by_role("tabpanel", name="Résumé").get_by_role("link", name="Hôpital de Libourne").click()
    secretary.get_by_role("tab", name="Personnes").click()
    expect(secretary.get_by_role("region", name="Personnes en poste")).to_contain_text("Petit")


def test_resignation_on_30_june_reduces_the_unpaid_dues(secretary, members):
    open_action(secretary, "Clinique de Dax", "Enregistrer une démission")
    secretary.get_by_label("Membre jusqu’au").fill("30/06/2026")
    secretary.get_by_label("prorata").check()
    secretary.get_by_role("button", name="Enregistrer une démission").click()
    expect(secretary.get_by_text("la fin de l’adhésion est enregistrée")).to_be_visible()
    due = Due.objects.with_balance().get(membership=members[1])
    assert due.membership.ended_on == date(2026, 7, 1)
    assert round(due.outstanding) == 248


def test_custom_field_is_defined_filled_and_shown_in_the_list(secretary, members):
    secretary.goto(reverse("customfield:add"))
    secretary.locator("#id_label").fill("GHT")
    secretary.get_by_role("button", name="Enregistrer", exact=True).click()
    expect(secretary.get_by_text("Ajout enregistré")).to_be_visible()
    secretary.goto(members[0].get_backoffice_url())
    secretary.get_by_role("link", name="Modifier", exact=True).click()
    secretary.get_by_role("textbox", name="GHT").fill("Alliance de Gironde")
    secretary.get_by_role("button", name="Enregistrer", exact=True).click()
    secretary.get_by_role("button", name="Autres actions").click()
    secretary.get_by_role("link", name="Étiqueter").click()
    secretary.get_by_label("Nouvelle étiquette").fill("Site pilote")
    secretary.get_by_role("button", name="Enregistrer", exact=True).click()
    expect(secretary.get_by_text("étiquettes enregistrées")).to_be_visible()

    secretary.goto(reverse("membership:index"))
    tick_filter(secretary, "Autres filtres", "Site pilote", 1)
    secretary.locator("summary", has_text="Colonnes").click()
    secretary.get_by_role("checkbox", name="GHT").check()
    secretary.get_by_role("button", name="Appliquer").click()
    expect(secretary.get_by_role("row", name="Clinique du Médoc")).to_contain_text("Alliance de Gironde")
