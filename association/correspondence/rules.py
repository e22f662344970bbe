"""The pure rules of a message: its formatting, its copies, its links and the words that find it."""

import re
from collections.abc import Sequence
from html import escape, unescape

import nh3

from cms.core.words import WORD_PATTERN, normalize_word, tokenize_text

#: Encoding adds a third, and many mail servers refuse an e-mail of 10 MB.
MAX_ATTACHED_BYTES = 5 * 1024 * 1024
#: The length of a passage among the results of a search, and of what comes before its word, in characters.
PASSAGE_LENGTH = 160
PASSAGE_LEAD = 50
#: The toolbar makes no table and no heading, but a pasted one stays readable.
ALLOWED_TAGS = {
    *("p", "div", "br", "b", "strong", "i", "em", "u", "ul", "ol", "li", "a", "blockquote"),
    *("h1", "h2", "h3", "h4", "table", "tbody", "tr", "th", "td"),
}
HTML_START_PATTERN = re.compile(rf"\s*<({'|'.join(sorted(ALLOWED_TAGS))})[\s>]")
#: Outlook separates addresses with semicolons, and does not quote the comma of "Martin, Anne <a@chu.fr>".
NAMED_ADDRESS_PATTERN = re.compile(r"(?:^|(?<=[;,\n]))[^<>@;\n]*<([^<>]*)>")
GREETING_PATTERN = re.compile(
    r"\s*(bonjour|bonsoir|ch[eè]re?s?|(madame|monsieur|mesdames|messieurs)(?=,))\b", re.IGNORECASE
)


def clean_body(text: str) -> str:
    """Return the editor's HTML, or a plain text, as safe HTML. Return "" if there is nothing to read."""
    if not HTML_START_PATTERN.match(text):
        lines = escape(text.strip()).splitlines()
        text = f"<p>{'<br>'.join(lines)}</p>"
    html = nh3.clean(
        text,
        tags=ALLOWED_TAGS,
        attributes={"*": set(), "a": {"href"}},
        url_schemes={"http", "https", "mailto", "tel"},
        link_rel=None,
    )
    visible_text = unescape(nh3.clean(html, tags=set()))
    return html if visible_text.strip() else ""


def starts_with_greeting(body: str) -> bool:
    """Return whether a cleaned body opens with a greeting, such as « Chers collègues »."""
    text = unescape(re.sub(r"<[^<>]*>", " ", body))
    return GREETING_PATTERN.match(text) is not None


def split_addresses(text: str) -> list[str]:
    """Return the distinct entries of a list of addresses, without their names. They are not validated."""
    bare = NAMED_ADDRESS_PATTERN.sub(r" \1 ", text)
    return list(dict.fromkeys(re.findall(r"[^\s,;]+", bare.lower())))


def split_sender(sender: str) -> tuple[str, str]:
    """Return the name and the address of a filed e-mail's sender. `parseaddr()` refuses "Martin, Anne"."""
    name, _, address = sender.removesuffix(">").rpartition("<")
    return (name.strip(), address) if "@" in address else (sender, "")


def choose_linked_files(sizes: Sequence[int]) -> set[int]:
    """Return the positions of the files to send as links: the heaviest, until the others fit in an e-mail."""
    linked = set()
    total = 0
    for position in sorted(range(len(sizes)), key=lambda position: sizes[position]):
        total += sizes[position]
        if total > MAX_ATTACHED_BYTES:
            linked.add(position)
    return linked


def build_search_text(*texts: str) -> str:
    """Return the distinct words of some texts, without case or accents, each after a space."""
    return "".join(f" {word}" for word in dict.fromkeys(tokenize_text(" ".join(texts))))


def find_passage(text: str, terms: Sequence[str]) -> str:
    """Return a line of a text around the first word that a search term begins, or else its first line."""
    text = " ".join(text.split())
    prefixes = tuple(terms)
    matches = (word for word in WORD_PATTERN.finditer(text) if normalize_word(word[0]).startswith(prefixes))
    position = next((match.start() for match in matches), 0)
    start = 0
    if position > PASSAGE_LEAD:
        space = text.find(" ", position - PASSAGE_LEAD, position)
        start = position if space < 0 else space + 1
    end = start + PASSAGE_LENGTH
    opening = "… " if start else ""
    closing = "…" if end < len(text) else ""
    return f"{opening}{text[start:end].rstrip()}{closing}"
