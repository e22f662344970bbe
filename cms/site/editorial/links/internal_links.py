"""A checker for internal links that reads the database and makes no HTTP request."""

import re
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
        live = [(path[len(root) - 1 :], content_type) for _, _, is_live, path, content_type in rows
                if is_live and path.startswith(root)]  # fmt: skip
        self.paths = {path for path, _ in live}
        self.routed = tuple(
            path for path, content_type in live if content_type in routable_type_ids and path != "/"
        )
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

    def check_link(self, kind: str, target: str | int) -> tuple[str, str]:
        """Return a label for the link's target and a French error message, which is "" if the link works."""
        if kind in ("page", "form"):
            if target not in self.pages:
                titles = PageLogEntry.objects.filter(page_id=target).values_list("label", flat=True)
                return titles.first() or f"Page n° {target}", DELETED_PAGE
            title, live = self.pages[target]
            problem = RESTRICTED_FORM if kind == "form" and target not in self.open_forms else ""
            return title, problem if live else UNPUBLISHED_PAGE_MESSAGE
        if kind == "document":
            if target not in self.documents:
                return f"Document n° {target}", DELETED_DOCUMENT
            return self.documents[target], ""
        return target, self._check_url(target)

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
