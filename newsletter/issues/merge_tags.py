"""Pure functions for merge tags: `[[salutation]]` becomes « Bonjour Dr Anne Martin, »."""

import re
from collections.abc import Callable, Mapping

#: The merge tags that an editor may use, each with its description and its default value.
PERSONAL_TAGS = {
    "salutation": ("« Bonjour Dr Anne Martin, »", "Bonjour,"),
    "nom": ("« Dr Anne Martin »", "Madame, Monsieur"),
    "organisation": ("le nom de son organisation", "votre organisation"),
}
#: The merge tags of the footer, which the e-mail template adds.
LINK_TAGS = ("preferences", "desabonnement")
FOOTER_TAGS = ("pourquoi", *LINK_TAGS)
#: The number of spaces is bounded, to avoid quadratic backtracking on thousands of them.
TAG_PATTERN = re.compile(r"\[\[\s{0,9}([^\[\]]{0,40}?)\s{0,9}\]\]")
#: Only known tags are replaced: removing other text from rendered HTML could join an attribute to a text.
KNOWN_TAG_PATTERN = re.compile(rf"\[\[\s{{0,9}}({'|'.join([*PERSONAL_TAGS, *FOOTER_TAGS])})\s{{0,9}}\]\]")
#: Matches an <a> tag, the rest of a URL, or a merge tag that starts an address (« [[nom]].exemple.fr »).
URL_PATTERN = re.compile(
    r'<a\s[^>]*|(?:://|www\.|\.[a-z]{2,24}[/?:#])[^\s<>"]*|\[\[\w{1,40}\]\][\w-]{0,63}[.@]\w', re.IGNORECASE
)


def find_unknown_tags(text: str) -> list[str]:
    """Return the names of the unknown merge tags of a text, in order."""
    return [
        name for name in TAG_PATTERN.findall(text) if name not in PERSONAL_TAGS and name not in FOOTER_TAGS
    ]


def find_repeated_link_tags(*parts: str) -> list[str]:
    """Return the personal link tags that also appear outside the footer, in any part of an e-mail.

    Inside another URL, such a link would leak to a third-party site.
    """
    return [name for name in LINK_TAGS if any(TAG_PATTERN.findall(part).count(name) > 1 for part in parts)]


def find_tags_in_urls(*parts: str) -> list[str]:
    """Return the merge tags that appear inside a URL, where they would identify the reader to that site."""
    urls = (url for part in parts for url in URL_PATTERN.findall(TAG_PATTERN.sub(r"[[\1]]", part)))
    names = {name for url in urls for name in TAG_PATTERN.findall(url)}
    return sorted(names - set(LINK_TAGS))


def split_on_tags(text: str) -> list[str]:
    """Split a text on its known merge tags into [text, tag name, text, …, text]."""
    return KNOWN_TAG_PATTERN.split(text)


def fill_merge_tags(text: str, values: Mapping[str, str], transform: Callable[[str], str] = str) -> str:
    """Replace the merge tags of a text with their values, or with their defaults if missing or empty.

    Args:
        transform: A function applied to each value, such as HTML escaping.
    """
    parts = split_on_tags(text)
    parts[1::2] = [
        transform(values.get(name) or PERSONAL_TAGS.get(name, ("", "…"))[1]) for name in parts[1::2]
    ]
    return "".join(parts)
