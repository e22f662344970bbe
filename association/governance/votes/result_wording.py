"""French descriptions of the result of a ballot, for screens and documents."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.utils.text import capfirst

from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.votes.election_wording import announce_round, get_contest_majorities
from association.governance.votes.models import Ballot, Resolution
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.rules.decisions import (
    BallotOutcome,
    explain_majority,
    get_majority_threshold,
)
from association.governance.votes.rules.majorities import MajorityRule
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.rules.tallies import AGAINST, FOR
from cms.core.french import add_article, agree, elide, format_count, format_list
from cms.privacy.mentions import REDACTED_PLACEHOLDER

#: Displayed instead of the figures when they would reveal a secret vote.
FIGURES_WITHHELD_MESSAGE = "les voix ne sont pas publiées, car leur total révélerait le vote d’un membre"
ROUND_NAMES = {1: "Premier tour", 2: "Deuxième tour", 3: "Troisième tour"}
#: Each completes « L’élection a lieu », and takes the majority.
ELECTION_METHOD_WORDS = {
    ElectionMethod.PEOPLE: "à la majorité {}",
    ElectionMethod.WINNER: "au scrutin de liste, à la majorité {}",
    ElectionMethod.AVERAGE: "au scrutin de liste proportionnel, à la plus forte moyenne",
    ElectionMethod.REMAINDER: "au scrutin de liste proportionnel, au plus fort reste",
}


def describe_voting_method(ballot: Ballot) -> str:
    """Describe how a ballot is held, for example « à main levée » or « au scrutin secret »."""
    if ballot.in_writing:
        return "par écrit"
    written = ballot.written_vote_count
    suffix = f", avec {format_count(written, 'vote')} par correspondance" if written else ""
    if not ballot.secret:
        return f"au vote nominatif{suffix}" if ballot.by_phone else f"à main levée{suffix}"
    if not ballot.by_phone:
        return f"au scrutin secret{suffix}"
    paper = " et sur papier" if ballot.result_sheet.get("papers") else ""
    return f"au scrutin secret, par vote électronique{paper}{suffix}"


def describe_paper_ballots(ballot: Ballot) -> str:
    """Say who counted the paper ballots and how they vouched for the count, or return "" if there are none.

    This is shown to the attendees too, so that a teller can deny what the console's user stated.
    """
    return describe_paper_count(ballot.result_sheet)


def describe_paper_count(result_sheet: dict) -> str:
    """Describe a paper count from its result sheet, with the number of ballots if others voted by phone."""
    number = result_sheet.get("papers")
    if not number:
        return ""
    subject = "Le dépouillement"
    if number != result_sheet.get("voter_count"):
        subject += " du bulletin papier" if number == 1 else f" des {number} bulletins papier"
    tellers = [add_article(name) for name in result_sheet["assessors"]]
    if not tellers:
        return f"{subject} a été effectué par le secrétariat de séance, sans scrutateur."
    clause = f"{subject} a été effectué par {format_list(tellers)}"
    if confirmed_by := result_sheet.get("confirmed_by"):
        teller = ", qui" if len(tellers) == 1 else f" ; {add_article(confirmed_by)}"
        return f"{clause}{teller} en a confirmé les chiffres par voie électronique."
    if result_sheet.get("is_sheet_signed"):
        verb = "a" if len(tellers) == 1 else "ont"
        return f"{clause}, qui {verb} signé la feuille de dépouillement."
    return f"{clause}."


def describe_recorded_votes(ballot: Ballot) -> list[str]:
    """Return lines such as « Pour (2) : Mme A ; M. B. » for a finished recorded vote, else an empty list."""
    if not (ballot.by_name and ballot.result_sheet):
        return []
    labels: dict[tuple[str, ...] | None, str]
    labels = {(option,): label for option, label in ballot.result_sheet["options"].items()}
    labels |= {(): "Abstention", None: "N’ont pas pris part au vote"}
    electors_by_answer: dict[tuple[str, ...] | None, list[dict]] = {answer: [] for answer in labels}
    for elector in ballot.result_sheet["electors"]:
        answer = None if elector["choice"] is None else tuple(elector["choice"])
        electors_by_answer[answer].append(elector)
    is_weighted = ballot.total_weight > len(ballot.result_sheet["electors"])
    lines = []
    for answer, electors in electors_by_answer.items():
        if names := [_describe_elector(elector, is_weighted=is_weighted) for elector in electors]:
            lines.append(f"{labels[answer]} ({len(names)}) : {' ; '.join(names)}.")
    if ballot.in_writing and (silent := name_non_voters(ballot.result_sheet)):
        lines.append(silent)
    return lines


def describe_non_voters(result_sheet: dict) -> str:
    """Return « 57 membres n’ont pas pris part au vote », with their votes if these differ, or ""."""
    non_voters = result_sheet.get("non_voters")
    if not non_voters:
        return ""
    count = non_voters["count"]
    votes = "" if non_voters["votes"] in (None, count) else f" ({non_voters['votes']} voix)"
    return f"{format_count(count, 'membre')}{votes} {agree(count, 'n’a', 'n’ont')} pas pris part au vote"


def name_non_voters(result_sheet: dict) -> str:
    """Return « N’ont pas voté (2) : Mme A ; M. B. », or "" unless each vote is recorded by name."""
    names = result_sheet.get("non_voters", {}).get("names")
    if not names:
        return ""
    return f"{agree(len(names), 'N’a', 'N’ont')} pas voté ({len(names)}) : {' ; '.join(names)}."


def _describe_elector(elector: dict, *, is_weighted: bool) -> str:
    """Return a member, its votes and who cast them: « CHU (3 voix), par Mme Petit en suppléance »."""
    name = f"{elector['member']} ({elector['voices']} voix)" if is_weighted else elector["member"]
    voter = elector.get("voter", "")
    if "voter" not in elector and elector["cast_by"] and elector["choice"] is not None:
        voter = f"pouvoir {elide('à', elector['cast_by'])}"  # A sheet of before version 5.
    return f"{name}, {voter}" if voter else name


def describe_ballot_result(ballot: Ballot) -> str:
    """Describe in one line the outcome of a closed ballot, its count, the majority and who did not vote.

    Example: « Rejetée : 48 voix pour, 46 contre ; il en fallait 63 (deux tiers de 94) ».
    """
    if ballot.resolution.is_election:
        result = _describe_election_result(ballot.result_sheet)
    else:
        mark = ";" if are_figures_withheld(ballot.result_sheet) else ":"
        result = f"{BallotOutcome(ballot.outcome).label} {mark} {describe_count(ballot)}"
    non_voters = describe_non_voters(ballot.result_sheet)
    return f"{result}. {non_voters}" if non_voters else result


def describe_count(ballot: Ballot, *, is_brief: bool = False) -> str:
    """Describe the count of a vote on a text and the votes required. `is_brief` omits a simple majority."""
    if are_figures_withheld(ballot.result_sheet):
        return FIGURES_WITHHELD_MESSAGE
    votes = describe_vote_totals(ballot.result_sheet)
    casting_vote = ballot.result_sheet.get("casting_vote")
    if casting_vote == "nobody":
        return f"{votes}, sans voix prépondérante"
    if casting_vote:
        return f"{votes}, avec la voix prépondérante de la présidence"
    rule = _get_majority_rule(ballot.result_sheet)
    if ballot.outcome == BallotOutcome.TIED or is_unanimous(ballot.result_sheet):
        return votes
    if is_brief and rule.is_simple:
        return votes
    totals = get_weighted_totals(ballot.result_sheet)
    threshold = get_majority_threshold(rule, totals, present=ballot.result_sheet["present"])
    return f"{votes} ; il en fallait {threshold.needed} ({rule.fraction_label} de {threshold.base_votes})"


def describe_last_result(resolution: Resolution) -> str:
    """Describe the result that stands, round by round, or return "". Prefetch `ballots` to avoid a query."""
    closed = [ballot for ballot in resolution.ballots.all() if ballot.state == Ballot.State.CLOSED]
    if resolution.is_election and len(closed) > 1:
        return ". ".join(f"{get_round_name(ballot)}. {describe_ballot_result(ballot)}" for ballot in closed)
    return describe_ballot_result(closed[-1]) if closed else ""


def get_round_name(ballot: Ballot) -> str:
    return ROUND_NAMES.get(ballot.round, f"Tour {ballot.round}")


def redact_candidate_names(names: Iterable[str], text: str) -> str:
    """Replace each of the names in a text with « [effacé] »."""
    for name in names:
        text = text.replace(name, REDACTED_PLACEHOLDER)
    return text


def is_unanimous(result_sheet: dict) -> bool:
    """Return whether a text was adopted with every vote cast in its favour."""
    tally = get_weighted_totals(result_sheet)
    return result_sheet["outcome"] == BallotOutcome.ADOPTED and tally.get_votes(FOR) == tally.ballots


def describe_unanimity(result_sheet: dict) -> str:
    return "à l’unanimité des votants" if "non_voters" in result_sheet else "à l’unanimité"


def describe_vote_totals(result_sheet: dict) -> str:
    """Describe the weighted votes: « 102 voix pour, 51 contre » or « 156 voix pour, à l’unanimité »."""
    tally = get_weighted_totals(result_sheet)
    if is_unanimous(result_sheet):
        return f"{tally.get_votes(FOR)} voix pour, {describe_unanimity(result_sheet)}"
    return ", ".join(
        [
            f"{tally.get_votes(FOR)} voix pour",
            f"{tally.get_votes(AGAINST)} contre",
            *_describe_blank_and_void(result_sheet),
        ]
    )


def _describe_blank_and_void(result_sheet: dict) -> list[str]:
    """Return the non-zero counts of blank and void votes, such as « 3 abstentions » and « 1 nul »."""
    tally = get_weighted_totals(result_sheet)
    blank = "blanc" if result_sheet["secret"] else "abstention"
    return [
        format_count(number, word) for number, word in ((tally.blank, blank), (tally.void, "nul")) if number
    ]


def describe_count_steps(result_sheet: dict) -> list[str]:
    """Return one sentence for each step of the count."""
    if are_figures_withheld(result_sheet):
        return [capfirst(FIGURES_WITHHELD_MESSAGE)]
    tally = get_weighted_totals(result_sheet)
    if result_sheet["kind"] == "election":
        seats = f"{format_count(result_sheet['seats'], 'siège')} à pourvoir"
        if minimums := [
            f"Pour {majority.post}, il faut {majority.needed} voix : la majorité absolue de "
            f"{_format_valid_votes(majority.valid)}"
            for majority in get_contest_majorities(result_sheet)
        ]:
            return [seats, *minimums]
        minimum = f"Il faut {format_count(result_sheet['needed'], 'voix')} pour être élu"
        reason = (
            f", plus de la moitié des {tally.valid} suffrages exprimés" if result_sheet["absolute"] else ""
        )
        return [seats, minimum + reason]
    return explain_majority(_get_majority_rule(result_sheet), tally, present=result_sheet["present"])


def _get_majority_rule(result_sheet: dict) -> MajorityRule:
    rule = result_sheet["rule"]
    return MajorityRule(
        RequiredFraction(rule["numerator"], rule["denominator"], rule["strict"]), rule["base"]
    )


def describe_majority_rule(result_sheet: dict) -> str:
    """Return the sentence that states the rule by which a ballot was decided, with its article."""
    rule = result_sheet["rule"]
    article = f" ({rule['article']})" if rule["article"] else ""
    if result_sheet["kind"] != "election":
        return f"Majorité requise : {rule['words']}{article}."
    method = ElectionMethod(result_sheet.get("method", ElectionMethod.PEOPLE))
    majority = "absolue des suffrages exprimés" if result_sheet["absolute"] else "relative"
    return f"L’élection a lieu {ELECTION_METHOD_WORDS[method].format(majority)}{article}."


def describe_turnout(ballot: Ballot) -> str:
    """Return « 2 votants sur 3 » or, with weighted votes, « 50 votants (74 voix) sur 51 (77 voix) ».

    Where the figures are withheld, only the electorate is given.
    """
    sheet = ballot.result_sheet
    electors = sum(box.elector_count for box in ballot.boxes)
    if are_figures_withheld(sheet):
        return f"{format_count(electors, 'membre')} ({ballot.total_weight} voix) pouvaient voter"
    votes = get_weighted_totals(sheet).ballots
    if electors == ballot.total_weight:
        return f"{format_count(votes, 'votant')} sur {electors}"
    if "voter_count" not in sheet:  # Sheets before version 4 may count votes only.
        return f"{votes} voix sur {ballot.total_weight}, détenues par {format_count(electors, 'membre')}"
    voters = format_count(sheet["voter_count"], "votant")
    return f"{voters} ({votes} voix) sur {electors} ({ballot.total_weight} voix)"


@dataclass(frozen=True)
class OptionResult:
    label: str
    #: In weighted votes.
    votes: int
    is_elected: bool


def rank_options(result_sheet: dict) -> list[OptionResult]:
    """Return the result of each option, sorted by most votes in an election."""
    tally = get_weighted_totals(result_sheet)
    elected = set(result_sheet.get("elected", []))
    elected.update(key for key, _ in result_sheet.get("chosen", []))
    options = [
        OptionResult(label, tally.get_votes(key), is_elected=key in elected)
        for key, label in result_sheet["options"].items()
    ]
    if result_sheet["kind"] == "election":
        options.sort(key=lambda option: -option.votes)
    return options


def _describe_election_result(result_sheet: dict) -> str:
    """Describe who is elected, with every candidate's votes so that a loser can check the count."""
    sentences = [str(announcement) for announcement in announce_round(result_sheet)]
    is_unfilled = result_sheet["outcome"] == BallotOutcome.LEFT
    if details := describe_election_details(result_sheet, with_threshold=is_unfilled):
        sentences.append(capfirst(" ; ".join(details)))
    return ". ".join(sentences)


def describe_election_details(result_sheet: dict, *, with_threshold: bool = True) -> list[str]:
    """Return clauses on the blank votes of a round and on the absolute majority, if one was required."""
    if are_figures_withheld(result_sheet):
        return [FIGURES_WITHHELD_MESSAGE]
    clauses = []
    if without := _describe_blank_and_void(result_sheet):
        clauses.append(", ".join(without))
    if with_threshold and result_sheet["absolute"]:
        clauses.append(_describe_absolute_majority(result_sheet))
    return clauses


def _describe_absolute_majority(result_sheet: dict) -> str:
    """State the absolute majority of a round, or that of each post if they got different numbers of votes."""
    if minimums := [
        f"de {majority.needed} voix pour {majority.post} ({_format_valid_votes(majority.valid)})"
        for majority in get_contest_majorities(result_sheet)
    ]:
        return f"la majorité absolue est {format_list(minimums)}"
    valid = _format_valid_votes(get_weighted_totals(result_sheet).valid)
    return f"sur {valid}, la majorité absolue est de {result_sheet['needed']} voix"


def _format_valid_votes(number: int) -> str:
    return format_count(number, "suffrage exprimé")
