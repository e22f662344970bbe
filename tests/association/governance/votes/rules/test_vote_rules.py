"""Tests of counting, majority, election and secrecy rules against a brute-force oracle."""

from collections import Counter, defaultdict
from itertools import combinations, product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum, explain_quorum
from association.governance.votes.rules.decisions import (
    BallotOutcome,
    MajorityThreshold,
    decide_outcome,
    explain_majority,
    get_majority_threshold,
)
from association.governance.votes.rules.elections import ElectionResult, absolute_majority, elect
from association.governance.votes.rules.electorate import VotingRight, get_electorate
from association.governance.votes.rules.majorities import MajorityBase, MajorityRule
from association.governance.votes.rules.seat_allocation import ElectionMethod, allocate_seats
from association.governance.votes.rules.secrecy import (
    ALL_VOTERS_LABEL,
    MIN_VOTERS_FOR_SECRECY,
    can_publish_per_ballot_box,
    get_publishable_tallies,
    get_secrecy_warning,
    group_into_ballot_boxes,
)
from association.governance.votes.rules.tallies import (
    AGAINST,
    FOR,
    BallotBox,
    Tally,
    get_tally_error,
    sum_tallies,
    tally_choices,
)
from tests.association.governance import quorum_oracle, vote_oracle
from tests.association.governance.recount import allocate_list_seats


def counted(cast):
    """Return the totals (ballots, weighted votes) of (weight, choice) pairs, with one box per weight."""
    weights = sorted({voices for voices, _ in cast})
    boxes = [BallotBox("", weight, sum(voices == weight for voices, _ in cast)) for weight in weights]
    tallies = [
        tally_choices(choice for voices, choice in cast if voices == weight and choice is not None)
        for weight in weights
    ]
    totals = sum_tallies(boxes, tallies)
    return totals.unweighted, totals.weighted


@given(vote_oracle.majorities, vote_oracle.ballots)
def test_resolution_outcome_matches_oracle(rule, cast):
    _, votes = counted(cast)
    present = sum(voices for voices, _ in cast)
    outcome = decide_outcome(rule, votes, present=present, casting=False)
    assert (outcome == BallotOutcome.ADOPTED) == vote_oracle.is_adopted(rule, cast)


@given(st.data(), vote_oracle.ballots)
def test_tally_ignores_ballot_order_and_equals_sum_of_urns(data, cast):
    ballots, votes = counted(cast)
    assert counted(data.draw(st.permutations(cast))) == (ballots, votes)
    voted = [(voices, choice) for voices, choice in cast if choice is not None]
    assert ballots.ballots == len(voted), "heads"
    assert votes.ballots == sum(voices for voices, _ in voted), "weights"
    assert ballots.valid + ballots.blank + ballots.void == ballots.ballots


@pytest.mark.parametrize(
    ("rule", "outcome"),
    [
        (MajorityRule(RequiredFraction(1, 2, strict=True), MajorityBase.CAST), BallotOutcome.TIED),
        (MajorityRule(RequiredFraction(2, 4, strict=True), MajorityBase.CAST), BallotOutcome.TIED),
        (MajorityRule(RequiredFraction(2, 3), MajorityBase.CAST), BallotOutcome.REJECTED),
        (MajorityRule(RequiredFraction(1, 2), MajorityBase.CAST), BallotOutcome.ADOPTED),
        (MajorityRule(RequiredFraction(1, 2, strict=True), MajorityBase.PRESENT), BallotOutcome.REJECTED),
    ],
)
def test_casting_vote_applies_only_to_simple_majority(rule, outcome):
    votes = Tally(10, 0, 0, {FOR: 5, AGAINST: 5})
    assert decide_outcome(rule, votes, present=10, casting=True) == outcome
    assert decide_outcome(rule, Tally(), present=10, casting=True) == BallotOutcome.REJECTED


