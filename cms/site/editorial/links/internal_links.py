"""A checker for internal links that reads the database and makes no HTTP request."""

import re
from dataclasses import dataclass
from urllib.parse import unquote, urlsplit

from django.apps import apps
from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db.models import Exists, OuterRef
from wagtail.contrib.redirects.models import Redirect
from wagtail.contrib.routable_page.models import RoutablePageMixin
from wagtail.documents.models import Document
from wagtail.models import Page, PageLogEntry, Site

from cms.core.absolute_urls import get_original_host
from cms.core.modules import filter_available_pages
from cms.core.page_addresses import is_view_path
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import FormPage

UNPUBLISHED_PAGE_MESSAGE = "Cette page n’est plus publiée."
RESTRICTED_FORM = "Ce formulaire est réservé : le bloc ne s’affiche pas."
DELETED_PAGE = "Cette page a été supprimée."
DELETED_DOCUMENT = "Ce document a été supprimé."
UNKNOWN_URL = "Aucune page du site n’est à cette adresse."
DOCUMENT_PATH_PATTERN = re.compile(r"/documents/(\d+)/")


@dataclass(frozen=True)
class LinkCheck:
    """The name of a link's target, and a French error message, which is "" if the link works."""

    label: str
    problem: str = ""


class InternalLinkChecker:
    """A checker that loads the site's pages, documents and redirects once, in seven queries."""

    def __init__(self) -> None:
        is_served = Exists(filter_available_pages(Page.objects.live()).filter(pk=OuterRef("pk")))
        rows = list(Page.objects.values_list("pk", "title", is_served, "url_path", "content_type_id"))
        self.pages = {pk: (title, live) for pk, title, live, _, _ in rows}
        self.open_forms = set(filter_public_pages(FormPage.objects.all()).values_list("pk", flat=True))
        self.documents = dict(Document.objects.values_list("pk", "title"))
        site = Site.objects.filter(is_default_site=True).select_related("root_page").first()
        hosts = Site.objects.values_list("hostname", flat=True)
        self.hosts = {urlsplit(settings.SITE_URL).hostname, get_original_host(), *hosts}
        root = site.root_page.url_path if site else "/"
        content_types = ContentType.objects.get_for_models(*_get_routable_models())
        routable_type_ids = {content_type.pk for content_type in content_types.values()}
        self.paths = set()
        routed = []
        for _, _, is_live, url_path, content_type_id in rows:
            if is_live and url_path.startswith(root):
                path = "/" + url_path.removeprefix(root)
                self.paths.add(path)
                if content_type_id in routable_type_ids and path != "/":
                    routed.append(path)
        self.routed = tuple(routed)
        self.redirected = {path.rstrip("/") for path in Redirect.objects.values_list("old_path", flat=True)}

    def is_internal(self, url: str) -> bool:
        """Return whether a URL is a root-relative path or uses one of the site's host names."""
        try:
            parts = urlsplit(url)
        except ValueError:
            return False
        if parts.scheme not in ("", "http", "https"):
            return False
        return parts.hostname in self.hosts if parts.netloc else url.startswith("/")

    def check_link(self, kind: str, target: str | int) -> LinkCheck:
        """Check a link to a "page", a "form" or a "document", given by its ID, or else to a URL."""
        if kind in ("page", "form"):
            if target not in self.pages:
                titles = PageLogEntry.objects.filter(page_id=target).values_list("label", flat=True)
                return LinkCheck(titles.first() or f"Page n° {target}", DELETED_PAGE)
            title, live = self.pages[target]
            if not live:
                return LinkCheck(title, UNPUBLISHED_PAGE_MESSAGE)
            if kind == "form" and target not in self.open_forms:
                return LinkCheck(title, RESTRICTED_FORM)
            return LinkCheck(title)
        if kind == "document":
            if target not in self.documents:
                return LinkCheck(f"Document n° {target}", DELETED_DOCUMENT)
            return LinkCheck(self.documents[int(target)])
        url = str(target)
        return LinkCheck(url, self._check_url(url))

    def _check_url(self, url: str) -> str:
        path = unquote(urlsplit(url).path) or "/"
        if document := DOCUMENT_PATH_PATTERN.match(path):
            return "" if int(document[1]) in self.documents else DELETED_DOCUMENT
        with_slash = path if path.endswith("/") else f"{path}/"
        served = (
            with_slash in self.paths
            or path.rstrip("/") in self.redirected
            or with_slash.startswith(self.routed)
            or path.startswith((settings.MEDIA_URL, settings.STATIC_URL))
            or is_view_path(with_slash)
            or is_view_path(path)
        )
        return "" if served else UNKNOWN_URL


def _get_routable_models() -> list[type[Page]]:
    """Return the page types with RoutablePageMixin. Any URL below such a page is assumed to work."""
    return [
        model
        for model in apps.get_models()
        if issubclass(model, Page) and issubclass(model, RoutablePageMixin)
    ]
