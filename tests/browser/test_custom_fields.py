"""Staff add a « GHT » field, fill it in, tag a selection and filter the list."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests import factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_field_and_tag_are_created_and_used(open_page_as_role, assert_accessible):
    hospital = factories.OrganisationFactory()
    _ = factories.OrganisationFactory()
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    main = page.locator("main")
    save = page.get_by_role("button", name="Enregistrer", exact=True)
    page.goto("/admin/customfield/new/")
    page.get_by_role("textbox", name="Nom").fill("GHT")
    page.get_by_role("combobox", name="Type").select_option(label="Liste de choix")
    page.get_by_role("textbox", name="Choix").fill("Nord\nSud")
    assert_accessible(page)
    save.click()
    expect(main).to_contain_text("Nord, Sud")

    page.goto("/admin/organisation/")
    for checkbox in page.locator("tbody input[name=selected]").all():
        checkbox.check()
    page.get_by_role("button", name="Étiqueter").click()
    page.get_by_label("Nouvelle étiquette").fill("Pilote")
    assert_accessible(page)
    save.click()
    expect(main).to_contain_text("2 lignes sur 2")

    page.goto(f"/admin/organisation/edit/{hospital.pk}/")
    expect(page.get_by_label("Pilote")).to_be_checked()
    page.get_by_label("GHT").select_option(label="Nord")
    assert_accessible(page)
    save.click()
    expect(main).to_contain_text("Champs personnalisés")

    page.goto("/admin/organisation/?columns=ght&columns=etiquettes")
    page.get_by_text("Autres filtres").click()
    page.get_by_label("Nord").check()
    expect(page.locator(".bo-list tbody tr")).to_have_count(1)
    expect(page.locator(".bo-list tbody tr")).to_contain_text("Pilote")
