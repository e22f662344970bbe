"""The result sheet of a ballot: JSON data from which it can be recounted."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.db.models import Prefetch, Sum, prefetch_related_objects

from association.governance.bodies.rules.articles import format_article
from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.minutes_wording import CAPACITY_WORDS, format_body_complement
from association.governance.meetings.models.participants import Participant, Presence
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.posts import count_open_seats, group_by_post
from association.governance.votes.receipts import get_ballot_receipts
from association.governance.votes.rules.majorities import MajorityBase
from association.governance.votes.rules.secrecy import get_publishable_tallies
from association.governance.votes.rules.tallies import AGAINST, FOR, BallotBox, Tally, sum_tallies
from cms.core.french import add_article, elide

if TYPE_CHECKING:
    from association.governance.models import Ballot, Elector, Meeting, Resolution, RuleSet, Seat
    from association.people.models import Person


#: The version of the sheet's format. Increase it when the content changes.
RESULT_FORMAT_VERSION = 7
FOR_AGAINST_LABELS = {FOR: "Pour", AGAINST: "Contre"}
#: The labels of seats that only number them, and so say nothing of what their holders do.
PLAIN_SEAT_LABEL_PATTERN = re.compile(r"(siège|membre|poste)\b.*", re.IGNORECASE)


def build_result_sheet(ballot: Ballot, tallies: Sequence[Tally], others: Sequence[Tally]) -> dict:
    """Build the JSON-serialisable result sheet of a ballot, to which the caller adds the outcome.

    The caller also says who counted the paper ballots: see describe_paper_ballots().

    For a secret ballot it contains neither individual votes nor any ballot box that would reveal one.

    Args:
        tallies: One per ballot box, including the votes by phone.
        others: One per ballot box, for the votes not cast by phone.
    """
    resolution = ballot.resolution
    meeting = ballot.resolution.item.meeting
    if ballot.secret:
        published = get_publishable_tallies(ballot.boxes, tallies)
        counted_by_hand = []
        paper_count = sum(tally.ballots for tally in others)
    else:
        published = list(zip(ballot.boxes, tallies, strict=False))
        counted_by_hand = list(zip(ballot.boxes, others, strict=True))
        paper_count = 0
    voter_count = sum(tally.ballots for tally in tallies)
    posts = {"posts": _serialize_posts(resolution)} if resolution.is_election else {}
    return posts | {
        **_serialize_non_voters(ballot, tallies, others, is_withheld=not published),
        "version": RESULT_FORMAT_VERSION,
        "body": str(meeting.body),
        "meeting": meeting.title,
        "day": meeting.day.isoformat(),
        "item": resolution.item.title,
        "question": resolution.text,
        "kind": resolution.kind,
        "round": ballot.round,
        "secret": ballot.secret,
        "quorum": ballot.quorum,
        "rule": _serialize_rule(meeting.rule_set, resolution),
        "options": _get_option_labels(ballot),
        "most": ballot.max_choices,
        "urns": [_serialize_ballot_box(box, tally) for box, tally in published],
        "by_hand": [_serialize_ballot_box(box, tally) for box, tally in counted_by_hand],
        "present": get_total_votes(ballot),
        "electors": _serialize_electors(ballot),
        "voter_count": voter_count,
        "assessors": [],
        "papers": paper_count,
        "by_code": ballot.voters_by_code,
        "receipts": get_ballot_receipts(ballot),
        "corrections": ballot.corrections,
    }


def _serialize_non_voters(
    ballot: Ballot, tallies: Sequence[Tally], others: Sequence[Tally], *, is_withheld: bool
) -> dict[str, dict]:
    """Return the "non_voters" entry of a sheet, or nothing if everybody voted.

    They are named if each vote is recorded by name. Their votes are None if the figures are withheld.
    """
    totals = sum_tallies(ballot.boxes, tallies)
    count = sum(box.elector_count for box in ballot.boxes) - totals.unweighted.ballots
    votes = ballot.total_weight - totals.weighted.ballots
    meeting = ballot.resolution.item.meeting
    members = []
    if meeting.is_consultation:  # Its only electors are those who voted.
        silent = meeting.participants.voting().exclude(elector_entries__ballot=ballot)
        members = list(silent.with_names())
        count = len(members)
        votes = sum(member.vote_weight for member in members)
    elif count and not ballot.secret and not any(tally.ballots for tally in others):
        roll = _get_participants_by_id(meeting)
        members = [roll[elector.participant_id] for elector in ballot.electors.filter(voted=False)]
    if not count:
        return {}
    names = [format_participant(member) for member in members]
    return {"non_voters": {"count": count, "votes": None if is_withheld else votes, "names": names}}


def get_total_votes(ballot: Ballot) -> int:
    """Return the votes of all the electors, cast or not, or of all members if the majority requires."""
    meeting = ballot.resolution.item.meeting
    rules = meeting.rule_set.decision_rules.filter(regime=ballot.resolution.item.regime)
    if ballot.resolution.is_election or not rules.filter(majority_base=MajorityBase.MEMBERS).exists():
        return ballot.total_weight
    return ballot.roll_weight


def count_roll_votes(meeting: Meeting) -> int:
    """Return the votes of all the members who are on the roll now, present or not."""
    return meeting.participants.filter(no_vote_reason="").aggregate(votes=Sum("vote_weight"))["votes"]


def are_figures_withheld(result_sheet: dict) -> bool:
    """Return whether a secret ballot publishes only its outcome, because the figures would reveal a vote."""
    return not result_sheet["urns"]


def get_weighted_totals(result_sheet: dict) -> Tally:
    """Return the weighted total of all the ballot boxes of a result sheet."""
    boxes = [BallotBox(box["name"], box["voices"], box["electors"]) for box in result_sheet["urns"]]
    tallies = [Tally(box["ballots"], box["blank"], box["void"], box["votes"]) for box in result_sheet["urns"]]
    return sum_tallies(boxes, tallies).weighted


def _serialize_ballot_box(box: BallotBox, tally: Tally) -> dict:
    return {
        "name": box.name,
        "voices": box.vote_weight,
        "electors": box.elector_count,
        "ballots": tally.ballots,
        "blank": tally.blank,
        "void": tally.void,
        "votes": dict(tally.votes),
    }


def _serialize_rule(rule_set: RuleSet, resolution: Resolution) -> dict:
    """Return the majority rule for a text. For an election, the majority is added with the outcome."""
    data = {"version": rule_set.version}
    if resolution.is_election:
        return data | {"article": format_article(rule_set.election_article)}
    rule = rule_set.decision_rules.get(regime=resolution.item.regime)
    majority = rule.majority_rule
    return data | {
        "article": format_article(rule.majority_article),
        "words": str(majority),
        "numerator": majority.share.numerator,
        "denominator": majority.share.denominator,
        "strict": majority.share.strict,
        "base": majority.base,
    }


def _get_option_labels(ballot: Ballot) -> dict[str, str]:
    if not ballot.resolution.is_election:
        return FOR_AGAINST_LABELS
    # A list shows only its name here: its candidates are given with the seats it wins.
    return {
        option.key: option.name if option.candidates[0].list_name else str(option)
        for option in get_remaining_options(ballot.resolution)
    }


def _serialize_posts(election: Resolution) -> list[dict]:
    """Return the posts that have open seats, each with its [key, name, title, organisation] candidates."""
    candidates = [candidate for option in get_remaining_options(election) for candidate in option.candidates]
    open_seats = count_open_seats(election)
    posts = []
    for post, group in group_by_post(election, candidates).items():
        if not open_seats[post]:
            continue
        posts.append(
            {
                "seats": open_seats[post],
                "body": format_body_complement(post.seats[0].body),
                "college": _get_shared_value([str(seat.college or "") for seat in post.seats]),
                "office": _get_shared_value([seat.office for seat in post.seats]),
                "label": _get_shared_value([_get_officer_label(seat) for seat in post.seats]),
                "candidates": [
                    [str(row.pk), str(row), row.person.get_title_display(), row.organisation_name]
                    for row in group
                ],
            }
        )
    return posts


def _get_shared_value(values: Sequence[str]) -> str:
    return values[0] if len(set(values)) == 1 else ""


def _get_officer_label(seat: Seat) -> str:
    """Return the name that the network gave to an officer's seat, without its number, or ""."""
    if not seat.is_officer_seat or PLAIN_SEAT_LABEL_PATTERN.fullmatch(seat.label):
        return ""
    return re.sub(r"\s*(n°\s*)?\d+$", "", seat.label)


