"""Tests of the description of what changed in a meeting."""

from dataclasses import astuple

from hypothesis import given
from hypothesis import strategies as st

from association.meetings.changes import Logistics, describe_changes

VALUES = st.sampled_from(["", "a", "b"])
LOGISTICS = st.builds(Logistics, VALUES, VALUES, VALUES)


@given(before=LOGISTICS, after=LOGISTICS)
def test_only_details_that_differ_are_described(before, after):
    pairs = zip(astuple(before), astuple(after), strict=True)
    described = [(change.before, change.after) for change in describe_changes(before, after)]
    assert described == [(old, new) for old, new in pairs if old != new]
