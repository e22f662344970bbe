"""Browser tests of the back-office member screens: accessibility, CSP compliance and main actions."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from cms.site.pages.models import EventIndexPage
from tests.factories import (
    CollegeFactory,
    OrganisationFactory,
    create_candidate,
    create_member,
    sign_founding_texts,
)
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def records(live_server):
    OrganisationFactory(display_name="Hôpital Saint-Éloi", kind="site")
    applicant = create_candidate(OrganisationFactory(display_name="Clinique des Tilleuls"))
    active = create_member(
        OrganisationFactory(display_name="Centre hospitalier des Pins", latitude=43, longitude=1)
    )
    return {"candidate": sign_founding_texts(applicant), "member": active}


def screen_urls(records):
    organisation = records["member"].organisation
    yield "/admin/"
    # One list, history and action form stand for those that have the same template and kinds of field.
    for name in ("organisation", "membership", "college"):
        yield reverse(f"{name}:index")
    for view in ("inspect", "edit", "history", "note"):
        yield reverse(f"organisation:{view}", args=[organisation.pk])
    for view in ("sign", "end", "direction"):
        yield reverse(f"membership:{view}", args=[records["member"].pk])
    yield reverse("membership:admit", args=[records["candidate"].pk])
    yield reverse("membership:add")
    yield reverse("membership:write")


def test_member_screens_are_accessible(open_page_as_role, records, find_defects_at_both_widths):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    problems = []
    for url in screen_urls(records):
        page.goto(url)
        problems += find_defects_at_both_widths(page)
    assert problems == []


def test_detail_page_menu_and_tabs_work_by_keyboard_url_and_in_print(
    open_page_as_role, records, assert_accessible, deferred_tabs
):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR, unfolded=False)
    page.goto(records["member"].get_backoffice_url())
    summary, dues = (page.get_by_role("heading", name=name) for name in ("Identité", "Cotisations"))
    expect(dues).to_be_hidden()
    placeholders = page.locator("[data-deferred-tab]")
    assert placeholders.count() > 0
    page.pdf()
    assert placeholders.count() == 0, "printing loads every tab"
    page.reload()
    page.get_by_role("tab", name="Résumé").press("ArrowRight")
    expect(page.get_by_role("tab", name="Représentants")).to_be_focused()
    expect(summary).to_be_hidden()

    page.get_by_role("tab", name="Cotisations").click()
    page.wait_for_url("**/*#onglet-cotisations-et-factures")
    page.reload()
    expect(placeholders).to_have_count(0)
    expect(dues).to_be_visible()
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
    expect(page.get_by_role("heading", name="Cotisations")).to_be_visible()
    expect(page.get_by_role("link", name="Suspendre")).to_be_visible()
    expect(page.get_by_role("tablist")).to_be_hidden()


def test_organisation_chooser_ignores_accents(open_page_as_role, records):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    college = CollegeFactory()
    page.goto(reverse("membership:add"))
    page.get_by_role("button", name="Choisir une organisation").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Rechercher").fill("hopital eloi")
    expect(dialog.get_by_role("link", name="Clinique des Tilleuls")).to_have_count(0)
    dialog.get_by_role("link", name="Hôpital Saint-Éloi").click()
    page.get_by_label("Collège", exact=True).select_option(label=college.name)
    page.get_by_label("Candidature à examiner").check()
    page.get_by_role("button", name="Ajouter l’adhérent").click()
    expect(page.get_by_text("la candidature est enregistrée")).to_be_visible()
    assert Organisation.objects.get(display_name="Hôpital Saint-Éloi").memberships.count() == 1


def test_sections_of_new_site_are_created_in_one_step(open_page_as_role, assert_accessible):
    make_site()
    page = open_page_as_role(Role.COMMUNICATION_OFFICER)
    page.goto(reverse("site_sections:index"))
    assert_accessible(page)
    page.get_by_label("Liens utiles").uncheck()
    page.get_by_role("button", name="Créer les rubriques cochées").click()
    expect(page.get_by_text("en brouillon. Relisez, complétez, puis publiez.")).to_be_visible()
    assert_accessible(page)
    expect(page.get_by_label("Liens utiles")).to_be_visible()
    assert EventIndexPage.objects.get().live is False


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
    page.goto(reverse("membership:index"))
    page.locator("summary", has_text="Statut").click()
    page.get_by_role("checkbox", name="Candidat", exact=True).check()
    expect(page.get_by_role("row", name="Clinique des Tilleuls")).to_be_visible()
    expect(page.get_by_text("1 résultat")).to_be_visible()
    page.keyboard.press("Escape")
    page.get_by_label("Sélectionner toute la page").check()
    expect(page.get_by_text("1 ligne sélectionnée")).to_be_visible()
    assert find_defects(page) == []
    page.get_by_role("button", name="Admettre").click()
    page.get_by_label("Décision").fill("Conseil d’administration")
    page.get_by_role("button", name="Admettre").click()
    expect(page.get_by_role("row", name="Clinique des Tilleuls")).to_contain_text("admission est enregistrée")
    assert find_defects(page) == []
