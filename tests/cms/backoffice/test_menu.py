"""Tests of the back-office menu: its size, its links, and the tabs of a subject."""

from urllib.parse import urlsplit

import pytest
from django.test import RequestFactory
from django.urls import get_resolver, reverse
from wagtail.admin.menu import AdminOnlyMenuItem, MenuItem, admin_menu, reports_menu, settings_menu
from wagtail.contrib.settings.registry import registry as settings_registry

from cms.backoffice import menu
from cms.backoffice.menu import get_screens
from cms.backoffice.menu_tree import SECTIONS
from cms.backoffice.roles import Role
from cms.core.modules import Module
from tests.factories import UserFactory
from tests.project.crawl import skip_rendering
from tests.project.routes import get_route_pattern
from tests.project.test_permissions import read_table
from tests.public_site import make_site
from tests.shared_fixtures import shared_fixture

SUBJECTS = [subject for section in SECTIONS for subject in section.subjects]
SINGLE_ROLES = [role for role in Role if role != Role.NETWORK_ADMINISTRATOR]


@shared_fixture
def site():
    """A site whose settings all exist, since Wagtail would create them during a GET."""
    make_site()
    for model in settings_registry:
        model.load()


def make_request(user):
    request = RequestFactory().get("/admin/")
    request.user = user
    return request


def get_sidebar(user):
    """Return {top-level entry: labels of its links}."""
    entries = admin_menu.render_component(make_request(user))
    return {entry.label: [link.label for link in entry.menu_items] for entry in entries}


def iter_plain_routes(patterns, prefix="/", namespace=""):
    """Yield the name and the path of each URL that takes no argument."""
    for pattern in patterns:
        route = f"{prefix}{pattern.pattern}"
        if hasattr(pattern, "url_patterns"):
            inner_namespace = f"{namespace}{pattern.namespace}:" if pattern.namespace else namespace
            yield from iter_plain_routes(pattern.url_patterns, route, inner_namespace)
        elif pattern.name and "<" not in route:
            yield f"{namespace}{pattern.name}", route


def test_full_sidebar_has_at_most_10_entries_and_70_links(db):
    sidebar = get_sidebar(UserFactory(is_superuser=True))
    assert len(sidebar) <= 10
    assert sum(map(len, sidebar.values())) <= 70


@pytest.mark.parametrize("role", SINGLE_ROLES)
def test_sidebar_of_one_role_has_at_most_6_entries_and_25_links(create_staff_user, role):
    sidebar = get_sidebar(create_staff_user(role))
    assert len(sidebar) <= 6
    assert sum(map(len, sidebar.values())) <= 25


def test_every_list_report_and_setting_is_in_the_menu_once():
    urls = [screen.url for subject in SUBJECTS for screen in subject.screens]
    expected = {
        route
        for name, route in iter_plain_routes(get_resolver().url_patterns)
        if route.startswith("/admin/")
        and (name.endswith(":index") or route.startswith("/admin/reports/"))
        and not name.endswith("results")
        and name != "wagtailsnippets:index"  # The project has no snippets.
    }
    expected |= {
        reverse("wagtailsettings:edit", args=[model._meta.app_label, model._meta.model_name])
        for model in settings_registry
    }
    assert expected - set(urls) == set()
    assert len(urls) == len(set(urls))


def test_every_screen_offered_to_a_role_is_allowed_to_it(client, site, create_staff_user):
    table = read_table()
    for role in SINGLE_ROLES:
        client.force_login(user := create_staff_user(role))
        for screen in get_screens(make_request(user)):
            # The table tries one value of each argument of a URL, so the others are asked.
            if table[get_route_pattern(urlsplit(screen.url).path), "GET"][role.value] != "+":
                with skip_rendering():
                    response = client.get(screen.url, follow=True)
                assert response.status_code == 200, (role, screen)
                assert response.wsgi_request.path != "/admin/", (role, screen)


def test_every_screen_of_a_subject_shows_its_tabs(client, site):
    user = UserFactory(is_superuser=True)
    client.force_login(user)
    missing = []
    for subject in SUBJECTS:
        screens = [
            screen
            for screen in subject.iter_allowed_screens(user)
            if screen.is_tab and screen.url.startswith("/admin/")
        ]
        for screen in screens if len(screens) > 1 else ():
            if f'<a href="{screen.url}" aria-current="page">' not in client.get(screen.url, follow=True).text:
                missing.append(screen.url)
    assert missing == []


def test_tabs_omit_screens_that_the_role_cannot_open(staff_client):
    page = staff_client(Role.GOVERNANCE_SECRETARY).get(reverse("due:index")).text
    assert ">Tarifs</a>" in page
    assert ">Réglages</a>" not in page


def test_link_is_named_after_the_first_screen_that_the_role_can_open(create_staff_user):
    links = get_sidebar(create_staff_user(Role.GOVERNANCE_SECRETARY))["Adhérents"]
    assert "Textes fondateurs" in links
    assert "Candidatures" not in links


def test_subject_that_a_role_only_consults_is_searchable_but_not_in_its_sidebar(create_staff_user):
    user = create_staff_user(Role.NEWSLETTER_MANAGER)
    assert "Formations" not in get_sidebar(user)
    paths = {screen.url: screen.path for screen in get_screens(make_request(user))}
    assert paths[reverse("course:index")] == ("Formations", "Catalogue")


def test_screens_of_a_module_that_is_off_are_not_offered(create_staff_user, disable_modules):
    disable_modules(Module.OBSERVATORY, Module.BILLING, Module.QUALIOPI)
    sidebar = get_sidebar(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    assert "Observatoire" not in sidebar
    assert "Cotisations" not in sidebar["Adhérents"]
    assert sidebar["Formations"] == ["Catalogue", "Sessions", "Inscriptions", "Intervenants", "Financements"]


def test_technical_screens_are_offered_to_superusers_only(create_staff_user):
    assert "Administration technique" in get_sidebar(UserFactory(is_superuser=True))["Paramètres"]
    urls = [screen.url for screen in get_screens(make_request(create_staff_user(Role.NETWORK_ADMINISTRATOR)))]
    assert reverse("wagtailadmin_workflows:index") not in urls


@pytest.mark.parametrize(
    ("wagtail_menu", "section"), [(settings_menu, "Paramètres"), (reports_menu, "Rapports")]
)
def test_item_of_add_on_is_in_the_menu_and_in_the_search(
    create_staff_user, monkeypatch, wagtail_menu, section
):
    user = create_staff_user(Role.ACCOUNTANT)
    assert "Rapports" not in get_sidebar(user)
    items = [MenuItem("Retards", "/admin/retards/"), AdminOnlyMenuItem("Clés", "/admin/cles/")]
    monkeypatch.setattr(wagtail_menu, "registered_menu_items", wagtail_menu.registered_menu_items + items)
    monkeypatch.setattr(menu, "_get_added_items", menu._get_added_items.__wrapped__)
    assert get_sidebar(user)[section][-1] == "Retards"
    assert get_screens(make_request(user))[-1] == ("Retards", "/admin/retards/", (section,), "")
