"""Hooks that stop a page from losing an inherited view restriction unnoticed.

A page can lose one when it is moved. An alias can also lose one when it is converted to an ordinary page or
its source is deleted. Wagtail requires only the edit permission for these, unless the moved page is live.
These hooks also require the permission to change view restrictions, and warn the user.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import HttpRequest
from wagtail import hooks
from wagtail.admin import messages
from wagtail.models import Page

from cms.site.pages.restrictions.page_restrictions import get_page_restrictions

if TYPE_CHECKING:
    from wagtail.admin.views.bulk_action import BulkAction


@hooks.register("before_convert_alias_page")
@hooks.register("before_move_page")
def check_inherited_restrictions(request: HttpRequest, page: Page, destination: Page | None = None) -> None:
    """Warn the user if the page may lose an inherited view restriction.

    Raises:
        PermissionDenied: The page inherits a restriction and the user may not change view restrictions.
    """
    inherited = get_page_restrictions(page).exclude(page=page)
    if not inherited.exists():
        return
    if not page.permissions_for_user(request.user).can_set_view_restrictions():
        raise PermissionDenied
    if destination is None or set(inherited) - set(get_page_restrictions(destination)):
        messages.warning(
            request,
            f"« {page} » hérite de l’accès réservé d’une autre page et le perd si elle en est séparée : "
            "vérifiez qui peut la lire.",
        )


@hooks.register("before_convert_alias_page")
def check_live_alias_conversion(request: HttpRequest, page: Page) -> None:
    """Require the publish permission to convert a live alias to an ordinary page.

    The page would stay live whatever happens to its source, which amounts to publishing it.
    """
    if page.live and not page.permissions_for_user(request.user).can_publish():
        raise PermissionDenied


@hooks.register("before_bulk_action")
def check_bulk_action_restrictions(
    request: HttpRequest, action_type: str, objects: Iterable[Model], action: BulkAction
) -> None:
    check = {"move": check_inherited_restrictions, "delete": check_alias_restrictions}.get(action_type)
    if check and issubclass(action.model, Page):
        for page in objects:
            check(request, page)


@hooks.register("before_delete_page")
def check_alias_restrictions(request: HttpRequest, page: Page) -> None:
    """Check the aliases of a page about to be deleted, and of its descendants.

    They would remain as ordinary pages, and they and their descendants would lose the source's restrictions.
    """
    sources = Page.objects.descendant_of(page, inclusive=True)
    for alias in Page.objects.filter(alias_of__in=sources).not_descendant_of(page):
        check_inherited_restrictions(request, alias)
