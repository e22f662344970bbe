"""Distances as the crow flies."""

from math import asin, cos, radians, sin, sqrt

EARTH_RADIUS = 6371


def kilometres(here, there):
    """Between two (latitude, longitude) in degrees, on a sphere: wrong by less than 0.5 %."""
    north, east, other_north, other_east = map(radians, (*here, *there))
    across = cos(north) * cos(other_north) * sin((other_east - east) / 2) ** 2
    return 2 * EARTH_RADIUS * asin(sqrt(min(1, sin((other_north - north) / 2) ** 2 + across)))
