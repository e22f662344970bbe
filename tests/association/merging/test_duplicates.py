"""Tests of the similarity rules that detect duplicate people and organisations."""

from dataclasses import replace
from functools import cache
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.merging.rules import Similarity, group_overlapping_periods
from association.organisations.rules import duplicates as organisations
from association.organisations.services.duplicates import build_features_from_input
from association.people.rules import duplicates as people
from association.people.rules.names import make_person_name_key
from association.records.names import normalize_for_search
from cms.core.words import get_edit_distance

FIRST = ["Éva", "Jean-Marc", "Anaïs", "J.", "Thị Mai", "Zoé", "Marie-Noëlle"]
LAST = ["Durand", "De Lavaur", "Lafforgue-Estève", "Le Goff", "D’Almeida", "Martin"]
texts = st.text(st.characters(codec="utf-8", categories=("L", "Zs")), max_size=20)
names = st.tuples(st.sampled_from(LAST) | texts, st.sampled_from(FIRST) | texts)
some = st.frozensets(st.sampled_from("abc"), max_size=2)


@st.composite
def signs(draw):
    return people.PersonFeatures(
        make_person_name_key(*draw(names)),
        draw(some),
        frozenset(draw(st.frozensets(st.integers(1, 3), max_size=2))),
        draw(st.none() | st.sampled_from(["10001234567", "10001234568"])),
        draw(st.none() | st.integers(1, 2)),
    )


def score(first, second, **more):
    first_features = people.PersonFeatures(make_person_name_key(*first), **more)
    return people.score_person_similarity(
        first_features, replace(first_features, name_key=make_person_name_key(*second))
    ).score


@given(signs(), signs())
def test_person_similarity_is_symmetric(first, second):
    assert people.score_person_similarity(first, second) == people.score_person_similarity(second, first)
    assert 0 <= people.score_person_similarity(first, second).score <= 100


@given(st.sampled_from(LAST), st.sampled_from(FIRST))
def test_name_score_ignores_accents_case_and_order(last, first):
    plain = normalize_for_search(last).upper(), normalize_for_search(first).title()
    assert score((last, first), plain) == score((last, first), plain[::-1]) == 60


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (("Durand", "Éva"), ("Durant", "Éva")),
        (("Petit", "Jean-Marc"), ("Petit", "Jeanmarc")),
        (("De Lavaur", "Claire"), ("Lavaur", "Claire")),
        (("Petit", "Jean"), ("Petit", "J.")),
        (("Lafforgue-Estève", "Zoé"), ("Lafforgue", "Zoé")),
        (("Vaissière", "Hélène"), ("Vaisseire", "Helene")),
    ],
)
def test_typo_matches_within_same_organisation(first, second):
    assert score(first, second, organisations=frozenset({1})) >= people.MIN_DUPLICATE_SCORE


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (("Durand", "Éva"), ("Durand", "Paul")),
        (("Martin", "Léa"), ("Martel", "Luc")),
        (("Le Goff", "Anne"), ("Le Gall", "Anne")),
    ],
)
def test_colleagues_are_not_duplicates(first, second):
    assert score(first, second, organisations=frozenset({1})) < people.MIN_DUPLICATE_SCORE


def test_two_accounts_lower_the_score_without_excluding():
    features = people.PersonFeatures("durand eva", frozenset("a"), user=1)
    lower = people.score_person_similarity(features, replace(features, user=2))
    assert (
        people.MIN_DUPLICATE_SCORE
        <= lower.score
        < people.score_person_similarity(features, replace(features, user=None)).score
    )
    assert lower.reasons[-1] == "two_accounts"


def organisation(name, town="toulouse", **more):
    fields = {"kind": "legal_entity", "department": "31", "town": town} | more
    return organisations.OrganisationFeatures(
        names=frozenset({organisations.get_significant_words(normalize_for_search(name))}), **fields
    )


@st.composite
def places(draw):
    words = st.sampled_from("CHU CENTRE HOSPITALIER CLINIQUE PASTEUR PASTEURE MIDI DE TOULOUSE".split())  # noqa: SIM905
    return organisation(
        " ".join(draw(st.lists(words, min_size=1, max_size=4))),
        draw(st.sampled_from(["toulouse", "albi", ""])),
        kind=draw(st.sampled_from(["legal_entity", "site"])),
        phone=draw(st.sampled_from(["", "0536490001"])),
        siret=draw(st.sampled_from([None, "26310001200015", "26310001200023", "77568873201234"])),
        finess=draw(st.sampled_from([None, "310000001", "310000002"])),
    )


