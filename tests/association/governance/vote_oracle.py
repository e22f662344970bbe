"""Brute-force reference implementation of the statutes' voting rules, for up to six voters."""

from fractions import Fraction
from itertools import product

from hypothesis import strategies as st

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.votes.rules.majorities import MajorityBase, MajorityRule
from association.governance.votes.rules.tallies import AGAINST, FOR

CHOICES = [(FOR,), (AGAINST,), ()]
shares = st.builds(
    lambda first, other, strict: RequiredFraction(min(first, other), max(first, other), strict),
    st.integers(1, 4),
    st.integers(1, 4),
    st.booleans(),
)
majorities = st.builds(MajorityRule, shares, st.sampled_from(MajorityBase.values))
#: A list of (vote weight, choice). The choice is None for an elector who did not vote.
ballots = st.lists(st.tuples(st.sampled_from([1, 1, 1, 2, 4]), st.sampled_from([*CHOICES, None])), max_size=6)


def is_adopted(rule, cast):
    """Apply « Est adopté ce qui réunit (plus de) la part des voix… » vote by vote, with exact fractions."""
    for_ = sum(voices for voices, choice in cast if choice == (FOR,))
    whole = {
        MajorityBase.CAST: sum(voices for voices, choice in cast if choice),
        MajorityBase.BALLOTS: sum(voices for voices, choice in cast if choice is not None),
        MajorityBase.PRESENT: sum(voices for voices, _ in cast),
        MajorityBase.MEMBERS: sum(voices for voices, _ in cast),
    }[rule.base]
    if not for_:
        return False
    obtained = Fraction(for_, whole)
    required = Fraction(rule.share.numerator, rule.share.denominator)
    return obtained > required if rule.share.strict else obtained >= required


def iter_possible_ballots(tally):
    """Yield every way the ballots of a small urn could have been cast, given its published Tally."""
    for choices in product([*CHOICES, "void"], repeat=tally.ballots):
        votes = {option: choices.count((option,)) for option in (FOR, AGAINST)}
        if (choices.count(()), choices.count("void")) == (tally.blank, tally.void) and all(
            number == tally.get_votes(option) for option, number in votes.items()
        ):
            yield choices


#: The number of possible choices on a ballot: for, against, blank.
WAYS = 3
#: Voters of two weights, as [(weight, (ballots for, against, blank))].
weighted = st.lists(
    st.tuples(st.integers(1, 4), st.tuples(*[st.integers(0, 5)] * WAYS).filter(any)),
    min_size=2,
    max_size=2,
    unique_by=lambda first: first[0],
)


def get_deducible_weights(tally, observed):
    """Return the weights whose voters' choice can be deduced by a voter who knows their own ballot.

    Every distribution of ballots for which `observed` returns the same published figures is tried.
    """
    weights = [weight for weight, _ in tally]
    actual = [counts for _, counts in tally]

    def of(number):
        return [(a, b, number - a - b) for a in range(number + 1) for b in range(number + 1 - a)]

    published = observed(tally)
    possible = [
        world
        for world in product(*(of(sum(counts)) for counts in actual))
        if observed(list(zip(weights, world, strict=True))) == published
    ]
    known = set()
    for own_index, own_choice in product(range(len(actual)), range(WAYS)):
        # The observer is a voter of this weight who knows that they made this choice.
        consistent = [
            world for world in possible if actual[own_index][own_choice] and world[own_index][own_choice]
        ]
        for other, weight in enumerate(weights):
            others = {
                tuple(
                    number - ((other, choice) == (own_index, own_choice))
                    for choice, number in enumerate(world[other])
                )
                for world in consistent
            }
            if others and any(
                all(sum(counts) == counts[choice] > 0 for counts in others) for choice in range(WAYS)
            ):
                known.add(weight)
    return known
