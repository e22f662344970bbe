"""Tests of word normalization, typo correction and excerpts."""

import pytest
from django.core.exceptions import ValidationError
from hypothesis import given
from hypothesis import strategies as st

from cms.core.words import (
    find_closest_word,
    get_edit_distance,
    get_max_edit_distance,
    get_search_terms,
    tokenize_text,
)
from cms.site.search.french_words import find_base, find_headword, split_elision
from cms.site.search.stemming import get_sound, get_stem
from cms.site.search.synonyms import get_default_table, get_lay_terms, validate_table
from cms.site.search.views import highlight_words, make_excerpt

LETTERS = st.text("abcdé", max_size=9)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("L’hôpital d'Évry", ["l", "hopital", "d", "evry"]),
        ("Cœur-poumon, ½ dose", ["coeur", "poumon", "1", "2", "dose"]),
        ("", []),
        ("\x00 !? \u202e", []),
    ],
)
def test_words_are_normalized_without_accents_or_apostrophes(text, words):
    assert tokenize_text(text) == words


def test_stop_words_are_ignored():
    assert get_search_terms("le cancer du sein chez les femmes") == ["cancer", "sein", "chez", "femmes"]
    assert get_search_terms("je suis très fatiguée, que dois-je manger") == ["fatiguee", "manger"]
    assert get_search_terms("le la") == ["le", "la"]
    assert len(get_search_terms(" ".join(f"mot{number}" for number in range(50)))) == 8


def test_forms_of_a_word_share_a_stem_and_unrelated_words_do_not():
    families = [
        "vomis vomit vomir vomissements",
        "fatigue fatigué fatiguées",
        "régional régionaux régionale",
        "infirmier infirmières",
        "essai essais",
        "fertilité fertile",
        "aide aider",
        "aidant aidants",
        "année",
        "Anne",
        "foie",
        "fois",
    ]
    stems = [set(map(get_stem, tokenize_text(family))) for family in families]
    assert [len(family) for family in stems] == [1] * len(families)
    assert len(set.union(*stems)) == len(families)


def test_words_spelled_by_ear_have_the_same_sound():
    typed = tokenize_text("limfome farmassie quimio tiroïde emoragie opital leussémi")
    meant = tokenize_text("lymphome pharmacie kimio thyroïde hémorragie hôpital leucémie")
    assert list(map(get_sound, typed)) == list(map(get_sound, meant))
    assert get_sound("sin") == get_sound("sein") != get_sound("soin")


def test_lexicon_has_conjugated_forms():
    words = ("a", "vomit", "viens", "dors", "limfome", "zzzzzz", "")
    assert list(map(find_headword, words)) == ["a", "vomit", "venir", "dormir", None, None, None]


def test_missing_apostrophe_is_restored_except_in_words_and_names():
    typed = ("jai", "jsuis", "jhabite", "quil", "davoir", "mai", "jour", "jane", "langlais")
    assert [" ".join(split_elision(word)) for word in typed] == [
        *("j ai", "j suis", "j habite", "qu il", "d avoir"),
        *("mai", "jour", "jane", "langlais"),
    ]


def test_compound_has_a_base_and_a_word_that_only_starts_like_one_has_none():
    words = ("telesurveillance", "intercure", "interprete", "posture")
    assert list(map(find_base, words)) == ["surveillance", "cure", None, None]


def test_lay_terms_are_well_formed():
    validate_table(get_lay_terms().text)


@given(LETTERS, LETTERS)
def test_edit_distance_is_symmetric_and_bounded(first, other):
    for max_distance in (0, 1, 2, 3):
        distance = get_edit_distance(first, other, max_distance)
        assert distance == get_edit_distance(other, first, max_distance)
        assert 0 <= distance <= max_distance + 1
        assert (distance == 0) == (first == other)
        assert distance == min(get_edit_distance(first, other, 5), max_distance + 1)


@given(LETTERS, st.integers(0, 8), st.sampled_from("abz"))
def test_one_letter_more_is_at_distance_one(word, place, letter):
    assert get_edit_distance(word, word[:place] + letter + word[place:], 2) == 1


def test_transposition_counts_as_one_edit():
    assert get_edit_distance("cnacer", "cancer", 1) == 1


def test_the_most_common_of_the_nearest_words_wins():
    assert find_closest_word("mamographie", {"mammographie": 3, "monographie": 50}) == "mammographie"
    assert find_closest_word("cancr", {"cancer": 2, "canchr": 9, "zancr": 90}) == "canchr"
    assert find_closest_word("sein", {"seins": 1}) == "seins"
    assert find_closest_word("xyz", {"xyy": 5}) is None


@given(st.text(max_size=12))
def test_unusual_words_do_not_crash(text):
    for word in get_search_terms(text):
        assert find_closest_word(word, {"cancer": 1}) in (None, "cancer")
        assert get_max_edit_distance(word) in (0, 1, 2)


@pytest.mark.parametrize("line", ["PPS", "PPS, HAD", "PPS =", "> HAD", "a > b > c", "mot = " * 21])
def test_malformed_synonym_line_is_the_only_one_reported(line):
    with pytest.raises(ValidationError) as error:
        validate_table(f"{get_default_table()}\n\n{line}")
    [message] = error.value.messages
    assert line.strip() in message


def test_excerpt_is_escaped_and_highlighted():
    text = "<script>alert(1)</script> Une mammographie & une IRM"
    assert make_excerpt(text, {get_stem("mammographie")}) == (
        "&lt;script&gt;alert(1)&lt;/script&gt; Une <mark>mammographie</mark> &amp; une IRM"
    )
    assert highlight_words("Été, été", {"ete"}) == "<mark>Été</mark>, <mark>été</mark>"


def test_excerpt_shows_matches_deep_in_text():
    text = "Début. " + "Remplissage sans intérêt. " * 200 + "Enfin la curiethérapie. " + "Suite. " * 200
    excerpt = make_excerpt(text, {get_stem("curietherapie")})
    assert "<mark>curiethérapie</mark>" in excerpt
    assert excerpt.startswith("… ")
    assert excerpt.endswith(" …")
    assert len(excerpt) < 320


def test_excerpt_starts_at_rarest_word():
    text = "Qui peut aider. " + "Remplissage sans intérêt. " * 20 + "Un lieu d’écoute à Rodez."
    assert "<mark>Rodez</mark>" in make_excerpt(
        text, {get_stem("aider"), get_stem("rodez")}, {get_stem("rodez")}
    )


@given(st.text(max_size=900), st.sampled_from(["mot", "x" * 500, ""]))
def test_any_excerpt_is_short_and_safe(text, word):
    excerpt = make_excerpt(f"{text} {word}", {word[:40]})
    assert len(excerpt) < 260 * 6 + 40
    assert "<" not in excerpt.replace("<mark>", "").replace("</mark>", "")
