"""Services that count a ballot: phone votes first, then the show of hands or the paper ballots.

A paper count requires two tellers who enter the same figures.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Count
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import log_meeting_action
from association.governance.meetings.services.officers import get_current_chair, get_vote_counter_name
from association.governance.models import Ballot, Candidate, Officer, Participant, Resolution, TellerCount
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
    BallotBox,
    Tally,
    get_tally_error,
    sum_tallies,
    tally_choices,
)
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
def enter_count(*, ballot: Ballot, tallies: Sequence[Tally], user: User | None) -> Ballot:
    """Record the manual count of the votes that were not cast by phone.

    A show of hands closes at once. A paper ballot closes when a second teller has entered the same figures
    without seeing the first ones; get_count_discrepancies() shows where they differ.

    Args:
        tallies: One per ballot box, in ballots (not weighted).

    Raises:
        BusinessRuleError: Phone voting is still open, the ballot is closed or is a roll-call vote, the
            figures are impossible, or both tellers are candidates.
    """
    locked_ballot = _lock_for_counting(ballot)
    if locked_ballot.by_name:
        raise BusinessRuleError("Ce vote est nominatif : appelez les membres qui n’ont pas voté, un par un.")
    remaining = count_remaining_electors(locked_ballot)
    for box, box_tally, number in zip(locked_ballot.boxes, tallies, remaining, strict=True):
        error = get_tally_error(box_tally, remaining_electors=number, max_choices=locked_ballot.max_choices)
        if not error:
            error = _describe_excess_votes(locked_ballot, box_tally)
        if error:
            raise BusinessRuleError(f"{box.name} : {error}" if len(remaining) > 1 else error)
    if not locked_ballot.secret:
        return _close_ballot(locked_ballot, tallies, user)
    _refuse_second_candidate(locked_ballot, user)
    figures = [[count.ballots, count.blank, count.void, dict(count.votes)] for count in tallies]
    TellerCount.objects.update_or_create(ballot=locked_ballot, entered_by=user, defaults={"figures": figures})
    meeting = locked_ballot.resolution.item.meeting
    agree: list[str] = []
    differ: list[str] = []
    for count in locked_ballot.counts.select_related("entered_by"):
        teller = get_vote_counter_name(meeting, count.entered_by)
        if count.figures == figures:
            agree.append(teller)
        else:
            differ.append(teller)
    log_meeting_action(meeting, "governance.enter_count", user, data={"ballot": locked_ballot.pk})
    if len(agree) < 2:
        return locked_ballot
    return _close_ballot(locked_ballot, tallies, user, assessors=agree, dissenters=differ)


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


def _refuse_second_candidate(ballot: Ballot, user: User | None) -> None:
    """Raise BusinessRuleError if both tellers of an election would be candidates or their deputies."""
    candidates = ballot.resolution.candidates.filter(withdrawn=False)
    candidate_user_ids = {
        key for pair in candidates.values_list("person__user", "deputy__user") for key in pair if key
    }
    if (
        user
        and user.pk in candidate_user_ids
        and ballot.counts.filter(entered_by__in=candidate_user_ids - {user.pk}).exists()
    ):
        raise BusinessRuleError(
            "Un candidat a déjà compté : le second comptage doit être fait par une personne qui n’est pas "
            "candidate."
        )


def dry_run_count(enter: Callable[[], Ballot]) -> Ballot:
    """Call `enter` in a rolled-back transaction, and return the ballot as the count would leave it."""
    with transaction.atomic():
        ballot = enter()
        transaction.set_rollback(True)
    return ballot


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
        BusinessRuleError: Nobody voted; a teller has counted paper ballots, which would be discarded; or a
            secret ballot is cut short after its first voters, whose votes the result would reveal.
    """
    locked_ballot = _lock_for_counting(ballot)
    if not locked_ballot.by_phone or not locked_ballot.electors.filter(voted=True).exists():
        raise BusinessRuleError("Personne n’a voté : comptez les voix, ou annulez ce vote.")
    if locked_ballot.has_paper_ballots:
        raise BusinessRuleError(
            "Des bulletins papier ont déjà été comptés : une seconde personne doit les compter pour "
            "terminer le vote. S’il n’y en a pas, saisissez 0 partout."
        )
    if locked_ballot.secret and _is_cut_short(locked_ballot):
        raise BusinessRuleError(
            "Trop peu de personnes ont voté : le résultat révélerait leur vote. Rouvrez le vote par "
            "téléphone, comptez les bulletins papier ou annulez ce vote."
        )
    chair = locked_ballot.resolution.item.meeting.officers.filter(role=Officer.Role.CHAIR).last()
    participant = chair.presence.participant if chair and chair.presence else None
    return _close_on_cast_votes(locked_ballot, participant, str(chair or ""), user)


