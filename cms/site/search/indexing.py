"""Updates of the search index, for some objects or for a whole source."""

from __future__ import annotations

import logging
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from hashlib import sha1
from typing import TYPE_CHECKING, NamedTuple

from django.conf import settings
from django.db import connection, transaction

from cms.core.cleaners import MAX_URL_LENGTH, normalize_text
from cms.core.modules import is_available
from cms.core.words import tokenize_text
from cms.site.pages.models import Theme
from cms.site.search import postings, vocabulary
from cms.site.search.models import SearchEntry
from cms.site.search.stemming import STEMMER_VERSION

if TYPE_CHECKING:
    from cms.site.search.registry import Entry, Source


logger = logging.getLogger(__name__)

#: The number of objects read, compared and written in one transaction.
BATCH_SIZE = 100
#: Raise it after changing how texts are analyzed or weighted, so that every entry is indexed again.
INDEX_VERSION = 1
#: The number of characters of a text that are indexed: twice a guideline of a hundred pages.
MAX_INDEXED_TEXT_LENGTH = 500_000
#: The PostgreSQL advisory lock that prevents concurrent writers from counting an entry's words twice. SQLite
#: already allows only one writer at a time.
ADVISORY_LOCK_ID = 7_310_442
#: The disclaimer on the medical pages of the demo. It repeats the demo banner, so it is not indexed.
DEMO_NOTICE_PATTERN = re.compile(r"Démonstration\s?: ne pas utiliser pour soigner\.")


class FreshEntry(NamedTuple):
    """An unsaved SearchEntry, with the words that find it but are not stored as a text."""

    row: SearchEntry
    keywords: str
    labels: str


def refresh_entries(source: Source, ids: Iterable[int]) -> Counter[str]:
    """Add, update or remove the entries of some objects of a source.

    An object whose indexing fails is logged and removed from the index.

    Returns:
        The numbers of entries "added", "changed" and "removed".
    """
    ids = sorted(set(ids))
    counts: Counter[str] = Counter()
    for start in range(0, len(ids), BATCH_SIZE):
        counts += _refresh_or_remove(source, ids[start : start + BATCH_SIZE])
    return counts


def refresh_all(source: Source) -> Counter[str]:
    """Refresh the entries of all the objects of a source. It is safe to rerun after an interruption."""
    ids = set(source.fixed_ids or source.model._default_manager.values_list("pk", flat=True))
    ids.update(SearchEntry.objects.filter(source=source.name).values_list("record_id", flat=True))
    return refresh_entries(source, ids)


def remove_unregistered_sources(source_names: Collection[str]) -> None:
    """Delete the entries of every source that is not listed, then recount the vocabulary."""
    with _locked_transaction():
        _write([], list(SearchEntry.objects.exclude(source__in=source_names)), [])
        vocabulary.recount_words()


def _refresh_or_remove(source: Source, ids: list[int]) -> Counter[str]:
    """Refresh a batch, or each object separately if that fails. One that still fails loses its entry."""
    try:
        return _refresh_batch(source, ids)
    except Exception as error:  # noqa: BLE001  (an editor's text can make a parser or the database fail)
        if len(ids) > 1:
            return sum((_refresh_or_remove(source, [pk]) for pk in ids), Counter())
        error_name = type(error).__name__
    with _locked_transaction():
        removed = list(SearchEntry.objects.filter(source=source.name, record_id__in=ids))
        _write([], removed, [])
    logger.error("Un contenu est absent de la recherche : %s %s (%s)", source.name, ids[0], error_name)
    return Counter(removed=len(removed))


def _refresh_batch(source: Source, ids: list[int]) -> Counter[str]:
    with _locked_transaction():
        themes = Theme.objects.in_bulk()
        entries = source.entries(ids) if is_available(source.model) else ()
        fresh = {entry.record_id: _build_search_entry(source, entry, themes) for entry in entries}
        stored = {
            row.record_id: row for row in SearchEntry.objects.filter(source=source.name, record_id__in=ids)
        }
        removed = [row for record_id, row in stored.items() if record_id not in fresh]
        added = [new for record_id, new in fresh.items() if record_id not in stored]
        changed = [
            (stored[record_id], new)
            for record_id, new in fresh.items()
            if record_id in stored and stored[record_id].fingerprint != new.row.fingerprint
        ]
        _write(added, removed, changed)
    return Counter(added=len(added), changed=len(changed), removed=len(removed))


@contextmanager
def _locked_transaction() -> Iterator[None]:
    """Open a transaction with exclusive write access to the index."""
    with transaction.atomic():
        if connection.vendor == "postgresql":
            with connection.cursor() as cursor:
                cursor.execute("SELECT pg_advisory_xact_lock(%s)", [ADVISORY_LOCK_ID])
        yield


def _write(
    added: list[FreshEntry], removed: list[SearchEntry], changed: list[tuple[SearchEntry, FreshEntry]]
) -> None:
    """Apply changes to the entries, the vocabulary and the postings. `changed` has (old, new) pairs."""
    if not (added or removed or changed):
        return
    for old, new in changed:
        new.row.pk = old.pk
    saved = [*added, *(new for _, new in changed)]
    obsolete = [*removed, *(old for old, _ in changed)]
    analyses = [postings.analyze_entry(new.row, keywords=new.keywords, labels=new.labels) for new in saved]
    vocabulary.update_counts(obsolete, [new.row for new in saved])
    SearchEntry.objects.filter(pk__in=[row.pk for row in removed]).delete()
    SearchEntry.objects.bulk_create(new.row for new in added)
    columns = [field.name for field in SearchEntry._meta.concrete_fields if not field.primary_key]
    SearchEntry.objects.bulk_update([new.row for _, new in changed], columns)
    postings.update_postings(obsolete, dict(zip((new.row.pk for new in saved), analyses, strict=True)))


def _build_search_entry(source: Source, entry: Entry, themes: Mapping[int, Theme]) -> FreshEntry:
    """Build the unsaved SearchEntry of an Entry, with a fingerprint to detect changes."""
    title = normalize_text(entry.title)[:300]
    text = normalize_text(entry.text)[:MAX_INDEXED_TEXT_LENGTH]
    if settings.DEMO:
        text = DEMO_NOTICE_PATTERN.sub("", text)
    theme_names = {themes[pk].slug: themes[pk].name for pk in entry.themes if pk in themes}
    # « Référentiel rectum » names a kind. The name of theirs must not list people.
    labels = " ".join([*theme_names.values(), "" if entry.kind.personal else entry.kind.label])
    row = SearchEntry(
        source=source.name,
        record_id=entry.record_id,
        kind=entry.kind.slug,
        title=title,
        folded_title=" ".join(tokenize_text(title))[:300],
        text=text,
        url=entry.url[:MAX_URL_LENGTH],
        audience=entry.audience,
        themes=theme_names,
        date=entry.date,
        notice=entry.notice,
        file_text=entry.file_text,
        passages=entry.passages,
    )
    fingerprinted = [getattr(row, field.attname) for field in SearchEntry._meta.concrete_fields]
    file_name = entry.file_text.file_name if entry.file_text else ""
    fingerprinted += [entry.keywords, labels, file_name, INDEX_VERSION, STEMMER_VERSION]
    row.fingerprint = sha1(repr(fingerprinted).encode(), usedforsecurity=False).hexdigest()
    return FreshEntry(row, entry.keywords, labels)
