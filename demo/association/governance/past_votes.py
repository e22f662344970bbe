"""The votes of past meetings, counted by the regular rules as they applied on that day."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from association.governance.meetings.models.participants import EX_OFFICIO
from association.governance.meetings.services.quorum import AttendanceSnapshot
from association.governance.models import AgendaItem
from association.governance.votes.models import Ballot, Elector, Interest, Resolution
from association.governance.votes.result_sheet import build_result_sheet, count_roll_votes
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.rules.electorate import get_electorate
from association.governance.votes.rules.secrecy import group_into_ballot_boxes
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally, sum_tallies, tally_choices
from association.governance.votes.services.counting import compute_ballot_result
from association.membership.models import College
from association.people.models import User
from demo.association.governance.resolution_texts import SUBJECTS, get_resolution_texts
from demo.cms.site.pages.text import apply_typography
from demo.utils.dates import without_auto_now_add
from demo.utils.randomness import seeded_random

State = Resolution.State
#: The accounts that count paper ballots.
ASSESSORS = ("instances@demo.invalid", "adhesions@demo.invalid")
#: The possible shares of votes against and of abstentions, when a resolution specifies none.
MINORITY_SHARES = (0, 0, 0.02, 0.05, 0.08)


@dataclass(frozen=True)
class VoteContext:
    """An agenda item opened with a quorum, with its attendance and its start time."""

    item: AgendaItem
    now: AttendanceSnapshot
    quorum: str
    at: datetime

    def hour(self, place):
        """Return the start time of one of the item's votes. Nobody comes or goes before its last one."""
        return self.at + timedelta(seconds=place + 1)


def hold_votes(room, before):
    """Hold the votes of an item. `before` is the French phrase that names the previous meeting."""
    meeting = room.item.meeting
    item = room.item
    subject = get_special_item(meeting)
    own = subject is not None and item.title == subject.title
    texts = [subject.text] if own else get_resolution_texts(item)
    withdrawn = _withdraw(room, subject.interest) if own and subject.interest else []
    for place, text in enumerate(texts):
        resolution = create_resolution(item, text.worded(meeting.starts_at.year, before), order=place + 1)
        ballot = hold_ballot(
            room,
            resolution,
            room.hour(place),
            lambda electors, text=text, resolution=resolution: _draw_choices(text, electors, resolution.text),
            secret=text.secret,
            by_phone=text.by_phone,
            withdrawn=withdrawn,
        )
        _break_tie(ballot)
        record_decision(resolution, ballot, State(ballot.outcome))
        _assign_follow_up(resolution, text, room)


def get_special_item(meeting):
    """Return the item that a meeting decides in addition to its usual agenda, or None."""
    return SUBJECTS.get((meeting.body.kind, meeting.day))


def create_resolution(item, text, **values):
    """Create a resolution dated from the meeting's convocation."""
    with without_auto_now_add(Resolution):
        return Resolution.objects.create(item=item, text=text, created_at=item.meeting.convened_at, **values)