@given(
    st.dictionaries(st.integers(0, 5), st.integers(0, 4), min_size=1),
    st.integers(1, 4),
    st.integers(1, 3),
)
def test_elected_candidates_outpoll_all_others(votes, seats, needed):
    """The winners are the largest group that fits the seats and strictly outpolls all other candidates."""
    result = elect(votes, seats=seats, needed=needed)
    eligible = [name for name in votes if votes[name] >= needed]
    valid_groups = [
        group
        for size in range(seats + 1)
        for group in combinations(eligible, size)
        if all(votes[name] > votes[other] for name in group for other in eligible if other not in group)
    ]
    assert set(result.elected) == set(max(valid_groups, key=len))
    assert result.left == seats - len(result.elected)
    assert not result.tied or len(result.tied) > result.left
    assert len({votes[name] for name in result.tied}) <= 1


@given(
    st.dictionaries(st.sampled_from("ABCDE"), st.integers(0, 12), min_size=1),
    st.integers(1, 7),
    st.sampled_from(["winner", "average", "remainder"]),
    st.integers(1, 12),
)
def test_list_seats_match_seat_by_seat_allocation(votes, seats, method, needed):
    result = allocate_seats(votes, seats=seats, method=method, needed=needed)
    options = {"options": dict.fromkeys(votes), "seats": seats, "method": method}
    assert result.won == allocate_list_seats(options, votes, needed)
    unfilled = seats - sum(result.won.values())
    assert unfilled >= 0
    if result.tied:
        assert len(set(result.tied)) == len(result.tied) > (1 if method == "winner" else unfilled) > 0


@pytest.mark.parametrize(
    ("method", "votes", "seats", "won"),
    [
        ("average", {"A": 100, "B": 80, "C": 30, "D": 20}, 8, {"A": 4, "B": 3, "C": 1}),
        ("remainder", {"A": 470, "B": 160, "C": 158, "D": 120, "E": 61, "F": 31}, 10,
         {"A": 5, "B": 2, "C": 1, "D": 1, "E": 1}),
        ("winner", {"A": 51, "B": 49}, 8, {"A": 8}),
    ],
)  # fmt: skip
def test_list_seat_allocation_matches_textbook_examples(method, votes, seats, won):
    assert allocate_seats(votes, seats=seats, method=method).won == won


@given(st.integers(0, 10_000))
def test_absolute_majority_is_smallest_number_above_half(valid):
    needed = absolute_majority(valid)
    assert 2 * needed > valid >= 2 * (needed - 1)


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.proxy_rules, st.data())
def test_each_vote_is_cast_once_by_attendee_who_did_not_withdraw(room, rule, data):
    roll, present, proxies = room
    keys = [member.key for member in roll]
    withdrawn = set(data.draw(st.lists(st.sampled_from(keys), max_size=2))) if keys else set()
    votes = get_electorate(roll, present, proxies, proxies=rule, withdrawn=withdrawn)
    voters = Counter(vote.member.key for vote in votes)
    assert all(number == 1 for number in voters.values())
    assert not withdrawn & {*voters, *(vote.caster for vote in votes)}
    assert all(vote.caster in present for vote in votes)
    entitled = {voter.key for voter in roll if voter.has_vote and voter.key not in withdrawn}
    represented = {
        proxy.giver
        for proxy in quorum_oracle.get_valid_proxies(
            [voter for voter in roll if voter.key in entitled], present, proxies, rule
        )
    }
    assert set(voters) == (present & entitled) | represented


SMALL = [
    Tally(for_ + against + blank + void, blank, void, {FOR: for_, AGAINST: against})
    for for_, against, blank, void in product(range(7), range(7), range(3), range(3))
    if for_ + against + blank + void <= 7
]


@given(
    st.sampled_from([counted_tally for counted_tally in SMALL if can_publish_per_ballot_box([counted_tally])])
)
def test_published_result_reveals_no_individual_vote(counted_tally):
    """Even for a voter who knows their own ballot, every other voter has several possible choices."""
    possibilities = list(vote_oracle.iter_possible_ballots(counted_tally))
    for own_choice in {choices[0] for choices in possibilities}:
        others = [choices[1:] for choices in possibilities if choices[0] == own_choice]
        assert all(len({world[index] for world in others}) > 1 for index in range(counted_tally.ballots - 1))


