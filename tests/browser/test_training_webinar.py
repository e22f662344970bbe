"""Browser test of a webinar that one person publishes from a telephone."""

from datetime import timedelta

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.site.pages.models import NetworkSettings
from tests.browser.conftest import NARROW
from tests.public_site import publish
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage
from training.charter.models import FundingRegisterPage

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TITLE = "Thérapies orales à domicile"


def test_one_person_publishes_a_webinar_in_one_screen(
    site, open_page_as_user, create_staff_user, assert_accessible
):
    """It takes twelve clicks: the link, seven fields, a folded group, two boxes and the button."""
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    publish(site.home, FundingRegisterPage(title="Financements", slug="financements"))
    network = NetworkSettings.current()
    network.email = "contact@exemple.invalid"
    network.save()
    speaker = training_factories.create_trainer()
    manager = create_staff_user(Role.TRAINING_MANAGER)
    page = open_page_as_user(manager, NARROW, unfolded=False)

    page.goto(reverse("wagtailadmin_home"))
    page.get_by_role("link", name="Publier une formation ou un événement").click()
    for label, value in {
        "Titre": TITLE,
        "Résumé": "Une heure pour faire le point.",
        "Date": str(today() + timedelta(days=20)),
        "Début": "18:30",
        "Fin": "19:30",
        "Lien de la visioconférence": "https://visio.exemple.invalid/orales",
        "Places": "100",
    }.items():
        page.get_by_label(label).first.fill(value)
    page.get_by_text("Intervenants", exact=True).last.click()
    page.get_by_role("checkbox", name=str(speaker)).check()
    page.get_by_label("Je déclare qu’aucune entreprise").check()
    assert_accessible(page, fits=True)
    page.set_viewport_size(NARROW)
    page.get_by_role("button", name="Publier").click()

    page.get_by_role("link", name="Voir sur le site").click()
    expect(page.get_by_role("heading", name=TITLE)).to_be_visible()
    expect(page.get_by_text("À distance").first).to_be_visible()
    expect(page.get_by_text("lu et signé")).to_have_count(0)
    page.get_by_role("link", name="Voir le registre des financements").click()
    expect(page.get_by_text(f"déclaré par {manager.get_full_name()}")).to_be_visible()
