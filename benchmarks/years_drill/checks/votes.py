"""Each decision can be recounted from its result sheet, and agrees with what the voters did."""

from collections import Counter
from collections.abc import Iterator
from fractions import Fraction

from association.governance.models import Ballot
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory


def check_decisions(drill: Drill) -> None:
    for ballot in Ballot.objects.filter(state="closed").select_related("resolution").order_by("pk"):
        if ballot.result_sheet["urns"]:  # A secret ballot withholds figures that would reveal a vote.
            for discrepancy in _recount(ballot, get_memory(drill).votes.get(ballot.pk)):
                drill.report("decision cannot be recounted", f"Ballot {ballot.pk}: {discrepancy}")


def _recount(ballot: Ballot, cast: Counter[str] | None) -> Iterator[str]:
    """Yield what is wrong with a ballot. `cast` is how many voted for each option, if the drill knows."""
    sheet = ballot.result_sheet
    heads: Counter[str] = Counter()
    votes: Counter[str] = Counter()
    for box in sheet["urns"]:
        if box["ballots"] > box["electors"]:
            yield f"{box['ballots']} ballots for {box['electors']} electors."
        heads.update(box["votes"])
        votes.update({option: count * box["voices"] for option, count in box["votes"].items()})
    # The drill does not know what visitors voted by post, nor what staff corrected.
    is_known = not (ballot.corrections or ballot.resolution.written_votes.exists())
    if cast is not None and is_known and any(cast[key] != heads[key] for key in sheet["options"]):
        yield f"the members voted {dict(cast)}, and the sheet says {dict(heads)}."
    if sheet["kind"] == "election":
        yield from _recount_election(sheet, votes)
    elif not (votes["for"] == votes["against"] and (sheet.get("casting_vote") or ballot.outcome == "tied")):
        expected = "adopted" if _is_adopted(sheet, votes) else "rejected"
        if {ballot.outcome, ballot.resolution.state} != {expected}:
            yield f"{dict(votes)} is {expected}. The site says {ballot.outcome}, {ballot.resolution.state}."


def _is_adopted(sheet: dict, votes: Counter[str]) -> bool:
    rule = sheet["rule"]
    bases = {
        "cast": votes["for"] + votes["against"],
        "ballots": sum(box["ballots"] * box["voices"] for box in sheet["urns"]),
    }
    threshold = Fraction(rule["numerator"], rule["denominator"]) * bases.get(rule["base"], sheet["present"])
    return votes["for"] > threshold if rule["strict"] else votes["for"] >= max(threshold, 1)


def _recount_election(sheet: dict, votes: Counter[str]) -> Iterator[str]:
    """Check that nobody was elected with fewer votes than a rival, or than the majority required.

    Whoever has that majority, and is clearly ahead, must be elected.
    """
    valid = sum((box["ballots"] - box["blank"] - box["void"]) * box["voices"] for box in sheet["urns"])
    # Between lists, only the first is sure of a seat.
    seat_count = 1 if "method" in sheet else sheet["seats"]
    for seats, options in sheet.get("contests", [(seat_count, sheet["options"])]):
        best_loser = max((votes[key] for key in options if key not in sheet["elected"]), default=0)
        for key in options:
            is_short = votes[key] < best_loser or (sheet["absolute"] and 2 * votes[key] <= valid)
            if key in sheet["elected"] and is_short:
                yield f"candidate {key} is elected with {dict(votes)}."
            is_ahead = sum(votes[other] >= votes[key] for other in options) <= seats
            has_majority = 2 * votes[key] > (valid if sheet["absolute"] else 0)
            if is_ahead and has_majority and key not in sheet["elected"]:
                yield f"candidate {key} is not elected with {dict(votes)}."
