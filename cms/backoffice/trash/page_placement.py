"""Placement of a restored page in the tree: under its former parent and with its former slug, if possible."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import F
from django.dispatch import Signal
from wagtail.models import Page

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.page_addresses import find_free_slug
from cms.patches.wagtail_internals import get_next_sibling_path

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


PAGE_MODEL_LABEL = "wagtailcore.page"
NO_PARENT_MESSAGE = (
    "Cette page ne peut pas être restaurée : restaurez d’abord sa page parente, ou supprimez la page qui "
    "l’a remplacée."
)

#: Sent with `page` and `may_publish` for each restored page, parents first, before it is saved again.
page_restored = Signal()


def get_ancestor_ids(page: Page) -> list[int]:
    """Return the primary keys of a page's ancestors, nearest first, without the tree root."""
    return list(page.get_ancestors().filter(depth__gt=1).order_by("-depth").values_list("pk", flat=True))


def place_in_tree(
    rows: list[dict], model: type[Page], page_id: int, ancestor_ids: list[int], user: AbstractUser | None
) -> bool:
    """Update the serialised pages in `rows`, in place, with their new tree path, depth, slug and URL path.

    The new parent is locked and its `numchild` is incremented. Live pages become drafts if the user cannot
    publish, or if the parent has changed, because the new location may have other view restrictions.

    Args:
        rows: The value of `DeletedRecord.rows`.
        model: The specific class of the deleted page.
        ancestor_ids: The page's former ancestors, nearest first (`DeletedRecord.ancestor_ids`).

    Returns:
        Whether the pages may be published there, now or on their scheduled date.

    Raises:
        BusinessRuleError: No former ancestor can hold the page, or the user cannot add a page there.
    """
    parent = lock_record(find_restore_parent(model, ancestor_ids), Page.objects)
    permissions = parent.permissions_for_user(user)
    if not permissions.can_add_subpage():
        raise BusinessRuleError(f"Vous ne pouvez pas ajouter de page dans « {parent} ».")
    pages = {row["pk"]: row["fields"] for row in rows if row["model"] == PAGE_MODEL_LABEL}
    page = pages[page_id]
    path = page["path"]
    url_path = page["url_path"]
    depth = page["depth"]
    page["slug"] = find_free_slug(parent, page["slug"])
    new_path = _find_available_path(parent, path)
    new_url_path = f"{parent.url_path}{page['slug']}/"
    publishes = can_restore_as_live(parent, ancestor_ids, user, rows)
    for fields in pages.values():
        fields["path"] = new_path + fields["path"][len(path) :]
        fields["url_path"] = new_url_path + fields["url_path"][len(url_path) :]
        fields["depth"] += parent.depth + 1 - depth
        if fields["live"] and not publishes:
            fields["live"] = False
            fields["has_unpublished_changes"] = True
    Page.objects.filter(pk=parent.pk).update(numchild=F("numchild") + 1)
    return publishes


def can_restore_as_live(parent: Page, ancestor_ids: list[int], user: AbstractUser, rows: list[dict]) -> bool:
    """Return whether pages that were live stay live when they are restored under this parent.

    The parent must be the original one, and the user must be able to publish under it. The result is also
    False if the rows contain an alias whose source has since been deleted, because the alias would lose its
    view restrictions.
    """
    sources = {row["pk"]: row["fields"]["alias_of"] for row in rows if row["model"] == PAGE_MODEL_LABEL}
    external_sources = set(sources.values()) - {None, *sources}
    if Page.objects.filter(pk__in=external_sources).count() < len(external_sources):
        return False
    return parent.pk == ancestor_ids[0] and parent.permissions_for_user(user).can_publish_subpage()


def find_restore_parent(model: type[Page], ancestor_ids: list[int]) -> Page:
    """Return the nearest former ancestor that still exists and accepts a page of this type.

    Raises:
        BusinessRuleError: There is no such ancestor.
    """
    for key in ancestor_ids:
        parent = Page.objects.filter(pk=key).first()
        if parent and model.can_create_at(parent):
            return parent
    raise BusinessRuleError(NO_PARENT_MESSAGE)


def _find_available_path(parent: Page, old_path: str) -> str:
    """Return the tree path for the page's former position among its siblings, or the last if it is taken."""
    path = parent.path + old_path[-Page.steplen :]
    if not Page.objects.filter(path=path).exists():
        return path
    return get_next_sibling_path(parent.get_last_child())
