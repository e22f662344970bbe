"""A company that withdrew from a course remains in the public funding register."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.public_site import make_site, publish
from tests.training import making
from training.catalogue.models import CataloguePage
from training.charter.models import FundingLine, FundingRegisterPage
from training.charter.services import funding

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
COMPANY = "Laboratoires Fictiva"


@pytest.fixture
def course(live_server):
    site = make_site()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    publish(site.home, FundingRegisterPage(title="Financements", slug="financements"))
    new_course = making.course("Annoncer une maladie grave")
    making.online(new_course, payers=[making.funder(COMPANY)], given=4000)
    return new_course


def test_withdrawn_company_stays_in_public_register(course, enter, open_page, sound):
    funding.remove_line(line=FundingLine.objects.get())
    charter = making.ready_again(course)
    reviewer = enter(Role.TRAINING_MANAGER)
    reviewer.goto(reverse("fundingcharter:relire", args=[charter.pk]))
    expect(reviewer.get_by_text(f"Financement retiré : {COMPANY}")).to_be_visible()
    sound(reviewer)
    reviewer.get_by_label("Tout est exact").check()
    reviewer.get_by_role("button", name="Relire").click()
    expect(reviewer.get_by_text("la relecture est enregistrée")).to_be_visible(timeout=30_000)

    officer = enter(Role.GOVERNANCE_SECRETARY)
    officer.goto(reverse("fundingcharter:signer", args=[charter.pk]))
    officer.get_by_label("Dr Anne Martin, présidence du réseau").check()
    officer.get_by_label("Cette personne a décidé de signer").check()
    officer.get_by_role("button", name="Signer").click()
    expect(officer.get_by_text("le dossier est signé")).to_be_visible(timeout=30_000)

    journalist = open_page()
    journalist.goto("/formations/")
    journalist.get_by_role("link", name=course.title).click()
    expect(
        journalist.get_by_text(
            "Des entreprises de produits de santé financent cette formation à hauteur de 40"
        )
    ).to_be_visible()
    expect(journalist.get_by_role("link", name="Lire le dossier de financement signé (PDF)")).to_be_visible()
    sound(journalist, fits=True)
    journalist.get_by_role("link", name="le registre des financements").click()
    row = journalist.get_by_role("row", name=COMPANY)
    expect(row.get_by_text("Entreprise", exact=True)).to_be_visible()
    expect(row.get_by_text("Financement retiré")).to_be_visible()
    sound(journalist, fits=True)
