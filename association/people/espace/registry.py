"""The registry through which apps add menu entries and dashboard panels to Mon espace.

Example:
    register_entry("Factures", "espace_invoices", Section.ORGANISATION, order=40, shown=is_representative)

    @register_espace_panel(order=20)
    def convocations(request):
        return EspacePanel("Assemblée générale du 12 mai", "…", url, action="Répondre", due=day)

A panel function runs each time the home page is shown, and returns None, an EspacePanel or a list of them.
Panel functions and `shown` receive the request. Its user is signed in, but `request.user.person` may not
exist.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from enum import Enum
from functools import cached_property, wraps
from itertools import islice
from typing import Any

from django.http import HttpRequest
from django.urls import reverse

from cms.core.modules import is_available, is_url_available


@dataclass(frozen=True)
class EspacePanel:
    """A panel on the home page of Mon espace: a task if it has an `action`, or else information."""

    title: str
    text: str
    url: str = ""
    #: The label of the button. Empty if the panel is only informative.
    action: str = ""
    due: date | None = None
    is_urgent: bool = False


class Section(Enum):
    """The items of the menu, in order. The entries of a section are shown as tabs inside it."""

    HOME = "Accueil"
    ORGANISATION = "Mon organisation"
    BOARDS = "Mes RCP"
    GROUPS = "Mes groupes et instances"
    TRAINING = "Mes formations"
    ACCOUNT = "Mon compte"


@dataclass(frozen=True)
class MenuLink:
    label: str
    url: str
    is_current: bool


@dataclass(frozen=True)
class EspaceMenuEntry:
    label: str
    url_name: str
    section: Section
    order: int
    shown: Callable

    @cached_property
    def url(self) -> str:
        return reverse(self.url_name)


_entries: list[EspaceMenuEntry] = []
_panels: list[tuple[int, Callable]] = []


def cached_per_request(function: Callable[[HttpRequest], Any]) -> Callable[[HttpRequest], Any]:
    """Cache the result of a function on its request argument, for use by several entries and panels."""

    @wraps(function)
    def answer(request):
        answers = request.__dict__.setdefault("_space_answers", {})
        if function not in answers:
            answers[function] = function(request)
        return answers[function]

    return answer


def register_entry(
    label: str,
    url_name: str,
    section: Section,
    *,
    order: int,
    shown: Callable[[HttpRequest], bool] = lambda request: True,
) -> None:
    """Add a page to a section of Mon espace. It is displayed when `shown(request)` is true."""
    _entries.append(EspaceMenuEntry(label, url_name, section, order, shown))


def register_espace_panel(*, order: int) -> Callable[[Callable], Callable]:
    """Return a decorator that adds a function's panels to the home page of Mon espace."""

    def add(get_panels):
        _panels.append((order, get_panels))
        return get_panels

    return add


@dataclass(frozen=True)
class Navigation:
    menu: list[MenuLink]
    tabs: list[MenuLink]


def get_navigation(request: HttpRequest) -> Navigation:
    """Return the user's menu, and the tabs of the current section.

    A section leads to its first visible entry. If it has only one, it takes that entry's label and has no
    tabs. Each `shown` may cost a query, so outside the current section only two visible entries are sought.
    The entry of the current page is always visible.
    """
    entries = sorted(
        (entry for entry in _entries if is_url_available(entry.url_name)), key=lambda entry: entry.order
    )
    current = max(
        (entry for entry in entries if request.path.startswith(entry.url)),
        key=lambda entry: len(entry.url),
        default=None,
    )
    menu = []
    tabs = []
    for section in Section:
        is_current = current is not None and current.section == section
        visible = (
            entry
            for entry in entries
            if entry.section == section and (entry == current or entry.shown(request))
        )
        links = [
            MenuLink(entry.label, entry.url, entry == current)
            for entry in islice(visible, None if is_current else 2)
        ]
        if len(links) <= 1:
            menu += links
            continue
        menu.append(MenuLink(section.value, links[0].url, is_current))
        if is_current:
            tabs = links
    return Navigation(menu, tabs)


@dataclass(frozen=True)
class HomePanels:
    tasks: list[EspacePanel]
    information: list[EspacePanel]


def get_espace_panels(request: HttpRequest) -> HomePanels:
    """Return the user's panels. Tasks are sorted by urgency, then by due date."""
    panels = []
    for _, panel in sorted(_panels, key=lambda pair: pair[0]):
        result = panel(request) if is_available(panel) else None
        if isinstance(result, list):
            panels += result
        elif result:
            panels.append(result)
    tasks = sorted(
        (panel for panel in panels if panel.action),
        key=lambda panel: (not panel.is_urgent, panel.due or date.max),
    )
    information = [panel for panel in panels if not panel.action]
    return HomePanels(tasks, information)
