"""The three levels of the back-office menu: sections, subjects and screens. menu_tree.py arranges them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from django.apps import apps
from django.http import HttpRequest
from django.urls import reverse
from wagtail.permissions import policy_registry

from cms.backoffice.roles import COLLECTION_PREFIXES, PAGE_PERMISSIONS
from cms.core.modules import is_url_available
from cms.imports.formats import get_format

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def has_permission(user: User, permission: str) -> bool:
    """Return whether a user has a permission. For pages and files, any subtree or collection counts."""
    if permission in PAGE_PERMISSIONS or permission.startswith(COLLECTION_PREFIXES):
        app_label, codename = permission.split(".")
        action, _, model_name = codename.rpartition("_")
        policy = policy_registry.get_by_type(apps.get_model(app_label, model_name))
        return policy.user_has_permission(user, action)
    return user.has_perm(permission)


@dataclass(frozen=True)
class Screen:
    """A list, a report, an import or a settings form.

    Attributes:
        permission: "app_label.codename", or a function that tells whether a user may open the screen.
        keywords: Other words that people may search for, separated by spaces.
        args: The arguments of the URL.
        redirects_to: The name of the URL that displays the screen, if `url_name` is a redirect.
        is_tab: False for a screen that a button of its list opens. The search finds it all the same.
    """

    label: str
    url_name: str
    permission: str | Callable[[User], bool]
    keywords: str = ""
    args: tuple[str, ...] = ()
    redirects_to: str = ""
    is_tab: bool = True

    @cached_property
    def url(self) -> str:
        return reverse(self.url_name, args=self.args)

    def is_allowed(self, user: User) -> bool:
        """Return whether the user may open the screen. Its module may differ from that of its permission."""
        if not self.args and not is_url_available(self.url_name):
            return False
        return self.permission(user) if callable(self.permission) else has_permission(user, self.permission)

    def is_current(self, request: HttpRequest) -> bool:
        """Return whether the request displays this screen."""
        match = request.resolver_match
        if self.redirects_to and match:
            arguments = tuple(match.kwargs.values())
            return match.view_name == self.redirects_to and arguments[: len(self.args)] == self.args
        return request.path == self.url


def make_settings_screen(label: str, model: str, keywords: str = "") -> Screen:
    """Return the screen of a Wagtail setting, whose model is written "app_label.model_name"."""
    app_label, model_name = model.split(".")
    url_name = "wagtailsettings:edit"
    permission = f"{app_label}.change_{model_name}"
    return Screen(label, url_name, permission, keywords, args=(app_label, model_name), redirects_to=url_name)


def make_import_screen(format_name: str, label: str = "Importer") -> Screen:
    """Return the upload page of an import format, which the « Importer » button of its list opens."""

    def can_import(user: User) -> bool:
        return get_format(format_name).can_import(user)

    keywords = "import tableur Excel CSV"
    return Screen(label, "imports:upload", can_import, keywords, args=(format_name,), is_tab=False)


class Subject:
    """A link of the sidebar. It leads to the first of its screens, and each of them has tabs to the others.

    Args:
        label: The text of the link. By default, it is the label of the first screen.
        listed_for: The permission needed to have the link in the sidebar. It keeps the link from roles that
            only consult the subject, and reach it from their own records or through the search.
    """

    def __init__(self, *screens: Screen, label: str = "", listed_for: str = "") -> None:
        self.screens = screens
        self.label = label or screens[0].label
        self.listed_for = listed_for

    def iter_allowed_screens(self, user: User) -> Iterator[Screen]:
        return (screen for screen in self.screens if screen.is_allowed(user))


class Section:
    """A top-level entry of the sidebar. A screen given in place of a subject is a link without tabs.

    Args:
        label: A text, or a function that returns it if it depends on the modules.
    """

    def __init__(self, label: str | Callable[[], str], icon: str, *subjects: Subject | Screen) -> None:
        self._label = label
        self.icon = icon
        self.subjects = [Subject(item) if isinstance(item, Screen) else item for item in subjects]

    @property
    def label(self) -> str:
        return self._label() if callable(self._label) else self._label