def hold_ballot(
    room,
    resolution,
    at,
    choose,
    *,
    options=(FOR, AGAINST),
    max_choices=1,
    secret=False,
    by_phone=False,
    withdrawn=(),
):
    """Create, count and return a closed ballot.

    Args:
        choose: A function that takes the number of electors and returns the choice of each.
    """
    meeting = room.item.meeting
    votes = get_electorate(
        room.now.members,
        room.now.present,
        room.now.given,
        proxies=meeting.rule_set.proxy_rule,
        withdrawn=withdrawn,
        colleges=[resolution.college_id] if resolution.college_id else None,
    )
    names = dict(College.objects.values_list("pk", "short_name")) | {None: EX_OFFICIO}
    assignment = group_into_ballot_boxes(votes, names, secret=secret)
    boxes = assignment.boxes
    places = assignment.box_indexes
    ballot = Ballot.objects.create(
        resolution=resolution,
        secret=secret,
        by_phone=by_phone,
        state=Ballot.State.CLOSED,
        box_data=[[box.name, box.vote_weight, box.elector_count] for box in boxes],
        options=list(options),
        max_choices=max_choices,
        roll_weight=count_roll_votes(meeting),
        quorum=room.quorum,
        opened_by=meeting.created_by,
        opened_at=at,
        closed_at=at + timedelta(minutes=3 if secret else 1),
    )
    choices = choose(len(votes))
    Elector.objects.bulk_create(
        Elector(
            ballot=ballot,
            participant_id=cast_vote.member.key,
            caster_id=cast_vote.caster,
            box_index=place,
            voted=by_phone,
            choice=choice if by_phone else None,
        )
        for cast_vote, place, choice in zip(votes, places, choices, strict=True)
    )
    tallies = [
        tally_choices(choice for choice, place in zip(choices, places, strict=True) if place == number)
        for number in range(len(boxes))
    ]
    others = [Tally() for _ in boxes] if by_phone else tallies
    result_sheet = build_result_sheet(ballot, tallies, others)
    if secret:
        result_sheet |= {"assessors": _get_assessors(), "is_sheet_signed": True}
    ballot.result_sheet = result_sheet | compute_ballot_result(ballot, sum_tallies(boxes, tallies).weighted)
    ballot.outcome = ballot.result_sheet["outcome"]
    ballot.save(update_fields=["result_sheet", "outcome"])
    return ballot


def record_decision(resolution, ballot, state):
    """Set the resolution's state as of the ballot's closing, and mark the elected candidates."""
    resolution.state = state
    resolution.decided_at = ballot.closed_at
    resolution.save(update_fields=["state", "decided_at"])
    resolution.candidates.filter(pk__in=ballot.result_sheet.get("seated", ())).update(elected=True)


def _draw_choices(text, electors, name):
    """Return the shuffled choices of a number of electors."""
    rng = seeded_random(f"vote {name}")
    against = rng.choice(MINORITY_SHARES) if text.against is None else text.against
    abstained = rng.choice(MINORITY_SHARES) if text.abstained is None else text.abstained
    if text.tied:
        blank_count = 2 + electors % 2
        against_count = (electors - blank_count) // 2
    else:
        blank_count = round(electors * abstained)
        against_count = round(electors * against)
    for_count = electors - blank_count - against_count
    choices = [[]] * blank_count + [[AGAINST]] * against_count + [[FOR]] * for_count
    rng.shuffle(choices)
    return choices


def _break_tie(ballot):
    """Break a tie with the chair's casting vote in favour."""
    if ballot.outcome == BallotOutcome.TIED:
        ballot.outcome = BallotOutcome.ADOPTED
        ballot.result_sheet |= {"outcome": ballot.outcome, "casting_vote": "for"}
        ballot.save(update_fields=["result_sheet", "outcome"])


def _assign_follow_up(resolution, text, room):
    """Assign an adopted resolution that has a deadline to somebody who was present."""
    if text.due_on and resolution.state == State.ADOPTED:
        there = (
            room.item.meeting.participants.filter(pk__in=room.now.present)
            .exclude(person=None)
            .select_related("person")
        )
        resolution.owner = seeded_random(f"owner {resolution.text}").choice([line.person for line in there])
        resolution.due_on = text.due_on
        resolution.done_on = text.done_on
        resolution.save(update_fields=["owner", "due_on", "done_on"])


def _withdraw(room, reason):
    """Record that a present member withdraws over a conflict of interest. Return [their primary key]."""
    there = room.item.meeting.participants.filter(pk__in=room.now.present, college__slug="usagers")
    participant = there.voting().first()
    with without_auto_now_add(Interest):
        Interest.objects.create(
            item=room.item,
            participant=participant,
            reason=apply_typography(reason),
            withdraws=True,
            declared_by=room.item.meeting.created_by,
            declared_at=room.at,
        )
    return [participant.pk]


def _get_assessors():
    return [str(user) for user in User.objects.filter(email__in=ASSESSORS).order_by("pk")]
