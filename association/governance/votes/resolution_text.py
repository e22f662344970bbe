"""The text of a resolution or of an election, and of its results, in the minutes and their extracts."""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta

from django.utils.text import capfirst

from association.governance.votes.models import Ballot, Resolution
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.result_wording import (
    FIGURES_WITHHELD_MESSAGE,
    describe_count,
    describe_election_details,
    describe_paper_ballots,
    describe_recorded_votes,
    describe_turnout,
    describe_voting_method,
    is_unanimous,
    rank_options,
)
from association.governance.votes.rules.amendments import describe_changes
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.rules.majorities import MajorityBase
from cms.core.french import add_article, elide, format_count, format_list, french_date, french_time
from cms.documents.blocks import Block, make_table

ROUND_NAMES = {1: "Premier tour", 2: "Deuxième tour", 3: "Troisième tour"}
#: The result sheet identifies the account of a staff member who counted. The minutes only name them.
ACCOUNT_NUMBER_PATTERN = re.compile(r", compte n°\s\d+")


def get_resolution_blocks(
    resolution: Resolution, label: str, introduce: Callable[[Ballot], str], *, public: bool = False
) -> Iterator[Block]:
    """Yield a resolution's text and the result of each ballot. Prefetch `ballots` and `candidates`.

    Args:
        label: The words above the text, such as « Résolution n° 2 ».
        introduce: Returns the sentences that precede the result of a ballot, such as its quorum, or "".
        public: Leave out amendments, cancelled ballots, and the names of those who counted, voted or broke
            a tie.
    """
    text = resolution.text
    if resolution.is_election:
        text = capfirst(re.sub(rf"^{label}\s:\s", "", text))
    if resolution.college_id:
        text += f"\nSeul le collège « {resolution.college} » prend part au vote."
    yield Block("quote", text, lead=label)
    if not public and resolution.initial_text not in ("", resolution.text):
        yield Block("text", _describe_amendment(resolution))
    for ballot in resolution.ballots.all():
        if ballot.result_sheet and ballot.state != Ballot.State.VOID:
            yield from _get_ballot_blocks(resolution, ballot, introduce(ballot), public=public)
        elif ballot.state == Ballot.State.VOID and not public:
            yield Block("text", _describe_cancellation(ballot))
    if resolution.state == Resolution.State.PROCLAIMED:
        yield from _get_proclamation_blocks(resolution)
    elif resolution.state == Resolution.State.PREPARED:
        yield Block("text", "Aucun élu n’est proclamé.")


def _get_ballot_blocks(
    resolution: Resolution, ballot: Ballot, introduction: str, *, public: bool
) -> Iterator[Block]:
    if introduction:
        yield Block("text", introduction)
    if resolution.is_election:
        yield from _get_round_blocks(ballot)
    else:
        yield _get_result_block(ballot)
    if notes := describe_ballot_incidents(ballot, public=public):
        yield Block("text", notes)
    if not public and (votes := describe_recorded_votes(ballot)):
        yield Block("text", "\n".join(votes))


def describe_unvoted_text(resolution: Resolution) -> str:
    """Say that a text or an election was withdrawn or got no result. It is not called a resolution."""
    fate = "est retiré" if resolution.state == Resolution.State.WITHDRAWN else "n’a pas été voté"
    return " ".join(
        [
            *map(_describe_cancellation, resolution.ballots.all()),
            f"Le projet suivant {fate} et ne vaut pas décision : « {resolution.text} »",
        ]
    )


def _describe_cancellation(ballot: Ballot) -> str:
    return f"Un vote {describe_voting_method(ballot)} a été annulé ({ballot.void_reason.rstrip('.')})."


def _describe_amendment(resolution: Resolution) -> str:
    meeting = resolution.item.meeting
    at = resolution.amended_at
    when = "en séance" if meeting.is_opened_afterwards else f"en séance à {french_time(at)}"
    if at < meeting.opened_at:
        when = f"le {french_date(at)}, après la convocation"
    changes = " ; ".join(describe_changes(resolution.initial_text, resolution.text))
    details = f" : {changes}" if changes else ""
    return (
        f"Le projet inscrit à l’ordre du jour était : « {resolution.initial_text} »\n"
        f"Il a été amendé {when}{details}. Le vote porte sur le texte amendé."
    )


