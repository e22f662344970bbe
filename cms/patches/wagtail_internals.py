"""The private names of Wagtail and its dependencies that we use for lack of a public equivalent.

Nothing is replaced here. Any release may change these names, so other modules go through this one.
"""

from __future__ import annotations

from collections.abc import Iterator
from inspect import getmodule
from types import ModuleType
from typing import TYPE_CHECKING

from wagtail import hooks
from wagtail.models import Page, ReferenceIndex, Site

if TYPE_CHECKING:
    from django.contrib.auth.base_user import AbstractBaseUser
    from django.contrib.contenttypes.models import ContentType
    from django.db.models import Model, QuerySet
    from django.http import HttpRequest, QueryDict
    from rest_framework.request import Request
    from wagtail.actions.edit import EditAction
    from wagtail.admin.views.generic.history import HistoryView
    from wagtail.admin.viewsets.model import ModelViewSet
    from wagtail.documents.models import AbstractDocument
    from wagtail.models.sites import SiteRootPath


def cache_site(request: HttpRequest, site: Site | None) -> None:
    """Store the site where `Site.find_for_request()` looks before it reads the database."""
    request._wagtail_site = site  # type: ignore[attr-defined]


def cache_site_root_paths(owner: HttpRequest | Page, paths: list[SiteRootPath]) -> None:
    """Store the sites' addresses where `Page.get_url()` looks before it reads the database."""
    owner._wagtail_cached_site_root_paths = paths  # type: ignore[union-attr]


def cache_parent(page: Page, parent: Page) -> None:
    """Store the parent where treebeard's `get_parent()` looks before it reads the database."""
    page._cached_parent_obj = parent


def get_next_sibling_path(page: Page) -> str:
    """Return the tree path that follows the page's among its siblings."""
    return page._inc_path()


def get_base_content_type(record: Model) -> ContentType:
    """Return the content type under which the reference index files a record: `Page` for any page."""
    return ReferenceIndex._get_base_content_type(record)


def extract_references(record: Model) -> Iterator[tuple[int, str, str, str]]:
    """Yield the (content type id, object id, model path, content path) of each reference of a record."""
    return ReferenceIndex._extract_references_from_object(record)


def set_file_metadata(document: AbstractDocument) -> None:
    """Set the size and the hash of a document's file, as Wagtail's form does before saving."""
    document._set_document_file_metadata()


def clear_log_permission_cache(user: AbstractBaseUser) -> None:
    """Forget which content types the user may see in a log, which Wagtail keeps for one log model only."""
    vars(user).pop("_allowed_content_type_ids", None)


def annotate_history(view: HistoryView, entries: QuerySet) -> QuerySet:
    """Add to log entries the relations and annotations that the columns of a history view read."""
    return view._annotate_queryset(entries)


def has_panels(viewset: ModelViewSet) -> bool:
    """Return whether the viewset's form comes from panels. `get_edit_handler()` would bind them again."""
    return bool(viewset._edit_handler)


def save_edit(action: EditAction, *, skip_permission_checks: bool) -> Model:
    """Run an edit action whose `check()` has already passed, and return the saved record."""
    return action._edit(skip_permission_checks=skip_permission_checks)


def replace_query(request: Request, query: QueryDict) -> None:
    """Replace the query parameters of an API request, which Django REST framework exposes read-only."""
    request._request.GET = query


def unregister_hooks(module: ModuleType) -> None:
    """Withdraw the hooks that a module registered, to use an app's models without its screens and menus."""
    for registered in hooks._hooks.values():
        registered[:] = [(hook, order) for hook, order in registered if getmodule(hook) is not module]
