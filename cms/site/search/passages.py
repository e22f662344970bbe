"""The division of a long text into the passages that are scored separately, and that a result leads to."""

from collections.abc import Iterator

from cms.site.pages.indexing.search_text import Passage
from cms.site.search.file_reading import PAGE_BREAK
from cms.site.search.models import SearchEntry

#: The number of characters of a full page. Words that are further apart are not about the same thing.
MAX_PASSAGE_LENGTH = 4000


def get_passages(entry: SearchEntry) -> list[Passage]:
    """Return the sections of an entry or the pages of its file, with the long ones cut into pieces."""
    return [piece for passage in _get_whole_passages(entry) for piece in _cut(passage)]


def _get_whole_passages(entry: SearchEntry) -> list[Passage]:
    if entry.file_text:
        document = entry.file_text.document
        url = document.url
        if document.file_extension.lower() != "pdf":  # A Word file has no fixed pages.
            return [Passage(url, "", entry.file_text.text)]
        pages = enumerate(entry.file_text.text.split(PAGE_BREAK), 1)
        return [Passage(f"{url}#page={number}", f"Page {number} du PDF", page) for number, page in pages]
    if not entry.passages and len(entry.text) > MAX_PASSAGE_LENGTH:
        return [Passage(entry.url, "", entry.text)]
    return [Passage(*values) for values in entry.passages]


def _cut(passage: Passage) -> Iterator[Passage]:
    """Yield the pieces of a passage, which end with a sentence or a line, or else with a word."""
    text = passage.text
    while len(text) > MAX_PASSAGE_LENGTH:
        ends = (text.rfind(mark, MAX_PASSAGE_LENGTH // 2, MAX_PASSAGE_LENGTH) for mark in (". ", "\n", " "))
        end = next((end + 1 for end in ends if end > 0), MAX_PASSAGE_LENGTH)
        yield Passage(passage.url, passage.label, text[:end])
        text = text[end:]
    yield Passage(passage.url, passage.label, text)