def test_unanimous_and_single_vote_tallies_appear_only_in_total():
    large = Tally(10, 0, 0, {FOR: 6, AGAINST: 4})
    assert can_publish_per_ballot_box([large, large])
    for revealing in (
        Tally(10, 0, 0, {FOR: 10}),
        Tally(10, 0, 0, {FOR: 9, AGAINST: 1}),
        Tally(3, 0, 0, {FOR: 2}),
    ):
        assert not can_publish_per_ballot_box([large, revealing]), (
            "one kept back is the difference with the whole"
        )


def weighed_urns(counted_tally):
    """Return (urns, tallies) for a list of (weight, (for, against, blank))."""
    return [BallotBox(str(weight), weight, sum(counts)) for weight, counts in counted_tally], [
        Tally(sum(counts), counts[2], 0, {FOR: counts[0], AGAINST: counts[1]}) for _, counts in counted_tally
    ]


def get_published_figures(counted_tally):
    """Return the published figures, as (urn name, votes, blank ballots) tuples."""
    return [
        (box.name, tally.votes, tally.blank)
        for box, tally in get_publishable_tallies(*weighed_urns(counted_tally))
    ]


@given(vote_oracle.weighted)
def test_vote_weights_reveal_no_individual_vote(counted_tally):
    """The exception is a weight whose voters, or all but one, made the same choice: nothing can hide it."""
    near_unanimous = {weight for weight, counts in counted_tally if max(counts) >= sum(counts) - 1}
    assert vote_oracle.get_deducible_weights(counted_tally, get_published_figures) <= near_unanimous


@pytest.mark.parametrize("people", [{1: 6, 2: 1}, {1: 9, 3: 2}, {2: 9, 4: 1, 6: 1}])
def test_totals_with_rare_weights_are_published_only_if_they_hide_each_vote(people):
    """Every possible vote is tried: each voter has several choices that give the published totals."""
    choices_by_figures = defaultdict(lambda: defaultdict(set))
    splits = [
        [(weight, split) for split in product(range(number + 1), repeat=3) if sum(split) == number]
        for weight, number in people.items()
    ]
    for counted_tally in product(*splits):
        if figures := get_published_figures(counted_tally):
            for weight, counts in counted_tally:
                choices = {choice for choice, number in enumerate(counts) if number}
                choices_by_figures[repr(figures)][weight] |= choices
    assert choices_by_figures
    assert all(len(choices) > 1 for known in choices_by_figures.values() for choices in known.values())


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.proxy_rules, st.booleans())
def test_an_urn_holds_votes_of_one_weight_and_hides_small_colleges(room, rule, secret):
    votes = get_electorate(*room, proxies=rule)
    names = {"Hôpitaux": "Hôpitaux", "Libéraux": "Libéraux", None: "De droit"}
    assignment = group_into_ballot_boxes(votes, names, secret=secret)
    boxes = assignment.boxes
    box_indexes = assignment.box_indexes
    assert sum(box.elector_count for box in boxes) == len(box_indexes) == len(votes)
    assert len({box.name for box in boxes}) == len(boxes), "whoever counts cannot tell them apart"
    for index, vote in zip(box_indexes, votes, strict=True):
        assert boxes[index].vote_weight == vote.member.vote_weight
    if secret and len({box.vote_weight for box in boxes}) < len(boxes):
        assert all(box.elector_count >= MIN_VOTERS_FOR_SECRECY for box in boxes)


