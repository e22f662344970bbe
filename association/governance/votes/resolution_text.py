"""The text of a resolution or of an election, and of its results, in the minutes and their extracts."""

import re
from collections.abc import Callable, Iterator
from itertools import groupby
from operator import attrgetter

from django.utils.text import capfirst

from association.governance.bodies.rules.seats import TermEnd
from association.governance.votes.election_wording import announce_round, get_contests
from association.governance.votes.models import Ballot, Candidate, Resolution
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.result_wording import (
    FIGURES_WITHHELD_MESSAGE,
    describe_count,
    describe_election_details,
    describe_non_voters,
    describe_paper_ballots,
    describe_recorded_votes,
    describe_turnout,
    describe_voting_method,
    get_round_name,
    is_unanimous,
)
from association.governance.votes.rules.amendments import describe_changes
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.rules.majorities import MajorityBase
from cms.core.french import add_article, agree, elide, format_list, french_date, french_time
from cms.documents.blocks import Block

#: The result sheet identifies the account of a staff member who counted. The minutes only name them.
ACCOUNT_NUMBER_PATTERN = re.compile(r", compte n°\s\d+")
SEAT_NUMBER_PATTERN = re.compile(r", Siège \d+")
#: The relations that the text of a resolution reads.
TEXT_RELATIONS = ("college", "ballots", "candidates__person", "candidates__deputy", "seats__body")


def get_resolution_blocks(
    resolution: Resolution,
    label: str,
    introduce: Callable[[Ballot], str],
    *,
    public: bool = False,
    only_chair: str = "",
) -> Iterator[Block]:
    """Yield a resolution's text and the result of each ballot. Prefetch its `TEXT_RELATIONS`.

    Args:
        label: The words above the text, such as « Résolution n° 2 ».
        introduce: Returns the sentences that precede the result of a ballot, such as its quorum, or "".
        public: Leave out amendments, cancelled ballots, and the names of those who counted, voted or broke
            a tie.
        only_chair: Who chaired the whole meeting, and so need not be named again for each election.
    """
    text = resolution.text
    if resolution.is_election:
        text = capfirst(re.sub(rf"^{label}\s:\s", "", text))
    if resolution.college_id:
        text += f"\nSeul le collège « {resolution.college} » prend part au vote."
    yield Block("quote", text, lead=label)
    yield from _get_short_term_blocks(resolution)
    if not public and resolution.initial_text not in ("", resolution.text):
        yield Block("text", _describe_amendment(resolution))
    for ballot in resolution.ballots.all():
        if ballot.result_sheet and ballot.state != Ballot.State.VOID:
            if introduction := introduce(ballot):
                yield Block("text", introduction)
            yield from _get_ballot_blocks(resolution, ballot, public=public, only_chair=only_chair)
        elif ballot.state == Ballot.State.VOID and not public:
            yield Block("text", _describe_cancellation(ballot))
    if resolution.state == Resolution.State.PROCLAIMED:
        yield from _get_proclamation_blocks(resolution, public=public)
    elif resolution.state == Resolution.State.PREPARED:
        yield Block("text", "Aucun résultat n’est proclamé.")


def _get_short_term_blocks(resolution: Resolution) -> Iterator[Block]:
    """Yield what the voters of the first round that stands were told of the short terms."""
    sheets = [row.result_sheet for row in resolution.ballots.all() if row.state == Ballot.State.CLOSED]
    if sheets and "short_terms" in sheets[0]:
        yield Block("text", sheets[0]["short_terms"])


def _get_ballot_blocks(
    resolution: Resolution, ballot: Ballot, *, public: bool, only_chair: str
) -> Iterator[Block]:
    if resolution.is_election:
        yield from _get_round_blocks(resolution, ballot)
    else:
        yield _get_result_block(ballot)
    if notes := describe_ballot_incidents(ballot, public=public, only_chair=only_chair):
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
    elif is_unanimous(result_sheet):
        counts_absent_members = result_sheet["rule"]["base"] == MajorityBase.MEMBERS
        base = f", sur les {result_sheet['present']} de tous les membres" if counts_absent_members else ""
        outcome += f" à l’unanimité des votants ({voted} voix pour{base})"
    else:
        count = describe_count(ballot, is_brief=True)
        outcome += f"{' par' if ballot.outcome == BallotOutcome.ADOPTED else ' :'} {count}"
    method = describe_voting_method(ballot)
    sentence = (
        f"{'Soumise' if method.startswith('au ') else 'Mise aux voix'} {method}, la résolution {outcome}."
    )
    turnout = _describe_participation(ballot)
    if ballot.state == Ballot.State.REDONE:
        return Block("text", f"{sentence} {turnout}")
    return Block("text", turnout, lead=sentence)


def _describe_participation(ballot: Ballot) -> str:
    """Say how many voted on a text and how many did not, or return "" if all cast their single vote."""
    non_voters = describe_non_voters(ballot.result_sheet)
    if non_voters and ballot.in_writing:  # Its electors are only those who voted.
        return f"{non_voters}."
    voted = get_weighted_totals(ballot.result_sheet).ballots
    if voted == ballot.total_weight == sum(box.elector_count for box in ballot.boxes):
        return ""
    turnout = f"Participation : {describe_turnout(ballot)}."
    return f"{turnout} {non_voters}." if non_voters else turnout


