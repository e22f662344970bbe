"""Before an audit, the manager finds missing evidence on the quality dashboard and adds it."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.public_site import make_site, publish
from tests.training import making
from training.catalogue.models import CataloguePage

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def course(live_server):
    site = make_site()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    new_course = making.course("Annoncer une maladie grave")
    making.online(new_course)
    return new_course


def test_manager_fixes_gaps_from_quality_dashboard(course, enter, sound, tmp_path):
    manager = enter(Role.TRAINING_MANAGER)
    manager.goto(reverse("wagtailadmin_home"))
    manager.get_by_role("main").get_by_role("link", name="Qualiopi").click()
    sound(manager)

    rules = tmp_path / "reglement.pdf"
    rules.write_bytes(b"%PDF-1.4 reglement")
    manager.get_by_role("link", name="Aucun règlement intérieur n’est joint aux convocations").click()
    manager.locator("[name=title]").fill("Règlement intérieur")
    manager.locator("[name=file]").set_input_files(rules)
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_role("heading", name="Règlement intérieur").first).to_be_visible()

    manager.goto(reverse("training_quality"))
    manager.get_by_role("link", name="Ajouter une preuve pour l’indicateur 23").click()
    manager.locator("[name=title]").fill("Veille de mars")
    manager.locator("[name=note]").fill("La lettre du ministère, lue en réunion.")
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_text("La lettre du ministère")).to_be_visible()

    manager.goto(reverse("training_quality"))
    expect(manager.locator("#indicateur-23")).to_contain_text("Justifié")
    expect(manager.locator("#indicateur-9")).not_to_contain_text("règlement intérieur")
    manager.get_by_role("link", name="Éléments manquants").click()
    expect(manager.locator("#indicateur-23")).to_have_count(0)
