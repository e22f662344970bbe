"""Rules on which figures of a secret ballot may be shown without revealing how somebody voted."""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence

from association.governance.votes.rules.electorate import VotingRight
from association.governance.votes.rules.tallies import BallotBox, Tally, sum_tallies
from cms.core.french import format_list

#: The result of a ballot box with fewer electors would reveal too much about each one's vote.
MIN_VOTERS_FOR_SECRECY = 5
ALL_VOTERS_LABEL = "Ensemble des votants"


def group_into_ballot_boxes(
    votes: Sequence[VotingRight], college_names: Mapping[Hashable, str], *, secret: bool
) -> tuple[list[BallotBox], list[int]]:
    """Group the votes into ballot boxes and return (boxes, index of the box of each vote).

    There is a single box if all electors have the same weight. Otherwise there is one box per college and
    weight, because a show of hands is counted college by college to apply the weights. A secret ballot
    separates the colleges only if every group is large enough, and otherwise groups by weight alone: what is
    not recorded cannot leak.
    """
    group_sizes = Counter((vote.member.vote_weight, vote.member.college) for vote in votes)
    has_equal_weights = len({weight for weight, _ in group_sizes}) == 1
    keys: list[tuple[int, Hashable]]
    if has_equal_weights or (secret and min(group_sizes.values(), default=0) < MIN_VOTERS_FOR_SECRECY):
        keys = [(vote.member.vote_weight, None) for vote in votes]
        labels = dict.fromkeys(keys, ALL_VOTERS_LABEL)
    else:
        keys = [(vote.member.vote_weight, vote.member.college) for vote in votes]
        labels = {key: college_names[key[1]] for key in keys}
    elector_counts = Counter(keys)
    indexes = {key: index for index, key in enumerate(elector_counts)}
    label_counts = Counter(labels[key] for key in elector_counts)
    boxes = [
        BallotBox(
            labels[key] if label_counts[labels[key]] == 1 else f"{labels[key]}, {key[0]} voix chacun",
            key[0],
            number,
        )
        for key, number in elector_counts.items()
    ]
    return boxes, [indexes[key] for key in keys]


def get_secrecy_warning(boxes: Sequence[BallotBox]) -> str:
    """Return the French warning to give before a secret ballot in which too few electors share a weight.

    Returns an empty string if no warning is needed.
    """
    rare_weights = _get_rare_weights(_count_by_weight((box.vote_weight, box.elector_count) for box in boxes))
    if not rare_weights:
        return ""
    if 2 * max(rare_weights) > sum(box.vote_weight * box.elector_count for box in boxes):
        return "Un membre a plus de voix que tous les autres ensemble : le résultat révélera son vote."
    numbers = format_list([str(weight) for weight in rare_weights])
    return (
        f"Seul le résultat sera publié, sans les voix : trop peu de membres en ont {numbers}, et leur total "
        "révélerait leur vote."
    )


def get_publishable_tallies(
    boxes: Sequence[BallotBox], tallies: Sequence[Tally]
) -> list[tuple[BallotBox, Tally]]:
    """Return the figures of a secret ballot that may be shown: per ballot box if possible, else in total.

    The list is empty if there are several weights and fewer than MIN_VOTERS_FOR_SECRECY people of one weight
    voted: the total would reveal their votes, for example by being odd, or too small to include them. This
    test ignores how people voted, because withholding the figures for some results only would reveal the
    votes too.
    """
    if _get_rare_weights(
        _count_by_weight(
            (box.vote_weight, box_tally.ballots) for box, box_tally in zip(boxes, tallies, strict=True)
        )
    ):
        return []
    if len(boxes) == 1 or can_publish_per_ballot_box(tallies):
        return list(zip(boxes, tallies, strict=True))
    ballots, votes = sum_tallies(boxes, tallies)
    weights = {box.vote_weight for box in boxes}
    if len(weights) == 1:
        return [
            (BallotBox(ALL_VOTERS_LABEL, weights.pop(), sum(box.elector_count for box in boxes)), ballots)
        ]
    # The total is given in weighted votes, because ballots of different weights cannot be told apart.
    return [
        (
            BallotBox(
                f"{ALL_VOTERS_LABEL}, en voix", 1, sum(box.vote_weight * box.elector_count for box in boxes)
            ),
            votes,
        )
    ]


def _count_by_weight(pairs: Iterable[tuple[int, int]]) -> Counter[int]:
    """Add up (weight, number of people) pairs by weight."""
    people_by_weight: Counter[int] = Counter()
    for weight, number in pairs:
        people_by_weight[weight] += number
    return people_by_weight


def _get_rare_weights(people: Mapping[int, int]) -> list[int]:
    """Return the weights that too few people have, or an empty list if everybody has the same weight."""
    people = {weight: number for weight, number in people.items() if number}
    return (
        sorted(weight for weight, number in people.items() if number < MIN_VOTERS_FOR_SECRECY)
        if len(people) > 1
        else []
    )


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
