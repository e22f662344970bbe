"""Which organisations are proposed as duplicates."""

from association.organisations.services.duplicates import (
    build_features_from_input,
    find_duplicate_organisations,
    get_candidate_pairs,
)
from tests.factories import OrganisationFactory


def create(name, **fields):
    return OrganisationFactory(name=name, display_name=name, **fields).pk


def test_similar_names_are_paired_only_with_enough_in_common():
    position = {"latitude": 43, "longitude": 1}
    typo = create("Clinique Pasteur"), create("Clinique Pasteure")
    same_place = (
        create("Ligue", city="", postcode="", **position),
        create("Ligue", city="", postcode="", **position),
    )
    by_siren = (
        create("Alpha", city="", postcode="", siret="26310001200015"),
        create("Oméga", city="", postcode="", siret="26310001200023"),
    )
    create("Clinique Pasteur", city="Albi", postcode="81000")

    found = {(pair.first, pair.second): pair.reasons for pair in find_duplicate_organisations()}

    assert found == {
        typo: ("near_name", "same_town"),
        same_place: ("same_name", "same_position"),
        by_siren: ("same_siren",),
    }


def test_short_name_counts_only_if_it_has_several_words_and_the_department_comes_first():
    with_words = build_features_from_input(
        name="Alpha", short_name="CH Albi", postcode="81000", department="31"
    )
    acronym = build_features_from_input(name="Alpha", short_name="CHA", postcode="81000")

    assert with_words.names == {frozenset({"alpha"}), frozenset({"centre", "hospitalier", "albi"})}
    assert acronym.names == {frozenset({"alpha"})}
    assert (with_words.department, acronym.department) == ("31", "81")


def test_names_are_compared_if_a_long_word_starts_or_ends_alike():
    names = ["Pasteur", "Fasteur", "Parc", "Pars", "Arc"]
    features = {pk: build_features_from_input(name=name) for pk, name in enumerate(names)}

    assert get_candidate_pairs(features) == {(0, 1), (2, 3)}
