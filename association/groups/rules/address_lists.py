"""The reading of names and addresses that are pasted from a mail program."""

import re

from association.people.rules.names import TITLE_PATTERN, capitalize_name, split_full_name

#: `email.utils` reads neither Outlook's semicolons nor its unquoted comma, as in "Petit, Anne <a@chu.fr>".
ENTRY_PATTERN = re.compile(
    r"""
    (?![\s;,])
    (?: "[^"\n]*"\s*<[^<>]*>
      | [^<>@;\n"\d]{0,200}<[^<>]*>
      | [^;,\n]+
    )
    """,
    re.VERBOSE,
)
NAMED_ADDRESS_PATTERN = re.compile(r"([^<>]*)<([^<>]*)>")
COMMENT_PATTERN = re.compile(r"\([^()]*\)")


def split_entries(text: str) -> list[str]:
    """Return the distinct entries of a list that is separated by semicolons, commas or line breaks."""
    return list(dict.fromkeys(entry.strip() for entry in ENTRY_PATTERN.findall(text)))


def parse_entry(entry: str) -> tuple[str, str, str]:
    """Return the address, the last name and the first name of an entry. None of them is validated."""
    entry = entry.strip(" ;,\r\n")
    match = NAMED_ADDRESS_PATTERN.fullmatch(entry)
    if match is None:
        return entry, "", ""
    name = "" if "@" in match[1] else COMMENT_PATTERN.sub("", match[1]).strip().strip("\"' ")
    last_name, first_name = _split_name(name)
    return match[2].strip(), capitalize_name(last_name.strip()), capitalize_name(first_name.strip())


def _split_name(name: str) -> tuple[str, str]:
    """Return the last and the first name. The first name comes first, unless a comma or the case tells."""
    if title := TITLE_PATTERN.match(name):
        name = name[title.end() :]
    if "," in name:
        last_name, _, first_name = name.partition(",")
        return last_name, first_name
    parts = split_full_name(name)
    if parts.first_name or name.isupper() or " " not in name:
        return parts.last_name, parts.first_name
    first_name, _, last_name = name.partition(" ")
    return last_name, first_name
