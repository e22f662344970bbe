"""How two names, and two records, are compared."""

import pytest

from association.people.rules.duplicates import (
    PersonFeatures,
    compare_name_keys,
    find_similar_names,
    is_same_name,
    score_person_similarity,
)


@pytest.mark.parametrize(
    ("first", "second", "reason"),
    [
        ("durand eva", "durand eva", "same_name"),
        ("claire de lavaur", "claire lavaur", "same_name"),
        ("de", "de", "same_name"),
        ("", "", None),
        ("de", "durand", None),
        ("jean marc petit", "jeanmarc petit", "near_name"),
        ("marc leon", "carm noel", None),
        ("durand eva", "durant eva", "near_name"),
        ("durand", "durant", "near_name"),
        ("durand helena", "durant helene", "near_name"),
        ("helena vaissiere", "helene vaisziare", None),
        ("esteve lafforgue zoe", "lafforgue zoe", "near_name"),
        ("anne esteve lafforgue zoe", "lafforgue zoe", None),
        ("jean petit", "j petit", "initial_name"),
        ("jean li", "j li", None),
        ("jean petit", "m petit", "part_of_name"),
        ("jean petit", "julie petit", "part_of_name"),
        ("j li petit", "jean li petit", "initial_name"),
        ("durand eva", "durand paul", "part_of_name"),
        ("durand", "durand eva", "part_of_name"),
        ("eva li", "li paul", None),
        ("lea martin", "luc martel", None),
    ],
)
def test_names_match_despite_particles_typos_and_initials(first, second, reason):
    assert compare_name_keys(first, second) == compare_name_keys(second, first) == reason


@pytest.mark.parametrize(
    ("first", "second", "is_same"),
    [
        ("durand eva", "durant eva", True),
        ("durand", "durand eva", True),
        ("durand eva", "durand paul", False),
        ("durand eva", "paul petit", False),
    ],
)
def test_relatives_at_one_address_are_told_apart(first, second, is_same):
    assert is_same_name(first, second) is is_same_name(second, first) is is_same


def test_similar_names_of_a_list_share_a_word():
    names = ["durand eva", "durant eva", "durand paul", "durant helena", "durand helene", "li wu", "li yi"]

    assert find_similar_names(names) == [(0, 1)]


@pytest.mark.parametrize(
    ("first", "second", "reasons"),
    [
        ({"rpps": "1"}, {"rpps": "2"}, ()),
        ({"rpps": "1"}, {"rpps": "1"}, ("same_name",)),
        ({"rpps": "1", "user": 1, "emails": {"a"}, "organisations": {1}}, {}, ("same_name",)),
        ({"emails": {"a", "b"}}, {"emails": {"b"}}, ("same_name", "same_email")),
        ({"emails": {"a"}}, {"emails": {"b"}}, ("same_name",)),
        ({"organisations": {1}}, {"organisations": {1, 2}}, ("same_name", "same_organisation")),
        ({"user": 1}, {"user": 2}, ("same_name", "two_accounts")),
        ({"user": 1}, {"user": 1}, ("same_name",)),
    ],
)
def test_namesakes_are_compared_on_what_both_have(first, second, reasons):
    pair = PersonFeatures("durand eva", **first), PersonFeatures("durand eva", **second)

    assert score_person_similarity(*pair).reasons == score_person_similarity(*pair[::-1]).reasons == reasons


def test_shared_address_and_workplace_do_not_pair_different_names():
    eva, paul = (PersonFeatures(name, {"a"}, {1}) for name in ("durand eva", "martin paul"))

    assert score_person_similarity(eva, paul).score == 0
