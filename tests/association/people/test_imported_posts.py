"""Tests that imported rows never duplicate a recorded post."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from association.people.models import Person
from association.people.rules.imported_affiliations import AffiliationData, compare_affiliation
from cms.backoffice.roles import Role
from cms.core.french import UNKNOWN_DATE
from cms.imports.formats import get_format
from cms.imports.undo import undo
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, run_import, stage_rows

DAY = date(2024, 1, 1)
days = st.integers(0, 40).map(lambda number: DAY + timedelta(days=number))


@st.composite
def posts(draw, key=None):
    start = draw(st.just(UNKNOWN_DATE) | days)
    lengths = st.integers(1, 70).map(timedelta)
    end = draw(st.none() | lengths.map(lambda length: max(start, DAY) + length))
    services = st.sampled_from(["", "Oncologie", "Chirurgie"])
    return AffiliationData(
        draw(st.integers(1, 2)), draw(st.sampled_from(["", "Chef"])), start, end, draw(services), "", key
    )


@st.composite
def histories(draw):
    """Generate non-overlapping posts, keeping those that `compare_affiliation` treats as new."""
    accepted = []
    for key, post in enumerate(draw(st.lists(posts(), max_size=6)), 1):
        if compare_affiliation(accepted, post).to_create:
            accepted.append(AffiliationData(**vars(post) | {"key": key}))
    return accepted


def is_held_on(post, on):
    return post.start_on <= on and (post.end_on is None or on < post.end_on)


@given(histories(), posts())
def test_no_post_is_ever_held_twice_on_one_day(recorded, claimed):
    outcome = compare_affiliation(recorded, claimed)
    after = [*recorded, outcome.to_create] if outcome.to_create else recorded
    for number in range(75):
        on = DAY + timedelta(days=number)
        names = [(post.organisation, post.function) for post in after if is_held_on(post, on)]
        assert len(names) == len(set(names))


@given(histories())
def test_existing_post_is_matched_and_unchanged(recorded):
    for post in recorded:
        outcome = compare_affiliation(recorded, AffiliationData(**vars(post) | {"key": None}))
        assert outcome.target == post
        assert not (outcome.changes or outcome.to_create or outcome.reasons)


@given(histories(), posts())
def test_only_empty_fields_are_filled(recorded, claimed):
    outcome = compare_affiliation(recorded, claimed)
    assert all(old in ("", None, UNKNOWN_DATE) and new for old, new in outcome.changes.values())
    assert not (outcome.to_create and outcome.reasons)


@given(histories(), posts(), days)
def test_later_row_fills_unknown_start_date(recorded, claimed, since):
    undated = replace(claimed, organisation=3, start_on=None)
    created = compare_affiliation(recorded, undated).to_create
    assert created.start_on == UNKNOWN_DATE
    assume(created.end_on is None or since < created.end_on)
    outcome = compare_affiliation([*recorded, replace(created, key=99)], replace(undated, start_on=since))
    assert (outcome.target.key, outcome.changes) == (99, {"start_on": [UNKNOWN_DATE, since]})


@pytest.mark.django_db
def test_start_date_may_be_unknown_and_imported_later(staff_client):
    post = {"Organisation : référence": factories.OrganisationFactory().reference, "Fonction": "Infirmière"}
    undated = {"Nom": "Durand", "Prénom": "Éva"} | post
    batch = run_import("people", undated)
    assert "depuis une date inconnue" in str(get_format("people").describe_rows(batch.rows.all()))
    person = Person.objects.get()
    assert person.affiliations.active(date(2010, 1, 1)).exists()
    detail_page = staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get(person.get_backoffice_url())
    assert "date inconnue" in get_html(detail_page)
    assert count_states(stage_rows("people", undated)) == {"unchanged": 1}
    batch = run_import("people", undated | {"Depuis le": "01/09/2020"})
    assert person.affiliations.get().start_on == date(2020, 9, 1)
    undo(batch=batch, user=None)
    assert person.affiliations.get().start_on == UNKNOWN_DATE
