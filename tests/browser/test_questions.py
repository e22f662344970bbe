"""The first of the twenty questions of docs/questions.md, asked by clicks."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.organisations.models import CancerActivity
from cms.backoffice.roles import Role
from tests.care.factories import create_facility
from tests.factories import create_group_role

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

PHONE = {"width": 390, "height": 844}


def test_first_question_takes_ten_clicks(open_page_as_role, find_defects):
    licence = CancerActivity.objects.first().code
    create_facility("Clinique des Tilleuls", licence, department_id="31")
    create_facility("Clinique des Pins", licence, department_id="34")
    create_facility("Clinique du Gers", licence, department_id="32")
    create_facility("Cabinet sans autorisation", department_id="31")
    create_group_role(organisation=create_facility("Hôpital assidu", licence, department_id="34"))
    page = open_page_as_role(Role.NETWORK_ADMINISTRATOR)
    page.goto(reverse("organisation:index"))
    editor = page.get_by_role("dialog")
    rows = page.locator(".bo-list td.title")
    clicked = []

    def click(control):
        clicked.append(control)
        control.click()

    click(page.get_by_role("link", name="Retirer «"))
    click(page.get_by_role("link", name="Ajouter une condition"))
    expect(editor).to_be_visible()
    assert find_defects(page) == []
    click(editor.get_by_role("button", name="Avec : Autorisations en cancérologie"))
    for department in ("Haute-Garonne", "Hérault"):
        editor.get_by_role("searchbox").fill(department)
        click(editor.get_by_role("button", name=f"Avec : {department}"))
    click(editor.get_by_role("button", name="Formations et événements suivis", exact=True))
    click(editor.get_by_role("radio", name="Sans"))
    click(editor.get_by_role("radio", name="2 dernières années"))
    assert find_defects(page) == []
    click(editor.get_by_role("button", name="Appliquer"))
    click(editor.get_by_role("button", name="Sans : Groupes de travail"))

    expect(rows).to_have_text(["Clinique des Pins", "Clinique des Tilleuls"])
    assert len(clicked) == 10

    page.go_back()
    expect(rows).to_have_count(3)
    page.get_by_role("searchbox", name="Rechercher dans la liste").fill("clinique")
    expect(rows).to_have_text(["Clinique des Pins", "Clinique des Tilleuls"])

    page.set_viewport_size(PHONE)
    expect(rows.first).to_be_in_viewport()
    page.emulate_media(media="print")
    expect(page.get_by_text("Organisations avec une autorisation").filter(visible=True)).to_have_count(1)
