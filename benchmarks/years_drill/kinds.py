"""The kinds of action that the back office offers, read from its URLs so that a new one needs no listing.

A kind is a view of ours under /admin/ that accepts a POST. Its roles come from tests/project/permissions.tsv.
Wagtail's own screens are left out.
"""

import csv
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from django.conf import settings
from django.urls import Resolver404, resolve
from wagtail.admin.viewsets import viewsets

from tests.project.routes import Route, get_routes

SUPERUSER = "superuser"


@dataclass(frozen=True)
class Kind:
    """A view of the back office that takes a form.

    Attributes:
        name: The name of its URL, with its namespace.
        viewset: The viewset that declares it, if any.
        roles: The roles that the permission table lets use it.
    """

    name: str
    view_class: type
    parameters: tuple[str, ...]
    viewset: Any
    roles: tuple[str, ...]


def find_kinds() -> dict[str, Kind]:
    """Return every kind of action by name, but for Wagtail's own screens and for the choosers' dialogs."""
    found = list(filter(_is_action, get_routes()))
    by_namespace = {viewset.url_namespace: viewset for viewset in viewsets.viewsets if viewset.name}
    roles = read_allowed_roles()
    return {
        route.name: Kind(
            route.name,
            route.view.view_class,
            route.parameters,
            by_namespace.get(route.name.rpartition(":")[0]),
            roles.get(route.pattern) or (SUPERUSER,),
        )
        for route in found
    }


def _is_action(route: Route) -> bool:
    view_class = getattr(route.view, "view_class", None)
    return (
        route.pattern.startswith("/admin/")
        and hasattr(view_class, "post")
        and "post" in view_class.http_method_names
        and not view_class.__module__.startswith("wagtail")
        and not route.name.startswith(("wagtail", ":"))
        and bool(route.name)
        and "_chooser:" not in route.name
    )


def read_allowed_roles() -> dict[str, tuple[str, ...]]:
    """Return the roles that may post to each URL pattern."""
    lines = (settings.BASE_DIR / "tests/project/permissions.tsv").read_text().splitlines()
    lines = [line for line in lines if not line.startswith("#")]
    headings, *rows = ([cell.strip() for cell in row] for row in csv.reader(lines, delimiter="\t"))
    return {
        row[0]: tuple(role for role, cell in zip(headings[2:], row[2:], strict=True) if cell == "+")
        for row in rows
        if row[1] == "POST"
    }


@lru_cache(maxsize=50_000)
def get_view_name(url: str) -> str:
    """Return the name of the view that serves a URL of the back office, or "" for any other URL."""
    try:
        return resolve(url.partition("?")[0].partition("#")[0]).view_name if url.startswith("/admin/") else ""
    except Resolver404:
        return ""
