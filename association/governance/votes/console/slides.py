"""What the projector shows of the votes on an item: a text, its elections, or the renewed body."""

from __future__ import annotations

from dataclasses import dataclass, field
from operator import attrgetter

from django.utils.text import capfirst

from association.governance.meetings.console.live_state import make_bar
from association.governance.models import Ballot, Candidate, Mandate, Resolution, Seat
from association.governance.votes.choices import BallotOption, build_ballot_options
from association.governance.votes.console.votes import ItemVotes, ResolutionStatus, get_voters_by_code
from association.governance.votes.election_wording import get_contest_majorities
from association.governance.votes.posts import are_offices
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.result_wording import (
    FIGURES_WITHHELD_MESSAGE,
    describe_count,
    describe_non_voters,
    describe_paper_ballots,
    describe_unanimity,
    describe_vote_totals,
    is_unanimous,
)
from association.governance.votes.rules.decisions import BallotOutcome
from association.governance.votes.rules.tallies import AGAINST, FOR
from cms.backoffice.bars import SummaryBar
from cms.core.french import format_count, format_list

#: A panel with more lines than this spreads them over several columns.
MAX_LINES_PER_COLUMN = 7
#: With more panels, or more lines in one of several panels, the letters are smaller.
MAX_PANELS = 5
MAX_LARGE_LINES = 5


@dataclass(frozen=True)
class Line:
    """A name or a choice, with its figure and its bar if it has any.

    Attributes:
        is_elected: Whether it won a seat under this item.
    """

    label: str
    figure: str = ""
    bar: SummaryBar | None = None
    is_elected: bool = False


@dataclass(frozen=True)
class Panel:
    """One column of the screen: a college, an office, or the votes on a text."""

    title: str = ""
    lines: list[Line] = field(default_factory=list)
    turnout: Line | None = None
    notes: list[str] = field(default_factory=list)

    @property
    def is_long(self) -> bool:
        return len(self.lines) > MAX_LINES_PER_COLUMN


@dataclass(frozen=True)
class Slide:
    """The main part of the screen.

    Attributes:
        kind: "text", "election" or "body".
        ballots: Those whose progress or result is shown.
    """

    kind: str
    label: str
    title: str
    panels: list[Panel]
    ballots: list[Ballot] = field(default_factory=list)
    verdict: str = ""
    is_adopted: bool = False
    short_terms: list[str] = field(default_factory=list)

    @property
    def is_voting_open(self) -> bool:
        return any(ballot.state == Ballot.State.OPEN for ballot in self.ballots)

    @property
    def is_crowded(self) -> bool:
        """Whether the panels need two rows or a long list, and therefore smaller letters."""
        if len(self.panels) == 1:
            return self.panels[0].is_long
        return len(self.panels) > MAX_PANELS or any(
            len(panel.lines) > MAX_LARGE_LINES for panel in self.panels
        )

    @property
    def notes(self) -> list[str]:
        """The short terms, then who counted paper ballots and who voted with a code, for all to check."""
        notes = list(self.short_terms)
        if not any(ballot.running for ballot in self.ballots):
            notes += dict.fromkeys(filter(None, map(describe_paper_ballots, self.ballots)))
        if not self.is_voting_open and (names := get_voters_by_code(self.ballots)):
            notes.append(
                f"Ont voté avec un code : {', '.join(names)}. Si votre nom apparaît alors que vous n’avez "
                "pas voté, signalez-le."
            )
        return notes


def build_slide(votes: ItemVotes) -> Slide | None:
    """Return what to show of an item's votes, or None if there is nothing to show yet."""
    voted = [question for question in votes.questions if question.ballots]
    if votes.elections:
        if votes.is_settled and any(row.resolution.state == Resolution.State.PROCLAIMED for row in voted):
            return _build_body_slide(votes)
        return _build_election_slide(votes) if voted or not votes.item.is_confidential else None
    if running := next((question.running for question in voted if question.running), None):
        panel = Panel(turnout=_get_turnout(running))
        return Slide("text", "Vote en cours", running.resolution.text, [panel], [running])
    if closed := [question.last for question in voted if question.last]:
        return _build_result_slide(max(closed, key=attrgetter("closed_at")))
    return None