def _get_result_block(ballot: Ballot) -> Block:
    """Return the result of a vote on a text as a sentence, in bold unless the vote was held again."""
    result_sheet = ballot.result_sheet
    outcome = {BallotOutcome.ADOPTED: "est adoptée", BallotOutcome.REJECTED: "est rejetée"}.get(
        ballot.outcome, "n’est pas départagée"
    )
    voted = get_weighted_totals(result_sheet).ballots
    if are_figures_withheld(result_sheet):
        outcome += f" ; {FIGURES_WITHHELD_MESSAGE}"
    elif is_unanimous(result_sheet) and result_sheet["rule"]["base"] in (
        MajorityBase.CAST,
        MajorityBase.BALLOTS,
    ):
        outcome += f" à l’unanimité des votants ({voted} voix pour)"
    else:
        count = describe_count(ballot, is_brief=True)
        outcome += f"{' par' if ballot.outcome == BallotOutcome.ADOPTED else ' :'} {count}"
    method = describe_voting_method(ballot)
    sentence = (
        f"{'Soumise' if method.startswith('au ') else 'Mise aux voix'} {method}, la résolution {outcome}."
    )
    is_plain = voted == ballot.total_weight == sum(box.elector_count for box in ballot.boxes)
    turnout = "" if is_plain else f"Participation : {describe_turnout(ballot)}."
    if ballot.state == Ballot.State.REDONE:
        return Block("text", f"{sentence} {turnout}")
    return Block("text", turnout, lead=sentence)


def _get_round_blocks(ballot: Ballot) -> Iterator[Block]:
    """Yield a round of an election: how it was held, then a table with every candidate's votes."""
    result_sheet = ballot.result_sheet
    withheld = are_figures_withheld(ballot.result_sheet)
    clauses = [describe_turnout(ballot), *describe_election_details(result_sheet, with_threshold=False)]
    name = ROUND_NAMES.get(ballot.round, f"Tour {ballot.round}")
    names = result_sheet["options"]
    is_list = "method" in result_sheet
    clauses += [
        f"pour {format_count(seats, 'siège')}, {format_list([names[key] for key in keys])}"
        for seats, keys in result_sheet.get("contests", [])
        if keys
    ]
    seats = format_count(result_sheet["seats"], "siège")
    yield Block("text", f"{name}, pour {seats}, {describe_voting_method(ballot)} : {' ; '.join(clauses)}.")
    seated = {
        names[key]: format_list(people) for key, people in result_sheet.get("sitting", {}).items() if people
    }
    reasons = {names[key]: f" ({reason})" for key, reason in result_sheet.get("chosen", [])}
    rows = []
    for option in rank_options(result_sheet):
        reason = reasons.get(option.label, "")
        if not option.is_elected:
            result = "Non élue" if is_list else "Sans siège"
        elif option.label in seated:
            result = f"Élue : {seated[option.label]}{reason}"
        elif is_list:
            result = f"Élue{reason}"
        else:
            result = f"Siège obtenu{reason}"
        label = capfirst(option.label) if is_list else option.label
        rows.append([label, "" if withheld else option.votes, result])
    yield make_table(["Candidature", "Voix", "Résultat"], rows)


def describe_ballot_incidents(ballot: Ballot, *, public: bool = False) -> str:
    """Say who counted a ballot, who chaired it or broke a tie, and if it was corrected or held again."""
    result_sheet = ballot.result_sheet
    sentences = []
    if not public and (paper_count := describe_paper_ballots(ballot)):
        sentences.append(paper_count)
    if not public and (chair := result_sheet.get("chair")):
        side = "pour" if ballot.outcome == BallotOutcome.ADOPTED else "contre"
        if ballot.resolution.is_election:
            sentences.append(f"Le scrutin est présidé par {add_article(chair)}.")
        else:
            sentences.append(
                f"La voix prépondérante est celle {elide('de', chair)}. Elle est {side} le texte."
            )
    if dissenters := result_sheet.get("dissenters"):
        if public:
            sentences.append("Un autre comptage différait de celui qui a été retenu.")
        else:
            sentences.append(
                f"Le comptage retenu a été fait par "
                f"{format_list(map(add_article, result_sheet['assessors']))} ; "
                f"celui fait par {format_list(map(add_article, dissenters))} en différait."
            )
    sentences += [
        f"Les résultats ont été corrigés ({reason.rstrip('.')}) ; résultat initial : {former}."
        for former, reason in ballot.corrections
    ]
    if ballot.state == Ballot.State.REDONE:
        sentences.append(f"Ce vote a été refait et n’est plus valable : {ballot.void_reason.rstrip('.')}.")
    return ACCOUNT_NUMBER_PATTERN.sub("", " ".join(sentences))


def _get_proclamation_blocks(resolution: Resolution) -> Iterator[Block]:
    """Yield the table of the people proclaimed elected, with their seat or office and their term."""
    start = french_date(resolution.item.meeting.starts_at)
    rows = []
    for candidate in resolution.candidates.all():
        if candidate.elected_to:
            term = f"À partir du {start}, sans date de fin"
            if candidate.term_renewal_year:
                term = f"Du {start} {candidate.term_end}"
            if candidate.term_end_on:
                term = f"Du {start} au {french_date(candidate.term_end_on - timedelta(days=1))} inclus"
            rows.append([str(candidate), candidate.elected_to, term])
    if rows:
        yield Block("text", lead="L’élection est proclamée comme suit :")
        yield make_table(["Nom", "Siège ou fonction", "Mandat"], rows)
