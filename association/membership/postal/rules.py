"""The layout of a postal address, and the sheets of labels that it is printed on.

NF Z 10-011 allows six lines of 38 characters, from the organisation down to the town. La Poste reads the
lines from the street onwards best in capitals, without punctuation.
"""

import re
import textwrap
import unicodedata
from dataclasses import dataclass

MAX_LINES = 6
MAX_LINE_LENGTH = 38
#: A complement that follows the street. Any other, such as a building, comes before it.
DELIVERY_PATTERN = re.compile(r"(B ?P|C ?S|TSA|BOITE POSTALE|CIDEX) ?\d|LIEU DIT\b")
#: These apply in order, and only while a line is too long.
NAME_ABBREVIATIONS = {
    "centre hospitalier universitaire": "CHU",
    "centre hospitalier intercommunal": "CHI",
    "centre hospitalier": "CH",
    "groupement de coopération sanitaire": "GCS",
    "communauté professionnelle territoriale de santé": "CPTS",
}
STREET_ABBREVIATIONS = {
    "AVENUE": "AV",
    "BOULEVARD": "BD",
    "CHEMIN": "CHEM",
    "IMPASSE": "IMP",
    "PLACE": "PL",
    "ROUTE": "RTE",
    "DOCTEUR": "DR",
    "PROFESSEUR": "PR",
    "GENERAL": "GAL",
    "MARECHAL": "MAL",
    "SAINT": "ST",
    "SAINTE": "STE",
}


@dataclass(frozen=True)
class Place:
    """The name and the address of an organisation. `town` includes the postcode and any CEDEX."""

    name: str
    street: str
    complement: str
    town: str


def build_address_lines(place: Place, attention: str, role: str = "") -> list[str]:
    """Return the lines of an envelope. To stay within six, the role goes, then the end of the place's name.

    What the carrier needs is never cut, so an address of unusual length has more lines.

    Args:
        attention: Who is written to.
        role: Their function or their department.
    """
    name_lines = _wrap(place.name, NAME_ABBREVIATIONS)
    attention_lines = _wrap(attention)
    role_lines = _wrap(role)
    delivery_lines = _build_delivery_lines(place)
    room = MAX_LINES - len(attention_lines) - len(delivery_lines)
    if len(name_lines) + len(role_lines) > room:
        role_lines = []
    return [*name_lines[: max(room, 1)], *attention_lines, *role_lines, *delivery_lines]


def _build_delivery_lines(place: Place) -> list[str]:
    street_lines = _wrap(_to_capitals(place.street), STREET_ABBREVIATIONS)
    town_lines = _wrap(_to_capitals(place.town), STREET_ABBREVIATIONS)
    complement = _to_capitals(place.complement)
    if DELIVERY_PATTERN.match(complement):
        return [*street_lines, *_wrap(complement), *town_lines]
    return [*_wrap(place.complement), *street_lines, *town_lines]


def _to_capitals(text: str) -> str:
    """Return a text in capitals, without accents or punctuation."""
    letters = unicodedata.normalize("NFKD", text.upper().replace("Œ", "OE").replace("Æ", "AE"))
    unaccented = "".join(letter for letter in letters if not unicodedata.combining(letter))
    return " ".join(re.findall(r"[\w/]+", unaccented))


def _wrap(text: str, abbreviations: dict[str, str] | None = None) -> list[str]:
    text = " ".join(text.split())
    for words, abbreviation in (abbreviations or {}).items():
        if len(text) > MAX_LINE_LENGTH:
            text = re.sub(rf"\b{words}\b", abbreviation, text, flags=re.IGNORECASE)
    return textwrap.wrap(text, MAX_LINE_LENGTH)


@dataclass(frozen=True)
class LabelSheet:
    """An A4 sheet whose labels are centred on it. Lengths are millimetres, and `gap` parts the columns."""

    columns: int
    rows: int
    width: float
    height: float
    gap: float = 2.5

    @property
    def count(self) -> int:
        return self.columns * self.rows


#: The sheets, by their Avery reference.
LABEL_SHEETS = {
    "L7163": LabelSheet(columns=2, rows=7, width=99.1, height=38.1),
    "L7160": LabelSheet(columns=3, rows=7, width=63.5, height=38.1),
    "L7159": LabelSheet(columns=3, rows=8, width=63.5, height=33.9),
}
