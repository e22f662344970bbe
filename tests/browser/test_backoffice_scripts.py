"""Browser tests of the scripts that all the back office shares: tabs, search, lists and form fields."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.wordpress import services
from cms.site.wordpress.models import WordPressImport
from tests.factories import (
    OrganisationFactory,
    create_candidate,
    create_member,
    sign_founding_texts,
)
from tests.wordpress_export import make_site_files

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def records(live_server):
    OrganisationFactory(display_name="Hôpital Saint-Éloi", kind="site")
    applicant = create_candidate(OrganisationFactory(display_name="Clinique des Tilleuls"))
    active = create_member(
        OrganisationFactory(display_name="Centre hospitalier des Pins", latitude=43, longitude=1)
    )
    return {"candidate": sign_founding_texts(applicant), "member": active}


def test_detail_page_menu_and_tabs_work_by_keyboard_url_and_in_print(
    open_page_as_role, records, assert_accessible, deferred_tabs
):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR, unfolded=False)
    page.goto(records["member"].get_backoffice_url())
    summary = page.get_by_text("Qui appeler")
    identity = page.get_by_role("heading", name="Identité")
    expect(identity).to_be_hidden()
    placeholders = page.locator("[data-deferred-tab]")
    assert placeholders.count() > 0
    page.pdf()
    assert placeholders.count() == 0, "printing loads every tab"
    page.reload()
    page.get_by_role("tab", name="Résumé").press("ArrowRight")
    expect(page.get_by_role("tab", name="En cours")).to_be_focused()
    expect(summary).to_be_hidden()

    page.get_by_role("tab", name="Fiche").click()
    page.wait_for_url("**/*#onglet-fiche")
    page.reload()
    expect(placeholders).to_have_count(0)
    expect(identity).to_be_visible()
    expect(summary).to_be_hidden()
    assert_accessible(page, fits=True)
    page.emulate_media(media="print")
    expect(summary).to_be_visible()
    page.emulate_media(media="screen")

    suspend = page.get_by_role("link", name="Suspendre")
    expect(suspend).to_be_hidden()
    page.get_by_role("button", name="Autres actions").press("Enter")
    suspend.click()
    page.wait_for_url("**/suspend/*/")


def test_detail_page_shows_everything_without_javascript(open_page_as_role, records):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR, javascript=False)
    page.goto(records["member"].get_backoffice_url())
    expect(page.get_by_role("heading", name="Identité")).to_be_visible()
    expect(page.get_by_role("link", name="Suspendre")).to_be_visible()
    expect(page.get_by_role("tablist")).to_be_hidden()


def test_global_search_opens_from_the_keyboard_and_updates_while_typing(
    open_page_as_role, records, find_defects_at_both_widths
):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto(reverse("college:index"))
    search_box = page.get_by_role("textbox", name="Rechercher", exact=True)
    search_box.wait_for()
    page.keyboard.press("/")
    expect(search_box).to_be_focused()
    page.keyboard.type("tilleuls\n")
    expect(page.get_by_role("heading", name="Organisations (1)")).to_be_visible()
    page.wait_for_load_state()
    with page.expect_navigation():
        page.keyboard.press("ControlOrMeta+k")
    field = page.get_by_label("Texte à rechercher")
    expect(field).to_be_focused()
    page.wait_for_load_state()
    field.fill("hopital eloi")
    expect(page.get_by_role("link", name="Hôpital Saint-Éloi")).to_be_visible()
    assert find_defects_at_both_widths(page) == []


def test_list_is_filtered_then_its_selection_is_admitted(open_page_as_role, records, find_defects):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto(reverse("organisation:index"))
    page.get_by_role("link", name="Candidats").click()
    expect(page.get_by_role("row", name="Clinique des Tilleuls")).to_be_visible()
    expect(page.get_by_text("1 résultat")).to_be_visible()
    page.get_by_label("Sélectionner toute la page").check()
    page.locator("summary", has_text="Agir sur 1 ligne cochée").click()
    assert find_defects(page) == []
    page.get_by_role("button", name="Admettre").click()
    page.get_by_label("Décision").fill("Conseil d’administration")
    page.get_by_role("button", name="Voir l’aperçu").click()
    page.get_by_role("button", name="Admettre").click()
    expect(page.get_by_text("Action effectuée")).to_be_visible()
    assert find_defects(page) == []


def test_date_picker_gives_way_to_typing(open_page_as_role):
    page = open_page_as_role(Role.GOVERNANCE_SECRETARY)
    page.goto("/admin/body/")
    page.get_by_role("link", name="Créer les instances proposées").click()
    since = page.get_by_label("Date de vos statuts")
    since.click()
    calendar = page.locator(".xdsoft_datetimepicker:visible")
    expect(calendar).to_have_count(1)
    since.fill("14 janvier 2024")
    expect(calendar, "typing uncovers the button").to_have_count(0)
    since.click()
    expect(calendar, "a click brings the calendar back").to_have_count(1)
    since.blur()
    expect(since, "the date picker keeps the typed text").to_have_value("14 janvier 2024")


def test_added_row_runs_its_scripts(open_page_as_role):
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/settings/observatory/observatorysettings/")
    page.get_by_role("button", name="Ajouter").click()
    page.locator("#id_excluded_periods-0-first_on").click()
    expect(page.locator(".xdsoft_datetimepicker:visible")).to_have_count(1)


def test_progress_of_background_work_is_replaced_by_its_result(site, open_page_as_role):
    page = open_page_as_role(Role.EDITOR_IN_CHIEF)
    page.goto("/admin/wordpress/")
    for name, file in make_site_files().items():
        payload = {"name": file.name, "mimeType": "application/octet-stream", "buffer": file.read()}
        page.locator(f"[name={name}]").set_input_files(payload)
    page.get_by_role("button", name="Voir l’aperçu").click()
    page.get_by_role("button", name="Lancer l’import").click()
    expect(page.get_by_role("progressbar")).to_be_visible()
    services.run_import.call(WordPressImport.objects.get().pk)
    expect(page.get_by_role("link", name="Annuler l’import")).to_be_visible()


def test_file_that_is_too_large_is_refused_as_soon_as_it_is_chosen(open_page_as_role):
    page = open_page_as_role(Role.ACCOUNTANT)
    page.goto("/admin/bankline/rapprochement/")
    field = page.get_by_label("Relevé bancaire")
    field.evaluate("field => field.dataset.maxBytes = 1024 * 1024")
    field.set_input_files({"name": "releve.csv", "mimeType": "text/csv", "buffer": bytes(1024 * 1024 + 1)})
    expect(page.get_by_role("alert").filter(has_text="releve.csv")).to_contain_text("dépasse 1 Mo")
    expect(field).to_have_value("")
