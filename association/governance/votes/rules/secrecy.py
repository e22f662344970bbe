"""Rules on which figures of a secret ballot may be shown without revealing how somebody voted."""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from association.governance.votes.rules.electorate import VotingRight
from association.governance.votes.rules.tallies import BallotBox, Tally, sum_tallies
from cms.core.french import format_list

#: The result of a ballot box with fewer electors would reveal too much about each one's vote.
MIN_VOTERS_FOR_SECRECY = 5
ALL_VOTERS_LABEL = "Ensemble des votants"


@dataclass(frozen=True)
class BallotBoxAssignment:
    boxes: list[BallotBox]
    #: For each vote, the index of its box in `boxes`.
    box_indexes: list[int]


def group_into_ballot_boxes(
    votes: Sequence[VotingRight], college_names: Mapping[Hashable, str], *, secret: bool
) -> BallotBoxAssignment:
    """Group the votes into ballot boxes.

    There is a single box if all electors have the same weight. Otherwise there is one box per college and
    weight, because a show of hands is counted college by college to apply the weights. A secret ballot
    separates the colleges only if every group is large enough, and otherwise groups by weight alone: what is
    not recorded cannot leak.
    """
    group_sizes = Counter((vote.member.vote_weight, vote.member.college) for vote in votes)
    has_equal_weights = len({weight for weight, _ in group_sizes}) == 1
    has_small_group = min(group_sizes.values(), default=0) < MIN_VOTERS_FOR_SECRECY
    keys: list[tuple[int, Hashable]]
    if has_equal_weights or (secret and has_small_group):
        keys = [(vote.member.vote_weight, None) for vote in votes]
        labels = dict.fromkeys(keys, ALL_VOTERS_LABEL)
    else:
        keys = [(vote.member.vote_weight, vote.member.college) for vote in votes]
        labels = {(weight, college): college_names[college] for weight, college in keys}
    elector_counts = Counter(keys)
    indexes = {key: index for index, key in enumerate(elector_counts)}
    label_counts = Counter(labels[key] for key in elector_counts)
    boxes = []
    for (weight, college), elector_count in elector_counts.items():
        label = labels[weight, college]
        if label_counts[label] > 1:
            label = f"{label}, {weight} voix chacun"
        boxes.append(BallotBox(label, weight, elector_count))
    return BallotBoxAssignment(boxes, [indexes[key] for key in keys])


def get_secrecy_warning(boxes: Sequence[BallotBox]) -> str:
    """Return the French warning to give before a secret ballot whose figures may not be published.

    Returns an empty string if all the electors have the same weight.
    """
    people = _count_by_weight((box.vote_weight, box.elector_count) for box in boxes)
    if len(people) < 2:
        return ""
    rare_weights = _get_rare_weights(people)
    if not rare_weights:
        return "Le décompte des voix sera publié, sauf si une faible participation risque de révéler un vote."
    if 2 * max(rare_weights) > sum(box.vote_weight * box.elector_count for box in boxes):
        return "Un membre a plus de voix que tous les autres ensemble : le résultat révélera son vote."
    numbers = format_list([str(weight) for weight in rare_weights])
    reason = f"trop peu de membres en ont {numbers}, et leur total révélerait leur vote"
    if minority := _get_safe_minority(people):
        return (
            f"Le décompte ne sera publié que si la minorité réunit au moins {minority} voix. Sinon, seul le "
            f"résultat sera publié, sans les voix : {reason}."
        )
    return f"Seul le résultat sera publié, sans les voix : {reason}."


def get_publishable_tallies(
    boxes: Sequence[BallotBox], tallies: Sequence[Tally]
) -> list[tuple[BallotBox, Tally]]:
    """Return the figures of a secret ballot that may be shown: per ballot box if possible, else in total.

    The list is empty if the total could reveal a vote. That requires several weights, one of which has fewer
    than MIN_VOTERS_FOR_SECRECY voters: the total could be odd, or too small to include them. It is published
    all the same if the two leading choices are large enough to hide anybody (see _get_safe_minority()).
    """
    totals = sum_tallies(boxes, tallies)
    votes = totals.weighted
    people = _count_by_weight(
        (box.vote_weight, box_tally.ballots) for box, box_tally in zip(boxes, tallies, strict=True)
    )
    if _get_rare_weights(people):
        minority = _get_safe_minority(people)
        first, second, *_ = sorted([votes.blank, votes.void, *votes.votes.values()], reverse=True)
        # Where a ballot names several candidates, the first may be near unanimity whatever the second.
        if minority is None or min(second, votes.ballots - first) < minority:
            return []
    if len(boxes) == 1 or can_publish_per_ballot_box(tallies):
        return list(zip(boxes, tallies, strict=True))
    weights = {box.vote_weight for box in boxes}
    if len(weights) == 1:
        elector_count = sum(box.elector_count for box in boxes)
        return [(BallotBox(ALL_VOTERS_LABEL, weights.pop(), elector_count), totals.unweighted)]
    # The total is given in weighted votes, because ballots of different weights cannot be told apart.
    total_weight = sum(box.vote_weight * box.elector_count for box in boxes)
    return [(BallotBox(f"{ALL_VOTERS_LABEL}, en voix", 1, total_weight), votes)]


def _count_by_weight(pairs: Iterable[tuple[int, int]]) -> Counter[int]:
    """Add up (weight, number of people) pairs by weight."""
    people_by_weight: Counter[int] = Counter()
    for weight, number in pairs:
        people_by_weight[weight] += number
    return people_by_weight


def _get_rare_weights(people: Mapping[int, int]) -> list[int]:
    """Return the weights that too few people have, or an empty list if everybody has the same weight."""
    people = {weight: number for weight, number in people.items() if number}
    if len(people) < 2:
        return []
    return sorted(weight for weight, number in people.items() if number < MIN_VOTERS_FOR_SECRECY)


def _get_safe_minority(people: Counter[int]) -> int | None:
    """Return the weighted votes that a second choice needs for the totals to hide everybody, or None.

    Any voter can then be exchanged with several of the lightest ones, which must be numerous and add up to
    every other weight. The minimum exceeds the two heaviest voters together: neither learns the other's vote
    from the totals, nor from their being withheld, since a smaller minority could still include both.
    """
    weights = sorted(people.elements())
    lightest = weights[0]
    heaviest = weights[-1]
    are_multiples_of_lightest = all(weight % lightest == 0 for weight in weights)
    are_lightest_numerous = people[lightest] * lightest >= 3 * heaviest
    if not (are_multiples_of_lightest and are_lightest_numerous):
        return None
    second_heaviest = weights[-2]
    return heaviest + second_heaviest + lightest


def can_publish_per_ballot_box(tallies: Iterable[Tally]) -> bool:
    """Return whether the results may be shown for each ballot box separately.

    Either all boxes are shown or none, because a withheld box could be deduced from the others and the total.
    Each box needs MIN_VOTERS_FOR_SECRECY ballots, of which at least two differ from any given choice: a lone
    dissenter would learn how all the others voted.
    """
    return all(_preserves_secrecy(box_tally) for box_tally in tallies)


def _preserves_secrecy(box_tally: Tally) -> bool:
    choice_counts = [box_tally.blank, box_tally.void, *box_tally.votes.values()]
    return box_tally.ballots >= MIN_VOTERS_FOR_SECRECY and max(choice_counts) <= box_tally.ballots - 2
