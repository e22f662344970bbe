"""Tests of the first pages of a site."""

import pytest
from wagtail.models import Page, Site

from association.membership.services.site import init_site
from cms.site.pages.models import HomePage, NewsIndexPage

pytestmark = pytest.mark.django_db


def test_new_site_gets_its_pages_in_place_of_the_welcome_page_and_later_only_what_it_lacks(settings):
    settings.SITE_URL = "https://reseau.invalid"
    root = Page.get_first_root_node()
    root.add_child(instance=Page(title="Essai", slug="essai"))
    slugs = [page.slug for page in init_site()]
    assert (slugs[:3], len(slugs) > 3) == (["accueil", "adherents", "actualites"], True)
    assert [page.slug for page in root.get_children()] == ["essai", "accueil"]
    site = Site.objects.get()
    assert (site.root_page.slug, site.hostname, site.port) == ("accueil", "reseau.invalid", 443)
    HomePage.objects.update(title="Notre réseau")
    NewsIndexPage.objects.get().delete()
    assert [page.slug for page in init_site()] == ["actualites"]
    assert HomePage.objects.get().title == "Notre réseau"


@pytest.mark.parametrize(
    ("url", "address"),
    [
        ("http://reseau.invalid:8000", ("reseau.invalid", 8000)),
        ("http://autre.invalid", ("autre.invalid", 80)),
        ("http://autre.invalid:8000", ("localhost", 81)),
        ("", ("localhost", 80)),
    ],
)
def test_default_site_takes_the_public_address_unless_another_site_has_it(site, settings, url, address):
    settings.SITE_URL = url
    Site.objects.update(hostname="localhost", port=81)
    Site.objects.create(hostname="autre.invalid", port=8000, root_page=site.home)
    init_site()
    assert Site.objects.values_list("hostname", "port").get(is_default_site=True) == address
