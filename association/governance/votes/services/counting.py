"""Services that count a ballot: phone votes first, then the show of hands or the paper ballots.

A paper count is entered once. The tellers sign the tally sheet, or one confirms it (paper_counts.py).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Count, Q
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import log_meeting_action
from association.governance.meetings.services.officers import get_current_assessors, get_current_chair
from association.governance.models import Ballot, Candidate, Officer, Participant, Resolution
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.posts import count_open_seats, fit_open_seats, group_by_post
from association.governance.votes.result_sheet import (
    are_figures_withheld,
    build_result_sheet,
    get_total_votes,
)
from association.governance.votes.rules.decisions import BallotOutcome, decide_outcome
from association.governance.votes.rules.elections import absolute_majority
from association.governance.votes.rules.seat_allocation import ElectionMethod, allocate_seats
from association.governance.votes.rules.secrecy import MIN_VOTERS_FOR_SECRECY
from association.governance.votes.rules.tallies import (
    FOR,
    Tally,
    get_tally_error,
    sum_tallies,
    tally_choices,
)
from association.governance.votes.rules.terms import rank_candidates
from association.governance.votes.seat_terms import announce_short_terms
from association.governance.votes.services.ballots import (
    get_attendees_since_opening,
    get_live_electors,
    lock_ballot,
)
from association.governance.votes.services.results import apply_result
from association.governance.votes.services.roll_call_answers import notify_proxy_givers
from cms.core.errors import BusinessRuleError, check_length

if TYPE_CHECKING:
    from association.people.models import User


#: A secret ballot with few voters counts as cut short only if this many people have not voted. In a smaller
#: body, a few voters may be all who want to vote.
MIN_NON_VOTERS_IF_CUT_SHORT = 10


@transaction.atomic
def enter_count(
    *, ballot: Ballot, tallies: Sequence[Tally], user: User | None, confirmed_by: Officer | None = None
) -> Ballot:
    """Record the manual count of the votes that were not cast by phone, and close the ballot.

    Args:
        tallies: One per ballot box, in ballots (not weighted).
        confirmed_by: The teller who confirmed a paper count from their own phone. Without one, the user
            states that the tellers in office, if any, signed the tally sheet.

    Raises:
        BusinessRuleError: lock_for_counting() or check_count() refuses.
    """
    locked_ballot = lock_for_counting(ballot)
    check_count(locked_ballot, tallies)
    if not (locked_ballot.secret and any(tally.ballots for tally in tallies)):
        return _close_ballot(locked_ballot, tallies, user)
    meeting = locked_ballot.resolution.item.meeting
    tellers = get_current_assessors(meeting)
    attestation: dict[str, object] = {"assessors": [teller.name for teller in tellers]}
    if confirmed_by:
        attestation["confirmed_by"] = confirmed_by.name
        action = "governance.confirm_count"
    else:
        attestation["is_sheet_signed"] = bool(tellers)
        action = "governance.enter_count"
    log_meeting_action(meeting, action, user, data={"ballot": locked_ballot.pk})
    return _close_ballot(locked_ballot, tallies, user, attestation)


def check_count(ballot: Ballot, tallies: Sequence[Tally]) -> None:
    """Check a manual count. The caller must have locked the ballot.

    Raises:
        BusinessRuleError: The ballot is a roll-call vote, the figures are impossible, all the tellers are
            candidates, a correction drops every paper ballot, or so few people voted that the result
            would reveal the votes by phone.
    """
    if ballot.by_name:
        raise BusinessRuleError("Ce vote est nominatif : appelez les membres qui n’ont pas voté, un par un.")
    remaining = count_remaining_electors(ballot)
    for box, box_tally, number in zip(ballot.boxes, tallies, remaining, strict=True):
        error = get_tally_error(box_tally, remaining_electors=number, max_choices=ballot.max_choices)
        if not error:
            error = _describe_excess_votes(ballot, box_tally)
        if error:
            raise BusinessRuleError(f"{box.name} : {error}" if len(remaining) > 1 else error)
    if not ballot.secret:
        return
    paper_ballots = sum(tally.ballots for tally in tallies)
    if ballot.phone_count and not paper_ballots:
        raise BusinessRuleError(
            "Des bulletins papier ont déjà été comptés : saisissez-les de nouveau, ou annulez ce vote."
        )
    if ballot.by_phone and ballot.electors.filter(voted=True).exists():
        _refuse_if_cut_short(ballot, paper_ballots)
    tellers = get_current_assessors(ballot.resolution.item.meeting)
    if paper_ballots and tellers and all(is_candidate(teller, ballot.resolution) for teller in tellers):
        raise BusinessRuleError(
            "Des candidats ne peuvent pas dépouiller seuls leur élection : choisissez aussi un scrutateur "
            "qui n’est pas candidat."
        )


def _describe_excess_votes(ballot: Ballot, count: Tally) -> str | None:
    """Return a French message if the candidates for one post got more votes than the ballots can hold."""
    if ballot.max_choices == 1:
        return None
    candidates_by_key = {choice.key: choice.candidates for choice in get_remaining_options(ballot.resolution)}
    for seats, keys in _get_contests(ballot.resolution, candidates_by_key):
        votes = sum(count.votes.get(key, 0) for key in keys)
        if votes > count.valid * seats:
            first_candidate = candidates_by_key[keys[0]][0]
            post = first_candidate.post_name
            return (
                f"Les candidats au poste « {post} » totalisent {votes} voix, "
                f"alors que les bulletins valables en permettent {count.valid * seats}. Recomptez."
            )
    return None


def is_candidate(teller: Officer, resolution: Resolution) -> bool:
    """Return whether a teller stands in an election, as a candidate or as a deputy."""
    person_id = teller.presence.person_id if teller.presence else None
    if person_id is None:
        return False
    candidates = resolution.candidates.filter(withdrawn=False)
    return candidates.filter(Q(person=person_id) | Q(deputy=person_id)).exists()


def adopt_unanimously(*, ballot: Ballot, user: User | None = None) -> Ballot:
    """Count every remaining elector in favour of a text, and close the ballot.

    Raises:
        BusinessRuleError: The vote is not a show of hands on a text.
    """
    if ballot.secret or ballot.resolution.is_election:
        raise BusinessRuleError("Seul un texte voté à main levée peut être adopté ainsi.")
    tallies = [Tally(ballots=number, votes={FOR: number}) for number in count_remaining_electors(ballot)]
    return enter_count(ballot=ballot, tallies=tallies, user=user)


@transaction.atomic
def close_without_manual_count(*, ballot: Ballot, user: User | None = None) -> Ballot:
    """Close a ballot with only the votes already cast by phone or by roll call.

    A tie is broken by the vote that the chair cast. Without one, the text is rejected.

    Raises:
        BusinessRuleError: Nobody voted; paper ballots were counted, and would be discarded; or a
            secret ballot is cut short after its first voters, whose votes the result would reveal.
    """
    locked_ballot = lock_for_counting(ballot)
    if not locked_ballot.by_phone or not locked_ballot.electors.filter(voted=True).exists():
        raise BusinessRuleError("Personne n’a voté : comptez les voix, ou annulez ce vote.")
    if locked_ballot.has_paper_ballots:
        raise BusinessRuleError(
            "Des bulletins papier ont déjà été comptés : terminez le vote avec « Saisir les résultats »."
        )
    if locked_ballot.secret:
        _refuse_if_cut_short(locked_ballot)
    chair = locked_ballot.resolution.item.meeting.officers.filter(role=Officer.Role.CHAIR).last()
    participant = chair.presence.participant if chair and chair.presence else None
    return _close_on_cast_votes(locked_ballot, participant, str(chair or ""), user)


def _refuse_if_cut_short(ballot: Ballot, paper_ballots: int = 0) -> None:
    if _is_cut_short(ballot, paper_ballots):
        raise BusinessRuleError(
            "Trop peu de personnes ont voté : le résultat révélerait leur vote. Rouvrez le vote par "
            "téléphone, comptez les bulletins papier ou annulez ce vote."
        )


def _is_cut_short(ballot: Ballot, paper_ballots: int = 0) -> bool:
    """Return whether too few people voted to keep their votes secret, while many others have not voted."""
    casters = get_live_electors(ballot).order_by().values("caster").distinct()
    voters = casters.filter(voted=True)
    voted = voters.count()
    seats = dict(get_attendees_since_opening(ballot, voters))
    people = voted - len(seats) + len(set(seats.values()))  # One person may represent several members.
    non_voters = casters.count() - voted - paper_ballots
    return people + paper_ballots < MIN_VOTERS_FOR_SECRECY and non_voters >= MIN_NON_VOTERS_IF_CUT_SHORT


@transaction.atomic
def cast_deciding_vote(*, ballot: Ballot, in_favour: bool, user: User | None = None) -> Ballot:
    """Break a tie with the chair's casting vote, after a show of hands, where it is not recorded.

    If nobody has a casting vote, the text can only be rejected.

    Raises:
        BusinessRuleError: There is no tie, or the vote is in favour while nobody has a casting vote.
    """
    locked_ballot = lock_ballot(ballot)
    if locked_ballot.state != Ballot.State.CLOSED or locked_ballot.outcome != BallotOutcome.TIED:
        raise BusinessRuleError("Les voix ne sont pas à égalité.")
    chair = get_chair_with_casting_vote(locked_ballot)
    if in_favour and chair is None:
        raise BusinessRuleError("Personne n’a de voix prépondérante : indiquez d’abord qui préside.")
    return _break_tie(locked_ballot, in_favour, chair.name if chair else "", user)


def count_written_ballot(ballot: Ballot, president: Participant | None, user: User | None) -> Ballot:
    """Close a ballot of a written consultation. The caller must have locked the meeting.

    A tie is broken by the vote that the president cast. Without one, the text is rejected.
    """
    return _close_on_cast_votes(ballot, president, ballot.resolution.item.meeting.chair, user)


def _close_on_cast_votes(ballot: Ballot, chair: Participant | None, name: str, user: User | None) -> Ballot:
    """Close a ballot without a manual count, and break a tie as the chair voted in their own name.

    A chair who abstained has no casting vote. A secret ballot is never left tied, so it reveals no vote.
    """
    _close_ballot(ballot, [Tally() for _ in ballot.box_data], user)
    if ballot.outcome != BallotOutcome.TIED:
        return ballot
    choice = ballot.electors.filter(participant=chair, caster=chair).values_list("choice", flat=True).first()
    return _break_tie(ballot, choice == [FOR], name if choice else "", user)


def _break_tie(locked_ballot: Ballot, in_favour: bool, name: str, user: User | None) -> Ballot:
    """Store and apply the outcome of a tie. `name` is who has the casting vote, or "" for nobody."""
    locked_ballot.outcome = BallotOutcome.ADOPTED if in_favour else BallotOutcome.REJECTED
    cast = "for" if in_favour else "against"
    locked_ballot.result_sheet |= {
        "outcome": locked_ballot.outcome,
        "casting_vote": cast if name else "nobody",
        "chair": name,
    }
    locked_ballot.save(update_fields=["outcome", "result_sheet"])
    apply_result(locked_ballot)
    meeting = locked_ballot.resolution.item.meeting
    log_meeting_action(
        meeting,
        "governance.casting_vote",
        user,
        data={"ballot": locked_ballot.pk, "outcome": locked_ballot.outcome},
    )
    return locked_ballot


def get_chair_with_casting_vote(ballot: Ballot) -> Officer | None:
    """Return the chair if they are an elector who casts their own vote in this ballot, otherwise None."""
    chair = get_current_chair(ballot.resolution.item.meeting)
    participant = chair.presence.participant if chair and chair.presence else None
    if participant and ballot.electors.filter(participant=participant, caster=participant).exists():
        return chair
    return None


def lock_for_counting(ballot: Ballot) -> Ballot:
    """Lock and reload a ballot, or raise BusinessRuleError if it does not await its count."""
    locked_ballot = lock_ballot(ballot, MeetingAction.COUNT)
    if locked_ballot.state == Ballot.State.OPEN:
        raise BusinessRuleError("Le vote électronique est en cours : clôturez-le d’abord.")
    if locked_ballot.state != Ballot.State.COUNTING:
        raise BusinessRuleError("Ce vote est déjà dépouillé.")
    return locked_ballot


def count_remaining_electors(ballot: Ballot) -> list[int]:
    """Return, for each ballot box, how many electors have not voted and remain to be counted manually."""
    rows = ballot.electors.filter(voted=True).order_by().values_list("box_index").annotate(number=Count("pk"))
    voted = dict(rows)
    return [box.elector_count - voted.get(index, 0) for index, box in enumerate(ballot.boxes)]


def _close_ballot(
    ballot: Ballot,
    manual_tallies: Sequence[Tally],
    user: User | None,
    attestation: dict[str, object] | None = None,
) -> Ballot:
    """Add up the phone and manual votes, then store and apply the result. The caller must lock the ballot.

    Args:
        attestation: The entries of the result sheet that say who vouches for the paper count, and how.
    """
    phone_tallies = _tally_phone_votes(ballot)
    tallies = [by_phone + manual for by_phone, manual in zip(phone_tallies, manual_tallies, strict=True)]
    totals = sum_tallies(ballot.boxes, tallies)
    ballot.state = Ballot.State.CLOSED
    ballot.closed_at = timezone.now()
    result_sheet = build_result_sheet(ballot, tallies, manual_tallies) | (attestation or {})
    ballot.result_sheet = result_sheet | compute_ballot_result(ballot, totals.weighted)
    if ballot.phone_count:
        ballot.result_sheet["receipts"] = ballot.phone_count["receipts"]
    if are_figures_withheld(ballot.result_sheet):
        ballot.result_sheet["needed"] = None  # The majority required would reveal the number of votes cast.
        ballot.result_sheet.pop("majorities", None)
    ballot.outcome = cast(str, ballot.result_sheet["outcome"])
    ballot.unconfirmed_count = []
    ballot.phone_count = _get_phone_count_to_keep(ballot.result_sheet, phone_tallies)
    ballot.save(
        update_fields=["outcome", "state", "closed_at", "result_sheet", "unconfirmed_count", "phone_count"]
    )
    if ballot.secret:
        # The result is now in `Ballot.result_sheet`. A vote that is the only one of its weight could reveal
        # how somebody voted.
        ballot.secret_votes.all().delete()
    if ballot.by_name:
        notify_proxy_givers.enqueue(ballot.pk)
    apply_result(ballot)
    # The audit log records only the turnout and the outcome, which is safe for a secret ballot too.
    data = {"ballot": ballot.pk, "ballots": totals.unweighted.ballots, "outcome": ballot.outcome}
    log_meeting_action(ballot.resolution.item.meeting, "governance.close_ballot", user, data=data)
    return ballot


def _get_phone_count_to_keep(result_sheet: dict, phone_tallies: list[Tally]) -> dict:
    """Return the value of `Ballot.phone_count`: nothing that the tellers could not work out themselves."""
    is_mixed = result_sheet["papers"] and any(tally.ballots for tally in phone_tallies)
    is_each_box_published = len(result_sheet["urns"]) == len(phone_tallies)
    if not (is_mixed and is_each_box_published):
        return {}
    return {"tallies": [asdict(tally) for tally in phone_tallies], "receipts": result_sheet["receipts"]}


def _tally_phone_votes(ballot: Ballot) -> list[Tally]:
    if ballot.phone_count:
        return [Tally(**figures) for figures in ballot.phone_count["tallies"]]
    cast = ballot.secret_votes if ballot.secret else ballot.electors.filter(voted=True)
    choices: list[list] = [[] for _ in ballot.box_data]
    for box, choice in cast.values_list("box_index", "choice"):
        choices[box].append(choice)
    return [tally_choices(box_choices) for box_choices in choices]


def compute_ballot_result(ballot: Ballot, votes: Tally) -> dict[str, object]:
    """Apply the statutes to the weighted votes, and return the entries for `Ballot.result_sheet`."""
    if ballot.resolution.is_election:
        return _compute_election_result(ballot, votes)
    return _compute_text_result(ballot, votes)


def _compute_text_result(ballot: Ballot, votes: Tally) -> dict[str, object]:
    meeting = ballot.resolution.item.meeting
    rule = meeting.rule_set.decision_rules.get(regime=ballot.resolution.item.regime).majority_rule
    # A secret ballot has no casting vote, because it would reveal how the chair voted.
    casting = meeting.rule_set.casting_vote and not ballot.secret
    return {"outcome": decide_outcome(rule, votes, present=get_total_votes(ballot), casting=casting)}


def _compute_election_result(ballot: Ballot, votes: Tally) -> dict[str, object]:
    """Work out who is elected and who is tied for the last seats."""
    rules = ballot.resolution.item.meeting.rule_set
    method = rules.election_method
    absolute = (
        rules.first_round_absolute and ballot.round == 1 and method not in ElectionMethod.proportional()
    )
    seats = ballot.resolution.count_unfilled_seats()
    needed = absolute_majority(votes.valid) if absolute else 1
    cast = {option: votes.get_votes(option) for option in ballot.options}
    candidates_by_key = {
        candidate.key: candidate.candidates for candidate in get_remaining_options(ballot.resolution)
    }
    single_contest = [(seats, list(cast))]
    if method == ElectionMethod.PEOPLE:
        contests = _get_contests(ballot.resolution, candidates_by_key)
    else:
        contests = single_contest
    won: dict[str, int] = {}
    tied: list[str] = []
    majorities = []
    for number, options in contests:
        contest_votes = {key: cast[key] for key in options}
        # A ballot that is blank for one seat is not a vote expressed for it. With several seats, the totals
        # do not tell how many ballots name somebody, so every valid ballot counts.
        valid = sum(contest_votes.values()) if number == 1 and len(contests) > 1 else votes.valid
        minimum = absolute_majority(valid) if absolute else 1
        majorities.append({"valid": valid, "needed": minimum})
        allocation = allocate_seats(contest_votes, seats=number, method=method, needed=minimum)
        won |= allocation.won
        tied += allocation.tied
    winners_by_key = {
        key: fit_open_seats(ballot.resolution, candidates_by_key[key])[:number] for key, number in won.items()
    }
    elected = [candidate for winners in winners_by_key.values() for candidate in winners]
    result: dict[str, object] = {
        "outcome": BallotOutcome.LEFT if len(elected) < seats else BallotOutcome.FILLED,
        "seats": seats,
        "needed": needed,
        "absolute": absolute,
        "elected": list(winners_by_key),
        "tied": tied,
        "seated": [candidate.pk for candidate in elected],
        "chair": str(get_current_chair(ballot.resolution.item.meeting) or ""),
    }
    if short_terms := announce_short_terms(ballot.resolution):
        placed = {key: [candidate.pk for candidate in candidates_by_key[key]] for key in [*won, *tied]}
        ranks = rank_candidates(cast, placed, seats=seats, method=method)
        result["short_terms"] = short_terms
        result["ranks"] = list(ranks.items())  # They decide the terms even if the figures are withheld.
    if method == ElectionMethod.PEOPLE:
        # The result lists the separate contests whenever the seats are not all open to every candidate.
        if contests != single_contest:
            result["contests"] = contests
        if absolute and len(contests) > 1:
            result["majorities"] = majorities  # One for each contest. They prevail over "needed".
        return result
    # A list may have won more seats than it has candidates.
    winner_names = {
        option: [str(candidate) for candidate in winners] for option, winners in winners_by_key.items()
    }
    return result | {"method": method, "won": won, "sitting": winner_names}


def _get_contests(
    resolution: Resolution, candidates_by_key: dict[str, list[Candidate]]
) -> list[tuple[int, list[str]]]:
    """Return (open seats, candidate keys) for each post still to fill. Each post is counted separately."""
    open_seats = count_open_seats(resolution)
    groups = group_by_post(resolution, [candidates[0] for candidates in candidates_by_key.values()])
    return [
        (open_seats[post], [str(candidate.pk) for candidate in group])
        for post, group in groups.items()
        if open_seats[post]
    ]


@transaction.atomic
def choose_among_tied(
    *, ballot: Ballot, candidate: Candidate, because: str, user: User | None = None
) -> Candidate:
    """Break an election tie in favour of a candidate, under a rule of the statutes or by drawing lots.

    The candidate gets one of the last seats. Under the winner-takes-all method, their list gets all the
    seats.

    Args:
        candidate: For a list, the candidate whose ID represents it in `Ballot.options`.

    Raises:
        BusinessRuleError: The reason is blank, the candidate is not tied in the latest round, or the
            election is proclaimed, so that they would get no mandate.
    """
    locked_ballot = lock_ballot(ballot)
    if locked_ballot.resolution.state == Resolution.State.PROCLAIMED:
        raise BusinessRuleError("L’élection est proclamée : il est trop tard pour départager.")
    tied = locked_ballot.result_sheet.get("tied", [])
    later_ballots = locked_ballot.resolution.ballots.filter(pk__gt=locked_ballot.pk).exclude(
        state=Ballot.State.VOID
    )
    if str(candidate.pk) not in tied or later_ballots.exists():
        raise BusinessRuleError(f"{candidate} n’est pas à égalité pour un siège.")
    if not because.strip():
        raise BusinessRuleError("Indiquez le critère de départage : âge, tirage au sort…")
    seated = _elect_tied_candidate(locked_ballot, candidate)
    all_seats_filled = locked_ballot.resolution.count_unfilled_seats() == 0
    if locked_ballot.result_sheet.get("contests"):  # The post may be filled while another one is not.
        remaining_keys = {choice.key for choice in get_remaining_options(locked_ballot.resolution)}
        tied = [key for key in tied if key in remaining_keys]
    settled = all_seats_filled or locked_ballot.result_sheet.get("method") == ElectionMethod.WINNER
    still_tied = [] if settled else [key for key in tied if key != str(candidate.pk)]
    tie_break = [str(candidate.pk), check_length(because, 200)]
    locked_ballot.result_sheet |= {
        "tied": still_tied,
        "chosen": [*locked_ballot.result_sheet.get("chosen", []), tie_break],
        "seated": [*locked_ballot.result_sheet["seated"], *(winner.pk for winner in seated)],
        "outcome": BallotOutcome.FILLED if all_seats_filled else BallotOutcome.LEFT,
    }
    if candidate.list_name:
        sitting = locked_ballot.result_sheet["sitting"]
        sitting[str(candidate.pk)] = [*sitting.get(str(candidate.pk), []), *map(str, seated)]
    locked_ballot.outcome = locked_ballot.result_sheet["outcome"]
    locked_ballot.save(update_fields=["result_sheet", "outcome"])
    log_meeting_action(
        locked_ballot.resolution.item.meeting,
        "governance.choose_among_tied",
        user,
        data={"ballot": locked_ballot.pk},
    )
    return candidate


def _elect_tied_candidate(ballot: Ballot, candidate: Candidate) -> list[Candidate]:
    """Mark a tied candidate, or the next candidates on their list, as elected and return them."""
    resolution = ballot.resolution
    remaining = resolution.candidates.filter(withdrawn=False, elected=False).select_related("person")
    if not candidate.list_name:
        seated = list(remaining.filter(pk=candidate.pk))
    else:
        winner_takes_all = resolution.item.meeting.rule_set.election_method == ElectionMethod.WINNER
        seated = fit_open_seats(resolution, list(remaining.filter(list_name=candidate.list_name)))
        seated = seated if winner_takes_all else seated[:1]
    if not seated:
        raise BusinessRuleError(f"{candidate.ballot_label} n’a plus personne à élire.")
    Candidate.objects.filter(pk__in=[winner.pk for winner in seated]).update(elected=True)
    return seated
