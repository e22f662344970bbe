"""PDF files of a decision: its extract, and the detailed result of a vote."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, replace
from functools import partial
from itertools import groupby

from django.db.models import prefetch_related_objects

from association.governance.meetings.minutes_wording import (
    describe_opening,
    format_minutes_subject,
    get_signature_blocks,
)
from association.governance.meetings.models.meetings import Meeting
from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.votes.election_wording import announce_round
from association.governance.votes.models import Ballot, Resolution
from association.governance.votes.resolution_text import TEXT_RELATIONS, get_resolution_blocks
from association.governance.votes.result_sheet import are_figures_withheld
from association.governance.votes.result_wording import (
    describe_count_steps,
    describe_majority_rule,
    describe_non_voters,
    describe_paper_count,
    describe_vote_totals,
    name_non_voters,
    rank_options,
    redact_candidate_names,
)
from association.governance.votes.rules.decisions import BallotOutcome
from cms.core.french import format_count, french_date
from cms.documents import pdf
from cms.documents.blocks import Block, BlockDocument


def extract_pdf(resolution: Resolution, hidden: Collection[str] = ()) -> bytes:
    """Render the extract of the minutes that covers one decision, as a draft or for the public site.

    Args:
        hidden: Candidate names to redact.
    """
    return render_extract_pdf(get_extract_data(resolution, hidden))


def get_extract_data(resolution: Resolution, hidden: Collection[str] = ()) -> dict:
    meeting = resolution.item.meeting
    blocks = get_extract_blocks([resolution], hidden)
    return asdict(BlockDocument(format_extract_title(meeting), meeting.title, blocks))


def render_extract_pdf(data: dict) -> bytes:
    return pdf.compile("cms/documents/blocks.typ", data)


def format_extract_title(meeting: Meeting) -> str:
    return f"Extrait du procès-verbal {format_minutes_subject(meeting)}"


def get_extract_blocks(resolutions: Sequence[Resolution], hidden: Collection[str] = ()) -> list[Block]:
    """Return the extract of the minutes that covers some decisions of one meeting, down to its signatures."""
    prefetch_related_objects(resolutions, *TEXT_RELATIONS)
    meeting = resolutions[0].item.meeting
    blocks = [Block("text", describe_opening(meeting))]
    for item, decisions in groupby(resolutions, key=lambda resolution: resolution.item):
        blocks.append(Block("heading", item.title))
        introduce = partial(_introduce_ballot, [])
        for resolution in decisions:
            decision = get_resolution_blocks(
                resolution, resolution.get_kind_display(), introduce, public=True
            )
            blocks.extend(_redact_block(block, hidden) for block in decision)
    blocks.append(Block("text", _describe_certification(meeting)))
    return blocks + get_signature_blocks(meeting)


def _describe_certification(meeting: Meeting) -> str:
    version = meeting.minutes_version
    certification = f"Pour extrait certifié conforme{f' à la version {version}' if version > 1 else ''}."
    if meeting.minutes_approved_on:
        entry = getattr(meeting, "register_entry", None)
        number = f" et inscrit au registre des délibérations sous le numéro {entry}" if entry else ""
        approval = f"Le procès-verbal a été approuvé le {french_date(meeting.minutes_approved_on)}{number}."
        return f"{approval}\n{certification}"
    if meeting.has_all_signatures:
        return certification
    draft = f"un projet (version {version})" if version > 1 else "un projet"
    return f"Le procès-verbal n’est qu’{draft} : cet extrait ne sera certifié conforme qu’après sa signature."


def _introduce_ballot(last_conditions: list[str], ballot: Ballot) -> str:
    """State a ballot's quorum and majority where they differ from `last_conditions`, and update it."""
    conditions = [f"Le quorum est atteint : {ballot.quorum}.", describe_majority_rule(ballot.result_sheet)]
    changes = [sentence for sentence in conditions if sentence not in last_conditions]
    last_conditions[:] = conditions
    return " ".join(changes)


def _redact_block(block: Block, names: Collection[str]) -> Block:
    lead = redact_candidate_names(names, block.lead)
    return replace(block, lead=lead, text=redact_candidate_names(names, block.text))


def render_result_sheet_pdf(result_sheet: dict) -> bytes:
    """Render the result sheet of a ballot: the electors, the outcome and each step of the count."""
    is_withheld = are_figures_withheld(result_sheet)
    ranking = [
        [option.label, "" if is_withheld else str(option.votes), option.is_elected]
        for option in rank_options(result_sheet)
    ]
    voters = [
        [
            elector["member"],
            elector["college"],
            elector["voices"],
            elector.get("voter", elector["cast_by"]).removeprefix("par "),
            _describe_choice(result_sheet, elector),
        ]
        for elector in result_sheet["electors"]
    ]
    data = result_sheet | {
        "title": result_sheet["question"],
        "about": f"{result_sheet['body']}, {result_sheet['meeting']}",
        "on": result_sheet["day"],
        "outcome": BallotOutcome(result_sheet["outcome"]).label,
        "votes": _describe_votes(result_sheet),
        "non_voters": describe_non_voters(result_sheet),
        "non_voter_names": name_non_voters(result_sheet),
        "ranking": ranking,
        "paper_count": describe_paper_count(result_sheet),
        "steps": describe_count_steps(result_sheet),
        "by_code": ", ".join(result_sheet.get("by_code", [])),
        "receipts": [format_code_in_groups(receipt) for receipt in result_sheet.get("receipts", [])],
        "corrections": result_sheet.get("corrections", []),
        "redone": result_sheet.get("redone", "").rstrip("."),
        "electorate": format_count(len(result_sheet["electors"]), "votant"),
        "voters": voters,
    }
    return pdf.compile("association/governance/votes/documents/result.typ", data)


def _describe_votes(result_sheet: dict) -> str:
    if result_sheet["kind"] == "election":
        return ". ".join(map(str, announce_round(result_sheet)))
    return "" if are_figures_withheld(result_sheet) else describe_vote_totals(result_sheet)


def _describe_choice(result_sheet: dict, elector: dict) -> str:
    """Return how an elector voted, or "" for a secret vote, a show of hands or no vote."""
    choice = elector.get("choice")
    if choice is None:
        return ""
    return ", ".join(result_sheet["options"][option] for option in choice) or "Abstention"
