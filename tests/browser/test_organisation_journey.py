"""A representative proposes a new address for their clinic; staff accept it; the public reads it."""

import pytest
from django.test import Client
from playwright.sync_api import expect

from association.membership.models import ChangeProposal
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.backoffice.forms import shown
from tests.cms.mail.reading import mailed

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def anne(anne, clinic):
    """The clinic's representative, who also works there."""
    factories.affiliation(anne.person, clinic, function="Directrice")
    return anne


def test_proposed_address_is_accepted_and_published(signed_in, enter, clinic, anne, sound):
    member_page = signed_in(anne)
    member_page.goto("/espace/")
    member_page.get_by_role("link", name="Mon organisation").click()
    expect(member_page.get_by_role("heading", level=1)).to_have_text("Clinique des Essais")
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

    public_url = f"/adherents/{clinic.slug}/"
    assert "1 rue Vieille" in Client().get(public_url).text

    staff_page = enter(Role.MEMBERSHIP_ADMINISTRATOR)
    staff_page.goto("/admin/")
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

    public_page = shown(Client().get(public_url))
    assert all(text in public_page for text in ("2 rue Neuve", "30000 Nîmes", "Gard"))
    email = mailed("anne@clinique.invalid")[-1]
    assert "Vos modifications sont acceptées" in email.subject and "code postal" in email.text
    member_page.reload()
    expect(member_page.locator("main")).to_contain_text("Proposer une modification")
    expect(member_page.locator("main")).to_contain_text("acceptée")


def test_representative_screens_are_accessible(enter, clinic, anne, sound):
    page = enter(Role.MEMBERSHIP_ADMINISTRATOR)
    for url in ("/admin/representative/new/", "/admin/changeproposal/"):
        page.goto(url)
        sound(page)
    page.goto(clinic.get_backoffice_url())
    expect(page.locator("main")).to_contain_text("Anne Martin")
    sound(page)
    page.get_by_role("link", name="Terminer").first.click()
    expect(page.locator("main")).to_contain_text("n’a plus de représentant")
    sound(page)
