"""A secretary declares a new treasurer to the préfecture, starting from the task on the home page."""

import pytest
from playwright.sync_api import expect

from association.governance.models import Body
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.governance.making import bodies, create_draft_meeting, mandate, move_start_to_now, seat
from tests.browser.conftest import sign_in

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_new_treasurer_is_declared(page, staff, sound):
    all_bodies = bodies()
    treasury = seat(all_bodies[Body.Kind.EXECUTIVE_BOARD], "Trésorerie", office="treasurer")
    mandate(treasury, factories.person(first_name="Noé", last_name="Castan"), start_on=today())
    meeting = move_start_to_now(create_draft_meeting(all_bodies[Body.Kind.BOARD]))
    item = meeting.items.create(title="Élection", kind="election")
    item.resolutions.create(text="Élection du trésorier", kind="election", state="proclaimed").seats.add(
        treasury
    )

    sign_in(page, staff(Role.GOVERNANCE_SECRETARY), "/admin/$")
    page.get_by_role("link", name="Changement de dirigeants").click()
    expect(page.get_by_role("link", name="Extrait du procès-verbal")).to_be_visible()
    sound(page)
    page.get_by_role("link", name="Compléter les coordonnées").click()
    for label, value in {
        "Profession": "Médecin",
        "Nationalité": "Française",
        "Domicile": "3 rue Haute, 81000 Albi",
    }.items():
        page.get_by_role("group", name="Noé Castan").get_by_label(label).fill(value)
    sound(page)
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.locator("main")).not_to_contain_text("Il manque")
    with page.expect_download() as download:
        page.get_by_role("link", name="Liste des dirigeants").click()
    assert download.value.suggested_filename.startswith("liste-des-dirigeants")
    page.get_by_role("button", name="Enregistrer la déclaration").click()
    expect(page.locator("main")).to_contain_text("Dès réception du récépissé")
