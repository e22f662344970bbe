"""Browser test of a personal data export followed by an erasure request."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from association.privacy.models import ErasureRequest
from tests import factories
from tests.browser.conftest import PASSWORD
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def eva(db):
    make_site()
    account = factories.UserFactory(email="eva@chu.invalid", first_name="Éva", last_name="Durand")
    person = factories.create_person(
        first_name="Éva", last_name="Durand", email="eva@chu.invalid", user=account
    )
    factories.create_affiliation(person, function="Infirmière de coordination")
    return account


def test_user_exports_data_then_requests_erasure(open_page_as_user, eva, assert_accessible):
    page = open_page_as_user(eva)
    page.goto("/espace/")
    page.get_by_role("link", name="Mon compte", exact=True).click()
    page.get_by_role("link", name="Mes données").click()
    assert_accessible(page)
    page.get_by_role("link", name="Voir le détail").click()
    page.get_by_label("Mot de passe", exact=True).fill(PASSWORD)
    page.get_by_role("button", name="Continuer").click()
    expect(page.locator("main")).to_contain_text("Infirmière de coordination")
    assert_accessible(page)
    with page.expect_download() as download:
        page.get_by_role("link", name="Télécharger mes données").click()
    export_data = json.loads(Path(download.value.path()).read_text(encoding="utf-8"))
    assert export_data["format"] == "maillage-mes-donnees"
    assert "Infirmière de coordination" in json.dumps(export_data, ensure_ascii=False)

    page.goto("/espace/donnees/effacement/")
    expect(page.get_by_role("heading", level=1)).to_be_visible()
    assert_accessible(page)
    page.get_by_label("je demande l’effacement de mes données", exact=False).check()
    page.get_by_role("button", name="Demander l’effacement").click()
    expect(page.locator("body")).to_contain_text("Votre demande est enregistrée")
    assert ErasureRequest.objects.get(user=eva).state == "waiting"
    page.goto("/espace/")
    expect(page.locator("main")).to_contain_text("effacement")
