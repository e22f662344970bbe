"""The project's URL patterns, read from the resolver, with a concrete URL for each."""

import re
from dataclasses import dataclass
from functools import cache

from django.urls import Resolver404, URLPattern, get_resolver, resolve
from django.urls.resolvers import RoutePattern
from wagtail.contrib.routable_page.models import RoutablePageMixin
from wagtail.models import Page, get_page_models


@dataclass(frozen=True)
class Route:
    """A URL pattern as written in permissions.tsv, with its `namespace:name` and its view."""

    pattern: str
    name: str
    view: object
    parameters: tuple

    @property
    def model(self):
        return getattr(self.view, "view_initkwargs", {}).get("model")


def get_routes():
    """Return all the routes of the URL resolver, in order."""
    return list(_walk(get_resolver(), "/", ()))


def _walk(resolver, prefix, namespaces):
    for pattern in resolver.url_patterns:
        text = prefix + _readable(pattern.pattern)
        if isinstance(pattern, URLPattern):
            name = ":".join([*namespaces, pattern.name or ""])
            yield Route(text, name, pattern.callback, tuple(re.findall(r"<(?:\w+:)?(\w+)>", text)))
        else:
            below = (*namespaces, pattern.namespace) if pattern.namespace else namespaces
            yield from _walk(pattern, text, below)


def _readable(pattern):
    """Return a pattern as text, with the groups of a regular expression written as <name>."""
    return str(pattern) if isinstance(pattern, RoutePattern) else _without_groups(str(pattern))


def _without_groups(text):
    text = re.sub(r"\(\?P<(\w+)>(?:[^()]|\([^()]*\))*\)", r"<\1>", text)
    numbered = iter("abc")
    text = re.sub(r"\((?!\?)(?:[^()]|\([^()]*\))*\)", lambda match: f"<{next(numbered)}>", text)
    return text.replace("^", "").replace("$", "").replace("\\", "")


@cache
def get_route_pattern(path):
    """Return the permissions.tsv pattern of the route that matches a path, or "" if none does."""
    try:
        return "/" + _without_groups(resolve(path).route).lstrip("/")
    except Resolver404:
        return ""


def iter_page_routes():
    """Yield (label, subpath, page) for one live page of each type and for each of its subpage routes."""
    for model in get_page_models():
        page = model.objects.live().filter(depth__gt=1).first()
        if page is None or model is Page:
            continue
        label = f"page {model._meta.label}"
        yield label, "", page
        if issubclass(model, RoutablePageMixin):
            for pattern in model.get_subpage_urls():
                subpath = _readable(pattern.pattern)
                if subpath:
                    yield f"{label} {subpath}", subpath, page
