"""Reading the list of people that somebody pastes into an order, from a spreadsheet or an e-mail."""

import re
from typing import NamedTuple

from association.people.rules.names import split_typed_name

ADDRESS_PATTERN = re.compile(r"[^\s,;<>()]+@[^\s,;<>()]+")
SEPARATOR_PATTERN = re.compile(r"[\t,;<>()]")
MAX_LINES = 200
MAX_LINE_LENGTH = 300


class ListedPerson(NamedTuple):
    first_name: str = ""
    last_name: str = ""
    email: str = ""


def read_people_list(text: str) -> list[ListedPerson]:
    """Return a person for each line that is not blank. The form shows what was read, to be corrected."""
    lines = [line[:MAX_LINE_LENGTH] for line in text.splitlines() if line.strip()]
    return [_read_line(line) for line in lines[:MAX_LINES]]


def _read_line(line: str) -> ListedPerson:
    """Read « Anne Martin anne@chu.fr », or columns. The first name comes first, unless capitals say not."""
    address = ADDRESS_PATTERN.search(line)
    email = address[0] if address else ""
    cells = [cell.strip() for cell in SEPARATOR_PATTERN.split(line.replace(email, "")) if cell.strip()]
    if len(cells) < 2:
        name = split_typed_name("".join(cells))
        return ListedPerson(name.first_name, name.last_name, email)
    first, second = cells[:2]
    if first.isupper() and not second.isupper():
        return ListedPerson(second, first, email)
    return ListedPerson(first, second, email)
