"""The counts that a row gives, and the warnings about its doubtful values."""

import pytest

from observatory.uploads.rules.counts import ZERO_COUNTS, Counts, build_counts, sum_counts


def test_unknown_is_not_zero_and_contradictions_are_reported():
    assert sum_counts([Counts(1, 5, 2), Counts(1, 4)])[:3] == (2, 9, None)
    assert build_counts({"meetings": 2, "cases": 9, "mean_physicians": 6.5}, False).counts.physicians == 13
    for values, warning in [
        ({"cases": 5, "first_presentations": 6}, "dépasse"),
        ({"cases": 5, "recorded": 3, "discussed": 4}, "diffère du total"),
        ({"cases": 5, "held": 0}, "non tenue"),
        ({"cases": 5, "quorum": 1, "physicians": 2}, "quorum"),
        ({"cases": 151}, "plus de 150"),
        ({"cases": None, "held": 1}, "inconnu"),
    ]:
        assert warning in build_counts(values, True).warnings[0]


@pytest.mark.parametrize(
    ("values", "counts"),
    [
        ({"cases": 0}, ZERO_COUNTS),
        ({"cases": 1}, Counts(1, 1)),
        ({"cases": 150, "physicians": 60}, Counts(1, 150, physicians=60)),
        ({"cases": 5, "recorded": 2, "discussed": 3}, Counts(1, 5, recorded=2, discussed=3)),
        ({"cases": 5, "recorded": 5}, Counts(1, 5, recorded=5)),
        ({"cases": 5, "discussed": 2}, Counts(1, 5, discussed=2)),
        ({"cases": 5, "quorum": 1, "physicians": 3}, Counts(1, 5, physicians=3, quorums=1)),
        ({"cases": 5, "quorum": 0, "physicians": 2}, Counts(1, 5, physicians=2, quorums=0)),
        ({"cases": 5, "physicians": 4, "mean_physicians": 9}, Counts(1, 5, physicians=4)),
    ],
    ids=str,
)
def test_plausible_meeting_is_counted_without_a_warning(values, counts):
    checked = build_counts(values, is_meeting=True)
    assert (checked.counts, checked.warnings) == (counts, [])


@pytest.mark.parametrize(
    ("values", "counts"),
    [
        ({"cases": 5, "first_presentations": 6, "new_patients": 5}, Counts(1, 5, None, 5)),
        ({"cases": 5, "recorded": 3, "discussed": 4}, Counts(1, 5)),
        ({"cases": 5, "physicians": 61}, Counts(1, 5, physicians=61)),
        ({"recorded": 3, "discussed": 4}, Counts(recorded=3, discussed=4)),
    ],
    ids=str,
)
def test_doubtful_meeting_gets_one_warning_and_keeps_what_holds(values, counts):
    checked = build_counts(values, is_meeting=True)
    assert (checked.counts, len(checked.warnings)) == (counts, 1)


def test_total_of_a_period_has_neither_a_quorum_nor_an_assumed_meeting():
    checked = build_counts({"cases": 400, "mean_physicians": 6, "quorum": 1}, is_meeting=False)
    assert (checked.counts, checked.warnings) == (Counts(cases=400), [])