@pytest.mark.parametrize(
    ("counted_tally", "max_choices", "expected"),
    [
        (Tally(5, 0, 0, {FOR: 3, AGAINST: 2}), 1, None),
        (Tally(7, 0, 0, {FOR: 4, AGAINST: 3}), 1, "7 votes pour 6 votants"),
        (Tally(5, 4, 2, {}), 1, "plus de bulletins blancs"),
        (Tally(5, 0, 0, {"1": 6}), 3, "plus de voix"),
        (Tally(5, 0, 0, {"1": 5, "2": 5, "3": 5, "4": 5}), 3, "d’un à 3 noms"),
        (Tally(5, 0, 0, {"1": 2}), 3, "ne correspondent pas aux"),
        (Tally(5, 0, 0, {"1": 5, "2": 5}), 3, None),
    ],
)
def test_impossible_tally_requires_recount(counted_tally, max_choices, expected):
    error = get_tally_error(counted_tally, remaining_electors=6, max_choices=max_choices)
    assert error is None if expected is None else expected in error


def test_tie_for_the_last_seat_leaves_only_that_seat_unfilled():
    assert elect({"a": 5, "b": 3, "c": 3}, seats=2) == ElectionResult(("a",), ("b", "c"), 1)


def test_lists_without_any_vote_get_no_seat():
    assert not allocate_seats({"a": 0, "b": 0}, seats=2, method=ElectionMethod.REMAINDER).won


def test_only_the_members_of_a_college_elect_its_representatives():
    roll = [RollMember(1, "H"), RollMember(2, "L")]
    electorate = get_electorate(roll, {1, 2}, [], proxies=ProxyRule(1, same_college=False), colleges={"L"})
    assert [vote.member.key for vote in electorate] == [2]


@pytest.mark.parametrize(
    ("share", "label"),
    [
        (RequiredFraction(2, 3), "deux tiers"),
        (RequiredFraction(1, 2, strict=True), "plus de la moitié"),
        (RequiredFraction(1, 3, strict=True), "plus d’un tiers"),
    ],
)
def test_strict_majority_is_described_as_more_than_its_share(share, label):
    assert MajorityRule(share, MajorityBase.CAST).fraction_label == label


def test_tallies_add_up_blank_and_void_ballots():
    assert Tally(5, 1, 2, {FOR: 2}) + Tally(4, 2, 1, {FOR: 1}) == Tally(9, 3, 3, {FOR: 3})


def test_count_may_be_complete_and_all_blank_but_gives_no_candidate_more_than_the_valid_ballots():
    assert get_tally_error(Tally(3, blank=3), remaining_electors=3, max_choices=1) is None
    error = get_tally_error(Tally(3, votes={"a": 4, "b": 1}), remaining_electors=3, max_choices=2)
    assert error.startswith("Un candidat a plus de voix")


@pytest.mark.parametrize(
    ("groups", "secret", "names"),
    [
        ([("H", 1, 5), ("L", 1, 5)], False, [ALL_VOTERS_LABEL]),
        ([("H", 2, 5), ("L", 1, 4)], False, ["Hôpitaux", "Libéraux"]),
        ([("H", 2, 5), ("L", 1, 5)], True, ["Hôpitaux", "Libéraux"]),
        (
            [("H", 2, 5), ("L", 1, 4)],
            True,
            [f"{ALL_VOTERS_LABEL}, {weight} voix chacun" for weight in (2, 1)],
        ),
    ],
)
def test_colleges_vote_apart_if_their_weights_differ_and_secrecy_allows(groups, secret, names):
    votes = [
        VotingRight(RollMember(0, college, weight), 0)
        for college, weight, size in groups
        for _ in range(size)
    ]
    boxes = group_into_ballot_boxes(votes, {"H": "Hôpitaux", "L": "Libéraux"}, secret=secret).boxes
    assert [box.name for box in boxes] == names


@pytest.mark.parametrize(
    ("people_by_weight", "warning"),
    [
        ({1: 5, 2: 5}, "Le décompte des voix sera publié"),
        ({1: 4, 5: 1}, "Un membre a plus de voix que tous les autres"),
        ({1: 5, 5: 1}, "Seul le résultat sera publié"),
        ({1: 11, 4: 1}, "Seul le résultat sera publié"),
        ({2: 20, 3: 1}, "Seul le résultat sera publié"),
        ({1: 12, 3: 1, 4: 1}, "si la minorité réunit au moins 8 voix"),
    ],
)
def test_secrecy_warning_announces_what_will_be_published(people_by_weight, warning):
    assert warning in get_secrecy_warning([BallotBox("", *pair) for pair in people_by_weight.items()])


