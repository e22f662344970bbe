"""What two organisations have in common, and what proves that they are two."""

import pytest

from association.organisations.rules import duplicates
from association.organisations.rules.duplicates import (
    MAX_LATITUDE_GAP,
    MAX_LONGITUDE_GAP,
    OrganisationFeatures,
    get_significant_words,
)

SIRET = "26310001200015"
SAME_SIREN = "26310001200023"
STREET = {"street": "1 rue haute", "postcode": "31000"}


def describe(name="clinique pasteur", kind="", key=1, **fields):
    return OrganisationFeatures(kind, frozenset({get_significant_words(name)}), key=key, **fields)


def compare(function, first, second):
    """Return the result, which must not depend on the order of the two."""
    pair = describe(**first), describe(**{"key": 2} | second)
    assert function(*pair) == function(*reversed(pair))
    return function(*pair)


@pytest.mark.parametrize(
    ("first", "second", "reasons"),
    [
        ({}, {}, set()),
        ({"siret": SIRET}, {"siret": SIRET}, {"same_siren"}),
        ({"siret": SIRET}, {}, set()),
        (STREET, STREET, {"same_address"}),
        (STREET, STREET | {"postcode": "81000"}, set()),
        ({"phone": "1", "email": "a"}, {"phone": "1", "email": "b"}, {"same_phone"}),
        ({"phone": "1", "email": "a"}, {"phone": "2", "email": "a"}, {"same_email"}),
        ({"kind": "site"}, {"kind": "legal_entity"}, {"kinds_differ"}),
        ({"kind": "site"}, {"kind": "site"}, set()),
        ({"kind": "site"}, {}, set()),
        ({"town": "albi"}, {"town": "albi"}, {"same_town"}),
        ({"town": "albi"}, {"town": "foix"}, {"other_town"}),
        ({"town": "albi", "department": "81"}, {}, set()),
        ({"department": "81"}, {"department": "81"}, {"same_department"}),
        ({"department": "81"}, {"department": "09"}, {"elsewhere"}),
        ({"position": (43, 1)}, {"position": (43.001, 1.001)}, {"same_position"}),
        ({"position": (0, 0)}, {"position": (MAX_LATITUDE_GAP, MAX_LONGITUDE_GAP)}, {"same_position"}),
        ({"position": (43, 1)}, {"position": (43.01, 1)}, set()),
        ({"position": (43, 1)}, {"position": (43, 1.01)}, set()),
        ({"position": (43, 1)}, {}, set()),
    ],
)
def test_namesakes_are_compared_on_what_both_have(first, second, reasons):
    assert set(compare(duplicates.score_organisation_pair, first, second).reasons) == {"same_name", *reasons}


@pytest.mark.parametrize(
    ("first", "second", "are_distinct"),
    [
        ({"finess": "1"}, {"finess": "2"}, True),
        ({"finess": "1"}, {"finess": "1"}, False),
        ({"finess": "1"}, {"rna": "W1"}, False),
        ({"siret": SIRET}, {"siret": "77568873201234"}, True),
        ({"siret": SIRET, "kind": "site"}, {"siret": SAME_SIREN, "kind": "site"}, True),
        ({"siret": SIRET, "kind": "legal_entity"}, {"siret": SAME_SIREN, "kind": "legal_entity"}, False),
        ({"siret": SIRET, "kind": "site"}, {"siret": SIRET, "kind": "site"}, False),
        ({}, {"parent": 1}, True),
        ({"parent": 3}, {"parent": 3}, False),
    ],
)
def test_numbers_and_parents_prove_that_two_are_distinct(first, second, are_distinct):
    assert compare(duplicates.are_known_distinct, first, second) is are_distinct
    assert (compare(duplicates.score_organisation_pair, first, second).score == 0) is are_distinct


@pytest.mark.parametrize(
    ("first", "second", "can_be_same"),
    [
        ({"kind": "site"}, {"kind": "site"}, True),
        ({"kind": "site"}, {}, True),
        ({"kind": "site"}, {"kind": "legal_entity"}, False),
        ({"finess": "1"}, {"finess": "2"}, False),
        ({"department": "81"}, {"department": "09"}, False),
    ],
)
def test_namesakes_can_be_one_unless_kind_number_or_department_differ(first, second, can_be_same):
    assert compare(duplicates.can_be_same_organisation, first, second) is can_be_same


@pytest.mark.parametrize(
    ("first", "second", "reason"),
    [
        ("ch de st loup", "centre hospitalier saint loup", "same_name"),
        ("clinique pasteur", "institut pasteur albi", "near_name"),
        ("clinique louis pasteur", "clinique louis pasteure", "near_name"),
        ("clinique jean pasteur", "clinique marc pasteure", None),
        ("clinique pasteur", "clinique louis pasteur", None),
        ("clinique albi", "hopital albi", None),
    ],
)
def test_names_are_compared_without_generic_words_or_the_town(first, second, reason):
    town = {"town": "albi"}

    assert compare(duplicates.compare_names, town | {"name": first}, town | {"name": second}) == reason


def test_town_loses_its_numbers_linking_words_and_cedex():
    assert duplicates.expand_town_name("st jean de luz 2 cedex 9") == "saint jean luz"


def test_name_is_looked_up_without_its_town_only_if_it_is_distinctive():
    def get_keys(name):
        keys = duplicates.get_exact_name_keys(describe(name, town="albi"))
        return {(town, " ".join(sorted(words))) for town, words in keys}

    assert get_keys("clinique") == get_keys("clinique albi") == {("albi", "clinique"), ("", "albi clinique")}
    assert get_keys("pasteur") == {("albi", "pasteur"), ("", "albi pasteur"), ("", "pasteur")}
    assert duplicates.get_namesake_key(describe("clinique", town="albi")) == "albi clinique"


def test_namesake_key_is_the_first_of_the_names():
    names = frozenset({frozenset({"pasteur"}), frozenset({"ambroise"})})

    assert duplicates.get_namesake_key(OrganisationFeatures("site", names)) == "ambroise"
