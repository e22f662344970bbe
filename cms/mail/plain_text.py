"""Conversion of an HTML e-mail body to plain text, preserving paragraphs, lists and link URLs."""

import re
from html.parser import HTMLParser
from textwrap import fill

from cms.core.rich_text import flatten_scripts

BLOCK_TAGS = {"p", "h1", "h2", "h3", "div", "li", "tr", "ul", "ol", "table", "hr", "dt", "dd"}
CELL_TAGS = {"td", "th"}
HIDDEN_TAGS = {"head", "style", "script", "title"}
MAX_LINE_LENGTH = 76
#: The whitespace that HTML collapses into one space. Non-breaking spaces are preserved.
SPACES_PATTERN = re.compile(r"[ \t\n\r\f]+")
#: Punctuation that follows a URL is dropped, because it would be alone on the next line.
END_OF_SENTENCE_PATTERN = re.compile(r"^[\s\u00a0\u202f]*[.;,!?)]+\s*$")


class _TextExtractor(HTMLParser):
    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.blocks = [""]
        self.hidden_depth = 0
        #: The open tag with a data-html-only attribute, whose content is being skipped.
        self.skipped_tag: str | None = None
        self.link: str | None = None
        self.link_text = ""

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        if self.skipped_tag:
            return
        if "data-html-only" in dict(attributes):
            self.skipped_tag = tag
        elif tag in HIDDEN_TAGS:
            self.hidden_depth += 1
        elif tag in BLOCK_TAGS:
            self.blocks.append("– " if tag == "li" else "")
        elif tag in CELL_TAGS:
            self.blocks[-1] += " "
        elif tag == "br":
            self.blocks[-1] += "\n"
        elif tag == "img":
            self.handle_data(dict(attributes).get("alt") or "")
        elif tag == "a":
            self.link = dict(attributes).get("href")
            self.link_text = ""

    def handle_endtag(self, tag: str) -> None:
        if self.skipped_tag:
            self.skipped_tag = None if tag == self.skipped_tag else self.skipped_tag
        elif tag in HIDDEN_TAGS:
            self.hidden_depth -= 1
        elif tag in BLOCK_TAGS:
            self.blocks.append("")
        elif tag == "a" and self.link:
            url = self.link.removeprefix("mailto:")
            if url != self.link_text.strip():
                self.blocks[-1] = self.blocks[-1].rstrip(" ") + f" :\n{url}\n"
            self.link = None

    def handle_data(self, data: str) -> None:
        if self.hidden_depth or self.skipped_tag:
            return
        if self.blocks[-1].endswith("\n") and END_OF_SENTENCE_PATTERN.match(data):
            return
        text = SPACES_PATTERN.sub(" ", data)
        self.blocks[-1] += text
        self.link_text += text


def html_to_plain_text(html: str, *, is_wrapped: bool = True) -> str:
    """Convert HTML to plain text, by default wrapped at 76 characters. Each URL is on a line of its own."""
    parser = _TextExtractor()
    parser.feed(flatten_scripts(html))
    parser.close()
    paragraphs = []
    for block in parser.blocks:
        lines = [SPACES_PATTERN.sub(" ", line).strip(" ") for line in block.split("\n")]
        lines = [line for line in lines if line]
        if is_wrapped:
            lines = [
                fill(line, MAX_LINE_LENGTH, break_long_words=False, break_on_hyphens=False) for line in lines
            ]
        if lines:
            paragraphs.append("\n".join(lines))
    return _join_paragraphs(paragraphs)


def _join_paragraphs(paragraphs: list[str]) -> str:
    """Join paragraphs with blank lines, and consecutive list items with single line breaks."""
    text = ""
    for previous, paragraph in zip(["", *paragraphs], paragraphs, strict=False):
        is_same_list = previous.startswith("– ") and paragraph.startswith("– ")
        text += ("\n" if is_same_list else "\n\n") + paragraph
    return text.strip() + "\n"
