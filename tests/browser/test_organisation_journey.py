"""A representative proposes a new address for their clinic; staff accept it; the public reads it."""

import pytest
from playwright.sync_api import expect

from association.membership.models import ChangeProposal
from cms.backoffice.roles import Role
from tests import factories
from tests.browser.conftest import sign_in

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def anne(anne, clinic):
    """The clinic's representative, who also works there."""
    factories.affiliation(anne.person, clinic, function="Directrice")
    return anne


def test_proposed_address_is_accepted_and_published(open_page, staff, clinic, anne, sound):
    member_page = sign_in(open_page(), anne, "/espace/")
    member_page.goto("/espace/")
    member_page.get_by_role("link", name="Mon organisation").click()
    expect(member_page.get_by_role("heading", level=1)).to_have_text("Clinique des Essais")
    sound(member_page)
    member_page.get_by_role("link", name="Voir la liste").click()
    expect(member_page.locator("main")).to_contain_text("Directrice")
    sound(member_page)
    member_page.go_back()
    member_page.get_by_role("link", name="Proposer une modification").click()
    sound(member_page)
    member_page.get_by_label("Adresse", exact=False).first.fill("2 rue Neuve")
    member_page.get_by_label("Code postal").fill("30000")
    member_page.get_by_label("Commune").fill("Nîmes")
    member_page.get_by_label("Message au réseau").fill("Depuis lundi.")
    member_page.get_by_role("button", name="Envoyer au réseau").click()
    expect(member_page.locator("main")).to_contain_text("Modifications en attente de validation")
    sound(member_page)

    visitor = open_page()
    visitor.goto(f"/adherents/{clinic.slug}/")
    expect(visitor.locator("main")).to_contain_text("1 rue Vieille")

    staff_page = sign_in(open_page(), staff(Role.MEMBERSHIP_ADMINISTRATOR), "/admin/$")
    staff_page.get_by_role("link", name="Clinique des Essais").click()
    main = staff_page.locator("main")
    for text in ("1 rue Vieille", "2 rue Neuve", "Depuis lundi."):
        expect(main).to_contain_text(text)
    sound(staff_page)
    staff_page.get_by_role("link", name="Accepter").first.click()
    expect(staff_page.get_by_label("Accepter : code postal")).to_be_checked()
    sound(staff_page)
    staff_page.get_by_role("button", name="Accepter la sélection").click()
    expect(main).to_contain_text("Acceptée")
    assert ChangeProposal.objects.get().state == "accepted"

    visitor.reload()
    expect(visitor.locator("main")).to_contain_text("2 rue Neuve")
    expect(visitor.locator("main")).to_contain_text("30000 Nîmes")
    expect(visitor.locator("main")).to_contain_text("Gard")

    visitor.goto("/boite-locale/?a=anne@clinique.invalid")
    visitor.get_by_role("link", name="Vos modifications sont acceptées").click()
    expect(visitor.locator(".mailbox__text, main").last).to_contain_text("code postal")
    member_page.reload()
    expect(member_page.locator("main")).to_contain_text("Proposer une modification")
    expect(member_page.locator("main")).to_contain_text("acceptée")


def test_representative_screens_are_accessible(open_page, staff, clinic, anne, sound):
    page = sign_in(open_page(), staff(Role.MEMBERSHIP_ADMINISTRATOR), "/admin/$")
    for url in ("/admin/representative/", "/admin/representative/new/", "/admin/changeproposal/"):
        page.goto(url)
        sound(page)
    page.goto(clinic.get_backoffice_url())
    expect(page.locator("main")).to_contain_text("Anne Martin")
    page.get_by_role("link", name="Titulaire", exact=True).click()
    sound(page)
    page.get_by_role("link", name="Terminer").first.click()
    expect(page.locator("main")).to_contain_text("n’a plus de titulaire")
    sound(page)