def test_equal_weights_need_no_secrecy_warning():
    assert get_secrecy_warning([BallotBox("", 2, 3), BallotBox("", 2, 1)]) == ""


def split(for_, against):
    return Tally(for_ + against, votes={FOR: for_, AGAINST: against})


@pytest.mark.parametrize(
    ("counts", "published"),
    [
        ([(1, split(3, 0))], [("Urne", split(3, 0))]),
        ([(1, split(3, 2)), (2, split(2, 3))], [("Urne", split(3, 2)), ("Urne", split(2, 3))]),
        ([(2, split(3, 2)), (2, split(2, 2))], [(ALL_VOTERS_LABEL, split(5, 4))]),
        ([(1, split(3, 2)), (2, split(4, 1))], [(f"{ALL_VOTERS_LABEL}, en voix", split(11, 4))]),
        ([(1, split(6, 6)), (4, split(1, 0))], [(f"{ALL_VOTERS_LABEL}, en voix", split(10, 6))]),
        ([(1, split(7, 5)), (4, split(1, 0))], []),
        ([(1, Tally(12, votes={"a": 12, "b": 6})), (4, Tally(1, votes={"a": 1}))], []),
    ],
)
def test_secret_ballot_is_published_in_the_finest_detail_that_hides_each_vote(counts, published):
    boxes = [BallotBox("Urne", weight, tally.ballots) for weight, tally in counts]
    shown = get_publishable_tallies(boxes, [tally for _, tally in counts])
    assert [(box.name, tally) for box, tally in shown] == published


def test_quorum_tells_votes_by_correspondence_from_proxies():
    members = [RollMember(key, 1, 1) for key in range(6)]
    rule = QuorumRule(RequiredFraction(1, 2))
    quorum = compute_quorum(
        members, [0], [GivenProxy(1, 0)], rule=rule, proxies=ProxyRule(1, False), written=[2, 3]
    )
    expected = "1 est présent, 1 est représenté et 2 ont voté par correspondance, soit 4"
    assert expected in explain_quorum(quorum, rule=rule, names={})


def test_blank_and_void_ballots_count_against_a_majority_of_all_ballots():
    rule = MajorityRule(RequiredFraction(1, 2, strict=True), MajorityBase.BALLOTS)
    votes = Tally(10, blank=2, void=3, votes={FOR: 4, AGAINST: 1})
    assert votes.valid == 5
    assert decide_outcome(rule, votes, present=10, casting=False) == BallotOutcome.REJECTED
    assert get_majority_threshold(rule, votes, present=10) == MajorityThreshold(needed=6, base_votes=10)
    counted_votes, _, verdict = explain_majority(rule, votes, present=10)
    assert counted_votes.endswith("5 sans choix = 10")
    assert verdict.endswith("il en manque 2")


def test_explanation_says_that_the_majority_is_reached_at_the_exact_number():
    rule = MajorityRule(RequiredFraction(2, 3), MajorityBase.CAST)
    assert explain_majority(rule, split(4, 2), present=6)[-1].endswith("est atteinte")


@pytest.mark.parametrize("share", [RequiredFraction(1, 2), RequiredFraction(2, 3, strict=True)])
def test_only_more_than_half_is_a_simple_majority(share):
    assert not MajorityRule(share, MajorityBase.CAST).is_simple


def test_ballot_that_names_nothing_is_blank():
    assert tally_choices([[FOR], [FOR], []]) == Tally(3, blank=1, votes={FOR: 2})


def test_box_is_published_from_five_ballots_of_which_two_dissent():
    assert can_publish_per_ballot_box([split(3, 2)])
    assert not can_publish_per_ballot_box([split(2, 2)])
