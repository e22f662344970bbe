"""Browser test of the editor of « Écrire », in the back office and in Mon espace."""

import os

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.correspondence.models import Correspondence
from cms.backoffice.roles import Role
from tests import factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def write_and_send(page, assert_accessible, folder):
    page.get_by_label("Objet").fill("Journée régionale")
    page.keyboard.press("Enter")
    page.get_by_role("textbox", name="Message").click()
    for tool, text in (("Gras", "Programme"), ("Gras", " du jour\n"), ("Puces", "Accueil ")):
        page.get_by_role("button", name=tool).click()
        page.keyboard.type(text)
    page.once("dialog", lambda dialog: dialog.accept("exemple.invalid"))
    page.get_by_role("button", name="Lien", exact=True).click()
    expect(page.locator(".write__editor li")).to_have_css("list-style-type", "disc")
    for name in ("Programme.pdf", "Plan.pdf"):
        (folder / name).write_bytes(b"%PDF-1")
        os.utime(folder / name, (1e9, 1e9))
        page.get_by_label("Pièces jointes").set_input_files(folder / name)
    (folder / "Plan.pdf").write_bytes(b"%PDF-1, saved again after it was chosen")
    page.get_by_role("button", name="Recevoir un test").click()
    expect(page.get_by_text("Un test part")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Envoyer").click()
    expect(page.get_by_text("son envoi commence")).to_be_visible()
    message = Correspondence.objects.sent().latest("pk")
    for markup in ("<b>Programme</b>", "<ul><li>", 'href="https://exemple.invalid"'):
        assert markup in message.body
    assert message.files.count() == 2


def test_formatted_message_is_written_in_both_interfaces(
    anne, live_server, open_page_as_role, open_page_as_user, assert_accessible, tmp_path
):
    group = factories.create_working_group(name="Sein")
    factories.create_group_role(group, anne.person, "lead")
    lead = open_page_as_user(anne)
    lead.goto(live_server.url + reverse("lead_write", args=[group.slug]))
    write_and_send(lead, assert_accessible, tmp_path)

    staff = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    staff.goto(live_server.url + reverse("organisation:write"))
    staff.get_by_label("Suppléants").check()
    staff.get_by_label("Représentants").uncheck()
    expect(staff.get_by_text("aucun contact de ce type")).to_be_visible()
    staff.get_by_label("Représentants").check()
    write_and_send(staff, assert_accessible, tmp_path)
