"""Tests of the comparison of the members on two dates."""

from association.membership.rules.member_counts import MemberComparison, MemberCount, MemberSnapshot

STAYED = MemberSnapshot(1, "Albi", "Public", "81")
ARRIVED = MemberSnapshot(2, "Brive", "Public", None)
LEFT = [MemberSnapshot(3, "Castres", "Privé", "81"), MemberSnapshot(4, "Dax", "Privé", "81")]
COMPARISON = MemberComparison(now=[STAYED, ARRIVED], before=[*LEFT, STAYED])


def test_members_are_counted_by_college_and_by_department_on_both_dates():
    assert (COMPARISON.count(), COMPARISON.count().change) == (MemberCount(2, 3), "−1")
    assert COMPARISON.count("Public") == MemberCount(2, 1)
    assert COMPARISON.count(department=None) == MemberCount(1, 0)


def test_arrivals_and_departures_leave_out_those_who_stayed():
    assert (COMPARISON.get_arrivals(), COMPARISON.get_departures()) == ([ARRIVED], LEFT)
