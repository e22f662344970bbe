"""Which record replaced a merged one, and which pairs await a decision."""

import pytest
from django.utils import timezone

from association.merging.registry import get_mergeable
from association.merging.services import lookups
from association.organisations.models import Department, Organisation
from association.people.models import Person, PersonEmail
from tests.association.merging.services.helpers import store_merge, store_pair
from tests.factories import create_person

ABSORBED, EARLIER, UNDONE, OTHER = range(9_000_001, 9_000_005)


def dropped(pk, model="people.person", **entry):
    return {"action": "drop", "model": model, "pk": pk, "before": {"last_name": f"N° {pk}"}} | entry


@pytest.fixture
def survivor():
    """A person who absorbed a record that had absorbed another, among merges that do not count."""
    person = create_person()
    store_merge(ABSORBED, EARLIER, dropped(EARLIER), dropped(EARLIER, "people.consent"))
    store_merge(person.pk, ABSORBED, dropped(ABSORBED))
    store_merge(person.pk, UNDONE, dropped(UNDONE), undone_at=timezone.now())
    store_merge(person.pk, OTHER, dropped(OTHER), model=Organisation)
    return person


def test_pairs_are_listed_by_score_while_both_records_exist():
    first, second, third = (create_person().pk for _ in range(3))
    likely = store_pair(first, second)
    certain = store_pair(first, third, score=98)
    dismissed = store_pair(second, third, "dismissed")
    store_pair(0, first)
    store_pair(first, ABSORBED)
    store_pair(first, second, model=Organisation)

    assert list(lookups.get_possible_duplicates(get_mergeable(Person))) == [certain, likely]
    assert list(lookups.get_possible_duplicates(get_mergeable(Person), "dismissed")) == [dismissed]


def test_merged_record_leads_to_the_last_survivor(survivor):
    keys = [ABSORBED, str(EARLIER), UNDONE, OTHER, survivor.pk, "x"]

    assert [lookups.resolve_merged_pk(Person, key) for key in keys] == [survivor.pk] * 2 + [None] * 4


def test_merged_record_leads_nowhere_if_its_survivor_is_gone_or_merges_form_a_loop():
    create_person()
    store_merge(OTHER, UNDONE)
    store_merge(ABSORBED, EARLIER)
    store_merge(EARLIER, ABSORBED)

    assert [lookups.resolve_merged_pk(Person, key) for key in (UNDONE, ABSORBED)] == [None, None]


def test_redundant_row_leads_to_the_one_that_replaced_it():
    email = create_person(email="eva@chu.invalid").emails.get()
    model = "people.personemail"
    store_merge(
        1, 2, dropped(EARLIER, model), dropped(OTHER, into=email.pk), dropped(ABSORBED, model, into=email.pk)
    )
    store_merge(1, 3, dropped(UNDONE, model, into=email.pk), undone_at=timezone.now())

    resolved = [lookups.resolve_merged_pk(PersonEmail, key) for key in (ABSORBED, EARLIER, UNDONE, OTHER)]

    assert resolved == [email.pk, None, None, None]


def test_absorbed_records_are_those_of_the_merges_that_stand(survivor):
    store_merge(create_person().pk, OTHER)

    assert lookups.get_absorbed_pks(survivor) == [ABSORBED, EARLIER]
    assert lookups.get_absorbed_pks(Department(pk="2A")) == []
    assert sorted((pk, values["last_name"]) for pk, values in lookups.iter_absorbed_records(Person)) == [
        (survivor.pk, f"N° {ABSORBED}"),
        (survivor.pk, f"N° {EARLIER}"),
    ]


@pytest.mark.parametrize(
    ("kept", "other"),
    [
        ({"pk": 2}, {"pk": 1, "to_confirm": "identity", "user_id": 1}),
        ({"pk": 2, "user_id": 1}, {"pk": 1, "title": "dr"}),
        ({"pk": 2, "title": "dr"}, {"pk": 1}),
        ({"pk": 1}, {"pk": 2, "to_confirm": "work"}),
    ],
    ids=["verified", "has an account", "more complete", "older"],
)
def test_better_record_is_proposed_to_be_kept(kept, other):
    pair = Person(**kept), Person(**other)

    for records in (pair, pair[::-1]):
        assert lookups.order_by_completeness(get_mergeable(Person), *records) == pair


def test_texts_that_an_undo_could_restore_are_listed():
    store_merge(1, 2)
    store_merge(1, 3, {"action": "add"}, {"before": {"logo": "logos/chu.png", "parent_id": 4}})

    assert list(lookups.iter_journal_strings()) == ["logos/chu.png"]
