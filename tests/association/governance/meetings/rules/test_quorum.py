"""The quorum, compared with a brute-force count for up to six members, and its explanation."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import QuorumRule, compute_quorum, explain_quorum
from tests.association.governance import quorum_oracle

QUARTER = QuorumRule(RequiredFraction(1, 4), article="article 12")
TWO = ProxyRule(cap=2, same_college=True)
NAMES = {"H": "Hôpitaux", "L": "Libéraux", None: "Sièges de droit"}


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.quorum_rules, quorum_oracle.proxy_rules)
def test_quorum_matches_statutes(room, rule, proxy_rule):
    result = compute_quorum(*room, rule=rule, proxies=proxy_rule)
    assert result.reached == quorum_oracle.is_quorate(*room, rule, proxy_rule)
    explain_quorum(result, rule=rule, names=dict.fromkeys(result.colleges, "Collège"))


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.quorum_rules, quorum_oracle.proxy_rules)
def test_arrival_never_loses_quorum_and_departure_never_reaches_it(room, rule, proxy_rule):
    """With the same proxies, an arrival never lowers the overall count or that of any college."""
    roll, present, proxies = room
    before = compute_quorum(*room, rule=rule, proxies=proxy_rule)
    for arriving in roll:
        after = compute_quorum(roll, present | {arriving.key}, proxies, rule=rule, proxies=proxy_rule)
        assert after.whole.counted >= before.whole.counted
        assert all(
            after.colleges[college].counted >= count.counted for college, count in before.colleges.items()
        )
        assert after.reached >= before.reached


@given(quorum_oracle.attendance_scenarios(), quorum_oracle.quorum_rules, quorum_oracle.proxy_rules)
def test_college_counts_add_up_to_the_total(room, rule, proxy_rule):
    """This holds whether the quorum counts members or votes."""
    result = compute_quorum(*room, rule=rule, proxies=proxy_rule)
    for part in ("present", "represented", "entitled"):
        assert getattr(result.whole, part) == sum(
            getattr(college_count, part) for college_count in result.colleges.values()
        )
    voting = [member.vote_weight for member in room[0] if member.vote_weight]
    assert result.whole.entitled == (sum(voting) if rule.by_weight else len(voting))


@given(quorum_oracle.shares, st.integers(0, 10_000))
def test_fractional_threshold_is_reached_at_exact_count(share, whole):
    """The threshold is compared with the exact fraction, without rounding."""
    exact = Fraction(share.numerator, share.denominator) * whole
    minimum = share.get_minimum(whole)
    assert minimum - 1 <= exact < minimum if share.strict else minimum - 1 < exact <= minimum
    assert share.reached(minimum, whole) and not share.reached(minimum - 1, whole)


def test_quorum_of_half_plus_one_is_computed_and_explained():
    """The commonest quorum of French associations."""
    half = RequiredFraction(1, 2, strict=True)
    assert [half.get_minimum(number) for number in (156, 157, 2, 1)] == [79, 79, 2, 1]
    present = [f"H{rank}" for rank in range(78)]
    assert "sur 156 membres ayant voix délibérative, 78 sont présents ;" in read(
        meeting(156), present, rule=QuorumRule(half)
    )
    assert "il en faut 79 (au moins la moitié plus un de 156), il en manque 1" in read(
        meeting(156), present, rule=QuorumRule(half)
    )
    assert not read(meeting(156), [*present, "H78"], rule=QuorumRule(half)).count("il en manque")


def meeting(hospitals=0, others=0, **fields):
    """Return members H0, H1… and L0, L1…, in two colleges."""
    numbers = {"H": hospitals, "L": others}
    return [
        RollMember(f"{college}{rank}", college, **fields)
        for college, size in numbers.items()
        for rank in range(size)
    ]


def read(members, present, proxies=(), rule=QUARTER):
    result = compute_quorum(members, present, proxies, rule=rule, proxies=TWO)
    return explain_quorum(result, rule=rule, names=NAMES).replace("\u00a0", " ")


def test_explanation_figures_add_up():
    present = [f"H{rank}" for rank in range(12)]
    given_to = [("H13", "H0"), ("H14", "H0"), ("H15", "H20"), ("H16", "H20"), ("H17", "H0")]
    assert read(meeting(57), present, [GivenProxy(*pair) for pair in given_to]) == (
        "sur 57 membres ayant voix délibérative, 12 sont présents et 2 sont représentés, soit 14 ; il en "
        "faut 15 (au moins un quart de 57, article 12), il en manque 1 ; 2 pouvoirs non comptés : le "
        "mandataire est absent ; 1 pouvoir non compté : le mandataire a déjà le maximum de pouvoirs"
    )


@pytest.mark.parametrize(
    ("members", "present", "rule", "expected"),
    [
        (
            meeting(1),
            ["H0"],
            QUARTER,
            "sur 1 membre ayant voix délibérative, 1 est présent ; il en faut 1 (au moins un "
            "quart de 1, article 12)",
        ),
        (
            meeting(4, vote_weight=3),
            ["H0"],
            QuorumRule(RequiredFraction(1, 2), by_weight=True),
            "sur 12 voix, 3 sont présentes ; il en faut 6 (au moins la moitié de 12), il en manque 3",
        ),
        (
            meeting(8, 4),
            ["H0", "H1", "H2", "H3"],
            QuorumRule(RequiredFraction(1, 3), per_college=True),
            "sur 12 membres ayant voix délibérative, 4 sont présents ; il en faut 4 (au moins "
            "un tiers de 12, et un tiers de chaque collège) ; Libéraux : 0 sur 4, il en faut 2",
        ),
        (
            meeting(8),
            ["H0"],
            QuorumRule(RequiredFraction(0, 1), second_call=True),
            "sur 8 membres ayant voix délibérative, 1 est présent ; sur seconde convocation, "
            "aucun minimum n’est exigé",
        ),
        (
            meeting(8),
            [],
            QuorumRule(RequiredFraction(0, 1), second_call=True),
            "sur 8 membres ayant voix délibérative, aucun n’est présent ; sur seconde convocation, "
            "aucun minimum n’est exigé, mais il faut au moins un votant",
        ),
        ([], [], QUARTER, "personne n’a le droit de vote"),
        (meeting(3, vote_weight=0), ["H0"], QUARTER, "personne n’a le droit de vote"),
    ],
)
def test_explanation_wording_for_each_kind_of_quorum_rule(members, present, rule, expected):
    assert read(members, present, rule=rule) == expected


def test_quorum_per_college_needs_every_college_but_not_the_ex_officio_seats():
    roll = [RollMember(1, "H"), RollMember(2, "L"), RollMember(3, None)]
    rule = QuorumRule(RequiredFraction(1, 4), per_college=True)
    reached = [
        compute_quorum(roll, present, [], rule=rule, proxies=TWO).reached for present in ({1, 2}, {1, 3})
    ]
    assert reached == [True, False]


def test_member_who_voted_ahead_is_represented_and_attendee_without_a_vote_is_not_counted():
    roll = [RollMember(1, "H"), RollMember(2, "H"), RollMember(3, "H", vote_weight=0)]
    count = compute_quorum(roll, {1, 3}, [], rule=QUARTER, proxies=TWO, written=[1, 2]).whole
    assert (count.present, count.represented, count.entitled) == (1, 1, 2)


def test_written_consultation_is_explained_by_who_took_part():
    rule = QuorumRule(RequiredFraction(1, 4), is_consultation=True)
    result = compute_quorum([RollMember(1, "H")], {1}, [], rule=rule, proxies=TWO)
    assert "1 a pris part au vote" in explain_quorum(result, rule=rule, names=NAMES)


@pytest.mark.parametrize(
    ("written", "options", "words"),
    [
        (["H2"], {}, "1 est représenté et 1 a voté par correspondance, soit 3 ;"),
        (["H2", "H3"], {}, "1 est représenté et 2 ont voté par correspondance, soit 4 ;"),
        (["H2"], {"by_weight": True}, "2 sont représentées et 2 sont exprimées par correspondance, soit 6 ;"),
        ([], {"by_weight": True}, "2 sont présentes et 2 sont représentées, soit 4 ;"),
        (["H2"], {"in_person": True}, "1 est présent (les pouvoirs ne comptent pas) ;"),
    ],
)
def test_explanation_tells_proxies_from_votes_by_correspondence(written, options, words):
    rule = QuorumRule(RequiredFraction(1, 4), **options)
    roll = meeting(8, vote_weight=2)

    result = compute_quorum(roll, {"H0"}, [GivenProxy("H1", "H0")], rule=rule, proxies=TWO, written=written)

    assert words in " ".join(explain_quorum(result, rule=rule, names=NAMES).split())


def test_an_empty_college_does_not_matter_unless_each_one_needs_its_quorum():
    roll = [RollMember(1, "H"), RollMember(2, "L"), RollMember(3, "L", vote_weight=0)]

    result = compute_quorum(roll, {1, 3}, [], rule=QUARTER, proxies=TWO)

    assert (result.reached, result.whole.present, result.colleges["L"].required) == (True, 1, 0)
