"""The warnings that quote what an import left out or changed.

Word cuts a sentence into runs wherever its author paused, even inside a word. A passage joins them again.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from textwrap import shorten

from lxml.etree import _Element as Element

from cms.core.french import format_count
from cms.core.rich_text import format_script
from knowledge.guidelines.word.formats import find

MAX_QUOTES = 10
MAX_QUOTE_LENGTH = 300
#: A shorter passage could not be found in the document without the words that come before it.
MIN_LENGTH_WITHOUT_CONTEXT = 15
CONTEXT_WORDS = 4


@dataclass(frozen=True)
class Passage:
    text: str
    context: str

    def quote(self) -> str:
        quote = f"« {shorten(self.text, MAX_QUOTE_LENGTH, placeholder='…')} »"
        return f"{quote} (après « {self.context} »)" if self.context else quote


class Remarks:
    """The passages of one document, by the French sentence that says what became of them."""

    def __init__(self) -> None:
        self.passages: dict[str, list[Passage]] = defaultdict(list)

    def add(self, remark: str, runs: Iterable[Element], affected: Collection[Element]) -> None:
        """Note the passages that the affected runs form among all the runs of a paragraph."""
        if not affected:
            return
        before = ""
        text = ""
        for run in runs:
            letters = _read_run(run)
            if run in affected or (text and not letters.strip()):
                text += letters
            else:
                self._add_passage(remark, text, before)
                before += text + letters
                text = ""
        self._add_passage(remark, text, before)

    def _add_passage(self, remark: str, text: str, before: str) -> None:
        starts_inside_word = before[-1:].isalnum() and text[:1].isalnum()
        text = text.strip()
        needs_context = starts_inside_word or len(text) < MIN_LENGTH_WITHOUT_CONTEXT
        words = before.split()[-CONTEXT_WORDS:] if needs_context else []
        if text:
            self.passages[remark].append(Passage(text, " ".join(words)))

    def format(self) -> list[str]:
        """Return each remark with its longest passages, in their order, and the number of the others."""
        sentences = []
        for remark, passages in self.passages.items():
            distinct = list(dict.fromkeys(passages))
            longest = sorted(distinct, key=lambda passage: -len(passage.text))[:MAX_QUOTES]
            quotes = ", ".join(passage.quote() for passage in distinct if passage in longest)
            if rest := len(distinct) - len(longest):
                quotes += f", et {format_count(rest, 'autre')} à voir dans Word"
            sentences.append(f"{remark} : {quotes}.")
        return sentences


def _read_run(run: Element) -> str:
    text = "".join(child.text or " " for child in find(run, "w:t[text()] | w:delText | w:tab | w:br"))
    is_raised = find(run, "w:rPr/w:vertAlign/@w:val = 'superscript'")
    return format_script(text, "sup") if is_raised else text
