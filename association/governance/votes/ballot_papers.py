"""The paper ballots to cut out and their tally sheets, as one PDF."""

from __future__ import annotations

from collections.abc import Sequence

from django.utils.text import Truncator, capfirst

from association.governance.meetings.convocation_document import get_meeting_header_data
from association.governance.meetings.services.officers import get_current_assessors
from association.governance.meetings.services.quorum import get_attendance_snapshot, get_college_names
from association.governance.models import Ballot, Meeting, Resolution
from association.governance.votes.choices import BallotOption, get_remaining_options
from association.governance.votes.count_entry import get_count_labels, get_election_count_labels
from association.governance.votes.posts import assign_to_posts, count_open_seats
from association.governance.votes.rules.electorate import VotingRight
from association.governance.votes.rules.secrecy import ALL_VOTERS_LABEL, group_into_ballot_boxes
from association.governance.votes.rules.tallies import BallotBox
from association.governance.votes.seat_terms import get_term_announcements
from association.membership.models import College
from cms.core.french import french_date
from cms.documents import pdf

#: A longer text is cut short on a ballot, so that several fit on a page.
MAX_BALLOT_TEXT_LENGTH = 400
#: The tally sheet has at least this many places to sign.
MIN_SIGNATURES = 2


def get_resolutions_to_print(meeting: Meeting, resolution_id: int | None) -> list[Resolution]:
    """Return the resolutions still to be voted on that one download covers.

    Args:
        resolution_id: A text, or an election, which stands for all those of its item. None stands for the
            elections of the meeting or, if none is left, for its texts.
    """
    resolutions = Resolution.objects.filter(item__meeting=meeting)
    asked = resolutions.filter(pk=resolution_id).first()
    prepared = resolutions.filter(state=Resolution.State.PREPARED).select_related("college")
    texts = [resolution for resolution in prepared if not resolution.is_election]
    elections = [
        resolution for resolution in prepared if resolution.is_election and resolution.count_unfilled_seats()
    ]
    if asked is None:
        return elections or texts
    if asked.is_election:
        return [election for election in elections if election.item_id == asked.item_id]
    return [text for text in texts if text == asked]


def render_ballot_papers(meeting: Meeting, resolutions: Sequence[Resolution]) -> bytes:
    """Render one ballot for each elector of each resolution, then a tally sheet for each resolution."""
    tellers = [teller.name for teller in get_current_assessors(meeting)]
    unnamed_tellers = [""] * (MIN_SIGNATURES - len(tellers))
    boxes = get_boxes_to_print(meeting, resolutions)
    short_terms = get_term_announcements(meeting, resolutions)
    return pdf.compile(
        "association/governance/votes/documents/ballot_papers.typ",
        get_meeting_header_data(meeting)
        | {
            "heading": f"{meeting.body}, {french_date(meeting.starts_at)}",
            "tellers": tellers + unnamed_tellers,
            "votes": [
                _get_vote_data(resolution, boxes[resolution], short_terms.get(resolution.pk, ""))
                for resolution in resolutions
            ],
        },
    )


def get_boxes_to_print(
    meeting: Meeting, resolutions: Sequence[Resolution]
) -> dict[Resolution, list[BallotBox]]:
    """Return the boxes of each secret ballot in progress, or else of a ballot that nobody would miss."""
    running = Ballot.objects.running().filter(resolution__in=resolutions, secret=True)
    running_boxes = {ballot.resolution_id: ballot.boxes for ballot in running}
    members = get_attendance_snapshot(meeting).members
    college_names = get_college_names(College.objects.all())
    boxes = {}
    for resolution in resolutions:
        if resolution.pk in running_boxes:
            boxes[resolution] = running_boxes[resolution.pk]
            continue
        votes = [
            VotingRight(member, member.key)
            for member in members
            if member.has_vote and resolution.college_id in (None, member.college)
        ]
        boxes[resolution] = group_into_ballot_boxes(votes, college_names, secret=True).boxes
    return boxes


def _get_vote_data(resolution: Resolution, boxes: Sequence[BallotBox], short_terms: str) -> dict:
    if resolution.is_election:
        options = get_remaining_options(resolution)
        questions = _get_election_questions(resolution, options)
        labels = get_election_count_labels(options)
        round_number = resolution.ballots.valid().exclude(result_sheet={}).count() + 1
    else:
        answers = [{"name": name, "about": ""} for name in ("Pour", "Contre")]
        questions = [{"post": "", "most": 1, "options": answers}]
        labels = get_count_labels(resolution)
        round_number = 1
    return {
        "text": Truncator(resolution.text).chars(MAX_BALLOT_TEXT_LENGTH),
        "college": str(resolution.college or ""),
        "short_terms": short_terms,
        "round": round_number,
        "questions": questions,
        "figures": list(labels.values()),
        "boxes": [
            {
                # A ballot names its college only if the colleges are counted apart, or it would be a mark.
                "college": "" if box.name.startswith(ALL_VOTERS_LABEL) else box.name,
                "name": box.name,
                "weight": box.vote_weight,
                "electors": box.elector_count,
            }
            for box in boxes
        ],
    }


def _get_election_questions(election: Resolution, remaining: Sequence[BallotOption]) -> list[dict]:
    """Return one question for each post that has an open seat, or a single one if lists are elected."""
    options = {option.candidates[0]: option for option in remaining}
    if any(candidate.list_name for candidate in options):
        return [{"post": "", "most": 1, "options": [_get_option_data(option) for option in options.values()]}]
    open_seats = count_open_seats(election)
    return [
        {
            "post": post.name if len(open_seats) > 1 else "",
            "most": open_seats[post],
            "options": [_get_option_data(options[candidate]) for candidate in candidates],
        }
        for post, candidates in assign_to_posts(list(open_seats), list(options)).items()
        if open_seats[post]
    ]


def _get_option_data(option: BallotOption) -> dict[str, str]:
    first = option.candidates[0]
    about = option.about if first.list_name else first.organisation_name
    return {"name": capfirst(option.name), "about": about}
