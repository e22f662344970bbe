"""The list of people that is pasted into an order."""

import pytest

from training.registration.rules.people_lists import read_people_list


@pytest.mark.parametrize(
    ("line", "person"),
    [
        ("Noé Le Goff <noe@chu.invalid>", ("Noé", "Le Goff", "noe@chu.invalid")),
        ("Marie Anne;Roux", ("Marie Anne", "Roux", "")),
        ("ROUX\tMarie Anne", ("Marie Anne", "ROUX", "")),
        ("ANNE,ROUX", ("ANNE", "ROUX", "")),
    ],
)
def test_first_name_comes_first_unless_only_the_first_column_is_in_capitals(line, person):
    assert read_people_list(f" \n{line}\n") == [person]
