"""Who a name shown in a video conference may be."""

import pytest

from association.people.models import Person
from training.registration.rules.connection_names import find_similar_people, get_name_variants

PEOPLE = {
    name: Person(first_name=name.partition(" ")[0], last_name=name.partition(" ")[2])
    for name in ("Anne Martin", "Paul Martin", "Zoé Le Roy", "Yan Li", "Eva Petit Durand")
}


@pytest.mark.parametrize(
    ("displayed", "names"),
    [
        ("Dr Martni", ["Anne Martin", "Paul Martin"]),
        ("visiomartin Paul", ["Paul Martin"]),
        ("visiomartin CHU", ["Anne Martin", "Paul Martin"]),
        ("Dr Durand", ["Eva Petit Durand"]),
        ("iPhone de Anne", ["Anne Martin"]),
        ("Anne Roy", ["Zoé Le Roy"]),
        ("Mme Li", ["Yan Li"]),
        ("Le Royaume", []),
    ],
)
def test_last_name_counts_most_and_short_words_only_whole(displayed, names):
    assert find_similar_people(displayed, PEOPLE) == names


def test_name_may_be_inside_or_outside_brackets():
    variants = get_name_variants("iPhone (Dr Anne Martin)")
    assert {"anne", "martin"} in variants
    assert {"iphone"} in variants
