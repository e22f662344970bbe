"""The search that organisations and people share."""

from typing import Self

from django.db import models

from association.records.names import normalize_for_search


class SearchTextQuerySet(models.QuerySet):
    """The base queryset of a model whose `search_text` holds its names and numbers."""

    def matching(self, text: str | None) -> Self:
        """Filter to the rows whose `search_text` contains every word of the text, ignoring accents."""
        queryset = self
        for word in normalize_for_search(text or "").split():
            queryset = queryset.filter(search_text__contains=word)
        return queryset
