"""Keeps the menu that the network composed in step with the `show_in_menus` box of its pages."""

from collections.abc import Collection
from copy import deepcopy

from django.db.models import Model, Q
from wagtail.models import Page

from cms.core.page_addresses import HOME_DEPTH
from cms.site.pages.blocks.chosen_objects import iter_chosen_ids
from cms.site.pages.blocks.menu_and_footer import MAX_ENTRIES, MAX_SUBENTRIES
from cms.site.pages.layout.navigation import make_menu_entry, make_menu_link
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings


def follow_menu_box(instance: Model, update_fields: Collection[str] | None, **kwargs: object) -> None:
    """Add a page to the menu when it is first published with its box ticked, and remove it when unticked.

    Only a change of the box counts, so a page that was taken out of the menu does not come back when it is
    corrected. This receives pre_save, because page_published no longer knows the former state.
    """
    if not isinstance(instance, Page) or not instance.pk or update_fields is not None:
        return
    page = instance
    if not (page.live and page.first_published_at):
        return
    stored = Page.objects.filter(pk=page.pk).exclude(first_published_at=None)
    was_ticked = stored.filter(Q(show_in_menus=True)).exists()
    if page.show_in_menus == was_ticked:
        return
    settings = MenuAndFooterSettings.objects.first()
    if not (settings and settings.menu):
        return  # The default menu reads the boxes itself.
    entries = deepcopy(list(settings.menu.raw_data))
    if page.show_in_menus:
        _add_page(entries, page)
    else:
        _remove_page(entries, page)
    settings.menu = entries
    settings.save()


def _add_page(entries: list[dict], page: Page) -> None:
    """Put a page at the end of the menu, or of its parent's submenu, if there is room."""
    if page.pk in iter_chosen_ids(entries, "page"):
        return
    if page.depth == HOME_DEPTH + 1:
        if len(entries) < MAX_ENTRIES:
            entries.append(make_menu_entry(page))
        return
    parent = page.get_parent()
    for entry in (block["value"] for block in entries):
        if entry.get("page") == parent.pk and len(entry.setdefault("links", [])) < MAX_SUBENTRIES:
            entry["links"].append(make_menu_link(page))


def _remove_page(entries: list[dict], page: Page) -> None:
    """Remove the links to a page. An entry stays for as long as it has a submenu."""
    for block in list(entries):
        entry = block["value"]
        entry["links"] = [link for link in entry.get("links", []) if link["value"].get("page") != page.pk]
        if not entry["links"] and entry.get("page") in (page.pk, None):
            entries.remove(block)