def _get_round_blocks(election: Resolution, ballot: Ballot) -> Iterator[Block]:
    """Yield how a round was held, then who is elected, in bold unless the round was held again."""
    result_sheet = ballot.result_sheet
    clauses = [describe_turnout(ballot), *describe_election_details(result_sheet)]
    if non_voters := describe_non_voters(result_sheet):
        clauses.insert(1, non_voters)
    name = get_round_name(ballot)
    yield Block("text", f"{name}, {describe_voting_method(ballot)} : {' ; '.join(clauses)}.")
    stands = ballot.state != Ballot.State.REDONE
    term = _get_shared_term(election) if stands else ""
    for is_decision, announcements in groupby(announce_round(result_sheet, term), attrgetter("is_decision")):
        if not (is_decision and stands):
            yield Block("text", " ".join(f"{announcement}." for announcement in announcements))
            continue
        for announcement in announcements:
            if announcement.names:
                yield Block("text", lead=f"{announcement.words} :")
                yield Block("text", " ;\n".join(f"– {name}" for name in announcement.names) + ".")
            else:
                yield Block("text", lead=f"{announcement}.")


def _describe_corrections(ballot: Ballot, *, public: bool) -> Iterator[str]:
    """Yield a sentence for each correction. An extract does not name those who were wrongly shown elected."""
    for former, reason in ballot.corrections:
        correction = f"Les résultats ont été corrigés ({reason.rstrip('.')})"
        if not ballot.resolution.is_election:
            yield f"{correction} ; résultat initial : {former}."
        elif public:
            yield f"{correction} avant la proclamation."
        else:
            yield f"{correction}. La première saisie, annulée, donnait : « {former} »."


def describe_ballot_incidents(ballot: Ballot, *, public: bool = False, only_chair: str = "") -> str:
    """Say who counted a ballot, who chaired it or broke a tie, and if it was corrected or held again."""
    result_sheet = ballot.result_sheet
    sentences = []
    if not public and (paper_count := describe_paper_ballots(ballot)):
        sentences.append(paper_count)
    if not public and (chair := result_sheet.get("chair")):
        side = "pour" if ballot.outcome == BallotOutcome.ADOPTED else "contre"
        if not ballot.resolution.is_election:
            sentences.append(
                f"La voix prépondérante est celle {elide('de', chair)}. Elle est {side} le texte."
            )
        elif chair != only_chair:
            sentences.append(f"Le scrutin est présidé par {add_article(chair)}.")
    if dissenters := result_sheet.get("dissenters"):
        if public:
            sentences.append("Un autre comptage différait de celui qui a été retenu.")
        else:
            sentences.append(
                f"Le comptage retenu a été fait par "
                f"{format_list(map(add_article, result_sheet['assessors']))} ; "
                f"celui fait par {format_list(map(add_article, dissenters))} en différait."
            )
    sentences += _describe_corrections(ballot, public=public)
    if ballot.state == Ballot.State.REDONE:
        sentences.append(f"Ce vote a été refait et n’est plus valable : {ballot.void_reason.rstrip('.')}.")
    return ACCOUNT_NUMBER_PATTERN.sub("", " ".join(sentences))


def _get_terms(election: Resolution) -> dict[Candidate, str]:
    """Return the candidates who were proclaimed elected, each with when their term ends."""
    is_executive = any(seat.body.is_executive for seat in election.seats.all())
    return {
        candidate: str(TermEnd(candidate.term_end_on, candidate.term_renewal_year, is_executive))
        for candidate in election.candidates.all()
        if candidate.elected_to
    }


def _get_shared_term(election: Resolution) -> str:
    terms = set(_get_terms(election).values())
    return terms.pop() if len(terms) == 1 else ""


def _get_proclamation_blocks(election: Resolution, *, public: bool) -> Iterator[Block]:
    """Yield who declined their seat, the terms that the rounds did not give, and the deputies."""
    terms = _get_terms(election)
    sheets = [ballot.result_sheet for ballot in election.ballots.all() if ballot.state == Ballot.State.CLOSED]
    seated = {pk for sheet in sheets for pk in sheet["seated"]}
    sentences = [
        f"{candidate} renonce à son élection."
        for candidate in election.candidates.all()
        if candidate.pk in seated and candidate.withdrawn
    ]
    sentences.append("Le résultat est proclamé.")
    start = french_date(election.item.meeting.starts_at)
    subject = agree(len(terms), "Le mandat court", "Les mandats courent")
    shared_term = _get_shared_term(election)
    contests = [contest for sheet in sheets for contest in get_contests(sheet)]
    if shared_term and any(contest.is_office for contest in contests):
        sentences.append(f"{subject} à compter du {start}, {shared_term}.")
    else:
        sentences.append(f"{subject} à compter du {start}.")
    if not shared_term:
        sentences += [f"Celui {elide('de', candidate)} court {term}." for candidate, term in terms.items()]
    if not all(contest.body for contest in contests):  # Sheets before version 5 do not name the posts.
        posts = [f"{candidate} ({SEAT_NUMBER_PATTERN.sub('', candidate.elected_to)})" for candidate in terms]
        sentences.append(f"Fonctions : {' ; '.join(posts)}.")
    for candidate in terms:
        if candidate.deputy and not public:
            deputy = add_article(candidate.deputy.formal_name)
            sentences.append(f"La suppléance {elide('de', candidate)} est assurée par {deputy}.")
    yield Block("text", " ".join(sentences))
