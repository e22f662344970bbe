"""Detection and redaction of a person's mentions in text, and the time left to answer a request."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.privacy.rules import format_time_left, is_request_urgent
from cms.privacy.mentions import REDACTED_PLACEHOLDER, Mentions
from cms.privacy.subjects import Subject

ZOE = Mentions(Subject(names=(("Zoé-Marie", "Le Bœuf"),), emails=("zoe@chu.invalid",), rpps="10001234567"))


@pytest.mark.parametrize(
    "text",
    [
        "Zoé-Marie Le Bœuf",
        "ZOE MARIE LE BŒUF",
        "Le Bœuf, Zoé-Marie",
        "Le Dr zoe-marie le-bœuf est là.",
        "écrire à Zoe@CHU.invalid !",
        "n° 10001234567",
    ],
)
def test_person_is_matched_in_any_spelling(text):
    assert ZOE.occurs_in(text)
    assert not ZOE.occurs_in(ZOE.redact_value(text))


@pytest.mark.parametrize(
    "text",
    ["Zoé-Marie Durand", "M. Le Bœuf", "zoe@chu.invalid.example", "110001234567", "azoe@chu.invalid", ""],
)
def test_other_people_are_not_matched(text):
    assert not ZOE.occurs_in(text)
    assert ZOE.redact_value(text) == text


@pytest.mark.parametrize(
    ("mine", "theirs"),
    [
        ("anne@exémple.invalid", "anne@exemple.invalid"),
        ("anne@exemple.invalid", "anne@exémple.invalid"),
        ("anne@straße.invalid", "anne@strase.invalid"),
        ("brien@exemple.invalid", "o'brien@exemple.invalid"),
    ],
)
def test_similar_address_is_not_matched(mine, theirs):
    mentions = Mentions(Subject(emails=(mine,)))
    assert mentions.occurs_in(f"Écrire à '{mine}'") and not mentions.occurs_in(f"Écrire à {theirs}")


def test_redaction_keeps_surrounding_text():
    assert (
        ZOE.redact_value("Été : Zoé-Marie Le Bœuf (CHU), œuvre.")
        == f"Été : {REDACTED_PLACEHOLDER} (CHU), œuvre."
    )
    assert ZOE.redact_value({"à": ["zoe@chu.invalid", 3, None]}) == {"à": [REDACTED_PLACEHOLDER, 3, None]}


def test_name_split_across_two_cells_is_matched():
    cells = {"Nom": "LE BŒUF", "Prénom": "Zoé-Marie"}
    assert ZOE.occurs_in(cells, match_split_names=True)
    assert not ZOE.occurs_in({"Nom": "LE BŒUF", "Prénom": "Anne"}, match_split_names=True)


def test_empty_identity_matches_nothing():
    nobody = Mentions(Subject(names=(("", "Martin"),)))
    assert not nobody.occurs_in("Martin")
    assert nobody.redact_value("Martin") == "Martin"


@given(st.text(), st.text())
def test_redaction_removes_the_mention_and_is_idempotent(before, after):
    text = f"{before} zoe@chu.invalid {after}"
    redacted = ZOE.redact_value(text)
    assert not ZOE.occurs_in(redacted)
    assert redacted.startswith(before.split("zoe@")[0][:1] or "")
    assert ZOE.redact_value(redacted) == redacted


@given(st.text())
def test_text_without_mention_is_unchanged(text):
    assert ZOE.occurs_in(text) or ZOE.redact_value(text) == text


@pytest.mark.parametrize(
    ("days", "words", "pressing"),
    [(30, "30 jours", False), (8, "8 jours", False), (7, "7 jours", True), (1, "1 jour", True),
     (0, "aujourd’hui", True), (-1, "en retard de 1 jour", True)],
)  # fmt: skip
def test_time_left_is_formatted(days, words, pressing):
    today = date(2026, 3, 2)
    due_on = today + timedelta(days=days)
    assert format_time_left(due_on, today).replace("\u00a0", " ") == words
    assert is_request_urgent(due_on, today) == pressing
