"""The passages of a text that an amendment changes."""

import pytest

from association.governance.votes.rules.amendments import describe_changes


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ("Un budget de 2 600 000 € est voté.", ["« 2 100 000 » est remplacé par « 2 600 000 »"]),
        ("Un budget est voté ce jour.", ["« de 2 100 000 € » est supprimé", "« ce jour » est ajouté"]),
        ("Le budget pour 2 100 000 $ est rejeté.", []),
    ],
)
def test_amendment_lists_changed_passages_unless_text_is_rewritten(after, expected):
    assert describe_changes("Un budget de 2 100 000 € est voté.", after) == expected


def test_amendment_of_three_passages_is_still_listed():
    assert len(describe_changes("a 1 b 2 c 3 d", "a x b y c z d")) == 3
