"""Reading and comparing people's names."""

from dataclasses import astuple

import pytest

from association.people.rules import names
from association.people.rules.names import FullName


def named(last_name, first_name=""):
    return FullName("", last_name, first_name)


def test_lookalike_names_have_the_same_letters_without_titles():
    eva = named("Durand", "Éva")

    assert names.is_lookalike_name(eva, named("Dr \u0415VA", "Du rand"))
    assert not names.is_lookalike_name(eva, named("Durant", "Éva"))
    assert not names.is_lookalike_name(named(""), named(""))


@pytest.mark.parametrize(
    ("text", "matches"),
    [("Dr Durand", True), ("É. Durand", True), ("DURAND Éva", True), ("P. Durand", False), ("Éva", False)],
)
def test_short_name_has_the_last_name_and_at_most_the_first_or_its_initial(text, matches):
    assert names.matches_short_name(named("Durand", "Éva"), text) is matches
    assert not names.matches_short_name(named("", "Éva"), text)


@pytest.mark.parametrize(
    ("texts", "title"),
    [((None, "Docteure Roy"), "dr"), (('"Pr. Roy',), "pr"), (("Mme Roy", "Drapeau Luc"), "")],
)
def test_medical_title_is_found_at_the_start_of_any_text(texts, title):
    assert names.find_medical_title(*texts) == title


@pytest.mark.parametrize(
    ("text", "by_case", "typed"),
    [
        ("Dr LE GOFF Yann", ("Dr", "LE GOFF", "Yann"), None),
        ("Y. LE GOFF", ("", "LE GOFF", "Y."), None),
        ("Suharto", ("", "Suharto", ""), None),
        ("Yann Le Goff", ("", "Yann Le Goff", ""), ("", "Le Goff", "Yann")),
        ("YANN GOFF", ("", "YANN GOFF", ""), ("", "GOFF", "YANN")),
        ("Yann GOFF Junior", ("", "Yann GOFF Junior", ""), ("", "GOFF Junior", "Yann")),
    ],
)
def test_name_is_split_by_case_or_else_after_its_first_word(text, by_case, typed):
    assert astuple(names.split_full_name(text)) == by_case
    assert astuple(names.split_typed_name(text)) == (typed or by_case)
