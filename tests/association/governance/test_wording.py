"""The French of minutes and screens: amendments and votes by correspondence."""

import pytest

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.bodies.rules.wording import format_article_reference
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum, explain_quorum
from association.governance.votes.rules.amendments import describe_changes


def test_quorum_tells_votes_by_correspondence_from_proxies():
    members = [RollMember(key, 1, 1) for key in range(6)]
    rule = QuorumRule(RequiredFraction(1, 2))
    quorum = compute_quorum(
        members, [0], [GivenProxy(1, 0)], rule=rule, proxies=ProxyRule(1, False), written=[2, 3]
    )
    expected = "1 est présent, 1 est représenté et 2 ont voté par correspondance, soit 4"
    assert expected in explain_quorum(quorum, rule=rule, names={})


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
