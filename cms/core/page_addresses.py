"""The addresses that a page may take: those of no other page and of no screen of the site."""

from itertools import count

from django.urls import Resolver404, resolve
from wagtail.models import Page

HOME_DEPTH = 2  # The root has depth 1.


def is_view_path(path: str) -> bool:
    """Return whether a path resolves to a view other than Wagtail's catch-all page view."""
    try:
        return resolve(path).url_name != "wagtail_serve"
    except Resolver404:
        return False


def is_slug_reserved(parent: Page, slug: str) -> bool:
    """Return whether a screen, such as the search at /recherche/, would hide this child of the parent."""
    return is_view_path("/".join(["", *parent.url_path.split("/")[HOME_DEPTH:-1], slug, ""]))


def find_free_slug(parent: Page, slug: str, page: Page | None = None) -> str:
    """Return the slug, followed by "-2", "-3"… if a screen or a child other than `page` has it."""
    own_pk = page.pk if page else None
    siblings = parent.get_children().filter(slug__startswith=slug).exclude(pk=own_pk)
    taken = set(siblings.values_list("slug", flat=True))
    candidates = (slug if number == 1 else f"{slug}-{number}" for number in count(1))
    # A screen that answers for every slug must not make this loop endless, so only the first is compared.
    return next(
        name
        for name in candidates
        if name not in taken and (name != slug or not is_slug_reserved(parent, slug))
    )
