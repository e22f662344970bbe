"""Wagtail's database search backend, made to accept a text with quotation marks."""

from functools import cache
from typing import Any

from wagtail.search.backends import database


class QuotesRemovedMixin:
    """Mixin that removes the quotation marks of a typed text, which Wagtail passes to SQLite as syntax."""

    def search(self, query: Any, *args: Any, **kwargs: Any) -> Any:
        return super().search(_remove_quotes(query), *args, **kwargs)  # type: ignore[misc]

    def autocomplete(self, query: Any, *args: Any, **kwargs: Any) -> Any:
        return super().autocomplete(_remove_quotes(query), *args, **kwargs)  # type: ignore[misc]


def _remove_quotes(query: Any) -> Any:
    return query.replace('"', " ").strip() if isinstance(query, str) else query


def build_backend(params: dict[str, Any]) -> Any:
    """Return the backend of the database in use. Wagtail only chooses its class when it is asked for one."""
    backend = database.SearchBackend(params.copy())
    return _add_mixin(backend.__class__)(params)


@cache
def _add_mixin(backend_class: type) -> type:
    return type(backend_class.__name__, (QuotesRemovedMixin, backend_class), {})
