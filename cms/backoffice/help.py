"""The user manual: the Markdown pages of docs/manual/, served in the back office under « Aide ».

Each file starts with YAML front matter, whose keys are the attributes of `HelpPage`. Links and images are
relative paths, so that they also work when the files are read in the repository.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

import yaml
from django.conf import settings
from django.contrib.auth.models import AbstractUser
from django.http import Http404
from django.templatetags.static import static
from django.urls import ResolverMatch, path, reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.generic import TemplateView
from markdown_it import MarkdownIt
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.screens import has_permission
from cms.core.rich_text import html_to_text

MANUAL_DIR = settings.BASE_DIR / "docs" / "manual"
#: The path from a page of the manual to the static files.
STATIC_PREFIX = "../../static/"

#: The parser escapes raw HTML, so its output is safe to display.
markdown = MarkdownIt("commonmark", {"html": False}).enable("table")


@dataclass(frozen=True)
class HelpPage:
    """One page of the manual.

    Attributes:
        slug: The name of the file, without its extension.
        section: The heading under which the index lists the page.
        order: The position of the page in the whole manual.
        screens: The URL names, or whole URL namespaces, of the screens that link to the page.
        permission: The permission of the readers whom the page concerns. Empty for all the staff.
    """

    slug: str
    source: str
    title: str
    section: str
    order: int
    screens: Sequence[str] = ()
    permission: str = ""

    @property
    def url(self) -> str:
        return reverse("help:page", args=[self.slug])

    @cached_property
    def html(self) -> SafeString:
        """The body of the page, with the URLs of the back office in place of relative paths."""
        tokens = markdown.parse(self.source)
        for token in (child for block in tokens for child in block.children or ()):
            if token.type == "image":
                token.attrs["src"] = static(token.attrs["src"].removeprefix(STATIC_PREFIX))
            elif token.type == "link_open" and token.attrs["href"].endswith(".md"):
                token.attrs["href"] = reverse("help:page", args=[Path(token.attrs["href"]).stem])
        return mark_safe(markdown.renderer.render(tokens, markdown.options, {}))  # noqa: S308

    @cached_property
    def text(self) -> str:
        """The body of the page as plain text, for searching."""
        return html_to_text(markdown.render(self.source))

    def is_relevant_to(self, user: AbstractUser) -> bool:
        return not self.permission or has_permission(user, self.permission)


@cache
def load_manual() -> dict[str, HelpPage]:
    """Read the pages of the manual, in reading order, by slug."""
    pages = []
    for file in MANUAL_DIR.glob("*.md"):
        _, front_matter, source = file.read_text(encoding="utf-8").split("---\n", 2)
        pages.append(HelpPage(file.stem, source, **yaml.safe_load(front_matter)))
    return {page.slug: page for page in sorted(pages, key=lambda page: page.order)}


def get_help_pages(user: AbstractUser | None = None) -> list[HelpPage]:
    """Return the pages of the manual in reading order: all of them, or those that concern a user."""
    return [page for page in load_manual().values() if user is None or page.is_relevant_to(user)]


def get_screen_help(match: ResolverMatch) -> HelpPage | None:
    """Return the page that names a screen, or else the one that names its namespace."""
    pages = {screen: page for page in get_help_pages() for screen in page.screens}
    return pages.get(match.view_name) or pages.get(match.namespace)


class HelpIndexView(TopLevelPageMixin, TemplateView):
    """The table of contents, limited to the pages that concern the reader."""

    template_name = "cms/backoffice/help/index.html"
    page_title = "Aide"
    header_icon = "help"

    def get_context_data(self, **kwargs):
        return super().get_context_data(help_pages=get_help_pages(self.request.user), **kwargs)


class HelpPageView(WagtailAdminTemplateMixin, TemplateView):
    """One page of the manual. All the staff may read it, so that links between pages always work."""

    template_name = "cms/backoffice/help/page.html"
    header_icon = "help"

    @cached_property
    def help_page(self) -> HelpPage:
        try:
            return load_manual()[self.kwargs["slug"]]
        except KeyError:
            raise Http404 from None

    def get_page_title(self):
        return self.help_page.title

    def get_breadcrumbs_items(self):
        index = {"url": reverse("help:index"), "label": HelpIndexView.page_title}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.help_page.title}]

    def get_context_data(self, **kwargs):
        siblings = [
            page for page in get_help_pages(self.request.user) if page.section == self.help_page.section
        ]
        return super().get_context_data(help_page=self.help_page, siblings=siblings, **kwargs)


app_name = "help"
urlpatterns = [
    path("", HelpIndexView.as_view(), name="index"),
    path("<slug:slug>/", HelpPageView.as_view(), name="page"),
]
