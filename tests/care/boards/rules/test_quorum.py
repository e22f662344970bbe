"""The specialties that must take part in a board."""

import pytest

from care.boards.rules import quorum

REQUIRED = ["oncologie", "radiotherapie", "chirurgie"]


@pytest.mark.parametrize(
    ("typed", "required", "lacking"),
    [
        ("oncologie, chirurgie, radiologie", REQUIRED, "en radiothérapie."),
        ("oncologie, chirurgie, radiologie, radiothérapie (avis écrit)", REQUIRED, "en radiothérapie."),
        ("oncologie, chirurgie, radiothérapie, radiologie (avis écrit)", REQUIRED, None),
        ("hématologie (3), biologie", ["hematologie"], "3 spécialités au moins."),
    ],
)
def test_quorum_lists_missing_specialties(typed, required, lacking):
    slots = quorum.parse_quorum(typed)
    shortfalls = quorum.get_quorum_error(slots, required)
    assert shortfalls.endswith(lacking) if lacking else shortfalls == ""
    assert quorum.parse_quorum(quorum.format_quorum(slots)) == slots


def test_quorum_shows_a_number_only_above_one():
    slots = quorum.parse_quorum("radiologie (avis écrit); chirurgie (2), oncologie (1)")
    assert quorum.format_quorum(slots) == "oncologie médicale, chirurgie (2), radiologie (avis écrit)"


@pytest.mark.parametrize("text", ["sorcier", "chirurgie (4)"])
def test_unknown_specialty_or_number_is_refused(text):
    with pytest.raises(ValueError, match="n’est pas reconnu"):
        quorum.parse_quorum(text)


def test_required_specialties_are_known_codes():
    assert quorum.clean_specialties(" chirurgie  anapath") == "chirurgie anapath"
    with pytest.raises(ValueError, match="sorcier"):
        quorum.clean_specialties("chirurgie sorcier")
