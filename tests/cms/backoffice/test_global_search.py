"""The search of the whole back office: what it finds, for whom, and in which order."""

import pytest
from django.urls import reverse

from cms.backoffice.global_search import (
    MAX_OPEN_GROUPS,
    RESULTS_PER_GROUP,
    GlobalSearchView,
    LinkSource,
    Result,
    search_sources,
)
from cms.backoffice.help import get_help_pages
from cms.backoffice.roles import Role
from tests import factories
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db


@pytest.fixture
def search(rf, create_staff_user):
    """Return a function that gives the context of the results page for a role."""

    def run(text, role=Role.MEMBERSHIP_ADMINISTRATOR, **params):
        request = rf.get("/", {"q": text, **params})
        request.user = create_staff_user(role)
        return GlobalSearchView.as_view()(request).context_data

    return run


def get_titles(context):
    groups = context.get("open_groups", [])
    return {group.source.name: [result.title for result in group.results] for group in groups}


def test_results_are_grouped_by_kind_and_ignore_accents(search):
    factories.create_member(factories.OrganisationFactory(display_name="Clinique du Médoc"))
    factories.create_person(first_name="Anne", last_name="Médoc")
    assert list(get_titles(search("medoc")).items()) == [
        ("organisation", ["Clinique du Médoc"]),
        ("person", ["Anne Médoc"]),
    ]


def test_exact_surname_comes_first(search):
    factories.create_person(first_name="Martine", last_name="Aubert")
    factories.create_person(first_name="Paul", last_name="Martin")
    assert get_titles(search("martin"))["person"] == ["Paul Martin", "Martine Aubert"]


def test_typo_is_corrected_when_nothing_matches(search):
    factories.create_person(first_name="Anne", last_name="Delacroix")
    context = search("Anne Delacorix")
    assert context["corrected_query"] == "Anne delacroix"
    assert get_titles(context) == {"person": ["Anne Delacroix"]}


@pytest.mark.parametrize("text", ["Delacroix", "Delacorix"])
def test_forbidden_records_are_neither_found_nor_suggested(search, text):
    factories.create_person(last_name="Delacroix")
    context = search(text, Role.COMMUNICATION_OFFICER)
    assert context["total"] == 0
    assert "corrected_query" not in context


@pytest.mark.parametrize("text", ["123456782", "123 456 782 00010", "SIREN 123456782", "01 99 00 12 34"])
def test_number_is_found_however_it_is_typed(search, text):
    factories.OrganisationFactory(
        display_name="Clinique des Pins", siret="12345678200010", phone="01 99 00 12 34"
    )
    assert get_titles(search(text)) == {"organisation": ["Clinique des Pins"]}


def test_screen_and_help_page_are_found(search):
    assert "Cotisations" in get_titles(search("cotisation"))["ecrans"]
    help_page = get_help_pages()[0]
    assert help_page.title in get_titles(search(help_page.title))["aide"]


def test_setting_is_found_by_its_help_text(search):
    [settings] = [group for group in search("iban")["open_groups"] if group.source.name == "parametres"]
    assert settings.results[0].url.endswith("/financesettings/#id_iban")


def test_page_is_found_only_by_those_who_can_edit_it(search, site):
    title = "Mentions légales"
    assert title in get_titles(search(title, Role.EDITOR_IN_CHIEF))["pages"]
    assert "pages" not in get_titles(search(title))


def test_type_parameter_shows_one_group_in_full(search):
    factories.PersonFactory.create_batch(RESULTS_PER_GROUP + 1)
    assert len(get_titles(search("lafont"))["person"]) == RESULTS_PER_GROUP
    assert len(get_titles(search("lafont", type="person"))["person"]) == RESULTS_PER_GROUP + 1


def test_last_groups_are_only_counted():
    sources = [LinkSource("aide", "Aide", "help", 0, [Result("Cotisation", "/")])] * (MAX_OPEN_GROUPS + 1)
    last_group = search_sources(sources, "les cotisations")[-1]
    assert (last_group.count, last_group.results) == (1, [])


@pytest.mark.parametrize("text", ["", "a", "-- %"])
def test_too_short_text_is_not_searched(search, text):
    assert "total" not in search(text)


def test_query_count_does_not_depend_on_results(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    url = reverse("global_search", query={"q": "essai"})
    college = factories.CollegeFactory()
    factories.create_member(college=college)
    baseline_queries = count_page_queries(client, url)
    for _ in range(3):
        factories.create_member(college=college)
    assert count_page_queries(client, url) == baseline_queries


@pytest.mark.parametrize(
    ("text", "screen"),
    [
        ("relecture nationale", "Projets, plans et études"),
        ("experts", "Personnes"),
        ("réseaux limitrophes", "Partenariats"),
        ("budget", "Rapports d’activité"),
        ("unité de coordination", "Instances"),
        ("UCOG", "Groupes de travail"),
        ("publications", "Bibliothèque"),
        ("rapport 3C", "Collectes"),
        ("questionnaire RCP", "Collectes"),
    ],
)
def test_mission_without_a_screen_of_its_own_is_found_by_its_name(rf, admin_user, text, screen):
    request = rf.get("/", {"q": text, "type": "ecrans"})
    request.user = admin_user
    assert screen in get_titles(GlobalSearchView.as_view()(request).context_data)["ecrans"]
