"""The search that organisations and people share."""

from typing import Self

from association.records.names import normalize_for_search
from cms.core.querysets import BaseQuerySet


class SearchTextQuerySet(BaseQuerySet):
    """The base queryset of a model whose `search_text` holds its names and numbers."""

    def matching(self, text: str | None) -> Self:
        """Filter to the rows whose `search_text` contains every word of the text, ignoring accents."""
        queryset = self
        for word in normalize_for_search(text or "").split():
            queryset = queryset.filter(search_text__contains=word)
        return queryset
