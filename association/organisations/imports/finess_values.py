"""Parsers for the values in the FINESS+ files: numbers, towns, coordinates and codes."""

import re
from dataclasses import dataclass

from association.organisations.rules.lambert93 import is_lambert93, lambert93_to_degrees

#: Overseas, the first four characters of a FINESS number name the department.
OVERSEAS_DEPARTMENTS = {
    "9701": "971",
    "9702": "972",
    "9703": "973",
    "9704": "974",
    "9705": "975",
    "9805": "976",
}
#: The bounding boxes of French territories, in degrees: ((south, north), (west, east)).
FRANCE_BOUNDING_BOXES = (
    ((41.0, 51.5), (-5.5, 10.0)),  # metropolitan France
    ((2.0, 18.5), (-63.5, -51.0)),  # the Antilles and Guiana
    ((-22.0, -12.0), (44.5, 56.5)),  # Mayotte and Réunion
    ((46.5, 47.5), (-56.8, -56.0)),  # Saint-Pierre-et-Miquelon
)
STREET_TYPES = {
    "ALL": "ALLEE",
    "AV": "AVENUE",
    "BD": "BOULEVARD",
    "CHE": "CHEMIN",
    "CRS": "COURS",
    "FG": "FAUBOURG",
    "IMP": "IMPASSE",
    "LOT": "LOTISSEMENT",
    "PL": "PLACE",
    "QU": "QUAI",
    "R": "RUE",
    "RTE": "ROUTE",
    "SQ": "SQUARE",
}
#: The two states (etatObjet) of a structure or an activity: ANS table TRE_R386.
ACTIVE_STATE = "A"
INACTIVE_STATE = "I"
POSTAL_LINE_PATTERN = re.compile(r"([0-9]{5})\s+(.+)")


def get_finess_department(finess: str) -> str:
    """Return the department that issued a FINESS number: 310781406 → 31, 970466728 → 974."""
    return OVERSEAS_DEPARTMENTS.get(finess[:4], finess[:2])


def get_town_department(insee_code: str) -> str:
    """Return the department of a five-character INSEE town code: 31555 → 31, 2A004 → 2A, 97411 → 974."""
    return insee_code[:3] if insee_code.startswith(("97", "98")) else insee_code[:2]


@dataclass(frozen=True)
class PostalLine:
    postcode: str
    town: str


def split_postal_line(line: str) -> PostalLine:
    """Split « 31059 TOULOUSE CEDEX 9 » after its postcode. Both parts are empty without a postcode."""
    match = POSTAL_LINE_PATTERN.fullmatch(line.strip())
    if not match:
        return PostalLine(postcode="", town="")
    return PostalLine(postcode=match[1], town=match[2].strip())


def resolve_coordinates(x: float, y: float) -> tuple[float, float] | None:
    """Return (latitude, longitude) in degrees from two coordinates in any order, or None if outside France.

    FINESS+ swaps the coordinates in many records, so their order and unit are inferred from their range.
    Lambert-93 metres are converted. The files use (0, 0) for an unknown position.
    """
    if is_lambert93(x, y):
        return lambert93_to_degrees(x, y)
    if is_lambert93(y, x):
        return lambert93_to_degrees(y, x)
    for latitude, longitude in ((y, x), (x, y)):
        if any(
            south <= latitude <= north and west <= longitude <= east
            for (south, north), (west, east) in FRANCE_BOUNDING_BOXES
        ):
            return latitude, longitude
    return None


def expand_street_type(word: str) -> str:
    """Expand an abbreviated street type, such as « AV » to « AVENUE ». Other words are returned unchanged."""
    return STREET_TYPES.get(word.upper(), word)


def format_file_date_suffix(day: str) -> str:
    """Format an ISO date as « du 20/05/2026 », with a leading space. Return "" for an empty date."""
    return f" du {day[8:10]}/{day[5:7]}/{day[:4]}" if day else ""
