"""The credit and licence that the API returns with a page, a document or an image.

An app that knows who owns a model's files registers a function in its api_rights.py:

    rights.register_rights(Document, get_rights_by_id)
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db.models import Model
from wagtail.models import Page

from cms.site.pages.models import NetworkSettings


@dataclass(frozen=True)
class ReuseTerms:
    """The terms of reuse of an object.

    Attributes:
        credit: The author. Empty means the network.
        licence: Empty if the licence is unknown.
    """

    credit: str = ""
    licence: str = ""


_sources = {}


def register_rights(model: type[Model], source: Callable[[set[int], str], Mapping[int, ReuseTerms]]) -> None:
    """Register the function that provides the rights of a model's objects.

    Args:
        source: Takes primary keys and the network's name. Returns, with one query, the rights of the objects
            that it knows, by primary key.

    Raises:
        ImproperlyConfigured: Another function is registered for this model.
    """
    if _sources.setdefault(model, source) is not source:
        raise ImproperlyConfigured(f"Two apps say whose each {model.__name__} is.")


def prefetch_rights(objects: Iterable[Model]) -> None:
    """Set `api_rights` on each object, with one query for the network's name and one per source."""
    by_source = defaultdict(dict)
    network_name = NetworkSettings.current().name
    for obj in objects:
        obj.api_rights = _with_credit_line(
            network_name, ReuseTerms(licence=settings.CONTENT_LICENCE if _is_page(obj) else "")
        )
        if source := _sources.get(type(obj)):
            by_source[source][obj.pk] = obj
    for source, objects_by_id in by_source.items():
        for pk, rights in source(set(objects_by_id), network_name).items():
            objects_by_id[pk].api_rights = _with_credit_line(network_name, rights)


def get_api_rights(obj: Model) -> ReuseTerms:
    """Return an object's rights, loading them if they were not prefetched."""
    if not hasattr(obj, "api_rights"):
        prefetch_rights([obj])
    return obj.api_rights


def _with_credit_line(network_name: str, rights: ReuseTerms) -> ReuseTerms:
    return ReuseTerms(f"Source : {rights.credit or network_name}", rights.licence)


def _is_page(obj: Model) -> bool:
    """Return whether an object is a page. The network owns its pages, whereas a file may be anybody's."""
    return isinstance(obj, Page)
