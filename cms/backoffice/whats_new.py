"""Release notes for administrators, read from CHANGELOG.md and shown on the dashboard until dismissed.

Wagtail stores what each user has dismissed in `UserProfile.dismissibles`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from itertools import takewhile

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db.models import Min
from django.utils.safestring import mark_safe
from django.views.generic import TemplateView
from markdown_it.tree import SyntaxTreeNode
from wagtail.admin.ui.components import Component

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.help import markdown


@dataclass(frozen=True)
class Section:
    """A list of changes, each a sentence or two of HTML. Its title is empty if it has no subheading."""

    title: str
    changes: tuple[str, ...]


@dataclass(frozen=True)
class Version:
    """One release: its number, its date, and what it changes."""

    number: str
    day: date
    sections: list[Section]

    @property
    def key(self) -> str:
        """The key of this version in `UserProfile.dismissibles`."""
        return f"version-{self.number}"


def parse_changelog(text: str) -> list[Version]:
    """Parse a changelog into versions, in file order (newest first).

    Each version is a heading such as "## 1.2.0 · 2027-01-05", followed by bulleted lists, each of which
    may have a subheading.
    """
    versions: list[Version] = []
    title = ""
    for block in SyntaxTreeNode(markdown.parse(text)).children:
        if block.tag == "h2":
            number, day = block.children[0].content.split(" · ")
            versions.append(Version(number, date.fromisoformat(day), []))
            title = ""
        elif block.tag == "h3":
            title = block.children[0].content
        elif block.tag == "ul":
            sources = (node.content for node in block.walk() if node.type == "inline")
            changes = tuple(mark_safe(markdown.renderInline(source)) for source in sources)  # noqa: S308
            versions[-1].sections.append(Section(title, changes))
    return versions


@cache
def load_versions() -> list[Version]:
    return parse_changelog((settings.BASE_DIR / "CHANGELOG.md").read_text())


def get_unread_versions(
    all_versions: Sequence[Version], dismissed: set[str], installed_on: date
) -> list[Version]:
    """Return the versions newer than the last one that a user dismissed, or only the latest if there is none.

    Versions released on or before the installation date are never returned.

    Args:
        all_versions: The versions, newest first.
        dismissed: The keys of the versions that the user has dismissed.
    """
    since_install = [version for version in all_versions if version.day > installed_on]
    new = list(takewhile(lambda version: version.key not in dismissed, since_install))
    return new if dismissed & {version.key for version in all_versions} else new[:1]


class WhatsNewPanel(Component):
    """Dashboard component that shows administrators the release notes after an upgrade, until dismissed."""

    name = "whats_new"
    template_name = "cms/backoffice/home/whats_new.html"
    order = 40

    def __init__(self, user):
        self.user = user

    def get_context_data(self, parent_context):
        return {"versions": self.versions()}

    def versions(self) -> list[Version]:
        profile = getattr(self.user, "wagtail_userprofile", None)
        dismissed = {key for key, value in profile.dismissibles.items() if value} if profile else set()
        if load_versions()[0].key in dismissed or not self.user.has_perm("jobs.view_periodicjob"):
            return []
        installed_on = get_user_model().objects.aggregate(day=Min("date_joined__date"))["day"]
        return get_unread_versions(load_versions(), dismissed, installed_on)


class WhatsNewView(TopLevelPageMixin, TemplateView):
    """The « Nouveautés » page of the help menu, which lists every version."""

    template_name = "cms/backoffice/whats_new.html"
    page_title = "Nouveautés"
    header_icon = "help"

    def get_context_data(self, **kwargs):
        return super().get_context_data(versions=load_versions(), **kwargs)
