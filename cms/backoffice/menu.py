"""What a user sees of the menu (menu_tree.py): the sidebar, the tabs of a screen, and all their screens."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from wagtail.admin.menu import Menu, MenuItem, SubmenuMenuItem, help_menu

from cms.backoffice.menu_tree import HELP, SECTIONS
from cms.backoffice.screens import Screen, Section
from cms.backoffice.views.base import AuthenticatedRequest

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: The name of Wagtail's menu item that opens the list of keyboard shortcuts.
SHORTCUTS_ITEM_NAME = "keyboard-shortcuts-trigger"


class ScreenLink(NamedTuple):
    """A screen and its place in the menu.

    Attributes:
        path: The labels that lead to the screen, without its own: ("Adhérents", "Cotisations").
        keywords: Other words that people may search for, separated by spaces.
    """

    label: str
    url: str
    path: tuple[str, ...]
    keywords: str


def get_screens(request: AuthenticatedRequest) -> list[ScreenLink]:
    """Return every screen that the user may open, in the order of the menu."""
    return [
        ScreenLink(
            screen.label,
            screen.url,
            (section.label,) if screen.label == subject.label else (section.label, subject.label),
            screen.keywords,
        )
        for section in SECTIONS
        for subject in section.subjects
        for screen in subject.iter_allowed_screens(request.user)
    ]


def get_tabs(request: AuthenticatedRequest) -> list[Screen]:
    """Return the screens of the subject that the request displays, if the user may open several of them."""
    for section in SECTIONS:
        for subject in section.subjects:
            if any(screen.is_current(request) for screen in subject.screens):
                screens = [screen for screen in subject.iter_allowed_screens(request.user) if screen.is_tab]
                return screens if len(screens) > 1 else []
    return []


def build_sidebar(request: AuthenticatedRequest) -> list[MenuItem]:
    """Return the top-level items of Wagtail's sidebar, without the sections that would be empty."""
    items: list[MenuItem] = []
    for rank, section in enumerate(SECTIONS):
        links = list(_iter_links(section, request.user))
        if section is HELP:
            links += [item for item in help_menu.registered_menu_items if item.name == SHORTCUTS_ITEM_NAME]
        if links:
            menu = Menu(items=links)
            items.append(SubmenuMenuItem(section.label, menu, name=f"section-{rank}", icon_name=section.icon))
    return items


def _iter_links(section: Section, user: User) -> Iterator[MenuItem]:
    """Yield a link for each subject. If the user may not open its first screen, the link names another."""
    for rank, subject in enumerate(section.subjects):
        if subject.listed_for and not user.has_perm(subject.listed_for):
            continue
        if screen := next(subject.iter_allowed_screens(user), None):
            label = subject.label if screen is subject.screens[0] else screen.label
            yield MenuItem(label, screen.url, name=f"subject-{rank}")