@given(places(), places())
def test_organisation_similarity_is_symmetric(first, second):
    assert organisations.score_organisation_pair(first, second) == organisations.score_organisation_pair(
        second, first
    )


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("CHU DE TOULOUSE", "Centre hospitalier universitaire de Toulouse"),
        ("CH Saint-Gaudens", "Ctre hospitalier St Gaudens"),
        ("Clinique Pasteur", "CLINIQUE PASTEURE"),
        ("Ligue contre le cancer", "LIGUE CONTRE CANCER"),
    ],
)
def test_organisation_spelling_variants_match(first, second):
    assert (
        organisations.score_organisation_pair(organisation(first), organisation(second)).score
        >= organisations.MIN_DUPLICATE_SCORE
    )


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("CHU DE TOULOUSE", "Clinique de Toulouse"),
        ("Clinique Pasteur", "Clinique Rive Gauche"),
    ],
)
def test_different_organisations_in_same_town_are_not_duplicates(first, second):
    assert (
        organisations.score_organisation_pair(organisation(first), organisation(second)).score
        < organisations.MIN_DUPLICATE_SCORE
    )


def test_same_name_elsewhere_is_not_a_duplicate():
    in_toulouse = organisation("Clinique Saint-Jean")
    in_albi = organisation("Clinique Saint-Jean", "albi", department="81")
    assert (
        organisations.score_organisation_pair(in_toulouse, in_albi).score < organisations.MIN_DUPLICATE_SCORE
    )


def test_site_and_its_legal_entity_are_not_duplicates():
    entity = organisation("CHU Toulouse", key=1)
    site = organisation("CHU Toulouse", key=2, parent=1, kind="site")
    assert organisations.score_organisation_pair(entity, site) == Similarity(0, ())


def test_different_register_numbers_are_not_duplicates():
    first = organisation("CHU", finess="310000001")
    second = organisation("CHU", finess="310000002")
    assert organisations.score_organisation_pair(first, second) == Similarity(0, ())


def test_shared_siren_is_reported_as_match_reason():
    first = organisation("Alpha", siret="26310001200015")
    second = organisation("Bêta", siret="26310001200023")
    assert organisations.score_organisation_pair(first, second).reasons[0] == "same_siren"


@given(st.text("abcd", max_size=8), st.text("abcd", max_size=8))
def test_edit_distance_is_symmetric_and_zero_only_for_equal_words(first, second):
    assert get_edit_distance(first, second, 3) == get_edit_distance(second, first, 3)
    assert (get_edit_distance(first, second, 3) == 0) == (first == second)


@cache
def reference_edit_distance(first, second):
    """Compute the edit distance from its recursive definition."""
    if not (first and second):
        return len(first + second)
    costs = [reference_edit_distance(first[:-1], second) + 1, reference_edit_distance(first, second[:-1]) + 1]
    costs.append(reference_edit_distance(first[:-1], second[:-1]) + (first[-1] != second[-1]))
    if len(first) > 1 and first[-2:] == second[:-3:-1]:
        costs.append(reference_edit_distance(first[:-2], second[:-2]) + 1)
    return min(costs)


def test_edit_distance_matches_definition_for_short_words():
    words = ["".join(characters) for length in range(5) for characters in product("abc", repeat=length)]
    assert all(
        get_edit_distance(*pair, 2) == min(reference_edit_distance(*pair), 3)
        for pair in product(words, repeat=2)
    )


@given(st.lists(st.tuples(st.dates(), st.dates()).filter(lambda p: p[0] < p[1]), max_size=6))
def test_periods_of_two_groups_do_not_overlap(periods):
    groups = group_overlapping_periods(periods)
    assert sorted(position for group in groups for position in group) == list(range(len(periods)))
    spans = [
        (min(periods[index][0] for index in group), max(periods[index][1] for index in group))
        for group in groups
    ]
    assert all(earlier[1] <= later[0] for earlier, later in zip(spans, spans[1:], strict=False))


TOWNS = ["Auxerre", "Saint-Gaudens", "L’Isle-Jourdain", "Aix-les-Bains"]
WAYS = [
    "CH {}",
    "C.H. {}",
    "C. H. de {}",
    "C H {}",
    "CH d’{}",
    "Centre Hospitalier d'{}",
    "CTRE HOSPITALIER {}",
]


@given(st.sampled_from(TOWNS), *[st.sampled_from(WAYS)] * 2, *[st.booleans()] * 2, *[st.booleans()] * 2)
def test_hospital_name_variants_match(town, first, second, here, there, loud, quiet):
    """Variants match with or without a separate town value, and in upper or mixed case."""
    first = first.format(town)
    second = second.format(town)
    first_features = build_features_from_input(
        name=first.upper() if loud else first, city=town if here else ""
    )
    second_features = build_features_from_input(
        name=second.upper() if quiet else second, city=town if there else ""
    )
    assert organisations.get_namesake_key(first_features) == organisations.get_namesake_key(second_features)
    assert organisations.can_be_same_organisation(first_features, second_features)
    assert (
        organisations.score_organisation_pair(first_features, second_features).score
        >= organisations.MIN_DUPLICATE_SCORE
    )