def _make_line(label: str, votes: int, total: int, tone: str, *, is_elected: bool = False) -> Line:
    return Line(label, str(votes), make_bar(label, votes, total, tone=tone), is_elected)


def _get_turnout(ballot: Ballot) -> Line:
    if ballot.state == Ballot.State.OPEN:
        bar = make_bar("Votes reçus", ballot.voted_count, ballot.elector_count)
        return Line("Votes reçus :", f"{ballot.voted_count} sur {ballot.elector_count}", bar)
    if ballot.secret:
        return Line("Dépouillement" if ballot.by_phone else "Vote sur papier")
    return Line("Appel nominal" if ballot.by_name else "Vote à main levée")


def _build_result_slide(ballot: Ballot) -> Slide:
    sheet = ballot.result_sheet
    verdict = BallotOutcome(ballot.outcome).label
    if are_figures_withheld(sheet):
        panel = Panel(notes=[capfirst(FIGURES_WITHHELD_MESSAGE)])
    else:
        tally = get_weighted_totals(sheet)
        lines = [
            _make_line("Pour", tally.get_votes(FOR), tally.ballots, "success"),
            _make_line("Contre", tally.get_votes(AGAINST), tally.ballots, "danger"),
            _make_line("Blancs" if ballot.secret else "Abstentions", tally.blank, tally.ballots, "info"),
        ]
        if tally.void:
            lines.append(_make_line("Nuls", tally.void, tally.ballots, "info"))
        # The bars do not explain a qualified majority or a casting vote.
        count = describe_count(ballot, is_brief=True)
        needs_explanation = count != describe_vote_totals(sheet)
        panel = Panel(lines=lines, notes=[count] if needs_explanation else [])
        if is_unanimous(sheet):
            verdict += f" {describe_unanimity(sheet)}"
    if non_voters := describe_non_voters(sheet):
        panel.notes.append(non_voters)
    is_adopted = ballot.outcome == BallotOutcome.ADOPTED
    return Slide("text", "Résultat", ballot.resolution.text, [panel], [ballot], verdict, is_adopted)


def _build_election_slide(votes: ItemVotes) -> Slide:
    """Show every college. No result appears while one of them is still voting or being counted."""
    running = votes.running_elections.ballots
    ballots = running or [election.last for election in votes.elections if election.last]
    panels = []
    for election in votes.elections:
        if election.last and not running:
            panels += _get_result_panels(election, election.last)
        else:
            panels += _get_candidate_panels(election)
    label = "Résultats" if ballots else "Candidatures"
    if running:
        label = "Vote en cours"
    short_terms = [_announce_short_terms(election) for election in votes.elections if election.short_terms]
    return Slide("election", label, votes.item.title, panels, ballots, short_terms=short_terms)


def _announce_short_terms(election: ResolutionStatus) -> str:
    title = _get_title(election)
    return f"{title}. {election.short_terms}" if title else election.short_terms


def _get_title(election: ResolutionStatus) -> str:
    return str(election.resolution.college or "")


def _group_options(election: ResolutionStatus, candidates: list[Candidate]) -> dict[str, list[BallotOption]]:
    """Group the options under the title of their panel: the post if there are several, else the college."""
    groups: dict[str, list[BallotOption]] = {}
    for option in build_ballot_options(candidates):
        first = option.candidates[0]
        post = "" if first.list_name else first.post_name
        groups.setdefault(post or _get_title(election), []).append(option)
    return groups


def _get_label(option: BallotOption) -> str:
    return capfirst(str(option)) if option.candidates[0].list_name else option.name


