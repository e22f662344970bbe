"""French alphabetical order on SQLite, which compares bytes: « CHP », « Centre », « Zénith », « Émile »."""

from typing import Any

from django.db import connections
from django.db.models import CharField, F, Func, QuerySet

from cms.core.cleaners import fold_text


def add_fold_function(connection: Any, **kwargs: Any) -> None:
    """Give a new SQLite connection the function that `order_alphabetically()` calls."""
    if connection.vendor == "sqlite":
        connection.connection.create_function(
            "fold_text",
            1,
            lambda text: fold_text(text) if isinstance(text, str) else text,
            deterministic=True,
        )


def order_alphabetically(queryset: QuerySet) -> QuerySet:
    """Make the current ordering of a queryset ignore case and accents, as PostgreSQL does."""
    ordering = queryset.query.order_by or queryset.model._meta.ordering
    if connections[queryset.db].vendor != "sqlite" or not ordering:
        return queryset
    return queryset.order_by(*(_fold_if_text(queryset, term) for term in ordering))


def _fold_if_text(queryset: QuerySet, term: Any) -> Any:
    # A `search_text` column is already folded, and keeps its index.
    if not isinstance(term, str) or term.endswith("search_text"):
        return term
    name = term.removeprefix("-")
    field = queryset.query.clone().resolve_ref(name).output_field
    if not isinstance(field, CharField) or field.choices or field.primary_key:
        return term
    folded = Func(F(name), function="fold_text")
    return folded.desc() if term.startswith("-") else folded.asc()
