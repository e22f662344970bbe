"""Registry of the dashboard panels and quick links through which each app shows staff their pending tasks.

    @dashboard.register(permission="membership.decide_membership")
    def applications(user):
        return dashboard.DashboardPanel("Candidatures à décider", count, url, lines)

The function is called on each display of the dashboard, for the users who are responsible for the permission
(see `cms.backoffice.roles.get_responsibilities`). When there is nothing to do, it returns None or a panel
with a count of zero.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Protocol

from django.db.models import QuerySet
from django.urls import reverse

from cms.backoffice import roles
from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


#: The number of records that a panel lists by name.
MAX_PANEL_LINES = 3


@dataclass
class PanelEntry:
    """An upcoming item, such as a meeting, with a short description and its remaining tasks."""

    title: str
    url: str
    description: str
    #: The remaining tasks, as (label, URL of the screen where the task is done).
    lines: list[tuple[str, str]]


@dataclass
class DashboardPanel:
    """A pending task: its title, the number of records waiting, and the URL where they are handled."""

    title: str
    count: int
    url: str
    #: The first few records, as (label, URL).
    lines: list[tuple[str, str]] = field(default_factory=list)
    #: Whether the task is urgent. The count is then shown in red.
    is_urgent: bool = False
    #: `PanelEntry` objects to show instead of `lines`, in a full-width panel.
    entries: list[PanelEntry] = field(default_factory=list)

    @property
    def unlisted_count(self) -> int:
        """The number of records that are counted but not listed."""
        return max(self.count - len(self.entries or self.lines), 0)


class HasDetailPage(Protocol):
    def get_backoffice_url(self) -> str: ...


def build_panel(
    title: str, records: Iterable[HasDetailPage], url: str, is_urgent: bool = False
) -> DashboardPanel:
    """Build a panel that counts records and links the first few to their detail pages.

    A queryset is counted in SQL, and only the listed rows are fetched.
    """
    rows = records if isinstance(records, QuerySet) else list(records)
    count = rows.count() if isinstance(rows, QuerySet) else len(rows)
    lines = [(str(record), record.get_backoffice_url()) for record in rows[:MAX_PANEL_LINES]] if count else []
    return DashboardPanel(title, count, url, lines, is_urgent)


@dataclass(frozen=True)
class QuickLink:
    """A shortcut button on the dashboard."""

    label: str
    #: A URL name, or a function that returns a URL (or None to hide the link).
    target: str | Callable[[], str | None]
    icon: str
    permission: str

    @property
    def url(self) -> str | None:
        return self.target() if callable(self.target) else reverse(self.target)


#: A function of the user that builds a panel.
PanelBuilder = Callable[..., DashboardPanel | None]

#: (permission, panel function) pairs, in registration order.
_panels: list[tuple[str, PanelBuilder]] = []
_quick_links: list[QuickLink] = []


def register(*, permission: str) -> Callable[[PanelBuilder], PanelBuilder]:
    """Register the decorated function as a panel for the users who are responsible for a permission."""

    def add(build: PanelBuilder) -> PanelBuilder:
        _panels.append((permission, build))
        return build

    return add


def register_quick_link(
    label: str, target: str | Callable[[], str | None], *, icon: str, permission: str
) -> None:
    """Add a button to the dashboard of the users who are responsible for a permission."""
    _quick_links.append(QuickLink(label, target, icon, permission))


def get_dashboard_panels(user: AbstractUser, permissions: Collection[str]) -> list[DashboardPanel]:
    """Return the user's non-empty panels, among those registered for the given permissions.

    Panels with upcoming entries come first, then urgent panels. Within each group, the panels whose
    permission is held by the fewest roles come first.
    """
    ranked = sorted(
        (roles.count_roles_granted(permission), index)
        for index, (permission, build) in enumerate(_panels)
        if permission in permissions and is_available(build)
    )
    panels = [_panels[index][1](user) for _, index in ranked]
    return sorted(
        (panel for panel in panels if panel and panel.count),
        key=lambda panel: (not panel.entries, not panel.is_urgent),
    )


def get_quick_links(permissions: Collection[str]) -> list[tuple[str, str, str]]:
    """Return (label, URL, icon name) for the quick links registered for the given permissions."""
    links = [link for link in _quick_links if link.permission in permissions and is_available(link.target)]
    return [(link.label, url, link.icon) for link in links if (url := link.url)]
