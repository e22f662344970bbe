"""The rules of a body as French sentences, and the differences between two versions."""

import pytest

from association.governance.bodies.rules.statutes import Statutes, VoteWeight
from association.governance.bodies.rules.wording import (
    build_chapters,
    compare_statutes,
    format_article_reference,
    get_clause_labels,
)
from association.governance.models import DecisionRule, RuleSet


def get_rule_sentences(rules=None, decisions=None, voices=(), **about):
    """Return {clause key: sentence}, with no-break spaces replaced by ordinary spaces."""
    decisions = [DecisionRule(regime="ordinary")] if decisions is None else decisions
    all_chapters = build_chapters(Statutes(rules or RuleSet(), decisions, voices, **about))
    return {
        clause.key: clause.text.replace("\u00a0", " ")
        for chapter in all_chapters
        for clause in chapter.clauses
    }


@pytest.mark.parametrize(
    ("key", "rules", "sentence"),
    [
        ("notice", {"notice_days": 1}, "La convocation est envoyée au moins 1 jour avant la séance, avec "
         "l’ordre du jour."),
        ("callers", {}, "La séance est convoquée par la présidence, par le conseil d’administration ou par "
         "un quart des membres."),
        ("callers", {"board_can_convene": False, "callers_numerator": 0}, "La séance est convoquée par la "
         "présidence."),
        ("proxies", {"proxy_cap": 0}, "Le vote par procuration n’est pas autorisé."),
        ("proxies", {}, "Un membre absent peut donner pouvoir à un autre membre de son collège. Chaque "
         "membre peut détenir 2 pouvoirs au plus, en plus de sa propre voix."),
        ("secret", {}, "Les élections ont lieu au scrutin secret. Les autres votes ont lieu à main levée, "
         "ou au scrutin secret dès qu’un membre le demande."),
        ("secret", {"has_secret_elections": False, "secret_ballot_min_requests": 0},
         "Les votes ont lieu à main levée."),
        ("remote", {"remote_attendance": True}, "La participation à distance est autorisée et compte dans "
         "le quorum. Le vote électronique a lieu sur place uniquement."),
        ("casting", {"casting_vote": False}, "En cas d’égalité des voix, la décision n’est pas adoptée."),
    ],
)  # fmt: skip
def test_rule_is_rendered_as_a_sentence(key, rules, sentence):
    assert get_rule_sentences(RuleSet(**rules))[key] == sentence


def test_quorum_and_majority_sentences_are_rendered_for_each_regime():
    ordinary = DecisionRule(regime="ordinary", quorum_per_college=True, majority_base="ballots")
    half = {"quorum_numerator": 50, "quorum_denominator": 100, "quorum_base": "voices"}
    second_call = {"second_numerator": 1, "second_denominator": 10}
    two_thirds = {"majority_numerator": 2, "majority_denominator": 3, "majority_strict": False}
    dissolution = DecisionRule(regime="dissolution", **half, **second_call, **two_thirds)
    sentences = get_rule_sentences(decisions=[ordinary, dissolution])
    assert "présents ou représentés, dans l’ensemble et dans chaque collège" in sentences["ordinary_quorum"]
    assert "quel que soit le nombre de présents" in sentences["ordinary_second"]
    assert (
        "plus de la moitié de tous les votes, blancs et abstentions compris" in sentences["ordinary_majority"]
    )
    assert sentences["dissolution_quorum"] == "Il faut la moitié des voix, présentes ou représentées."
    assert "délibère avec un dixième des voix, présentes ou représentées" in sentences["dissolution_second"]
    assert "deux tiers des voix pour et contre" in sentences["dissolution_majority"]
    no_quorum = DecisionRule(regime="ordinary", quorum_numerator=0)
    assert "ordinary_second" not in get_rule_sentences(decisions=[no_quorum]), (
        "nothing is missed where nothing is asked"
    )
    quarter = DecisionRule(regime="ordinary", majority_denominator=4)
    assert "avec plus d’un quart des voix" in get_rule_sentences(decisions=[quarter])["ordinary_majority"]


