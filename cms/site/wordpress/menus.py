"""Conversion of WordPress's main menu to the site's, in its stored (JSON) form."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection
from uuid import uuid4

from django.core.exceptions import ValidationError
from wagtail.models import Page

from cms.site.pages.blocks.chosen_objects import iter_chosen_ids
from cms.site.pages.blocks.links import LinkBlock
from cms.site.pages.blocks.menu_and_footer import MAX_SUBENTRIES
from cms.site.wordpress.plan import Plan, Section
from cms.site.wordpress.wxr import Post

#: The entries that fit on one line of the header.
MAX_IMPORTED_ENTRIES = 8


def build_menu(plan: Plan, get_link: Callable[[Post], dict], lists: Collection[Page]) -> list[dict]:
    """Return the blocks of the main menu, which has two levels, and report what it leaves out.

    Args:
        get_link: Returns the value of the link block for a menu item or a page. It has neither a page nor a
            URL if it leads nowhere.
        lists: The news section and the agenda. They keep a place in the menu, whatever it had.
    """
    branches: dict[str, list[dict]] = {}
    entries = []
    for item in _select_items(plan):
        link = get_link(item)
        parent = item.get_meta("_menu_item_menu_item_parent") or str(item.parent_id)
        try:
            LinkBlock().child_blocks["url"].clean(link["url"])
        except ValidationError:  # WordPress accepts any address, but the form of the menu does not.
            link["url"] = ""
        branch = branches.get(parent, [])
        branches[str(item.id)] = branch
        if parent not in branches:
            entries.append({"label": link["label"][:40], "page": link["page"], "links": branch})
        if parent in branches or link["url"]:  # An entry cannot lead to another site, but its submenu can.
            branch.append(link)
    entries = _drop_repeats(
        [{**entry, "links": _make_blocks(plan, "item", entry["links"], MAX_SUBENTRIES)} for entry in entries]
    )
    room = MAX_IMPORTED_ENTRIES - len(lists)
    linked = set(iter_chosen_ids(entries[:room], "page"))
    entries[room:room] = [
        {"label": page.title[:40], "page": page.pk, "links": []}
        for page in lists
        if entries and page.pk not in linked
    ]
    return _make_blocks(plan, "entry", _drop_repeats(entries), MAX_IMPORTED_ENTRIES)


def _drop_repeats(entries: list[dict]) -> list[dict]:
    """Leave out the entries without a submenu whose page, or label, an earlier link has."""
    kept = []
    for rank, entry in enumerate(entries):
        earlier = [other for other in entries[:rank] if other["page"]]
        is_repeat = any(
            other["page"] == entry["page"] or other["label"] == entry["label"] for other in earlier
        )
        if entry["links"] or not is_repeat:
            kept.append(entry)
    return kept


def _select_items(plan: Plan) -> list[Post]:
    """Return the items of the main menu, each after its parent, or else the pages, as WordPress does.

    An export does not say where the theme displays each menu, so it is told from its name, then its size.
    """
    menus = defaultdict(list)
    for item in sorted(plan.export.posts.values(), key=lambda post: post.order):
        if item.type == "nav_menu_item" and item.is_public:
            menus[item.menu].append(item)
    names = sorted(
        (name for name in menus if not re.search(r"(?i)footer|pied|sociau?[lx]", name)),
        key=lambda name: (not re.search("(?i)princip|main|primary|header", name), -len(menus[name])),
    )
    for name in sorted(menus.keys() - names[:1]):
        plan.warn(name or "Sans nom", "Menus autres que le menu principal.", Section.LEFT_OUT)
    if names:
        return menus[names[0]]
    return [post for post in plan.posts if post.type == "page" and post.is_public]


def _make_blocks(plan: Plan, kind: str, links: list[dict], limit: int) -> list[dict]:
    kept = [link for link in links if link["page"] or link.get("url") or link.get("links")][:limit]
    for link in (link for link in links if link not in kept):
        plan.warn(
            link["label"],
            "Entrées de menu en trop, ou qui ne mènent à aucun contenu publié.",
            Section.LEFT_OUT,
        )
    return [{"type": kind, "value": link, "id": str(uuid4())} for link in kept]
