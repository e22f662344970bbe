"""Checks the rules against the hand-computed examples in the tables of situations.md."""

import re
from pathlib import Path

import pytest

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum
from association.governance.votes.rules.decisions import BallotOutcome, decide_outcome, get_majority_threshold
from association.governance.votes.rules.elections import absolute_majority
from association.governance.votes.rules.majorities import MajorityBase, MajorityRule
from association.governance.votes.rules.seat_allocation import ElectionMethod, allocate_seats
from association.governance.votes.rules.secrecy import get_publishable_tallies
from association.governance.votes.rules.tallies import AGAINST, FOR, BallotBox, Tally, sum_tallies

SHARES = [
    RequiredFraction(*share)
    for share in [(1, 2), (1, 2, True), (1, 3), (2, 3), (1, 4), (3, 4), (1, 10), (1, 1)]
]
QUORUMS = {str(QuorumRule(share, by_weight=voices)): share for share in SHARES for voices in (False, True)}
MAJORITIES = {
    str(rule): rule for share in SHARES for base in MajorityBase for rule in [MajorityRule(share, base)]
}
OUTCOMES = {
    "adoptée": BallotOutcome.ADOPTED,
    "rejetée": BallotOutcome.REJECTED,
    "à départager": BallotOutcome.TIED,
}
METHODS = {
    "des personnes": ElectionMethod.PEOPLE,
    "une liste": ElectionMethod.WINNER,
    "à la plus forte moyenne": ElectionMethod.AVERAGE,
    "au plus fort reste": ElectionMethod.REMAINDER,
}


def table(heading):
    """Return one pytest parameter, {column name: cell}, per row of the table under a heading."""
    text = Path(__file__).with_name("situations.md").read_text(encoding="utf-8")
    section = text.split(f"## {heading}\n")[1].split("\n## ")[0]
    lines = [line for line in section.splitlines() if line.startswith("|")]
    names, _, *rows = ([cell.strip() for cell in line.strip("|").split("|")] for line in lines)
    return [pytest.param(dict(zip(names, row, strict=True)), id=row[0]) for row in rows]


def numbers(cell):
    """Parse a cell such as « Anne 20, Bruno 18 » into {name: number}."""
    return {name: int(number) for name, number in re.findall(r"([^\d,×]+?) (\d+)", cell.replace(", ", ","))}


def get_first_member_keys(cell):
    """Return the keys of the first N members of each college, where the cell gives N."""
    return [(college, rank) for college, number in numbers(cell).items() for rank in range(number)]


def weights(cell):
    """Parse a cell such as « 12×4 + 8×2 » into {vote weight: member count}. The default weight is 1."""
    pairs = re.findall(r"(\d+)(?:×(\d+))?", cell)
    return {int(voices or 1): int(members) for members, voices in pairs}


@pytest.mark.parametrize("case", table("Le quorum"))
def test_quorum_matches_worked_example(case):
    voices = {name: int(weight) for name, weight in re.findall(r"(\w+) \d+ × (\d+)", case["Membres"])}
    roll = [
        RollMember((college, rank), college, voices.get(college, 1))
        for college, number in numbers(case["Membres"]).items()
        for rank in range(number)
    ]
    present = get_first_member_keys(case["Présents"])
    absent = [member.key for member in roll if member.key not in present]
    proxies = []
    for college, number in numbers(case["Pouvoirs"]).items():
        holders = [key for key in present if key[0] == college for _ in range(2)]
        givers = [key for key in absent if key[0] == college][:number]
        proxies += [
            GivenProxy(giver, dict(enumerate(holders)).get(rank)) for rank, giver in enumerate(givers)
        ]
    share_text, _, option = case["Il faut"].partition(", ")
    rule = QuorumRule(
        QUORUMS.get(share_text.removesuffix(" des voix"), RequiredFraction(0, 1)),
        by_weight=share_text.endswith(" des voix"),
        per_college=option == "et dans chaque collège",
        in_person=option == "sans les pouvoirs",
    )
    result = compute_quorum(
        roll,
        {*present} - {*get_first_member_keys(case["Partis"])},
        proxies,
        rule=rule,
        proxies=ProxyRule(2, same_college=True),
    )
    expected = int(case["Comptés"]), int(case["Requis"]), case["Quorum"] == "oui"
    assert (result.whole.counted, result.whole.required, result.reached) == expected


@pytest.mark.parametrize("case", table("Les textes"))
def test_resolution_outcome_matches_worked_example(case):
    for_, against, blank = (
        sum(voices * members for voices, members in weights(case[name]).items())
        for name in ("Pour", "Contre", "Sans choix")
    )
    votes = Tally(for_ + against + blank, blank, 0, {FOR: for_, AGAINST: against})
    rule = MAJORITIES[case["Majorité"]]
    present = int(case["Voix dans la salle"].removesuffix(" en tout"))
    assert get_majority_threshold(rule, votes, present=present).needed == int(case["Il fallait"])
    result = decide_outcome(rule, votes, present=present, casting=case["Présidence"] == "présente")
    assert result == OUTCOMES[case["Décision"]]


@pytest.mark.parametrize("case", table("Les élections"))
def test_election_result_matches_worked_example(case):
    method = METHODS[case["On élit"]]
    votes = numbers(case["Voix"])
    needed = absolute_majority(sum(votes.values())) if case["Tour"] == "1" else 1
    if method not in ElectionMethod.proportional():
        assert needed == int(case["Il fallait"])
    result = allocate_seats(votes, seats=int(case["Sièges"]), method=method, needed=needed)
    elected = numbers(case["Élus"]) or dict.fromkeys(filter(None, case["Élus"].split(", ")), 1)
    assert (result.won, result.tied) == (elected, tuple(filter(None, case["À égalité"].split(", "))))


@pytest.mark.parametrize("case", table("Le scrutin secret où l’on n’a pas le même nombre de voix"))
def test_published_weighted_secret_vote_matches_worked_example(case):
    for_ = weights(case["Pour"])
    against = weights(case["Contre"])
    boxes = [
        BallotBox("", voices, for_.get(voices, 0) + against.get(voices, 0)) for voices in {**for_, **against}
    ]
    cast = [{FOR: for_.get(box.vote_weight, 0), AGAINST: against.get(box.vote_weight, 0)} for box in boxes]
    published = get_publishable_tallies(
        boxes, [Tally(box.elector_count, 0, 0, votes) for box, votes in zip(boxes, cast, strict=True)]
    )
    votes = sum_tallies(*zip(*published, strict=True)).weighted if published else None
    assert (f"{votes.get_votes(FOR)} pour, {votes.get_votes(AGAINST)} contre" if votes else "rien") == case[
        "Publié"
    ]
