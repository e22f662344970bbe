"""A representative proposes a new address for their clinic; staff accept it; the public reads it."""

import pytest
from django.test import Client
from playwright.sync_api import expect

from association.membership.models import ChangeProposal
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def anne(anne, clinic):
    """The clinic's representative, who also works there."""
    factories.create_affiliation(anne.person, clinic, function="Directrice")
    return anne


def test_proposed_address_is_accepted_and_published(
    open_page_as_user, open_page_as_role, clinic, anne, assert_accessible
):
    member_page = open_page_as_user(anne)
    member_page.goto("/espace/")
    member_page.get_by_role("link", name="Mon organisation").click()
    expect(member_page.get_by_role("heading", level=1)).to_have_text("Clinique des Essais")
    member_page.get_by_role("link", name="Voir la liste").click()
    expect(member_page.locator("main")).to_contain_text("Directrice")
    assert_accessible(member_page)
    member_page.go_back()
    member_page.get_by_role("link", name="Proposer une modification").click()
    assert_accessible(member_page)
    member_page.get_by_label("Adresse", exact=False).first.fill("2 rue Neuve")
    member_page.get_by_label("Code postal").fill("30000")
    member_page.get_by_label("Commune").fill("Nîmes")
    member_page.get_by_label("Message au réseau").fill("Depuis lundi.")
    member_page.get_by_role("button", name="Envoyer au réseau").click()
    expect(member_page.locator("main")).to_contain_text("Modifications en attente de validation")
    assert_accessible(member_page)

    public_url = f"/adherents/{clinic.slug}/"
    assert "1 rue Vieille" in Client().get(public_url).text

    staff_page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    staff_page.goto("/admin/")
    staff_page.get_by_role("link", name="Clinique des Essais").click()
    main = staff_page.locator("main")
    for text in ("1 rue Vieille", "2 rue Neuve", "Depuis lundi."):
        expect(main).to_contain_text(text)
    assert_accessible(staff_page)
    staff_page.get_by_role("link", name="Accepter").first.click()
    expect(staff_page.get_by_label("Accepter : code postal")).to_be_checked()
    assert_accessible(staff_page)
    staff_page.get_by_role("button", name="Accepter la sélection").click()
    expect(main).to_contain_text("Acceptée")
    assert ChangeProposal.objects.get().state == "accepted"

    public_page = get_html(Client().get(public_url))
    assert all(text in public_page for text in ("2 rue Neuve", "30000 Nîmes", "Gard"))
    email = get_emails_to("anne@clinique.invalid")[-1]
    assert "Vos modifications sont acceptées" in email.subject and "code postal" in email.text
    member_page.reload()
    expect(member_page.locator("main")).to_contain_text("Proposer une modification")
    expect(member_page.locator("main")).to_contain_text("acceptée")


def test_representative_screens_are_accessible(open_page_as_role, clinic, anne, assert_accessible):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    for url in ("/admin/representative/new/", "/admin/changeproposal/"):
        page.goto(url)
        assert_accessible(page)
    page.goto(clinic.get_backoffice_url())
    expect(page.locator("main")).to_contain_text("Anne Martin")
    assert_accessible(page)
    page.get_by_role("link", name="Terminer").first.click()
    expect(page.locator("main")).to_contain_text("n’a plus de représentant")
    assert_accessible(page)
