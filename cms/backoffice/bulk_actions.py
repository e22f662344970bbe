"""Bulk actions in which "Select all" respects the filters of the list.

Wagtail's bulk actions apply the list's search but none of its filters, so on a filtered list they would also
affect the rows that are filtered out. Here the list view itself is called to find its rows, across all its
pages.
"""

from __future__ import annotations

from copy import copy
from hashlib import sha256

from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import Http404, HttpRequest
from django.shortcuts import redirect
from django.urls import Resolver404, resolve, reverse
from wagtail import hooks
from wagtail.admin import messages
from wagtail.admin.views.bulk_action import BulkAction
from wagtail.admin.views.pages import bulk_actions as pages
from wagtail.documents.views import bulk_actions as documents
from wagtail.images.views import bulk_actions as images
from wagtail.models import Page
from wagtail.snippets.bulk_actions import delete as snippets
from wagtail.users.views import bulk_actions as users

from cms.core.primary_keys import parse_pk

#: Query parameters that a bulk action adds to those of the list.
BULK_ACTION_PARAMS = ("id", "childOf", "next", "vu")
WAGTAIL_ACTIONS = (
    pages.DeleteBulkAction,
    pages.MoveBulkAction,
    pages.PublishBulkAction,
    pages.UnpublishBulkAction,
    documents.AddTagsBulkAction,
    documents.AddToCollectionBulkAction,
    documents.DeleteBulkAction,
    images.AddTagsBulkAction,
    images.AddToCollectionBulkAction,
    images.DeleteBulkAction,
    snippets.DeleteBulkAction,
    users.AssignRoleBulkAction,
    users.DeleteBulkAction,
    users.SetActiveStateBulkAction,
)


class CheckedBulkAction(BulkAction):
    """Bulk action that hides the rows the user cannot list, and records which rows were confirmed."""

    def get_actionable_objects(self):
        query = self.request.GET
        if any(key != "all" and parse_pk(key) is None for key in query.getlist("id")):
            raise Http404
        objects, others = super().get_actionable_objects()
        # Wagtail would name the refused rows to any staff member who tries ids.
        if refused := others["items_with_no_access"]:
            if not objects:
                raise PermissionDenied
            listed = set(get_listed_pks(self.request, self.model, query.get("childOf")))
            others["items_with_no_access"] = [row for row in refused if row.pk in listed]
        self.rows = list(objects)
        return objects, others

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        if "all" in self.request.GET.getlist("id") or self.action_type == "publish":
            context["submit_url"] += f"&vu={hash_selection(self)}"
        return context


def limit_to_filtered_list(action_class: type[BulkAction]) -> type[BulkAction]:
    """Return a subclass of a bulk action for which "select all" means the rows of the filtered list."""

    # In this order, the checks see the selection before the action narrows it according to its form.
    class FilteredBulkAction(action_class, CheckedBulkAction):
        def get_all_objects_in_listing_query(self, parent_id):
            return get_listed_pks(self.request, self.model, parent_id)

    return FilteredBulkAction


# The last class registered for a model and an action type replaces the earlier ones.
for wagtail_action in WAGTAIL_ACTIONS:
    hooks.register("register_bulk_action", limit_to_filtered_list(wagtail_action), order=100)


@hooks.register("before_bulk_action", order=-100)
def ask_again_if_list_changed(request, action_type, objects, action):
    """Ask for confirmation again if the selection has changed since the confirmation page was shown."""
    if "vu" in request.GET and request.GET["vu"] != hash_selection(action):
        messages.warning(
            request, "La liste a changé : aucune action n’a été effectuée. Vérifiez-la, puis confirmez."
        )
        return redirect(request.get_full_path())
    return None


def hash_selection(action: CheckedBulkAction) -> str:
    """Return a hash of the selected rows and, when publishing, of their latest revisions."""
    rows = list(action.rows)
    keys: list[tuple]
    if action.action_type == "publish":
        # Draft descendants may be published along with the selected pages.
        for page in action.rows:
            if page.numchild:
                rows.extend(page.get_descendants().not_live())
        keys = [(row.pk, row.latest_revision_id, row.latest_revision_created_at) for row in rows]
    else:
        keys = [(row.pk, False, False) for row in rows]
    return sha256(repr(sorted(keys)).encode()).hexdigest()[:16]


def get_listed_pks(request: HttpRequest, model: type[Model], parent_id: str | None) -> list:
    """Return the primary keys in the list from which the bulk action was started, across all its pages.

    The result is empty if that list cannot be identified.
    """
    path = get_list_path(request, model, parent_id)
    try:
        match = resolve(path)
    except Resolver404:
        return []
    list_request = copy(request)
    list_request.method = "GET"
    list_request.path = path
    list_request.GET = request.GET.copy()
    for name in BULK_ACTION_PARAMS:
        list_request.GET.pop(name, None)
    response = match.func(list_request, *match.args, **match.kwargs)
    context = getattr(response, "context_data", None) or {}
    page = context.get("page_obj")
    view = context.get("view")
    if page is None or not issubclass(getattr(view, "model", None) or object, model):
        return []
    rows = page.paginator.object_list
    if hasattr(rows, "values_list"):
        return list(rows.prefetch_related(None).values_list("pk", flat=True))
    return [row.pk for row in rows]


def get_list_path(request: HttpRequest, model: type[Model], parent_id: str | None) -> str:
    """Return the URL path of the list from which the bulk action was started, or "" if it is unknown."""
    if parse_pk(parent_id) and issubclass(model, Page):
        return reverse("wagtailadmin_explore", args=[parent_id])
    next_urls = request.GET.getlist("next")
    # With two `next` parameters, one is the page that led to the list, so the list cannot be identified.
    return next_urls[0].partition("?")[0] if len(next_urls) == 1 else ""


@hooks.register("before_bulk_action")
def prepare_bulk_move(request, action_type, objects, action):
    """Prevent two Wagtail crashes: moving a page with its ancestor, and moving pages with the same slug."""
    if action_type != "move" or not issubclass(action.model, Page):
        return None
    drop_descendants(objects)
    if len({page.slug for page in objects}) < len(objects):
        messages.error(request, "Deux de ces pages auraient la même adresse : aucune page n’a été déplacée.")
        return redirect(request.get_full_path())
    return None


def drop_descendants(pages: list[Page]) -> None:
    """Remove from the list, in place, every page that is a descendant of another page in the list."""
    pages[:] = [page for page in pages if not any(page.is_descendant_of(other) for other in pages)]
