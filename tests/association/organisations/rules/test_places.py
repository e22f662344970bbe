"""Tests of the rules for postcodes, departments, coordinates and phone numbers."""

import pytest

from association.organisations.rules.places import clean_postcode, get_postcode_department, is_within_outline
from cms.core.cleaners import clean_phone

SQUARE = [[1, 43], [2, 43], [2, 44], [1, 44], [1, 43]]


@pytest.mark.parametrize(
    ("postcode", "code"),
    [
        ("09110", "09"),
        ("31059", "31"),
        ("20000", "2A"),
        ("20137", "2A"),
        ("20200", "2B"),
        ("20620", "2B"),
        ("97410", "974"),
    ],
)
def test_department_is_derived_from_postcode(postcode, code):
    assert get_postcode_department(postcode) == code


def test_postcode_leading_zero_is_restored():
    assert clean_postcode("9110") == "09110"
    for wrong in ("911", "ABCDE", "310000"):
        with pytest.raises(ValueError, match="5 chiffres"):
            clean_postcode(wrong)


@pytest.mark.parametrize(
    ("longitude", "latitude", "inside"),
    [
        (1.5, 43.5, True),
        (1.01, 43.01, True),
        (2.01, 43.5, True),
        (2.1, 43.5, False),
        (-1.5, 43.5, False),
        (4.4, 45.4, False),
    ],
)
def test_outline_contains_points_inside_or_near_its_border(longitude, latitude, inside):
    assert is_within_outline(longitude, latitude, [SQUARE]) is inside


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("561022400", "05 61 02 24 00"),
        ("05.61.02.24.00", "05 61 02 24 00"),
        ("+33 5 61 02 24 00", "05 61 02 24 00"),
        ("0033561022400", "05 61 02 24 00"),
        ("+33 (0)5 61 02 24 00", "05 61 02 24 00"),
        ("+376 871 000", "+376 871 000"),
        ("003225551212", "+32 2 555 12 12"),
        ("15", "15"),
        ("3677", "3677"),
    ],
)
def test_valid_phone_number_is_normalised(typed, expected):
    assert clean_phone(typed) == expected


@pytest.mark.parametrize(
    "typed",
    [
        "12345",
        "05 61 02 24",
        "zéro cinq",
        "+32 2 555 12 12 12 12",
        "0561022400 poste 12",
        "0561022400 / 0561022401",
    ],
)
def test_invalid_phone_number_is_rejected(typed):
    with pytest.raises(ValueError, match="10 chiffres"):
        clean_phone(typed)


TRIANGLE = [[1, 41], [5, 43], [2, 47], [1, 41]]


@pytest.mark.parametrize(
    ("longitude", "latitude", "inside"),
    [
        (3, 42.1, True),
        (3, 41.99, True),
        (3, 41.9, False),
        (3.4, 45, True),
        (3.51, 45.01, True),
        (3.6, 45, False),
        (1.6, 44, True),
        (1.49, 44, True),
        (1.4, 44, False),
        (3, 43, True),
        (0, 43, False),
        (5.01, 43, True),
        (7, 44, False),
        (-1, 40, False),
    ],
)
def test_slanted_borders_are_followed_and_any_island_counts(longitude, latitude, inside):
    island = [[8, 41], [9, 41], [9, 42], [8, 41]]

    assert is_within_outline(longitude, latitude, [island, TRIANGLE]) is inside
