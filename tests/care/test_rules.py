"""The pure rules of the directories: confirmations, towns and distances."""

from datetime import date, timedelta

import pytest

from association.organisations.towns import parse_town_query
from care.entries import rules
from care.facilities.rules import distance_km


def test_confirmation_is_due_again_on_its_anniversary():
    confirmed = date(2026, 11, 20)
    a_year_later = date(2027, 11, 20)
    assert rules.have_months_elapsed(confirmed, rules.DOUBTFUL_AFTER_MONTHS, a_year_later)
    assert not rules.have_months_elapsed(
        confirmed, rules.DOUBTFUL_AFTER_MONTHS, a_year_later - timedelta(days=1)
    )


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("rodez", "Rodez"),
        ("ST GAUDENS", "Saint-Gaudens"),
        ("15000 Aurillac", "Aurillac"),
        ("Bagnères-de-Bigorre (65200)", "Bagnères-de-Bigorre"),
        ("12400", "Saint-Affrique"),
        ("12400 Vabres", "Vabres-l’Abbaye"),
        ("31059 Cedex 9", "Toulouse"),
        ("34295", None),
        ("Arles", "Arles"),
        ("agen", "Agen"),
        ("Tarascon", "Tarascon"),
        ("Avignon", "Avignon"),
        ("Pau", "Pau"),
        ("Onet", None),
        ("Aix", None),
        ("Valence", None),
        ("", None),
        ("Nulle-part", None),
        ("99999", None),
    ],
)
def test_town_lookup_accepts_visitor_spellings(typed, name):
    town = parse_town_query(typed, ["12", "31"])
    assert (town and town.name) == name


def test_straight_line_distance_from_postcode_to_town():
    rodez = parse_town_query("12000", [])
    assert distance_km((rodez.latitude, rodez.longitude), (43.6045, 1.444)) == pytest.approx(124, abs=4)
