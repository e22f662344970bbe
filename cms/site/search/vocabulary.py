"""The vocabulary of the search index (SearchWord), used to complete words and correct typos."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from django.db import connection
from django.db.models import F, Q
from django.db.models.functions import Length, Lower

from cms.core.words import WORD_PATTERN, get_max_edit_distance, is_vocabulary_word, normalize_word
from cms.site.search.models import SearchEntry, SearchWord
from cms.site.search.stemming import get_sound

BATCH_SIZE = 1000
#: The number of completions of an incomplete word that are searched for, most frequent first.
MAX_COMPLETIONS = 10
MAX_CANDIDATES = 3000


def get_vocabulary_words(entry: SearchEntry) -> set[str]:
    """Return the distinct words of an entry that are worth suggesting."""
    return {word for word in set(entry.words.split()) if is_vocabulary_word(word)}


def update_counts(before: Iterable[SearchEntry], after: Sequence[SearchEntry]) -> None:
    """Subtract the words of the old entries from the vocabulary, and add those of the new ones."""
    counts: Counter[str] = Counter()
    for entry in after:
        counts.update(get_vocabulary_words(entry))
    for entry in before:
        counts.subtract(get_vocabulary_words(entry))
    _change_counts(counts, _get_display_spellings(after))


def _change_counts(deltas: Mapping[str, int], spellings: Mapping[str, str]) -> int:
    """Add a number of entries to each word, create the new words, and return how many words changed."""
    counts = {word: delta for word, delta in deltas.items() if delta}
    existing: set[str] = set()
    for batch in _split_into_batches(sorted(counts)):
        existing.update(SearchWord.objects.filter(word__in=batch).values_list("word", flat=True))
    _apply_deltas(existing, counts)
    new = [
        SearchWord(
            word=word, sound=get_sound(word), display=spellings.get(word, word)[:60], entry_count=delta
        )
        for word, delta in sorted(counts.items())
        if delta > 0 and word not in existing
    ]
    SearchWord.objects.bulk_create(new, batch_size=BATCH_SIZE)
    SearchWord.objects.filter(entry_count=0).delete()
    return len(counts)


def _apply_deltas(existing: set[str], deltas: Mapping[str, int]) -> None:
    for delta in sorted({deltas[word] for word in existing}):
        for batch in _split_into_batches(sorted(word for word in existing if deltas[word] == delta)):
            words = SearchWord.objects.filter(word__in=batch)
            if delta < 0:  # Never go below zero, even if a stored count is wrong.
                words.filter(entry_count__lt=-delta).update(entry_count=-delta)
            words.update(entry_count=F("entry_count") + delta)


def recount_words() -> int:
    """Recompute the count of every word, and return how many were wrong or missing."""
    counts: Counter[str] = Counter()
    for entry in SearchEntry.objects.only("words").iterator(BATCH_SIZE):
        counts.update(get_vocabulary_words(entry))
    counts.subtract(dict(SearchWord.objects.values_list("word", "entry_count")))
    return _change_counts(counts, {})


def find_similar_words(term: str, *, min_entries: int = 1) -> list[SearchWord]:
    """Return the vocabulary words that sound like a term or resemble it."""
    rows = SearchWord.objects.filter(entry_count__gte=min_entries)
    if homophones := list(rows.filter(sound=get_sound(term)).exclude(word=term).order_by("word")):
        return homophones
    # The trigram index is on this expression, so that PostgreSQL never uses it to look up exact words.
    rows = rows.alias(length=Length("word"), lowered=Lower("word"))
    similar = rows.filter(_build_similarity_filter(term, get_max_edit_distance(term)))
    return list(similar.order_by("-entry_count", "word")[:MAX_CANDIDATES])


def _build_similarity_filter(term: str, max_distance: int) -> Q:
    """Build a rough filter for possible corrections. words.find_closest_word() makes the final choice.

    A word must have about the same length, and either the same first letter, or similar trigrams
    (PostgreSQL), or the same last three letters (SQLite).
    """
    length = Q(length__gte=len(term) - max_distance, length__lte=len(term) + max_distance)
    similar = (
        Q(lowered__trigram_similar=term) if connection.vendor == "postgresql" else Q(word__endswith=term[-3:])
    )
    return length & (similar | Q(word__startswith=term[0]))


def get_completions(term: str) -> list[str]:
    """Return the most frequent words that start with a term."""
    # The range lets SQLite use its index.
    rows = SearchWord.objects.filter(word__range=(term, f"{term}zzz"), word__startswith=term)
    return list(rows.order_by("-entry_count", "word").values_list("word", flat=True)[:MAX_COMPLETIONS])


def _get_display_spellings(entries: Iterable[SearchEntry]) -> dict[str, str]:
    """Map each normalized word of the entries' titles and texts to its lower-case, accented spelling."""
    texts = (f"{row.title} {row.text} {row.file_text.text if row.file_text else ''}" for row in entries)
    words = dict.fromkeys(word for text in texts for word in WORD_PATTERN.findall(text))
    return {normalize_word(word): word.lower() for word in reversed(words)}  # The first spelling wins.


def _split_into_batches(words: list[str]) -> list[list[str]]:
    return [words[start : start + BATCH_SIZE] for start in range(0, len(words), BATCH_SIZE)]
