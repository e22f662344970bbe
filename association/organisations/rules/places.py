"""Geographic rules: postcode validation, the department of a postcode, and point-in-outline tests."""

import re
from itertools import pairwise

#: About 2 km. Department outlines are simplified, and a facility may be located on the border.
TOLERANCE_DEGREES = 0.02


def clean_postcode(text: str) -> str:
    """Return a five-digit postcode, restoring a leading zero dropped by a spreadsheet.

    Raises:
        ValueError: The text is not a postcode. The message is in French.
    """
    code = text.replace(" ", "")
    if re.fullmatch(r"[0-9]{4}", code):
        code = f"0{code}"
    if not re.fullmatch(r"[0-9]{5}", code):
        raise ValueError("Un code postal a 5 chiffres : 01000.")
    return code


def get_postcode_department(postcode: str) -> str:
    """Return the INSEE department code for a postcode: 2A or 2B in Corsica, three digits overseas.

    In Corsica, postcodes that start with 200 or 201 are in the southern department, 2A.
    """
    if postcode.startswith("20"):
        return "2A" if postcode.startswith(("200", "201")) else "2B"
    return postcode[:3] if postcode.startswith(("97", "98")) else postcode[:2]


def is_within_outline(longitude: float, latitude: float, rings: list[list[list[float]]]) -> bool:
    """Return whether a WGS84 position is inside an outline, or within TOLERANCE_DEGREES of its edge."""
    if is_inside_outline(longitude, latitude, rings):
        return True
    return any(_is_near_ring(longitude, latitude, ring) for ring in rings)


def is_inside_outline(longitude: float, latitude: float, rings: list[list[list[float]]]) -> bool:
    """Return whether a WGS84 position is inside an outline, with no tolerance."""
    return any(_is_inside_ring(longitude, latitude, ring) for ring in rings)


def _is_inside_ring(x: float, y: float, ring: list[list[float]]) -> bool:
    """Return whether a point is inside a ring, by ray casting (an odd number of crossings)."""
    inside = False
    x1, y1 = ring[0]
    for x2, y2 in ring:
        if (y1 > y) != (y2 > y) and x < (x2 - x1) * (y - y1) / (y2 - y1) + x1:
            inside = not inside
        x1 = x2
        y1 = y2
    return inside


def _is_near_ring(x: float, y: float, ring: list[list[float]]) -> bool:
    return any(_distance_squared(x, y, *start, *end) <= TOLERANCE_DEGREES**2 for start, end in pairwise(ring))


def _distance_squared(x: float, y: float, x1: float, y1: float, x2: float, y2: float) -> float:
    """Return the squared distance from a point to a segment, in square degrees."""
    dx = x2 - x1
    dy = y2 - y1
    length_squared = dx * dx + dy * dy
    along = max(0, min(1, ((x - x1) * dx + (y - y1) * dy) / length_squared)) if length_squared else 0
    return (x - x1 - along * dx) ** 2 + (y - y1 - along * dy) ** 2
