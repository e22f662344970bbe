"""Property tests of the rules for dated terms, checked against a day-by-day calendar."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.bodies.services.mandates import mandates
from association.groups.services.roles import roles
from association.membership.representatives.services import representatives
from association.records.terms import HOLDER, Term, TermConflict, find_term_conflict, get_superseded_terms

DAY = date(2025, 1, 1)
DAYS = [DAY + timedelta(days=number) for number in range(12)]
TERMS = st.builds(
    Term,
    person=st.integers(1, 3),
    role=st.sampled_from(["holder", "deputy"]),
    start_on=st.sampled_from(DAYS),
    end_on=st.none() | st.sampled_from(DAYS),
)


def are_unique(values):
    return len(values) == len(set(values))


#: The terms that may coexist on one day, per service.
ALLOWED = {
    "one holder, nobody twice": (
        representatives,
        lambda there: (
            are_unique([held.person for held in there]) and sum(held.role == HOLDER for held in there) <= 1
        ),
    ),
    "nobody one role twice": (roles, lambda there: are_unique([(held.person, held.role) for held in there])),
    "one holder, one deputy, nobody twice": (
        mandates,
        lambda there: (
            are_unique([held.person for held in there]) and are_unique([held.role for held in there])
        ),
    ),
}
pytestmark = pytest.mark.parametrize(("service", "allowed"), ALLOWED.values(), ids=ALLOWED)


def is_consistent(terms, allowed):
    """Return whether the terms covering each day are allowed together."""
    days = [*DAYS, DAY + timedelta(days=400)]
    return all(allowed([term for term in terms if term.covers(day)]) for day in days)


def accepted(wanted, conflict_rules):
    """Return the terms that are accepted when each is submitted in turn."""
    terms = []
    for number, term in enumerate(wanted):
        if find_term_conflict(terms, term, conflict_rules) is None:
            terms.append(replace(term, key=number))
    return terms


@given(wanted=st.lists(TERMS, max_size=10))
def test_term_is_accepted_only_if_consistent(service, allowed, wanted):
    terms = []
    for number, term in enumerate(wanted):
        conflict = find_term_conflict(terms, term, service.conflict_rules)
        has_duration = term.end_on is None or term.end_on > term.start_on
        assert (conflict is None) == (has_duration and is_consistent([*terms, term], allowed))
        if conflict is None:
            terms.append(replace(term, key=number))
        elif has_duration:
            assert conflict[1].overlaps(term)
        else:
            assert conflict[0] == TermConflict.ENDS_FIRST


@given(wanted=st.lists(TERMS, max_size=8), correction=TERMS)
def test_edited_term_is_compared_with_other_terms_only(service, allowed, wanted, correction):
    terms = accepted(wanted, service.conflict_rules)
    for term in terms:
        assert find_term_conflict(terms, term, service.conflict_rules) is None, "itself is not in its way"
        corrected = replace(correction, key=term.key)
        if find_term_conflict(terms, corrected, service.conflict_rules) is None:
            assert is_consistent([*(other for other in terms if other.key != term.key), corrected], allowed)


@given(wanted=st.lists(TERMS, max_size=8), following=TERMS)
def test_superseded_terms_end_when_the_new_term_starts(service, allowed, wanted, following):
    terms = accepted(wanted, service.conflict_rules)
    following = replace(following, end_on=None)
    superseded = get_superseded_terms(terms, following, service.conflict_rules)
    superseded_keys = {term.key for term in superseded}
    remaining = [term for term in terms if term.key not in superseded_keys] + superseded
    assert is_consistent(remaining, allowed)
    assert all(term.start_on < term.end_on == following.start_on for term in superseded)
    conflict = find_term_conflict(remaining, following, service.conflict_rules)
    if conflict is None:
        assert is_consistent([*remaining, following], allowed)
    else:
        # Only a term starting on or after that day conflicts: it is never shortened silently.
        assert conflict[1].start_on >= following.start_on


@given(held=TERMS, other=TERMS)
def test_overlap_is_symmetric(service, allowed, held, other):
    if held.end_on is None or held.end_on > held.start_on:
        days = [day for day in [*DAYS, DAY + timedelta(days=400)] if held.covers(day) and other.covers(day)]
        assert not days or held.overlaps(other)
        assert held.overlaps(other) == other.overlaps(held)
