"""The inverted index (SearchTerm): for each stem, the entries that have it."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping

from cms.core.words import tokenize_text
from cms.site.search.models import SearchEntry, SearchTerm
from cms.site.search.passages import get_passages
from cms.site.search.relevance import Posting, Section, build_postings
from cms.site.search.stemming import STOP_WORDS, get_stem

BATCH_SIZE = 500

#: The encoded relevance.Posting of a stem in each entry, by primary key. Few of them need decoding.
PostingList = dict[int, str]


def analyze_entry(entry: SearchEntry, *, keywords: str, labels: str) -> dict[str, Posting]:
    """Return the postings of an entry by stem, and fill in its `words` and `stems`.

    Section 0 is what the entry's text has besides its passages, which follow in order.
    """
    title_words = tokenize_text(entry.title)
    words = set(title_words)

    def count_stems(text: str) -> Counter[str]:
        counts: Counter[str] = Counter()
        for word, count in Counter(tokenize_text(text)).items():
            if word not in STOP_WORDS:
                words.add(word)
                counts[get_stem(word)] += count
        return counts

    remainder = count_stems(entry.text)
    sections = [Section(remainder)]
    for passage in get_passages(entry):
        if entry.file_text:  # The label is only the number of the page.
            sections.append(Section(count_stems(passage.text)))
        else:
            sections.append(Section(count_stems(passage.text), frozenset(count_stems(passage.label))))
            remainder -= sections[-1].counts
    postings = build_postings(
        title={get_stem(word): 0 if word in STOP_WORDS else 1 for word in title_words},
        keywords=count_stems(keywords),
        labels=count_stems(labels),
        sections=sections,
    )
    entry.words = " ".join(sorted(words))
    entry.stems = " ".join(sorted(postings))
    return postings


def read_postings(stems: Collection[str]) -> dict[str, PostingList]:
    """Return the postings of those of these stems that are in the index."""
    rows = SearchTerm.objects.filter(stem__in=stems).values_list("stem", "postings")
    return {stem: _parse(text) for stem, text in rows}


def _parse(text: str) -> PostingList:
    fields = text.split()
    return dict(zip(map(int, fields[::2]), fields[1::2], strict=True))


def update_postings(before: Iterable[SearchEntry], after: Mapping[int, Mapping[str, Posting]]) -> None:
    """Remove the postings of the old entries, and add the new ones, given by primary key and by stem."""
    removed: dict[str, set[int]] = defaultdict(set)
    for entry in before:
        for stem in entry.stems.split():
            removed[stem].add(entry.pk)
    added: dict[str, list[str]] = defaultdict(list)
    for pk, postings in after.items():
        for stem, posting in postings.items():
            added[stem].append(f"{pk} {posting.encode()}\n")
    stems = sorted({*removed, *added})
    for start in range(0, len(stems), BATCH_SIZE):
        batch = stems[start : start + BATCH_SIZE]
        rows = SearchTerm.objects.filter(stem__in=batch)
        stored = dict(rows.values_list("stem", "postings"))
        terms = []
        for stem in batch:
            text = _remove_lines(stored.get(stem, ""), removed[stem]) + "".join(added[stem])
            if text:
                terms.append(SearchTerm(stem=stem, postings=text))
        rows.delete()
        SearchTerm.objects.bulk_create(terms)


def _remove_lines(text: str, ids: Collection[int]) -> str:
    for pk in ids:
        start = f"\n{text}".find(f"\n{pk} ")
        if start >= 0:
            text = text[:start] + text[text.index("\n", start) + 1 :]
    return text
