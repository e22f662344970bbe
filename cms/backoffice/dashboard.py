"""Registry of the dashboard panels and quick links through which each app shows staff their pending tasks.

    @dashboard.register(permission="membership.decide_membership")
    def applications(user):
        return dashboard.DashboardPanel("Candidatures à décider", count, url, lines)

The function is called on each display of the dashboard, for the users who are responsible for the permission
(see `cms.backoffice.roles.get_responsibilities`). When there is nothing to do, it returns None or a panel
with a count of zero. The home page shows the first `MAX_HOME_PANELS`, each as one line with one button.
« Toutes les tâches » shows all of them, with links to their first records.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from enum import IntEnum
from functools import wraps
from itertools import islice
from operator import methodcaller
from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet
from django.urls import reverse

from cms.backoffice import roles
from cms.core import shared_cache
from cms.core.dated import today
from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


#: The number of records that a panel lists by name.
MAX_PANEL_LINES = 3
MAX_HOME_PANELS = 7
MAX_QUICK_LINKS = 5


class Priority(IntEnum):
    """The rank of a kind of task, whatever the number of records waiting."""

    #: A legal or contractual deadline, a fixed date, or an incident.
    HIGH = 1
    #: Somebody is waiting for an answer, or routine work is due.
    NORMAL = 2
    #: Data to tidy, or news to read.
    LOW = 3
    #: Work that is never finished. It is only listed in « Toutes les tâches ».
    BACKLOG = 4


@dataclass
class PanelEntry:
    """An upcoming item, such as a meeting, with a short description and its remaining tasks."""

    title: str
    url: str
    description: str
    #: The remaining tasks, as (label, URL of the screen where the task is done).
    lines: list[tuple[str, str]]
    is_urgent: bool = False

    @property
    def task(self) -> Task:
        """The item as one line. Its button skips the item's page if a single thing remains to do."""
        labels = [label for label, _ in self.lines]
        url = self.lines[0][1] if len(self.lines) == 1 else self.url
        return Task(self.title, " · ".join([*labels, self.description]), url, is_urgent=self.is_urgent)


@dataclass(frozen=True)
class Task:
    """One line of the home page, whose button leads to `url`."""

    title: str
    #: What comes first, such as the oldest record or the next step.
    detail: str
    url: str
    count: int = 1
    is_urgent: bool = False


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
    #: `PanelEntry` objects to show instead of `lines`.
    entries: list[PanelEntry] = field(default_factory=list)
    #: Whether one of the records names the user as its owner. The task is then theirs, whatever their role.
    is_owned: bool = False
    #: The roles in charge, if the task is a colleague's. It is set by `get_panels()`.
    assigned_to: str = ""
    #: The permission under which the panel is registered. It is set by `get_panels()`.
    permission: str = ""

    @property
    def tasks(self) -> list[Task]:
        """The lines of the home page: one for each entry, or else one that leads to the list.

        The button of a single record skips the list. Of a colleague's entries, only the urgent ones are kept.
        """
        if self.entries:
            return [entry.task for entry in self._home_entries]
        detail, first_url = self.lines[0] if self.lines else ("", self.url)
        url = first_url if self.count == 1 else self.url
        return [Task(self.title, detail, url, self.count, self.is_urgent)]

    @property
    def listed_urls(self) -> list[str]:
        """The URLs of the records that the home page names."""
        return [entry.url for entry in self._home_entries] or [url for _, url in self.lines[:1]]

    @property
    def _home_entries(self) -> list[PanelEntry]:
        return [entry for entry in self.entries if entry.is_urgent or not self.assigned_to]

    @property
    def is_truncated(self) -> bool:
        """Whether the panel lists some of its records, but not all."""
        return self.unlisted_count > 0 and bool(self.entries or self.lines)

    @property
    def unlisted_count(self) -> int:
        """The number of records that are counted but not listed."""
        return max(self.count - len(self.entries or self.lines), 0)


def build_panel(
    title: str,
    records: Iterable[Any],
    url: str,
    is_urgent: bool = False,
    describe: Callable[..., str] = str,
    *,
    get_url: Callable[..., str] = methodcaller("get_backoffice_url"),
    max_lines: int = MAX_PANEL_LINES,
) -> DashboardPanel:
    """Build a panel that counts records and links the first few to their detail pages.

    A queryset is counted in SQL, and only the listed rows are fetched. `describe` labels each of them, and
    `get_url` gives its link.
    """
    rows = records if isinstance(records, QuerySet) else list(records)
    count = rows.count() if isinstance(rows, QuerySet) else len(rows)
    lines = [(describe(record), get_url(record)) for record in rows[:max_lines]] if count else []
    return DashboardPanel(title, count, url, lines, is_urgent)