def _get_candidate_panels(election: ResolutionStatus) -> list[Panel]:
    ballot = election.running
    if election.last and not ballot:
        return [Panel(_get_title(election), notes=["Vote terminé"])]
    remaining = [candidate for candidate in election.candidates if not candidate.elected]
    panels: list[Panel] = []
    for title, options in _group_options(election, remaining).items():
        lines = [Line(_get_label(option)) for option in options if not ballot or option.key in ballot.options]
        if lines:
            turnout = _get_turnout(ballot) if ballot else None
            panels.append(Panel(title, lines, turnout))
    return panels or [Panel(_get_title(election), notes=["Aucune candidature"])]


def _get_result_panels(election: ResolutionStatus, ballot: Ballot) -> list[Panel]:
    """Show the last round, below the winners of the earlier ones."""
    sheet = ballot.result_sheet
    tally = get_weighted_totals(sheet)
    majorities = {key: majority for majority in get_contest_majorities(sheet) for key in majority.keys}
    panels = []
    for title, options in _group_options(election, election.candidates).items():
        majority = next((majorities[option.key] for option in options if option.key in majorities), None)
        valid = majority.valid if majority else tally.valid
        lines = []
        options.sort(key=lambda option: (not option.candidates[0].elected, -tally.get_votes(option.key)))
        for option in options:
            label = _get_label(option) + (" (à égalité)" if option.key in sheet["tied"] else "")
            is_elected = any(candidate.elected for candidate in option.candidates)
            if option.key in sheet["options"] and not are_figures_withheld(sheet):
                tone = "success" if is_elected else "info"
                votes = tally.get_votes(option.key)
                lines.append(_make_line(label, votes, valid, tone, is_elected=is_elected))
            else:
                lines.append(Line(label, is_elected=is_elected))
        notes = []
        if majority:
            notes = [format_count(valid, "suffrage exprimé"), f"Majorité absolue : {majority.needed} voix"]
        panels.append(Panel(title, lines, notes=notes))
    if panels:
        panels[-1].notes.extend(_get_election_notes(election, ballot))
    return panels


def _get_election_notes(election: ResolutionStatus, ballot: Ballot) -> list[str]:
    sheet = ballot.result_sheet
    notes = [f"Tour {ballot.round}"] if ballot.round > 1 else []
    if are_figures_withheld(sheet):
        notes.append("Voix non publiées, pour le secret du vote")
    else:
        tally = get_weighted_totals(sheet)
        if tally.blank + tally.void:
            name = "Blancs et nuls" if ballot.secret else "Abstentions"
            notes.append(f"{name} : {tally.blank + tally.void}")
        if sheet["absolute"] and not get_contest_majorities(sheet):
            notes.append(f"Majorité absolue : {sheet['needed']} voix")
    if non_voters := describe_non_voters(sheet):
        notes.append(non_voters)
    if election.open_seats:
        notes.append(f"{format_count(election.open_seats, 'siège')} à pourvoir")
    return notes


def _build_body_slide(votes: ItemVotes) -> Slide:
    """Show who sits from now on, by college, or by office if only officers were elected."""
    seats = [seat for election in votes.elections for seat in election.resolution.seats.all()]
    bodies = list(dict.fromkeys(seat.body for seat in seats))
    winners = {candidate.person_id for election in votes.elections for candidate in election.elected}
    by_office = are_offices(seats)
    holders = Mandate.objects.active(votes.item.meeting.day).filter(
        seat__body__in=bodies, kind=Mandate.Kind.HOLDER
    )
    holders = holders.select_related("person", "seat__body", "seat__college")
    groups: dict[str, list[Line]] = {}
    for mandate in holders.order_by("seat__body__order", "seat__order", "seat"):
        if mandate.seat.is_officer_seat or not by_office:
            title = _get_seat_group(mandate.seat, by_office=by_office)
            line = Line(str(mandate.person), is_elected=mandate.person_id in winners)
            groups.setdefault(title, []).append(line)
    panels = [Panel(title, lines) for title, lines in groups.items()]
    return Slide("body", "Nouvelle composition", format_list([str(body) for body in bodies]), panels)


def _get_seat_group(seat: Seat, *, by_office: bool) -> str:
    if by_office or seat.body.is_executive:
        return seat.get_office_display() or "Membres du bureau"
    return str(seat.college or "Membres")
