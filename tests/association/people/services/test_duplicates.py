"""Which records are proposed as the same person."""

import pytest

from association.people.models import Person
from association.people.rules.duplicates import PersonFeatures
from association.people.services import duplicates
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person


def create(name, **fields):
    first_name, _, last_name = name.partition(" ")
    return create_person(first_name=first_name, last_name=last_name, **fields)


def test_pairs_share_a_name_or_a_similar_one_with_an_address_or_a_workplace():
    hospital = OrganisationFactory()
    namesakes = create("Éva Durand"), create("EVA DURAND")
    by_address = create("Paul Petit", email="p@chu.invalid"), create("P. Petit", email="p@chu.invalid")
    by_workplace = create("Hugo Marty"), create("Hugo Marti")
    colleague = create("Léa Marty")
    create("Hugo Martu")
    for person in (*by_workplace, colleague):
        create_affiliation(person, hospital)

    found = {(pair.first, pair.second): pair.reasons for pair in duplicates.find_duplicates()}

    assert found == {
        (namesakes[0].pk, namesakes[1].pk): ("same_name",),
        (by_address[0].pk, by_address[1].pk): ("initial_name", "same_email"),
        (by_workplace[0].pk, by_workplace[1].pk): ("near_name", "same_organisation"),
    }


@pytest.mark.parametrize(
    ("to_confirm", "has_account", "is_found"),
    [("identity", True, False), ("identity", False, True), ("", True, True)],
)
def test_two_unconfirmed_accounts_are_not_compared(to_confirm, has_account, is_found):
    create("Éva Durand", email="eva@chu.invalid", to_confirm="identity", user=UserFactory())
    user = UserFactory() if has_account else None
    create("Éva Durand", email="eva@chu.invalid", to_confirm=to_confirm, user=user)

    assert bool(list(duplicates.find_duplicates())) is is_found


def test_likeliest_records_are_suggested_first_for_a_new_person():
    hospital = OrganisationFactory()
    namesake = create("Éva Durand")
    colleague = create_affiliation(create("Éva Durant"), hospital).person
    by_address = create("É. Durand", email="eva@chu.invalid")
    create("Éva Durant")
    create("Éva Durand", source=Person.ERASED)
    name = {"first_name": "Éva", "last_name": "Durand"}

    assert duplicates.find_similar_person_ids(**name) == [namesake.pk]
    assert duplicates.find_similar_person_ids(**name, organisation=hospital) == [colleague.pk, namesake.pk]
    assert duplicates.find_similar_person_ids(**name, email="EVA@chu.invalid") == [by_address.pk, namesake.pk]


def test_namesakes_have_the_same_or_nearly_the_same_name():
    eva, same, near, _, _ = map(
        create, ["Éva Durand", "Eva DURAND", "Éva Durant", "Paul Durand", "Luc Duras"]
    )
    li, other_li = create("Li Wu"), create("Wu Li")

    assert duplicates.get_namesake_ids(eva) == [same.pk, near.pk]
    assert duplicates.get_namesake_ids(li) == [other_li.pk]


def test_large_workplace_is_compared_by_initials(monkeypatch):
    monkeypatch.setattr(duplicates, "MAX_ORGANISATION_BLOCK_SIZE", 2)
    names = ["eva martin", "eve martin", "martin paul", "luc roy", "roy zoe", "bo ana", "bo yves"]
    features = {pk: PersonFeatures(name, organisations=frozenset({1})) for pk, name in enumerate(names)}

    assert set(duplicates.iter_candidate_pairs(features)) == {(0, 1), (3, 4)}


def test_record_is_found_by_the_start_of_one_word_or_else_by_its_address():
    by_word = create("Hélène Furand")
    by_address = create("Mélène Furand", email="helene@chu.invalid")
    create("Mélène Burand")
    helene = create("Hélène Durand")
    name = {"first_name": "Hélène", "last_name": "Durand"}

    assert duplicates.get_namesake_ids(helene) == [by_word.pk]
    assert duplicates.find_similar_person_ids(**name, email="helene@chu.invalid") == [
        by_address.pk,
        helene.pk,
    ]
