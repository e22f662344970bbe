"""The needs of patients, areas and territories, and the geographic coverage of care."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import SupportiveCare
from association.organisations.towns import find_town
from care.care_services.areas import (
    clean_area,
    clean_territories,
    get_area_departments,
    get_main_town_names,
    get_parts_covering,
)
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.care_services.needs import NEEDS_BY_CODE
from care.coverage.rules import count_unreached, find_towns_within
from care.facilities.rules import distance_km
from care.models import CareService


def test_needs_and_kinds_have_valid_references(db):
    care_types = set(SupportiveCare.objects.values_list("code", flat=True))
    assert {code for need in NEEDS_BY_CODE.values() for code in need.care_types} == care_types
    assert {code for need in NEEDS_BY_CODE.values() for code in need.kinds} <= set(SERVICE_KINDS_BY_CODE)
    field_names = {name for kind in SERVICE_KINDS_BY_CODE.values() for name in (*kind.fields, *kind.required)}
    assert field_names <= {*CareService.SUPPLY_FIELDS, *CareService.PRACTICAL_FIELDS}


def test_service_area_is_normalised_and_gives_its_departments():
    area = clean_area("48 ; 12100,\nmeyrueis 48150, 2a, 48")
    assert area == clean_area(area) == "48, 12100, Meyrueis (48150), 2A"
    assert get_area_departments(area) == {"48", "12", "2A"}


def test_area_is_searched_by_its_main_towns():
    assert set(get_main_town_names("48, 12100")) == {"Mende", "Millau"}


def test_named_town_is_covered_under_all_its_postcodes():
    parts = get_parts_covering(find_town("31400", "Toulouse"))
    assert {"31", "31400", "Toulouse (31000)"} <= parts
    assert "31000" not in parts


@pytest.mark.parametrize("typed", ["Mende", "99", "00000", "Nulle-Part 48000"])
def test_invalid_place_is_rejected(typed):
    with pytest.raises(ValueError, match="n’est pas reconnu"):
        clean_area(typed)


def test_coverage_counts_population_beyond_60_km():
    towns = [(44 + km / 111.1951, 3) for km in (20, 59, 60, 75)]
    populations = dict(enumerate((1000, 2000, 3000, 4000)))
    assert count_unreached(populations, find_towns_within(towns, (44, 3), 60)) == 4000


def test_towns_within_reach_are_found_among_those_further_west_and_east():
    towns = [(44, 3 + km / 80) for km in (-200, -61, -59, 0, 59, 61, 200)]  # A degree is 80 km there.
    assert find_towns_within(towns, (44, 3), 60) == {2, 3, 4}


@given(st.floats(41, 51), st.floats(-1, 1), st.floats(-1, 1))
def test_planar_distance_matches_spherical_distance(north, up, across):
    place = (north, 3)
    town = (north + up, 3 + across)
    distance = distance_km(place, town)
    assert bool(find_towns_within([town], place, 60)) == (distance <= 60) or abs(distance - 60) < 0.3


def test_territories_are_normalised():
    text = clean_territories(" Nord  Est:48; meyrueis 48150\r\n\r\nSud : 12100")
    assert text == clean_territories(text) == "Nord Est : 48, Meyrueis (48150)\nSud : 12100"


@pytest.mark.parametrize("typed", ["Nord", ": 48", "Nord : 48\nNord : 12"])
def test_territory_needs_its_own_name_and_an_area(typed):
    with pytest.raises(ValueError, match="une seule ligne"):
        clean_territories(typed)