@dataclass(frozen=True)
class QuickLink:
    """A shortcut button on the dashboard."""

    label: str
    #: A URL name, or a function that returns a URL (or None to hide the link).
    target: str | Callable[[], str | None]
    icon: str
    permission: str
    for_administrators: bool

    @property
    def url(self) -> str | None:
        return self.target() if callable(self.target) else reverse(self.target)


#: A function of the user that builds a panel.
PanelBuilder = Callable[..., DashboardPanel | None]


@dataclass(frozen=True)
class PanelSource:
    permission: str
    priority: Priority
    build: PanelBuilder


_panels: list[PanelSource] = []
_quick_links: list[QuickLink] = []


def register(
    *, permission: str, priority: Priority = Priority.NORMAL
) -> Callable[[PanelBuilder], PanelBuilder]:
    """Register the decorated function as a panel for the users who are responsible for a permission."""

    def add(build: PanelBuilder) -> PanelBuilder:
        _panels.append(PanelSource(permission, priority, build))
        return build

    return add


def until_changed(build: Callable[[], DashboardPanel | None]) -> PanelBuilder:
    """Keep a costly panel until midnight, or until a table that it read is written. It is never out of date.

    The decorated function must depend neither on the user nor on the time of day.
    """

    @wraps(build)
    def get_panel(user: AbstractUser) -> DashboardPanel | None:
        return shared_cache.cached(f"dashboard.{build.__module__}.{build.__name__}.{today()}", build)

    return get_panel


def register_quick_link(
    label: str,
    target: str | Callable[[], str | None],
    *,
    icon: str,
    permission: str,
    for_administrators: bool = False,
) -> None:
    """Add a button to the dashboard of the users who are responsible for a permission.

    With `for_administrators`, administrators get it even if a colleague is responsible.
    """
    _quick_links.append(QuickLink(label, target, icon, permission, for_administrators))


def get_home_panels(user: AbstractUser, own: Collection[str], team: Collection[str]) -> list[DashboardPanel]:
    """Return the user's first tasks. Lower priorities are not computed once there are enough."""
    return list(islice(get_user_panels(user, own, team, lowest=Priority.LOW), MAX_HOME_PANELS))


def get_user_panels(
    user: AbstractUser, own: Collection[str], team: Collection[str], lowest: Priority = Priority.BACKLOG
) -> Iterator[DashboardPanel]:
    """Yield the user's tasks, down to the priority `lowest`.

    An administrator also gets the high-priority tasks of colleagues, if they are urgent or if the
    administrator owns one of their records.

    Args:
        own: The permissions that the user is responsible for.
        team: Those of the whole team, for an administrator. See `roles.get_responsibilities()`.
    """
    for panel in get_panels(user, own, team, [Priority.HIGH]):
        if panel.is_urgent or not panel.assigned_to:
            yield panel
    yield from get_panels(user, own, (), [rank for rank in Priority if Priority.HIGH < rank <= lowest])


def get_panels(
    user: AbstractUser,
    own: Collection[str],
    wanted: Collection[str],
    priorities: Iterable[Priority] = Priority,
) -> Iterator[DashboardPanel]:
    """Yield the non-empty panels of the permissions `own` and `wanted`, one priority at a time.

    Within a priority, the user's own tasks come first. Then come panels with upcoming entries, urgent panels,
    and those whose permission is held by the fewest roles.
    """
    sources = [source for source in _panels if source.permission in own or source.permission in wanted]
    sources.sort(key=lambda source: len(roles.get_roles_granted(source.permission)))
    for priority in priorities:
        panels = []
        for source in sources:
            if (
                source.priority == priority
                and is_available(source.build)
                and (panel := source.build(user))
                and panel.count
            ):
                panel.permission = source.permission
                if source.permission not in own and not panel.is_owned:
                    in_charge = roles.get_roles_granted(source.permission)
                    panel.assigned_to = ", ".join(role.label for role in in_charge)
                panels.append(panel)
        yield from sorted(
            panels, key=lambda panel: (bool(panel.assigned_to), not panel.entries, not panel.is_urgent)
        )


@dataclass(frozen=True)
class QuickLinkButton:
    """A quick link whose URL is known."""

    label: str
    url: str
    icon: str


def get_quick_links(own: Collection[str], team: Collection[str]) -> list[QuickLinkButton]:
    """Return the buttons of the first quick links. See `get_user_panels()` for the arguments."""
    buttons = []
    for link in _quick_links:
        permissions = team if link.for_administrators else own
        if link.permission not in permissions or not is_available(link.target):
            continue
        if url := link.url:
            buttons.append(QuickLinkButton(link.label, url, link.icon))
    return buttons[:MAX_QUICK_LINKS]
