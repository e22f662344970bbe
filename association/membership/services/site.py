"""The initial pages of a new site: home page, members, news and legal pages."""

from urllib.parse import urlsplit

from django.conf import settings
from django.db import transaction
from wagtail.models import Page, Site

from association.membership.directory.models import MembersPage
from association.organisations.models import TerritorySettings
from cms.site.editorial.models import PublishingRules
from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import HomePage, NetworkSettings, NewsIndexPage


@transaction.atomic
def init_site() -> list[Page]:
    """Create the missing standard pages, and give the default site the host and port of SITE_URL.

    The new home page replaces Wagtail's welcome page. No other existing page is changed, so this can run at
    every start.

    Returns:
        The pages that were created.
    """
    root = Page.get_first_root_node()
    # Create the settings rows now, so that a page that only reads them never has to write.
    NetworkSettings.load()
    TerritorySettings.load()
    PublishingRules.load()
    created = []
    home = HomePage.objects.first()
    is_new_site = home is None
    if home is None:
        home = root.add_child(instance=HomePage(title="Accueil", slug="accueil"))
        created.append(home)
        _set_site_root(home)
    _set_site_host(settings.SITE_URL)
    for page in (
        MembersPage(title="Adhérents", slug="adherents", show_in_menus=True),
        NewsIndexPage(title="Actualités", slug="actualites", show_in_menus=True),
    ):
        if not type(page).objects.exists():
            created.append(home.add_child(instance=page))
    if is_new_site:
        created += create_legal_pages(home)
    return created


def _set_site_root(home: HomePage) -> None:
    """Point the default site at the home page, name it after the network, and delete the welcome page."""
    Site.objects.update_or_create(
        is_default_site=True, defaults={"site_name": NetworkSettings.load().name, "root_page": home}
    )
    # exact_type() tells Wagtail's welcome page from a page that an editor created at the root.
    for welcome in Page.objects.child_of(home.get_parent()).filter(slug="home").exact_type(Page):
        if not welcome.get_children().exists():
            welcome.delete()


def _set_site_host(url: str) -> None:
    """Give the default site the host and port of the public URL.

    A database that is restored on a server still has those of the computer that it came from.
    """
    url_parts = urlsplit(url)
    hostname = url_parts.hostname or "localhost"
    default_port = 443 if url_parts.scheme == "https" else 80
    port = url_parts.port or default_port
    site = Site.objects.filter(is_default_site=True).first()
    if site and not Site.objects.filter(hostname=hostname, port=port).exists():
        site.hostname = hostname
        site.port = port
        site.save()
