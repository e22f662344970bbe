"""Marking of the responses that the page cache may store: those that are the same for every visitor.

Nothing is cached by default. cms/site/page_cache/wagtail_hooks.py marks the Wagtail pages that have no view
restriction. Other views use the @cacheable() decorator.
"""

from collections.abc import Callable, Iterable
from functools import wraps

from django.http import HttpResponseBase


def mark_cacheable(response: HttpResponseBase, query: Iterable[str] = ()) -> HttpResponseBase:
    """Mark a response as identical for all visitors without a session, and return it.

    Args:
        query: The allowed query parameter names. A URL with any other parameter is never cached.
    """
    response.cacheable_query_params = frozenset(query)
    return response


def cacheable(query: Iterable[str] = ()) -> Callable[[Callable], Callable]:
    """Return a view decorator that applies mark_cacheable() to every response."""

    def decorate(view):
        @wraps(view)
        def wrapper(request, *args, **kwargs):
            return mark_cacheable(view(request, *args, **kwargs), query)

        return wrapper

    return decorate
