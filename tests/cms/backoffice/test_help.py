"""The user manual: its pages, its table of contents, and the links to it from the screens."""

import re
from collections import Counter
from itertools import groupby

import pytest
from django.urls import resolve, reverse

from cms.backoffice.help import MANUAL_DIR, HelpPage, get_help_pages, get_screen_help
from cms.backoffice.roles import ROLE_DESCRIPTIONS, Role, get_role_permissions
from tests.cms.backoffice.helpers import get_html
from tests.project.routes import get_routes


def test_named_screens_exist_and_have_one_page():
    names = {route.name for route in get_routes()}
    namespaces = {name.rpartition(":")[0] for name in names}
    screens = Counter(screen for page in get_help_pages() for screen in page.screens)
    assert screens.keys() - names - namespaces == set()
    assert [screen for screen, count in screens.items() if count > 1] == []


def test_named_permissions_are_granted_to_a_role():
    permissions = {page.permission for page in get_help_pages() if page.permission}
    assert permissions - get_role_permissions(Role.NETWORK_ADMINISTRATOR) == set()


def test_links_and_images_resolve():
    targets = {target for page in get_help_pages() for target in re.findall(r"\]\((.+?)\)", page.source)}
    assert targets
    assert [target for target in targets if not (MANUAL_DIR / target).is_file()] == []


def test_pages_of_a_section_are_consecutive():
    sections = [section for section, _ in groupby(page.section for page in get_help_pages())]
    assert len(sections) == len(set(sections))


def test_page_is_rendered_with_back_office_urls_and_without_raw_html():
    source = "**Voir** [la suite](listes.md) ![Écran](../../static/help/home.webp) <script>"
    page = HelpPage("essai", source, title="Essai", section="Essais", order=1)
    assert page.html == (
        '<p><strong>Voir</strong> <a href="/admin/aide/listes/">la suite</a> '
        '<img src="/static/help/home.webp" alt="Écran" /> &lt;script&gt;</p>\n'
    )
    assert page.text == "Voir la suite <script>"


@pytest.mark.parametrize(
    ("url_name", "slug"),
    [("representative:add", "suivre-un-adherent"), ("membership:add", "admettre-un-adherent")],
)
def test_screen_gets_the_page_that_names_it_or_else_its_namespace(url_name, slug):
    assert get_screen_help(resolve(reverse(url_name))).slug == slug


@pytest.mark.django_db
def test_index_lists_only_the_pages_that_concern_the_reader(staff_client):
    contents = get_html(staff_client(Role.TRAINING_MANAGER).get(reverse("help:index")))
    assert "Premiers pas" in contents
    assert "Publier une formation" in contents
    assert "Tenir une assemblée générale" not in contents


@pytest.mark.django_db
def test_screen_links_to_its_page(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    url = reverse("help:page", args=["cotisations"])
    assert f'href="{url}"' in client.get(reverse("due:index")).text
    assert "Appeler les cotisations de l’année" in get_html(client.get(url))
    assert client.get(reverse("help:page", args=["inconnue"])).status_code == 404


def test_every_role_is_described():
    assert ROLE_DESCRIPTIONS.keys() == set(Role)


@pytest.mark.django_db
def test_every_page_concerns_a_network_administrator(create_staff_user):
    """One of them asks for a permission on images, which roles only hold for a collection."""
    assert get_help_pages(create_staff_user(Role.NETWORK_ADMINISTRATOR)) == get_help_pages()
