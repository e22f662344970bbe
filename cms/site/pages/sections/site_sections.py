"""The registry of site sections: the main pages that a site has once (news, agenda, library, members…).

An app registers its own in its site_section.py:

    site_sections.register(SiteSection(FaqPage, title="FAQ", slug="questions", description="…"))

The back-office screen « Rubriques du site » shows which ones exist and creates the others.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from django.core.exceptions import ImproperlyConfigured
from django.http import Http404, HttpRequest
from wagtail.models import Page, Site

from cms.core.modules import is_available
from cms.core.shared_cache import cached
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import HomePage
from cms.site.pages.restrictions.page_restrictions import IsUnrestricted, get_page_restrictions

#: Sections without an explicit rank are listed last.
DEFAULT_RANK = 1000


@dataclass(frozen=True)
class SiteSection:
    """A main page that a site may have once.

    Attributes:
        page: The page model, which must be allowed directly under the home page.
        title: The initial title, which editors may change.
        slug: The initial slug, which editors may change.
        description: A one-sentence description of its content.
        order: Its position in the list of sections.
        in_menus: The initial value of `show_in_menus`.
        values: The initial values of other page fields.
    """

    page: type
    title: str
    slug: str
    description: str
    order: int = DEFAULT_RANK
    in_menus: bool = False
    values: dict = field(default_factory=dict)

    @property
    def name(self) -> str:
        """A stable identifier: the lowercase label of the page model."""
        return self.page._meta.label_lower


_sections: dict[str, SiteSection] = {}


def register(section: SiteSection) -> None:
    """Register a site section. Raise ImproperlyConfigured if its page model is already registered."""
    if section.name in _sections:
        raise ImproperlyConfigured(f"The section of {section.name} is declared twice.")
    _sections[section.name] = section


def get_all_sections() -> list[SiteSection]:
    """Return the sections of the modules that are on, sorted by rank and then by title."""
    sections = [section for section in _sections.values() if is_available(section.page)]
    return sorted(sections, key=lambda section: (section.order, section.title))


def get_section_models() -> list[type[Page]]:
    return [section.page for section in get_all_sections()]


def get_sections_with_pages() -> list[tuple[SiteSection, Page | None]]:
    """Return each section with its page, or None if it has none, in one query."""
    pages_by_model = {}
    for page in Page.objects.type(*get_section_models()).select_related("content_type").order_by("-path"):
        pages_by_model[page.content_type.model_class()] = page
    return [(section, pages_by_model.get(section.page)) for section in get_all_sections()]


def get_section_page(request: HttpRequest, model: type[Page]) -> Page | None:
    """Return the public section page of this type (as a base Page), or None, in one query at most."""
    if not hasattr(request, "section_pages"):
        vars(request)["section_pages"] = cached("section pages", _load_section_pages)
    return vars(request)["section_pages"].get(model)


def record_section_pages(request: HttpRequest, public_pages: Sequence[Page]) -> None:
    """Spare get_section_page() its query, given pages in tree order that include every public section."""
    vars(request)["section_pages"] = _index_sections(public_pages)


def _load_section_pages() -> dict[type[Page], Page]:
    pages = filter_public_pages(Page.objects.type(*get_section_models()))
    return _index_sections(list(pages.order_by("path")))


def _index_sections(pages: Sequence[Page]) -> dict[type[Page], Page]:
    """Return the first page of each type of section."""
    models = get_section_models()
    return {page.specific_class: page for page in reversed(pages) if page.specific_class in models}


def require_section_access(request: HttpRequest, *models: type[Page]) -> None:
    """Raise Http404 if a page of one of these types is unpublished or is restricted for this visitor.

    Call it in form views that reveal content from these pages.
    """

    def load_closed_pages() -> list[Page]:
        return list(Page.objects.type(*models).exclude(IsUnrestricted("pk"), live=True))

    labels = ".".join(model._meta.label for model in models)
    for page in cached(f"closed_sections.{labels}", load_closed_pages):
        if not page.live:
            raise Http404
        if not all(restriction.accept_request(request) for restriction in get_page_restrictions(page)):
            raise Http404


def get_home_page() -> HomePage | None:
    """Return the home page of the default site, or None if there is none yet."""
    site = Site.objects.filter(is_default_site=True).select_related("root_page").first()
    return site.root_page.specific if site and site.root_page.specific_class is HomePage else None
