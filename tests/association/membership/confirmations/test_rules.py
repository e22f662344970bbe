"""Tests of the rules for accepting a proposal field by field."""

from hypothesis import given
from hypothesis import strategies as st

from association.membership.confirmations.rules import (
    build_proposed_changes,
    diff_values,
    get_changes_to_apply,
    hash_proposed_changes,
)

FIELDS = st.sampled_from(["street", "city", "phone", "email"])
VALUE = st.sampled_from(["", "a", "b", "c"])
FIELD_VALUES = st.fixed_dictionaries(dict.fromkeys(("street", "city", "phone", "email"), VALUE))


@given(FIELD_VALUES, FIELD_VALUES, FIELD_VALUES, st.sets(FIELDS))
def test_only_accepted_fields_are_written(then, wanted, now, accepted):
    proposed = build_proposed_changes(diff_values(then, wanted), now)
    writes = get_changes_to_apply(proposed, accepted)
    after = now | {name: new for name, (_, new) in writes.items()}
    for name in now:
        if name in accepted and then[name] != wanted[name]:
            assert after[name] == wanted[name]
        else:
            assert after[name] == now[name]
    for name, (old, new) in writes.items():
        assert old == now[name] != new, "the log tells what was really there"


@given(FIELD_VALUES, FIELD_VALUES, FIELD_VALUES)
def test_value_changed_since_proposal_is_a_conflict(then, wanted, now):
    for line in build_proposed_changes(diff_values(then, wanted), now):
        assert line.is_conflict == (now[line.field] not in (then[line.field], wanted[line.field]))
        assert not (line.is_conflict and line.is_done)


@given(FIELD_VALUES, FIELD_VALUES, FIELD_VALUES, FIELD_VALUES)
def test_hash_changes_only_when_a_proposed_field_changes(then, wanted, now, later):
    values = diff_values(then, wanted)
    same = all(now[name] == later[name] for name in values)
    assert (
        hash_proposed_changes(build_proposed_changes(values, now))
        == hash_proposed_changes(build_proposed_changes(values, later))
    ) == same


@given(FIELD_VALUES)
def test_diff_of_identical_values_is_empty(field_values):
    assert diff_values(field_values, dict(field_values)) == {}
