"""The registry of searchable content. Each app registers a Source in its search.py.

For example:

    registry.register(
        Source(
            "members",
            model=Membership,
            kinds=(MEMBERS,),
            entries=entries,
            dependencies=((Organisation, get_membership_ids),),
            page_type=MembersPage,
        )
    )
"""

from __future__ import annotations

import datetime
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache

from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.indexing.search_text import Passage
from cms.site.search import index_updates
from cms.site.search.models import DocumentText


@dataclass(frozen=True)
class Entry:
    """The searchable data of one object, as yielded by a source.

    Attributes:
        text: Searched, and shown in excerpts.
        keywords: Other names of its subject, never shown. Each counts more than a word of the text.
        themes: Primary keys of Theme.
        notice: A short status such as « Retiré ». An entry that has one ranks lower.
        passages: The sections of `text`. A result leads to the one that matches.
        file_text: The text of a file, searched too. It must come from `get_current_texts()`.
    """

    record_id: int
    kind: SearchKind
    title: str
    url: str
    text: str = ""
    keywords: str = ""
    audience: str = Audience.EVERYONE
    themes: tuple[int, ...] = ()
    date: datetime.date | None = None
    notice: str = ""
    passages: tuple[Passage, ...] = ()
    file_text: DocumentText | None = None


@dataclass(frozen=True)
class Source:
    """A model whose objects appear in the site search.

    Attributes:
        kinds: The result types of its entries, or a function that returns them.
        entries: Takes primary keys of the model, and yields an Entry for each object that the public may read
            today. The other objects are removed from the index.
        dependencies: (other model, function) pairs. When an instance of that model is saved or deleted, the
            function takes it and returns the primary keys to reindex, or None for all.
        page_type: The page type under whose URL the entries are served. They are all reindexed when such a
            page changes.
        fixed_ids: The ids of entries that are not objects of the model (see view_source.py).
    """

    name: str
    model: type
    kinds: tuple[SearchKind, ...] | Callable[[], tuple[SearchKind, ...]]
    entries: Callable
    dependencies: tuple = field(default=())
    page_type: type | None = None
    fixed_ids: range | None = None


_sources: dict[str, Source] = {}


def register(source: Source) -> None:
    """Add a source to the search, and connect the signals that keep its entries up to date.

    Raises:
        ValueError: Another source has the same name.
    """
    if source.name in _sources:
        raise ValueError(f"two sources of the search are named {source.name}")
    _sources[source.name] = source
    index_updates.connect_signals(source)


def get_sources() -> list[Source]:
    """Return all the sources, sorted by name."""
    return [_sources[name] for name in sorted(_sources)]


def get_source(name: str) -> Source:
    return _sources[name]


@cache
def get_kinds() -> dict[str, SearchKind]:
    """Return all the result types by slug, in the order used to break ties between results."""
    all_kinds = set()
    for registered in _sources.values():
        all_kinds.update(registered.kinds() if callable(registered.kinds) else registered.kinds)
    return {kind.slug: kind for kind in sorted(all_kinds, key=lambda kind: (kind.order, kind.slug))}


def get_person_kind_slugs() -> set[str]:
    """Return the slugs of the result types whose entries are people."""
    return {slug for slug, kind in get_kinds().items() if kind.personal}
