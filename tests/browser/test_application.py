"""An organisation applies online, confirms its address, is admitted, signs, and is a member."""

import re
from datetime import timedelta

import pytest
from django.core.cache import cache
from playwright.sync_api import expect

from association.membership.joining.services import campaigns
from association.membership.models import Membership, SignatureCampaign
from cms.backoffice.roles import Role
from tests import factories
from tests.association.membership.application_helpers import build_application_data
from tests.association.membership.test_resignature import make_represented_member
from tests.public_site import make_site, make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def site(db):
    cache.clear()
    make_site()
    make_territory()
    factories.create_founding_texts()
    build_application_data(college=factories.CollegeFactory(name="Usagers", short_name="Usagers"))


def open_mail(page, address, subject):
    """Open the last message in the local mailbox, and follow its link on this server."""
    page.goto(f"/boite-locale/?a={address}")
    page.get_by_role("link", name=subject).first.click()
    link = page.locator("main a", has_text="/adherer/").first.get_attribute("href")
    page.goto(link[link.index("/adherer/") :])


def fill(page, fieldset, **values):
    group = page.get_by_role("group", name=fieldset, exact=True)
    for label, value in values.items():
        group.get_by_label(re.compile(rf"^\s*{label}")).fill(value)


def test_online_application_leads_to_membership(open_page, open_page_as_role, assert_accessible):
    applicant_page = open_page(javascript=False)
    applicant_page.goto("/adherents/")
    applicant_page.get_by_role("link", name="Demander l’adhésion").click()
    applicant_page.get_by_label("Nom, n° FINESS ou n° SIRET").fill("Rubans")
    applicant_page.get_by_role("button", name="Chercher").click()
    expect(applicant_page.locator("main")).to_contain_text("Aucune organisation trouvée")
    applicant_page.get_by_role("link", name="remplir le formulaire").click()
    fill(applicant_page, "L’organisation", **{"Nom de": "Les Rubans", "Adresse": "3 rue de l’Exemple",
                                      "Code postal": "31000", "Commune": "Toulouse"})  # fmt: skip
    applicant_page.get_by_label("Type d’organisation").select_option(label="Association d’essai")
    applicant_page.get_by_label("Collège souhaité").select_option(label="Usagers")
    person = {
        "Prénom": "Anne",
        "Nom": "Dupuis",
        "Fonction": "Présidente",
        "Adresse e-mail": "anne@rubans.invalid",
    }
    fill(applicant_page, "Personne à contacter", **person)
    fill(applicant_page, "Le futur représentant titulaire", **person)
    applicant_page.get_by_role("button", name="Déposer la demande").click()
    expect(applicant_page.locator("main")).to_contain_text("Le formulaire contient des erreurs")
    applicant_page.get_by_label("Notre organisation a pris connaissance").check()
    applicant_page.get_by_role("button", name="Déposer la demande").click()
    expect(applicant_page.get_by_role("heading", level=1)).to_have_text("Consultez votre messagerie")

    applicant_page = open_page()
    open_mail(applicant_page, "anne@rubans.invalid", "Confirmez votre demande d’adhésion")
    assert_accessible(applicant_page)
    applicant_page.get_by_role("button", name="Confirmer mon adresse").click()
    expect(applicant_page.locator("[aria-current=step]")).to_contain_text("Étude du dossier")
    assert_accessible(applicant_page)

    staff_page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    staff_page.goto("/admin/")
    staff_page.get_by_role("link", name="Les Rubans").click()
    assert_accessible(staff_page)
    staff_page.get_by_role("link", name="Transmettre pour décision").first.click()
    assert_accessible(staff_page)
    staff_page.get_by_role("button", name="Transmettre pour décision").click()
    expect(staff_page.locator("main")).to_contain_text("Transmise pour décision")
    membership = Membership.objects.get()
    staff_page.goto(f"/admin/membership/admit/{membership.pk}/")
    staff_page.get_by_label("Décision").fill("Conseil d’administration du jour, n° 12")
    staff_page.get_by_role("button", name="Admettre").click()
    staff_page.get_by_role("button", name="Confirmer").click()
    expect(staff_page.locator("main")).to_contain_text("Admis, signatures attendues")

    open_mail(applicant_page, "anne@rubans.invalid", "Votre organisation est admise")
    assert_accessible(applicant_page)
    expect(applicant_page.get_by_label("Prénom et nom de la personne qui signe")).to_have_value("Anne Dupuis")
    applicant_page.get_by_label("Qualité").fill("Présidente")
    applicant_page.get_by_label("J’ai lu ces textes").check()
    applicant_page.get_by_role("button", name="Signer au nom de l’organisation").click()
    expect(applicant_page.locator("main")).to_contain_text("Signature enregistrée")
    assert_accessible(applicant_page)
    membership.refresh_from_db()
    assert membership.status == "active"
    assert "Les Rubans" in applicant_page.request.get("/adherents/").text()


def test_application_screens_are_accessible(open_page_as_role, assert_accessible):
    member = make_represented_member("Alpha", address="alpha@essais.invalid")
    text = factories.FoundingTextFactory(kind="network_charter", version="2", adopted_on=factories.today())
    campaign = SignatureCampaign.objects.create(text=text, deadline=factories.today() + timedelta(days=30))
    campaigns.open_campaign(campaign=campaign, user=None)
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    for url in (
        "/adherer/?q=alpha",
        "/adherer/demande/",
        "/adherer/envoyee/",
        "/admin/application/",
        "/admin/signaturecampaign/",
        "/admin/signaturecampaign/new/",
        campaign.get_backoffice_url(),
        f"/admin/membership/end/{member.pk}/",
    ):
        page.goto(url)
        assert_accessible(page)
