"""The choice of the page of a file, or of the section of a long text, that best answers a search."""

import re

from cms.core.words import normalize_word, tokenize_text
from cms.site.pages.indexing.search_text import Passage
from cms.site.search.file_reading import PAGE_BREAK
from cms.site.search.models import SearchEntry
from cms.site.search.spelling import QueryInterpretation

#: Turns a normalized word into a pattern, which is much faster than normalizing a hundred pages.
ACCENTED_LETTERS = str.maketrans(
    {"a": "[aàâä]", "c": "[cç]", "e": "[eéèêë]", "i": "[iîï]", "o": "[oôö]", "u": "[uùûü]"}
)


def get_passages(entry: SearchEntry) -> list[Passage]:
    """Return the sections of an entry, or the pages of its file. A Word file has no fixed pages."""
    if entry.file_text is None:
        return [Passage(*values) for values in entry.passages]
    document = entry.file_text.document
    text = entry.file_text.text
    url = document.url
    is_pdf = document.file_extension.lower() == "pdf"
    return [
        Passage(f"{url}#page={number}", f"Page {number} du PDF", page) if is_pdf else Passage(url, "", page)
        for number, page in enumerate(text.split(PAGE_BREAK), 1)
    ]


def find_passage(entry: SearchEntry, interpretation: QueryInterpretation) -> Passage | None:
    """Return the passage with the most terms, then with the most in its heading, then the most occurrences.

    There is none if the entry's title has every term: the reader then wants the whole text.
    """
    groups = interpretation.groups
    if all(group.get_score(entry.folded_title.split()) for group in groups):
        return None
    pattern = re.compile(rf"\b(?:{'|'.join(interpretation.words).translate(ACCENTED_LETTERS)})\b")

    def score(passage: Passage) -> tuple[int, int, int]:
        matches = pattern.findall(passage.text.lower().replace("œ", "oe"))
        in_text = set(map(normalize_word, matches))
        in_heading = set(tokenize_text(passage.label))
        return (
            sum(group.get_score(in_text) for group in groups),
            sum(group.get_score(in_heading & in_text) for group in groups),
            len(matches),
        )

    best = max(get_passages(entry), key=score, default=None)
    return best if best and score(best)[0] else None
