"""Wagtail hooks that block deleting a page tree containing a reviewed, validated or published guideline."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.html import format_html
from wagtail.models import Page

from knowledge.guidelines.page_permissions import has_protected_guidelines

DELETION_BLOCKED_MESSAGE = (
    "« {} » ne peut pas être supprimée : elle contient un référentiel relu, validé ou publié. Depuis sa "
    "fiche, renvoyez-le aux auteurs, ou retirez-le s’il est publié."
)


def block_guideline_deletion(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Return a redirect with an error message, or None if the page can be deleted."""
    if not has_protected_guidelines(page):
        return None
    messages.error(request, format_html(DELETION_BLOCKED_MESSAGE, page.get_admin_display_title()))
    return redirect("wagtailadmin_explore", (page.get_parent() or page).pk)


def block_guideline_bulk_deletion(request, action_type, objects, action):
    if action_type != "delete" or not issubclass(action.model, Page):
        return None
    for page in objects:
        if response := block_guideline_deletion(request, page):
            return response
    return None
