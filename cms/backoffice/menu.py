"""What a user sees of the menu (menu_tree.py): the sidebar, the tabs of a screen, and all their screens.

What an added app registers with Wagtail's menu hooks is shown too.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

from wagtail.admin.menu import (
    Menu,
    MenuItem,
    SubmenuMenuItem,
    admin_menu,
    help_menu,
    reports_menu,
    settings_menu,
)

from cms.backoffice.menu_tree import HELP, SECTIONS
from cms.backoffice.screens import Screen, Section
from cms.backoffice.settings_menu import SETTINGS
from cms.backoffice.views.base import AuthenticatedRequest

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: The names of Wagtail's items that the tree replaces, although none of its screens has their URL.
REPLACED_ITEM_PATTERN = re.compile(r"explorer|settings|reports|help|editor-guide|whats-new-in-wagtail-.*")
#: The Wagtail menu that a section stands for, and its `order` there. The other sections have 100, 200…
WAGTAIL_MENUS = {SETTINGS: (settings_menu, 10_000), HELP: (help_menu, 11_000)}
REPORTS_LABEL = "Rapports"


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
    """Return every screen that the user may open, in the order of the menu, then those of added apps."""
    links = []
    for section in SECTIONS:
        for subject in section.subjects:
            for screen in subject.iter_allowed_screens(request.user):
                parents = (
                    (section.label,) if screen.label == subject.label else (section.label, subject.label)
                )
                links.append(ScreenLink(screen.label, screen.url, parents, screen.keywords))
    for menu, path in (
        (admin_menu, ()),
        (reports_menu, (REPORTS_LABEL,)),
        (settings_menu, (SETTINGS.label,)),
    ):
        links.extend(_iter_item_links(request, _get_added_items(menu), path))
    return links


def _iter_item_links(
    request: AuthenticatedRequest, items: Iterable[MenuItem], path: tuple[str, ...]
) -> Iterator[ScreenLink]:
    for item in items:
        if not item.is_shown(request):
            continue
        label = str(item.label)
        if isinstance(item, SubmenuMenuItem):
            yield from _iter_item_links(request, item.menu.registered_menu_items, (*path, label))
        else:
            yield ScreenLink(label, str(item.url), path, keywords="")


@cache
def _get_added_items(menu: Menu) -> list[MenuItem]:
    """Return the items that are registered in one of Wagtail's menus, and that the tree does not have."""
    subjects = [subject for section in SECTIONS for subject in section.subjects]
    urls = {screen.url for subject in subjects for screen in subject.screens}
    return [
        item
        for item in menu.registered_menu_items
        if not REPLACED_ITEM_PATTERN.fullmatch(item.name) and str(item.url) not in urls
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
        menu = Menu(items=links)
        order = 100 * (rank + 1)
        if section in WAGTAIL_MENUS:
            wagtail_menu, order = WAGTAIL_MENUS[section]
            menu = _extend_menu(links, wagtail_menu)
        items.append(
            SubmenuMenuItem(section.label, menu, name=f"section-{rank}", icon_name=section.icon, order=order)
        )
    reports = _extend_menu([], reports_menu)
    items.append(SubmenuMenuItem(REPORTS_LABEL, reports, name="reports", icon_name="site", order=9000))
    items += _get_added_items(admin_menu)
    return [item for item in items if item.is_shown(request)]


def _extend_menu(links: list[MenuItem], wagtail_menu: Menu) -> Menu:
    """Return a menu of our links, followed by what added apps put in one of Wagtail's."""
    items = [*links, *_get_added_items(wagtail_menu)]
    return Menu(items=items, construct_hook_name=wagtail_menu.construct_hook_name)


def _iter_links(section: Section, user: User) -> Iterator[MenuItem]:
    """Yield a link for each subject. If the user may not open its first screen, the link names another."""
    for rank, subject in enumerate(section.subjects):
        if subject.listed_for and not user.has_perm(subject.listed_for):
            continue
        if screen := next(subject.iter_allowed_screens(user), None):
            label = subject.label if screen is subject.screens[0] else screen.label
            yield MenuItem(label, screen.url, name=f"subject-{rank}", order=0)
