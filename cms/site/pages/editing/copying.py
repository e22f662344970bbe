"""Rules for copying pages: a copy obeys the limits of its page type and keeps its view restrictions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from wagtail import hooks
from wagtail.admin import messages

from cms.site.pages.restrictions.page_restrictions import get_page_restrictions

if TYPE_CHECKING:
    from django.contrib.auth.models import Group
    from wagtail.models import Page, PageViewRestriction


# Wagtail copies only the restriction set on the root of the copied subtree, and not even that one if the
# destination is already restricted.


def copy_restrictions(source: Page, copy: Page, **kwargs) -> None:
    """Add to the copy each view restriction of the source, inherited or not, that it does not have yet."""
    existing = {_get_comparison_key(restriction) for restriction in get_page_restrictions(copy)}
    required = {_get_comparison_key(restriction) for restriction in get_page_restrictions(source)}
    for restriction_type, password, groups in required - existing:
        restriction = copy.view_restrictions.create(restriction_type=restriction_type, password=password)
        restriction.groups.set(groups)


def _get_comparison_key(restriction: PageViewRestriction) -> tuple[str, str, frozenset[Group]]:
    return restriction.restriction_type, restriction.password, frozenset(restriction.groups.all())


# Wagtail copies subpages and creates aliases without checking the rules of each page type.


@hooks.register("before_copy_page")
def validate_page_copy(request: HttpRequest, page: Page) -> HttpResponse | None:
    if request.method == "POST" and (error := _get_copy_error(page, request.POST)):
        messages.error(request, error)
        return redirect(request.get_full_path())
    return None


def _get_copy_error(page: Page, form_data: QueryDict) -> str:
    """Return the reason why the requested copy is not allowed, or "" if it is allowed."""
    descendants = list(page.get_descendants()) if form_data.get("copy_subpages") else []
    for copied_page in descendants:
        if copied_page.specific_class.max_count:
            return f"« {copied_page} » ne peut exister qu’une fois sur le site : copiez sans les sous-pages."
    for copied_page in (page, *descendants) if form_data.get("alias") else ():
        if not getattr(copied_page.specific_class, "may_have_alias", True):
            return f"« {copied_page} » ne peut pas avoir d’alias : faites-en une copie."
    return ""
