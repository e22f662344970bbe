"""Tests of parsing positions and towns in national files."""

from math import cos, log, pi, radians, sin, tan

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.imports.finess_values import PostalLine, resolve_coordinates, split_postal_line
from association.organisations.rules.lambert93 import X_RANGE, Y_RANGE, is_lambert93, lambert93_to_degrees


def project_to_lambert93(latitude, longitude):
    """Project degrees to Lambert-93, using only the EPSG:2154 parameters (two parallels and an origin)."""
    a = 6_378_137
    f = 1 / 298.257222101
    e = (2 * f - f * f) ** 0.5

    def m(angle):
        return cos(angle) / (1 - (e * sin(angle)) ** 2) ** 0.5

    def t(angle):
        return tan(pi / 4 - angle / 2) / ((1 - e * sin(angle)) / (1 + e * sin(angle))) ** (e / 2)

    first = radians(44)
    second = radians(49)
    origin = radians(46.5)
    n = (log(m(first)) - log(m(second))) / (log(t(first)) - log(t(second)))
    scale = a * m(first) / (n * t(first) ** n)
    radius = scale * t(radians(latitude)) ** n
    radius_of_origin = scale * t(origin) ** n
    angle = n * radians(longitude - 3)
    return 700_000 + radius * sin(angle), 6_600_000 + radius_of_origin - radius * cos(angle)


def test_lambert_93_origin_converts_correctly():
    latitude, longitude = lambert93_to_degrees(700_000, 6_600_000)
    assert (round(latitude, 9), round(longitude, 9)) == (46.5, 3.0)


def test_known_place_converts_correctly():
    """The point is the Eiffel Tower, read from maps in both systems to within a few metres."""
    assert lambert93_to_degrees(648_237, 6_862_271) == pytest.approx((48.8584, 2.2945), abs=1e-4)


@given(st.floats(41.5, 51.2), st.floats(-5, 9.5))
def test_projection_round_trip(latitude, longitude):
    degrees = lambert93_to_degrees(*project_to_lambert93(latitude, longitude))
    assert degrees == pytest.approx((latitude, longitude), abs=1e-8)  # About one millimetre.


@given(st.floats(41.5, 51.2), st.floats(-5, 9.5))
def test_position_is_parsed_in_either_order_and_system(latitude, longitude):
    for pair in ((longitude, latitude), project_to_lambert93(latitude, longitude)):
        for x, y in (pair, pair[::-1]):
            assert resolve_coordinates(x, y) == pytest.approx((latitude, longitude), abs=1e-8)


def test_position_outside_france_is_rejected():
    for coordinates in ((0, 0), (120, 35), (1e7, 1e7), (-74, 40.7)):
        assert resolve_coordinates(*coordinates) is None
    assert resolve_coordinates(55.45, -20.88) == resolve_coordinates(-20.88, 55.45) == (-20.88, 55.45)


def test_town_is_extracted_from_postal_line():
    assert split_postal_line("31059 TOULOUSE CEDEX 9") == PostalLine("31059", "TOULOUSE CEDEX 9")
    assert split_postal_line("TOULOUSE") == PostalLine("", "")


def test_both_coordinates_must_be_within_the_bounds_of_france():
    assert all(is_lambert93(x, y) for x in X_RANGE for y in Y_RANGE)
    assert not is_lambert93(X_RANGE[1] + 1, Y_RANGE[0])
    assert not is_lambert93(X_RANGE[0], Y_RANGE[0] - 1)
