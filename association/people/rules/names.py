"""Names of people, compared whatever their accents, capitals, hyphens and order."""

import re

from association.records.names import folded, folded_as_read

TITLE = re.compile(r"(dr|pr|mme|mlle|mr?|docteure?|professeure?|madame|monsieur)\b\.?\s+", re.IGNORECASE)


def name_key(last_name, first_name):
    """The words of both names, folded and sorted: the same for « Éva Durand » and « DURAND Eva »."""
    return " ".join(sorted(folded(f"{last_name} {first_name}").split()))


def reads_alike(one, other):
    """Whether readers may take one name for the other. one, other: what has a last_name and a first_name.

    Their letters are compared in any order, titles aside: a thin space or a Cyrillic « e » is not seen.
    """
    return _letters(one) == _letters(other) != []


def _letters(named):
    words = folded_as_read(f"{named.last_name} {named.first_name}").split()
    return sorted("".join(word for word in words if not TITLE.match(f"{word} ")))


def in_parts(name):
    """(title, last name, first name) of a name in one cell: « Dr LE GOFF Yann ». Capitals tell the last name
    from the first; without them, all is the last name.
    """
    title = TITLE.match(name)
    words = name[title.end() :].split() if title else name.split()
    last = [word for word in words if word.isupper() and len(word.strip(".")) > 1]
    first = [word for word in words if word not in last]
    if not last or not first or words not in (last + first, first + last):
        last, first = words, []
    return title[1] if title else "", " ".join(last), " ".join(first)
