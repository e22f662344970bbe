"""Helpers that give a quick test what a page would list, without middleware and without rendering it."""

from contextlib import suppress

from django.contrib.auth.models import AnonymousUser
from django.http import Http404
from django.test import RequestFactory
from wagtail.models import Page

from tests.public_site import add_page, restrict_to_signed_in


def make_request(user=None, **query):
    """Return a GET request from a user, or from an anonymous visitor."""
    request = RequestFactory().get("/", query)
    request.user = user or AnonymousUser()
    request.session = {}
    request.reference = "ABCD2345"
    return request


def get_route_context(page, path="", user=None, **query):
    """Return the template context of a route of a routable page, or raise Http404 if it answers 404."""
    view, args, kwargs = page.resolve_subpage(f"/{path}")
    response = view(make_request(user, **query), *args, **kwargs)
    if response.status_code == 404:
        raise Http404
    return response.context_data


def filter_found(view, candidates):
    """Return the set of the candidates for which `view(candidate)` does not raise Http404."""
    found = set()
    for candidate in candidates:
        with suppress(Http404):
            view(candidate)
            found.add(candidate)
    return found


def add_hidden_pages(parent, model, **fields):
    """Add the two pages that no public listing may show: a draft, and one for signed-in users only."""
    number = Page.objects.count()
    draft = add_page(parent, model(title="Brouillon", slug=f"brouillon-{number}", live=False, **fields))
    restricted = add_page(parent, model(title="Réservée", slug=f"reservee-{number}", **fields))
    restrict_to_signed_in(restricted)
    return [draft, restricted]
