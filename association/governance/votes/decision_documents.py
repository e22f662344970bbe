"""PDF files of a decision: its extract, and the detailed result of a vote."""

from collections.abc import Collection

from association.governance.meetings.convocation_document import get_meeting_header_data
from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.votes.models import Ballot, Resolution
from association.governance.votes.result_sheet import are_figures_withheld
from association.governance.votes.result_wording import (
    describe_ballot,
    describe_count_steps,
    describe_terms,
    describe_vote_totals,
    rank_options,
    redact_candidate_names,
)
from association.governance.votes.rules.decisions import BallotOutcome
from cms.core.french import format_count, french_date
from cms.documents import pdf


def extract_pdf(resolution: Resolution, hidden: Collection[str] = ()) -> bytes:
    """Render the extract of the minutes that covers one decision.

    Args:
        hidden: Candidate names to redact from the ballot results.
    """
    meeting = resolution.item.meeting
    ballots = list(resolution.ballots.exclude(state=Ballot.State.VOID).order_by("pk"))
    entry = getattr(meeting, "register_entry", None)
    return pdf.compile(
        "governance_extract",
        get_meeting_header_data(meeting)
        | {
            "day": french_date(meeting.starts_at),
            "item": resolution.item.title,
            "text": resolution.text,
            "state": resolution.get_state_display(),
            "terms": describe_terms(resolution),
            "voters": resolution.voters_display if resolution.is_election else "",
            "ballots": [
                redact_candidate_names(hidden, describe_ballot(ballot, names_counters=False))
                for ballot in ballots
                if ballot.result_sheet
            ],
            "quorum": ballots[-1].quorum if ballots else "",
            "register": str(entry) if entry else "",
            "approved": french_date(meeting.minutes_approved_on) if meeting.minutes_approved_on else "",
            "signatures": meeting.get_signatures(),
        },
    )


def render_result_sheet_pdf(sheet: dict) -> bytes:
    """Render the result sheet of a ballot: the electors, the outcome and each step of the count."""
    election = sheet["kind"] == "election"
    return pdf.compile(
        "governance_result",
        sheet
        | {
            "title": sheet["question"],
            "about": f"{sheet['body']}, {sheet['meeting']}",
            "on": sheet["day"],
            "outcome": BallotOutcome(sheet["outcome"]).label,
            "votes": "" if election or are_figures_withheld(sheet) else describe_vote_totals(sheet),
            "ranking": [
                [label, "" if are_figures_withheld(sheet) else str(number), chosen]
                for label, number, chosen in rank_options(sheet)
            ],
            "steps": describe_count_steps(sheet),
            "by_code": ", ".join(sheet.get("by_code", [])),
            "receipts": [format_code_in_groups(receipt) for receipt in sheet.get("receipts", [])],
            "corrections": sheet.get("corrections", []),
            "redone": sheet.get("redone", "").rstrip("."),
            "electorate": format_count(len(sheet["electors"]), "votant"),
            "voters": [
                [
                    elector["member"],
                    elector["college"],
                    elector["voices"],
                    elector["cast_by"],
                    _describe_choice(sheet, elector),
                ]
                for elector in sheet["electors"]
            ],
        },
    )


def _describe_choice(sheet: dict, elector: dict) -> str:
    """Return how an elector voted, or "" for a secret vote, a show of hands or no vote."""
    choice = elector.get("choice")
    if choice is None:
        return ""
    return ", ".join(sheet["options"][option] for option in choice) or "Abstention"
