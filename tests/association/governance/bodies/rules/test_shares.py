"""The share of a total that a quorum or a majority requires."""

import pytest

from association.governance.bodies.rules.shares import RequiredFraction


@pytest.mark.parametrize(
    ("share", "whole", "minimum"),
    [
        (RequiredFraction(1, 4), 45, 12),
        (RequiredFraction(1, 2), 156, 78),
        (RequiredFraction(1, 2, strict=True), 156, 79),
        (RequiredFraction(1, 2, strict=True), 157, 79),
    ],
)
def test_share_is_reached_at_the_smallest_number_that_meets_it(share, whole, minimum):
    assert share.reached(minimum, whole)
    assert not share.reached(minimum - 1, whole)


def test_nothing_and_everything_cannot_be_exceeded():
    assert RequiredFraction(1, 1, strict=True).get_minimum(10) == 10
    assert RequiredFraction(0, 1, strict=True).get_minimum(10) == 0
    assert not RequiredFraction(0, 1)


@pytest.mark.parametrize("fraction", [(3, 2), (-1, 2), (0, 0)])
def test_share_is_a_part_of_a_whole(fraction):
    with pytest.raises(ValueError, match="not a part"):
        RequiredFraction(*fraction)
