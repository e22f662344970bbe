"""How values are stored, and how the choices of a list keep their codes."""

from datetime import date
from decimal import Decimal

import pytest

from association.custom_fields.rules import update_choices, update_values


def test_equal_values_are_stored_alike_and_an_empty_one_is_removed():
    changes = {"a": None, "b": False, "c": Decimal("1.20E+3"), "d": date(2024, 3, 1), "e": Decimal("-0")}

    assert update_values({"a": "x", "f": "y"}, changes) == {
        "b": "non",
        "c": "1200",
        "d": "2024-03-01",
        "e": "0",
        "f": "y",
    }


@pytest.mark.parametrize(
    ("labels", "choices"),
    [
        (["Sud", "Nord-Est"], [["Sud", "Sud"], ["Nord", "Nord-Est"]]),
        (["Est", "Sud"], [["Nord", "Est"], ["Sud", "Sud"]]),
        (["Sud", "Ouest"], [["Sud", "Sud"], ["Ouest", "Ouest"]]),
        (["Nord-Est", "Sud", "Nord"], [["Nord", "Nord-Est"], ["Sud", "Sud"], ["Nord+", "Nord"]]),
    ],
    ids=["moved", "renamed", "replaced", "added"],
)
def test_choice_keeps_its_code_when_it_moves_or_is_rewritten_in_place(labels, choices):
    assert update_choices([["Nord", "Nord-Est"], ["Sud", "Sud"]], labels) == choices