def _serialize_electors(ballot: Ballot) -> list[dict]:
    """Return each elector and who casts its vote, with the choice unless the ballot is secret."""
    roll = _get_participants_by_id(ballot.resolution.item.meeting)
    entries = []
    writers = _get_written_voters(ballot)
    for elector in ballot.electors.select_related("presence__person", "presence__participant").order_by("pk"):
        member = roll[elector.participant_id]
        entry: dict[str, object] = {
            "member": format_participant(member),
            "college": member.college.short_name if member.college else "",
            "voices": member.vote_weight,
            "cast_by": "" if elector.caster_id == member.pk else format_participant(roll[elector.caster_id]),
        }
        if not ballot.secret:
            entry["urn"] = elector.box_index
            entry["choice"] = elector.choice if elector.voted else None
        if elector.voted and not ballot.secret:
            entry["voter"] = _describe_voter(elector, roll[elector.caster_id], writers)
        entries.append(entry)
    return entries


def _get_written_voters(ballot: Ballot) -> dict[int, Person | None]:
    """Map the ID of each member who voted in writing to who did it, or to None if staff entered the vote."""
    if ballot.secret or not ballot.written_vote_count:
        return {}
    return {
        vote.participant_id: vote.voter for vote in ballot.resolution.written_votes.select_related("voter")
    }


def _describe_voter(elector: Elector, caster: Participant, writers: dict[int, Person | None]) -> str:
    """Say who cast a vote, and by what right: « pouvoir au CHU, par Mme Petit en suppléance »."""
    clauses = []
    if elector.caster_id != elector.participant_id:
        clauses.append(f"pouvoir {elide('à', format_participant(caster))}")
    if presence := elector.presence:
        clauses.append(_name_voter(presence.attendee_name, presence.capacity, caster))
    elif elector.participant_id in writers:
        if writer := writers[elector.participant_id]:
            capacity = Presence.Capacity.HOLDER if writer.pk == caster.person_id else Presence.Capacity.DEPUTY
            clauses.append(_name_voter(writer.formal_name, capacity, caster))
        if not elector.ballot.in_writing:
            clauses.append("par correspondance")
    return ", ".join(filter(None, clauses))


def _name_voter(name: str, capacity: str, caster: Participant) -> str:
    """Return « par Mme Petit en suppléance », or "" for the holder of a seat, who gives it its name."""
    if not name or (caster.seat_id and capacity == Presence.Capacity.HOLDER):
        return ""
    return f"par {add_article(name)} {CAPACITY_WORDS.get(capacity, '')}".strip()


def _get_participants_by_id(meeting: Meeting) -> dict[int, Participant]:
    """Return the participants by ID, queried once per Meeting instance."""
    participants = Participant.objects.select_related("organisation", "person", "seat", "college").order_by()
    prefetch_related_objects(
        [meeting], Prefetch("participants", participants, to_attr="prefetched_participants")
    )
    return {participant.pk: participant for participant in meeting.prefetched_participants}