def _is_cut_short(ballot: Ballot) -> bool:
    """Return whether too few people voted to keep their votes secret, while many others have not voted."""
    casters = get_live_electors(ballot).order_by().values("caster").distinct()
    voters = casters.filter(voted=True)
    voted = voters.count()
    seats = dict(get_attendees_since_opening(ballot, voters))
    people = voted - len(seats) + len(set(seats.values()))  # One person may represent several members.
    return people < MIN_VOTERS_FOR_SECRECY and casters.count() - voted >= MIN_NON_VOTERS_IF_CUT_SHORT


@dataclass(frozen=True)
class CountDiscrepancy:
    """The different tallies that two tellers entered for one ballot box."""

    box: BallotBox
    first: Tally
    second: Tally


def get_count_discrepancies(ballot: Ballot) -> list[CountDiscrepancy]:
    """Return the ballot boxes on which the last two tellers disagree."""
    counts = list(ballot.counts.order_by("pk"))[-2:]
    if len(counts) < 2:
        return []
    first_tallies = [Tally(*figures) for figures in counts[0].figures]
    second_tallies = [Tally(*figures) for figures in counts[1].figures]
    return [
        CountDiscrepancy(box, first, second)
        for box, first, second in zip(ballot.boxes, first_tallies, second_tallies, strict=True)
        if first != second
    ]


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


def _lock_for_counting(ballot: Ballot) -> Ballot:
    locked_ballot = lock_ballot(ballot, MeetingAction.COUNT)
    if locked_ballot.state == Ballot.State.OPEN:
        raise BusinessRuleError("Le vote par téléphone est en cours : clôturez-le d’abord.")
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
    assessors: Sequence[str] = (),
    dissenters: Sequence[str] = (),
) -> Ballot:
    """Add up the phone and manual votes, then store and apply the result. The caller must lock the ballot.

    Args:
        assessors: The names of the tellers who agreed on the paper count.
        dissenters: The names of the tellers who entered other figures.
    """
    tallies = [
        by_phone + manual for by_phone, manual in zip(_tally_phone_votes(ballot), manual_tallies, strict=True)
    ]
    totals = sum_tallies(ballot.boxes, tallies)
    ballot.state = Ballot.State.CLOSED
    ballot.closed_at = timezone.now()
    result_sheet = build_result_sheet(ballot, tallies, manual_tallies, list(assessors))
    ballot.result_sheet = result_sheet | compute_ballot_result(ballot, totals.weighted)
    if dissenters:
        ballot.result_sheet["dissenters"] = list(dissenters)
    if are_figures_withheld(ballot.result_sheet):
        ballot.result_sheet["needed"] = None  # The majority required would reveal the number of votes cast.
    ballot.outcome = ballot.result_sheet["outcome"]
    ballot.save(update_fields=["outcome", "state", "closed_at", "result_sheet"])
    if ballot.secret:
        # The result is now in `Ballot.result_sheet`. A vote that is the only one of its weight, or a teller's
        # own count, could reveal how somebody voted.
        ballot.secret_votes.all().delete()
        ballot.counts.all().delete()
    if ballot.by_name:
        notify_proxy_givers.enqueue(ballot.pk)
    apply_result(ballot)
    # The audit log records only the turnout and the outcome, which is safe for a secret ballot too.
    data = {"ballot": ballot.pk, "ballots": totals.unweighted.ballots, "outcome": ballot.outcome}
    log_meeting_action(ballot.resolution.item.meeting, "governance.close_ballot", user, data=data)
    return ballot


def _tally_phone_votes(ballot: Ballot) -> list[Tally]:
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
    for number, options in contests:
        allocation = allocate_seats(
            {key: cast[key] for key in options}, seats=number, method=method, needed=needed
        )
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
    if method == ElectionMethod.PEOPLE:
        # The result lists the separate contests whenever the seats are not all open to every candidate.
        if contests != single_contest:
            result["contests"] = contests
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
        BusinessRuleError: The reason is blank, or the candidate is not tied in the latest round.
    """
    locked_ballot = lock_ballot(ballot)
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
