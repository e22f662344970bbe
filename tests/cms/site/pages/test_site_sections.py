"""Tests of « Rubriques du site », which creates the standard sections of a new site."""

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.urls import reverse
from wagtail.models import Page, PageLogEntry, get_page_models

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import BasePage, FaqPage, HomePage, StandardPage
from cms.site.pages.sections import site_sections
from cms.site.pages.sections.site_section_creation import create_missing_sections
from knowledge.models import DrugIndexPage, DrugSheetPage, GuidelineIndexPage
from tests.knowledge import drug_factories
from tests.public_site import publish
from tests.shared_fixtures import shared_fixture

SCREEN = "/admin/rubriques/"
#: Page types that are created individually or at installation, and are not sections.
NO_SECTIONS = {"HomePage", "LandingPage", "StandardPage", "FormPage", "PersonalDataPage", "DossierPage"}


@pytest.fixture
def names():
    return [section.name for section in site_sections.get_all_sections()]


@shared_fixture
def new_site():
    call_command("init_site", verbosity=0)
    return HomePage.objects.get()


def test_every_index_page_type_is_a_section():
    """Only page types allowed under the home page count; the others are created inside a section."""
    top_level_types = {
        model.__name__
        for model in get_page_models()
        if issubclass(model, BasePage) and (HomePage in model.clean_parent_page_models())
    }
    assert {
        section.page.__name__ for section in site_sections.get_all_sections()
    } == top_level_types - NO_SECTIONS


@pytest.mark.slow
def test_a_new_site_gets_every_section_as_a_draft(new_site, names, create_staff_user):
    editor = create_staff_user(Role.COMMUNICATION_OFFICER)
    created = create_missing_sections(names=names, user=editor)
    assert {
        "Agenda",
        "Référentiels",
        "Fiches médicament",
        "Bibliothèque",
        "L’équipe",
        "Groupes de travail",
    } <= {page.title for page in created}
    for page in created:
        assert page.is_child_of(new_site)
        assert not page.live
        assert page.owner == editor
        assert page.latest_revision is not None
        assert PageLogEntry.objects.filter(page=page, action="wagtail.create", user=editor).count() == 1


def test_section_creation_is_idempotent(new_site, names):
    create_missing_sections(names=names)
    Page.objects.filter(slug="agenda").update(title="Rendez-vous")
    before = set(Page.objects.values_list("pk", "title"))
    assert create_missing_sections(names=names) == []
    assert set(Page.objects.values_list("pk", "title")) == before


def test_section_located_elsewhere_counts_as_existing(site, names):
    publish(site.about, FaqPage(title="Vos questions", slug="vos-questions"))
    assert "pages.faqpage" not in {page._meta.label_lower for page in create_missing_sections(names=names)}
    assert FaqPage.objects.count() == 1


def test_existing_page_keeps_its_slug(site):
    existing_page = publish(site.home, StandardPage(title="Référentiels", slug="referentiels"))
    (section,) = create_missing_sections(names=["knowledge.guidelineindexpage"])
    assert section.slug != existing_page.slug == "referentiels"
    assert section.slug.startswith("referentiels")


def test_nothing_is_created_without_home_page(db, names):
    with pytest.raises(BusinessRuleError, match="init_site"):
        create_missing_sections(names=names)


def test_new_drug_section_allows_drug_sheet_children(new_site):
    (section,) = create_missing_sections(names=["knowledge.drugindexpage"])
    assert isinstance(section, DrugIndexPage)
    assert section.show_in_menus
    assert DrugSheetPage in section.specific_class.allowed_subpage_models()


def test_first_sheet_publishes_its_section_without_its_unapproved_draft_and_only_once(site):
    (section,) = create_missing_sections(names=["knowledge.drugindexpage"])
    section.introduction = "Pas encore relu"
    section.save_revision()
    drug_factories.create_drug_sheet(section, drug_factories.create_drug()).save_revision().publish()
    section = DrugIndexPage.objects.get()
    assert (section.live, section.introduction, section.has_unpublished_changes) == (True, "", True)
    section.unpublish()
    DrugSheetPage.objects.get().save_revision().publish()
    assert not DrugIndexPage.objects.get().live


def test_drug_offers_its_first_sheet_while_there_is_no_section(editor_client, site):
    assert (
        "?pour=knowledge.drugindexpage"
        in editor_client.get(reverse("drugs:inspect", args=[drug_factories.create_drug().pk])).text
    )


def test_duplicate_section_registration_is_rejected():
    section = site_sections.get_all_sections()[0]
    with pytest.raises(ImproperlyConfigured, match="twice"):
        site_sections.register(section)


# Admin view


def test_view_previews_sections_and_locations(officer_client, site):
    before = Page.objects.count()
    text = officer_client.get(SCREEN).text
    assert "Événements".lower() in text.lower()
    assert "/referentiels/" in text
    assert text.index("À créer") < text.index("Référentiels")
    assert text.index("Déjà créées") < text.rindex("Actualités")
    assert "tant que vous ne les publiez pas" in text
    assert "Dans le menu dès sa publication" in text
    assert Page.objects.count() == before


def test_view_lists_pages_missing_from_menu(officer_client, site):
    create_missing_sections(names=["governance.governancepage"])
    page = Page.objects.get(slug="instances")
    page.get_latest_revision().publish()
    assert "Absente du menu" not in officer_client.get(SCREEN).text, "it is ticked for the menu"
    page.refresh_from_db()
    page.show_in_menus = False
    page.save()
    assert "Absente du menu" in officer_client.get(SCREEN).text


def test_only_selected_sections_are_created(officer_client, site):
    response = officer_client.post(SCREEN, {"wanted": ["pages.faqpage", "pages.teampage"]}, follow=True)
    assert "Questions fréquentes, L’équipe : en brouillon" in response.text
    assert FaqPage.objects.filter(live=False).count() == 1
    assert not GuidelineIndexPage.objects.exists()
    assert 'value="pages.faqpage"' not in response.text


def test_empty_or_unknown_selection_shows_error(officer_client, site):
    assert "Cochez au moins une rubrique" in officer_client.post(SCREEN, {}).text
    response = officer_client.post(SCREEN, {"wanted": ["pages.homepage"]})
    assert response.status_code == 200
    assert HomePage.objects.count() == 1


def test_stale_form_does_not_create_section_twice(editor_client, site):
    """Another user created the section while this user had the form open."""
    create_missing_sections(names=["pages.faqpage"])
    response = editor_client.post(SCREEN, {"wanted": ["pages.faqpage"]})
    assert response.status_code == 200
    assert FaqPage.objects.count() == 1
