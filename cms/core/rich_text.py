"""Conversion of rich text to plain text that keeps its meaning: 10<sup>9</sup> becomes 10⁹, never 109."""

import re
from html import unescape

from django.utils.html import strip_tags

#: The characters that have a raised or a lowered form which common fonts draw, by tag.
SCRIPT_CHARACTERS: dict[str, dict[str, str | int | None]] = {
    "sup": dict(zip("0123456789+-−–=()o", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾°", strict=True)),
    "sub": dict(zip("0123456789+-−–=()", "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎", strict=True)),
}
#: Superscripts that mean the same on the baseline: ordinals (1er), abbreviations (Dr, Mme) and marks.
BASELINE_SUPERSCRIPT_PATTERN = re.compile(r"(?:e|er|[eè]re|i?[eè]me|re|nde?|r|me|lle)s?|st|rd|th|[*†‡®©™°]+")
HTML_TAG_PATTERN = re.compile(r"<(/?)([a-z][a-z0-9]*)(?:[\s/][^<>]*)?>", re.IGNORECASE)
#: Tags that separate words, even with no space around them.
BLOCK_TAGS = {
    "blockquote", "br", "caption", "dd", "div", "dt", "figcaption", "h1", "h2", "h3", "h4", "h5", "h6", "hr",
    "li", "p", "section", "td", "th", "tr",
}  # fmt: skip
#: The end of a line or a cell between two numbers that a space would join: « 2 » and « 400 » are not 2 400.
NUMBER_BOUNDARY_PATTERN = re.compile(
    r"(?<=\d)(?=(?:</[bi]>)*<(?:br ?/?|/(?:p|li|h\d|td|th))>(?:<[^<>]*>)*\d{3}(?!\d))"
)
STRUCK_TAGS = {"del", "s", "strike"}


def format_script(text: str, tag: str) -> str:
    """Write a superscript or a subscript as plain text: ⁹ and ₂ where possible, else ^(1,5) and _(max).

    static/cms/site/pages/clipboard-reader.js applies the same rule to what is pasted into a plain field.

    Args:
        tag: "sup" or "sub".
    """
    content = text.strip()
    characters = SCRIPT_CHARACTERS[tag]
    if all(character in characters for character in content):
        return text.translate(str.maketrans(characters))
    if tag == "sup" and BASELINE_SUPERSCRIPT_PATTERN.fullmatch(content):
        return text
    return text.replace(content, f"{'^' if tag == 'sup' else '_'}({content})", 1)


def flatten_scripts(html: str) -> str:
    """Return the HTML with its superscripts and subscripts written as plain text, and its other tags kept."""
    parts = []
    script = None
    position = 0
    for tag in HTML_TAG_PATTERN.finditer(html):
        text = html[position : tag.start()]
        position = tag.end()
        name = tag[2].lower()
        parts.append(format_script(text, script) if script else text)
        if name in SCRIPT_CHARACTERS:
            script = None if tag[1] else name
        else:
            parts.append(tag[0])
    rest = html[position:]
    return "".join(parts) + (format_script(rest, script) if script else rest)


def html_to_text(html: str) -> str:
    """Return the words of an HTML text on one line, with its blocks kept apart and no struck-out text.

    Raises:
        SuspiciousOperation: Tags are nested inside tags, deeper than Django agrees to strip.
    """
    html = flatten_scripts(NUMBER_BOUNDARY_PATTERN.sub(" |", str(html)))
    parts = []
    struck_depth = 0
    position = 0
    for tag in HTML_TAG_PATTERN.finditer(html):
        name = tag[2].lower()
        if not struck_depth:
            separator = " " if name in BLOCK_TAGS else ""
            parts.append(html[position : tag.start()] + separator + tag[0])
        if name in STRUCK_TAGS:
            is_closing = bool(tag[1])
            struck_depth = max(0, struck_depth - 1) if is_closing else struck_depth + 1
        position = tag.end()
    if not struck_depth:
        parts.append(html[position:])
    return re.sub(r"[ \t\r\n]+", " ", unescape(strip_tags("".join(parts)))).strip()
