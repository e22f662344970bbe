"""Tests of merging two lists of representatives: one holder per day and no duplicate person."""

from datetime import date, timedelta

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from association.membership.representatives.rules import MergedTerm, resolve_term_conflicts
from association.records.terms import DEPUTY, HOLDER

DAY = date(2024, 1, 1)
DAYS = [DAY + timedelta(days=n) for n in range(30)]


@st.composite
def lists(draw):
    """Draw the mandates of two organisations, each with one holder per day and no duplicate person."""
    rows = []
    for is_kept in (True, False):
        for key in range(draw(st.integers(0, 5))):
            start = draw(st.integers(0, 20))
            length = draw(st.none() | st.integers(1, 12))
            end = DAY + timedelta(days=start + length) if length else None
            term = MergedTerm(
                draw(st.sampled_from("ABC")),
                draw(st.sampled_from([HOLDER, DEPUTY])),
                DAY + timedelta(days=start),
                end,
                (is_kept, key),
                is_kept=is_kept,
            )
            others = [other for other in rows if other.is_kept == is_kept and other.overlaps(term)]
            if not any(other.person == term.person or other.role == term.role == HOLDER for other in others):
                rows.append(term)
    return rows


def mandate(key, start, end, *, is_kept, role=HOLDER, person="A"):
    days = [DAY + timedelta(days=n) if n is not None else None for n in (start, end)]
    return MergedTerm(person, role, *days, key, is_kept=is_kept)


def active_mandates(mandates, day, **wanted):
    return [
        term
        for term in mandates
        if term.covers(day) and all(getattr(term, name) == value for name, value in wanted.items())
    ]


# Ended mandates count too: a deputy from the 10th to the 22nd who was holder from the 19th.
@example(
    [
        mandate("holder", 19, 25, is_kept=False),
        mandate("deputy", 10, 22, is_kept=True, role=DEPUTY),
    ]
)
@given(lists())
def test_merge_leaves_no_duplicate_and_one_holder_per_day(mandates):
    resolved = resolve_term_conflicts(mandates)
    for day in DAYS:
        people = [term.person for term in active_mandates(resolved, day)]
        assert len(people) == len(set(people))
        assert len(active_mandates(resolved, day, role=HOLDER)) <= 1


@given(lists())
def test_merge_keeps_every_representative_and_the_kept_holder(mandates):
    resolved = resolve_term_conflicts(mandates)
    for day in DAYS:
        before = active_mandates(mandates, day)
        after = active_mandates(resolved, day)
        assert {term.person for term in before} == {term.person for term in after}
        holders = {term.person for term in active_mandates(mandates, day, role=HOLDER)}
        surviving_holders = {
            term.person for term in active_mandates(mandates, day, role=HOLDER, is_kept=True)
        }
        assert {term.person for term in active_mandates(resolved, day, role=HOLDER)} == (
            surviving_holders or holders
        )


def test_duplicate_mandates_merge_into_one_covering_both_periods():
    duplicates = [mandate("kept", 5, 10, is_kept=True), mandate("other", 0, None, is_kept=False)]
    assert resolve_term_conflicts(duplicates) == [mandate("kept", 0, None, is_kept=True)]


@pytest.mark.parametrize(("start", "end", "joined"), [(0, 7, (0, 10)), (7, 15, (5, 15))])
def test_term_that_overlaps_and_extends_a_kept_one_is_joined_to_it(start, end, joined):
    terms = [mandate("kept", 5, 10, is_kept=True), mandate("other", start, end, is_kept=False)]
    assert resolve_term_conflicts(terms) == [mandate("kept", *joined, is_kept=True)]


def test_open_term_stays_open_when_it_is_extended():
    terms = [mandate("kept", 5, None, is_kept=True), mandate("other", 0, 7, is_kept=False)]
    assert resolve_term_conflicts(terms) == [mandate("kept", 0, None, is_kept=True)]


def test_terms_that_only_follow_each_other_stay_apart():
    terms = [mandate("kept", 5, 10, is_kept=True), mandate("other", 10, 15, is_kept=False)]
    assert resolve_term_conflicts(terms) == terms


def test_other_holder_is_a_deputy_on_the_days_of_the_kept_one():
    kept = mandate("kept", 5, 10, is_kept=True)
    assert resolve_term_conflicts([mandate("other", 0, 7, is_kept=False, person="B"), kept]) == [
        kept,
        mandate("other", 0, 5, is_kept=False, person="B"),
        mandate("other", 5, 7, is_kept=False, person="B", role=DEPUTY),
    ]


def test_piece_is_not_joined_across_the_days_on_which_its_person_is_the_holder():
    deputy = mandate("deputy", 0, 5, is_kept=True, role=DEPUTY)
    holder = mandate("holder", 5, 10, is_kept=True)
    other = mandate("other", 0, 15, is_kept=False, role=DEPUTY)
    rest = mandate("other", 10, 15, is_kept=False, role=DEPUTY)
    assert resolve_term_conflicts([deputy, holder, other]) == [holder, deputy, rest]
