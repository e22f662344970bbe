"""The sentences that announce who is elected."""

import pytest

from association.governance.votes.election_wording import announce_round

TERM = "jusqu’à l’assemblée générale de 2030"
BOARD = {"body": "du conseil d’administration", "college": "Hôpitaux"}


def announce(scores, winners, *, seats=1, organisation="", **post):
    """Announce a round whose candidates are given as {"Mme Anne Roux": votes}. The first ones win."""
    candidates = []
    for key, full_name in enumerate(scores):
        title, _, name = full_name.partition(" ")
        candidates.append([str(key), name, title, organisation])
    votes = {str(key): number for key, number in enumerate(scores.values())}
    box = {"name": "", "voices": 1, "electors": 7, "ballots": 7, "blank": 0, "void": 0, "votes": votes}
    defaults = {"seats": seats, "body": "du bureau", "college": "", "office": "", "label": ""}
    posts = [defaults | post | {"candidates": candidates}]
    sheet = {"posts": posts, "urns": [box], "seated": list(range(winners)), "tied": []}
    return " ".join(". ".join(map(str, announce_round(sheet, TERM))).split())


@pytest.mark.parametrize(
    ("winner", "post", "expected"),
    [
        ("Mme Anne Roux", {"office": "president"}, "Mme Anne Roux est élue présidente"),
        ("M. Luc Roux", {"office": "treasurer", "label": "Trésorerie"}, "M. Luc Roux est élu trésorier"),
        ("Dr Anne Roux", {"office": "president"}, "La présidence revient au Dr Anne Roux,"),
        (" Anne Roux", {"office": "secretary"}, "Le poste de secrétaire revient à Anne Roux,"),
        (
            "Mme Anne Roux",
            {"office": "treasurer", "label": "Trésorerie adjointe"},
            "Mme Anne Roux est élue à la fonction « Trésorerie adjointe »",
        ),
    ],
)
def test_officer_is_announced_in_their_gender_or_in_none(winner, post, expected):
    assert (
        announce({winner: 5, "Pr Yves Blanc": 2}, 1, **post)
        == f"{expected} par 5 voix contre 2 au Pr Yves Blanc"
    )


def test_college_is_announced_with_its_term_its_losers_and_its_unfilled_seat():
    scores = {"Mme Anne Roux": 6, "Mme Ève Petit": 5, "Dr Yves Blanc": 2}
    assert announce(scores, 2, seats=3, organisation="CHU", **BOARD) == (
        f"Sont élues au conseil d’administration, pour le collège « Hôpitaux », {TERM} : "
        "Mme Anne Roux (CHU), 6 voix ; Mme Ève Petit (CHU), 5 voix. "
        "N’obtient pas de siège : Dr Yves Blanc (CHU), 2 voix. Il reste 1 siège à pourvoir"
    )


def test_sheet_of_an_earlier_version_is_announced_from_its_labels():
    box = {"name": "", "voices": 1, "electors": 3, "ballots": 3, "blank": 0, "void": 0, "votes": {"1": 3}}
    sheet = {"options": {"1": "Anne Roux (CHU)"}, "seats": 1, "urns": [box], "seated": [1], "tied": []}
    assert list(map(str, announce_round(sheet))) == ["Un siège revient à Anne Roux (CHU), par 3 voix"]
    sheet |= {"seats": 2, "contests": [[1, ["1"]], [1, []]]}
    assert str(announce_round(sheet)[-1]) == "Un siège reste à pourvoir"