def test_vote_weight_sentence_names_colleges_only_when_weights_differ():
    voices = [
        VoteWeight(1, "Hôpitaux", 2),
        VoteWeight(2, "Libéraux", 1),
        VoteWeight(3, "Amis", 0),
        VoteWeight(4, "3C", 1),
    ]
    assert get_rule_sentences(voices=voices)["voices"] == (
        "Hôpitaux : chaque membre a 2 voix. Libéraux · 3C : chaque membre a une voix. Amis : chaque membre "
        "a voix consultative."
    )
    assert get_rule_sentences(voices=voices[1:2], is_assembly=False)["voices"] == "Chaque siège a une voix."
    types = [VoteWeight(1, "CHU", 4), VoteWeight(2, "Clinique", 2)]
    assert get_rule_sentences(voices=voices[1:2], type_weights=types)["voices"] == (
        "Chaque membre a une voix. Exceptions par type d’organisation, CHU : chaque membre a 4 voix. "
        "Clinique : chaque membre a 2 voix."
    )


def test_two_versions_are_compared_rule_by_rule():
    old = Statutes(RuleSet(notice_article="art. 9"), [DecisionRule(regime="ordinary")])
    third = DecisionRule(regime="ordinary", quorum_denominator=3)
    new = Statutes(RuleSet(notice_article="art. 10"), [third, DecisionRule(regime="dissolution")])
    changes_by_key = {change.key: change for change in compare_statutes(old, new)}
    assert set(changes_by_key) == {"notice", "ordinary_quorum", "dissolution_quorum", "dissolution_second",
                          "dissolution_majority"}  # fmt: skip
    assert changes_by_key["notice"].before.text == changes_by_key["notice"].after.text, (
        "only its article moves"
    )
    assert changes_by_key["dissolution_quorum"].before is None
    assert [
        change.after for change in compare_statutes(new, old) if change.key.startswith("dissolution")
    ] == [None] * 3
    assert compare_statutes(old, old) == []


@pytest.mark.parametrize(
    ("key", "rules", "words"),
    [
        ("callers", {"president_can_convene": False, "callers_numerator": 0}, "par le conseil"),
        ("notice", {"notice_days": 0}, "jusqu’au jour de la séance"),
        ("speaking", {}, "obligatoire"),
        ("proxies", {"proxy_cap": 1}, "un seul pouvoir"),
        ("blank", {}, "attribué au membre présent"),
        ("delegates", {}, "peut envoyer un délégué"),
        ("casting", {}, "prépondérante"),
        ("secret", {"secret_ballot_min_requests": 3}, "dès que 3 membres"),
        ("election", {}, "La majorité absolue"),
        ("election", {"election_method": "winner"}, "a tous les sièges. La majorité absolue"),
        ("election", {"election_method": "average"}, "dans l’ordre de chaque liste"),
        ("advance", {"advance_voting": True}, "est autorisé, sauf"),
    ],
)
def test_sentence_follows_its_rule(key, rules, words):
    assert words in get_rule_sentences(RuleSet(**rules))[key]


def test_only_an_assembly_has_a_rule_on_delegates():
    assert "delegates" not in get_rule_sentences(is_assembly=False)


def test_quorum_sentence_says_if_there_is_none_or_if_proxies_do_not_count():
    for fields, words in (
        ({"quorum_numerator": 0}, "Aucun quorum"),
        ({"quorum_in_person": True}, "sans compter"),
    ):
        assert (
            words
            in get_rule_sentences(decisions=[DecisionRule(regime="ordinary", **fields)])["ordinary_quorum"]
        )


def test_change_is_under_the_heading_of_its_chapter_even_if_that_was_added_or_removed():
    without = Statutes(RuleSet(), [])
    with_dissolution = Statutes(RuleSet(), [DecisionRule(regime="dissolution")])
    for versions in ((without, with_dissolution), (with_dissolution, without)):
        first, *_ = compare_statutes(*versions)
        assert (first.heading, first.subject) == ("Dissolution", "Quorum")


def test_log_has_a_label_for_each_clause():
    labels = get_clause_labels()
    assert (labels["notice"], labels["dissolution_quorum"]) == ("délai", "quorum (dissolution)")
    assert labels.keys() >= get_rule_sentences().keys()


@pytest.mark.parametrize(
    ("typed", "cited"),
    [
        ("23", " (article 23 des statuts)"),
        ("12 et 13", " (articles 12 et 13 des statuts)"),
        ("4 du règlement intérieur", " (article 4 du règlement intérieur)"),
        ("art. 12", " (art. 12)"),
        ("", ""),
    ],
)
def test_article_number_is_cited_as_an_article(typed, cited):
    assert format_article_reference(typed) == cited


def test_delegates_cite_the_article_on_proxies_in_the_same_words():
    chapters = build_chapters(Statutes(RuleSet(proxies_article="12"), []))
    articles = {clause.key: clause.article for chapter in chapters for clause in chapter.clauses}
    assert articles["delegates"] == articles["proxies"] == "article 12 des statuts"
