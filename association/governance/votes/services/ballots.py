"""Services that open a ballot, end phone voting or cancel a ballot. The electorate is fixed at opening."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from copy import copy
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.attendance import get_open_presences
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.officers import NO_CHAIR_MESSAGE, needs_chair
from association.governance.meetings.services.opening_and_closing import start_agenda_item
from association.governance.meetings.services.quorum import (
    AttendanceSnapshot,
    QuorumStatus,
    get_attendance_snapshot,
    get_college_names,
    get_current_quorums,
    get_withdrawn_participant_ids,
    record_quorum_locked,
)
from association.governance.meetings.services.roll_updates import note_unapplied_changes
from association.governance.meetings.services.vote_warnings import notify_of_renamed_holders
from association.governance.meetings.services.voting_links import send_voting_links
from association.governance.models import Ballot, Elector, Meeting, Presence, Resolution, SecretVote
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.posts import fit_open_seats
from association.governance.votes.result_sheet import count_roll_votes
from association.governance.votes.rules.electorate import VotingRight, get_electorate
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.rules.secrecy import get_secrecy_warning, group_into_ballot_boxes
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services.results import apply_result
from association.membership.models import College
from cms.core.errors import BusinessRuleError, check_length
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


State = Ballot.State


@transaction.atomic
def open_ballot(
    *, resolution: Resolution, secret: bool = False, by_phone: bool = False, user: User | None = None
) -> Ballot:
    """Put a resolution to the vote, or open a round of an election.

    The quorum and the electorate are recorded now. Later arrivals, departures and proxy changes do not affect
    them.

    Args:
        by_phone: If true, participants vote by phone first and the others are counted afterwards. If false,
            everybody is counted by show of hands or on paper.

    Raises:
        BusinessRuleError: The item is not the current one, the meeting has no chair, the resolution is being
            voted on or has a result, the statutes require a secret ballot, a conflict of interest awaits the
            chair's decision, or there is no quorum, no elector or no valid candidate. Or nobody could vote
            by this method, because all attend remotely.
    """
    meeting = lock_meeting(resolution.item.meeting, MeetingAction.RUN)
    current = Resolution.objects.select_related("item", "college").get(pk=resolution.pk)
    _check_can_open(meeting, current, secret)
    if current.blanks:
        raise BusinessRuleError(
            f"Il reste à compléter « [{current.blanks[0]}] » : modifiez d’abord le texte."
        )
    attendance = get_attendance_snapshot(meeting, current)
    quorum = _get_quorum(meeting, current, attendance)
    if not quorum.reached:
        raise BusinessRuleError(f"Vote impossible, le quorum n’est pas atteint : {quorum.explanation}.")
    note_unapplied_changes(meeting)
    record_quorum_locked(meeting, item=current.item, attendance=attendance, user=user)
    return create_ballot_locked(
        meeting, current, attendance, quorum.explanation, secret=secret, by_phone=by_phone, user=user
    )


@transaction.atomic
def open_ballots(
    *,
    resolutions: Sequence[Resolution],
    secret: bool = False,
    by_phone: bool = False,
    user: User | None = None,
) -> list[Ballot]:
    """Take up the item of a text or of several elections, and open all their ballots or none.

    Raises:
        BusinessRuleError: A vote is running under another item, or `open_ballot()` refuses one of them.
    """
    start_agenda_item(item=resolutions[0].item, user=user)
    return [
        open_ballot(resolution=resolution, secret=secret, by_phone=by_phone, user=user)
        for resolution in resolutions
    ]


def create_ballot_locked(
    meeting: Meeting,
    current: Resolution,
    attendance: AttendanceSnapshot,
    quorum: str,
    *,
    secret: bool = False,
    by_phone: bool = False,
    user: User | None = None,
) -> Ballot:
    """Create a ballot, its electors, and the votes of the absent members who voted in writing.

    The caller must have locked the meeting and checked the quorum, of which `quorum` is the explanation.

    Raises:
        BusinessRuleError: There is no elector, no open seat or no valid candidate, or nobody could vote by
            this method.
    """
    written = _get_written_choices(current, attendance)
    withdrawn = get_withdrawn_participant_ids(current.item_id)
    votes = _get_voting_rights(meeting, current, attendance, written, withdrawn)
    if not votes:
        college_suffix = f" du collège « {current.college} »" if current.college else ""
        raise BusinessRuleError(f"Aucun membre{college_suffix} ne peut voter en ce moment.")
    live_votes = [vote for vote in votes if vote.member.key not in written]
    if live_votes and (secret or by_phone):
        _check_can_be_cast(meeting, current, live_votes, secret=secret, by_phone=by_phone)
    options, max_choices = _get_options(current)
    college_names = get_college_names(College.objects.all())
    assignment = group_into_ballot_boxes(votes, college_names, secret=secret)
    notify_of_renamed_holders(meeting)
    ballot = Ballot.objects.create(
        resolution=current,
        round=current.ballots.valid().count() + 1,
        secret=secret,
        by_phone=by_phone,
        state=State.OPEN if by_phone else State.COUNTING,
        box_data=[[box.name, box.vote_weight, box.elector_count] for box in assignment.boxes],
        options=options,
        max_choices=max_choices,
        written_vote_count=len(votes) - len(live_votes),
        roll_weight=count_roll_votes(meeting),
        quorum=quorum,
        opened_by=user,
        opened_at=timezone.now(),
    )
    electors = Elector.objects.bulk_create(
        Elector(
            ballot=ballot,
            participant_id=vote.member.key,
            caster_id=vote.caster,
            box_index=box_index,
            voted=vote.member.key in written,
            choice=None if secret else written.get(vote.member.key),
        )
        for vote, box_index in zip(votes, assignment.box_indexes, strict=True)
    )
    SecretVote.objects.bulk_create(
        SecretVote(ballot=ballot, box_index=elector.box_index, choice=written[elector.participant_id])
        for elector in electors
        if secret and elector.voted
    )
    if by_phone and not meeting.body.is_assembly:
        send_voting_links(meeting, get_open_presences(meeting))
    log_meeting_action(
        meeting, "governance.open_ballot", user, data={"ballot": ballot.pk, "electors": len(votes)}
    )
    return ballot


@dataclass(frozen=True)
class BallotPreview:
    """What the chair should know before choosing how a resolution is voted on.

    Attributes:
        quorum: The quorum for this text, with the votes by correspondence that count for it.
        remote_votes: The number of votes that would be cast by somebody who attends remotely.
        is_all_remote: Whether nobody would vote in the room.
        secrecy_warning: What a secret ballot might reveal or not publish, in French.
        elector_counts: The number of electors, by resolution ID.
    """

    quorum: QuorumStatus
    remote_votes: int
    is_all_remote: bool
    secrecy_warning: str
    elector_counts: dict[int, int]


def preview_ballot(meeting: Meeting, *resolutions: Resolution) -> BallotPreview:
    """Describe the vote that would be opened now on a text or on the elections of an item. Write nothing."""
    first = resolutions[0]
    meeting = copy(meeting)
    meeting.current_item = first.item  # Opening the vote takes up its item, on which the quorum depends.
    attendance = get_attendance_snapshot(meeting, first)
    written = _get_written_choices(first, attendance)
    withdrawn = get_withdrawn_participant_ids(first.item_id)
    live_votes = []
    warnings = []
    elector_counts = {}
    for resolution in resolutions:
        votes = _get_voting_rights(meeting, resolution, attendance, written, withdrawn)
        elector_counts[resolution.pk] = len(votes)
        live_votes += [vote for vote in votes if vote.member.key not in written]
        if warning := _get_secrecy_warnings(votes, written):
            names_college = len(resolutions) > 1 and resolution.college
            warnings.append(f"{resolution.college}. {warning}" if names_college else warning)
    remote_votes = _count_remote_votes(meeting, live_votes)
    return BallotPreview(
        quorum=_get_quorum(meeting, first, attendance),
        remote_votes=remote_votes,
        is_all_remote=remote_votes > 0 and remote_votes == len(live_votes),
        secrecy_warning=" ".join(warnings),
        elector_counts=elector_counts,
    )


def _get_secrecy_warnings(votes: list[VotingRight], written: Collection[int]) -> str:
    live_votes = [vote for vote in votes if vote.member.key not in written]
    boxes = group_into_ballot_boxes(votes, defaultdict(str), secret=True).boxes
    warnings = [get_secrecy_warning(boxes)]
    if len(votes) - len(live_votes) == 1:
        warnings.append("Un seul membre a voté par correspondance : le résultat peut révéler son vote.")
    if len(votes) > len(live_votes) and len({vote.caster for vote in live_votes}) == 1:
        warnings.append("Un seul membre vote en séance : le résultat peut révéler son vote.")
    return " ".join(warnings).strip()


def _get_voting_rights(
    meeting: Meeting,
    resolution: Resolution,
    attendance: AttendanceSnapshot,
    written: Collection[int],
    withdrawn: Collection[int],
) -> list[VotingRight]:
    return get_electorate(
        attendance.members,
        attendance.present,
        attendance.given,
        proxies=meeting.rule_set.proxy_rule,
        withdrawn=withdrawn,
        colleges=[resolution.college_id] if resolution.college_id else None,
        written=written,
    )


def _get_written_choices(resolution: Resolution, attendance: AttendanceSnapshot) -> dict[int, list[str]]:
    """Map the ID of each absent participant who voted on a text in writing to its choice."""
    if not attendance.written:
        return {}
    votes = resolution.written_votes.valid().exclude(participant__in=attendance.present)
    return dict(votes.values_list("participant", "choice"))


def _count_remote_votes(meeting: Meeting, votes: list[VotingRight]) -> int:
    if not meeting.rule_set.remote_attendance:
        return 0
    presences = Presence.objects.filter(participant__meeting=meeting, left_at=None, remote=True)
    remote_ids = set(presences.values_list("participant", flat=True))
    return sum(vote.caster in remote_ids for vote in votes)


def _check_can_be_cast(
    meeting: Meeting, resolution: Resolution, votes: list[VotingRight], *, secret: bool, by_phone: bool
) -> None:
    """Refuse a paper or phone ballot in which nobody could vote, because all the voters attend remotely.

    A recorded vote on a text is always possible: its answers can be taken by roll call.
    """
    rules = meeting.rule_set
    has_roll_call = not (secret or resolution.is_election)
    if (
        has_roll_call
        or (by_phone and rules.remote_voting)
        or _count_remote_votes(meeting, votes) < len(votes)
    ):
        return
    if rules.remote_voting:
        raise BusinessRuleError("Tous les votants sont à distance : choisissez le vote électronique.")
    raise BusinessRuleError(
        "Personne ne pourrait voter : tous les votants sont à distance, et les statuts n’autorisent pas le "
        f"vote électronique à distance{format_article_reference(rules.remote_article)}."
    )


@transaction.atomic
def close_phone_voting(*, ballot: Ballot, user: User | None = None) -> Ballot:
    """End phone voting so that the remaining electors can be counted.

    Raises:
        BusinessRuleError: Phone voting is already closed, or a single person has voted in a secret ballot
            while others have not. The result, minus any paper ballots, would reveal that person's vote.
    """
    locked_ballot = lock_ballot(ballot)
    if locked_ballot.state != State.OPEN:
        raise BusinessRuleError("Le vote électronique est déjà clos.")
    casters = list(get_live_electors(locked_ballot).filter(voted=True).values_list("caster", flat=True))
    if (
        locked_ballot.secret
        and _may_be_one_voter(locked_ballot, set(casters))
        and locked_ballot.electors.filter(voted=False).exists()
    ):
        raise BusinessRuleError(
            "Une seule personne a voté en ligne : le résultat révélerait son vote. Attendez un autre "
            "votant, ou annulez ce vote et refaites-le sur papier pour tous."
        )
    locked_ballot.state = State.COUNTING
    locked_ballot.save(update_fields=["state"])
    data = {"ballot": locked_ballot.pk, "cast": len(casters)}
    log_meeting_action(locked_ballot.resolution.item.meeting, "governance.close_phones", user, data=data)
    return locked_ballot


def get_live_electors(ballot: Ballot) -> QuerySet[Elector]:
    """Return the electors who vote during the meeting.

    Votes by correspondence hide nobody's secret vote, because staff may have entered them.
    """
    if not ballot.written_vote_count:
        return ballot.electors.all()
    presences = Presence.objects.filter(arrived_at__lte=ballot.opened_at).exclude(
        left_at__lt=ballot.opened_at
    )
    written = ballot.resolution.written_votes.valid().exclude(participant__in=presences.values("participant"))
    return ballot.electors.exclude(participant__in=written.values("participant"))


def _may_be_one_voter(ballot: Ballot, casters: Collection[int]) -> bool:
    """Return whether one person may have cast all these participants' votes, since one can hold two seats."""
    seats = set(get_attendees_since_opening(ballot, casters))
    seats_by_person = Counter(person for _, person in seats)
    return len(casters) == 1 or len(casters) in seats_by_person.values()


def get_attendees_since_opening(
    ballot: Ballot, participants: Collection[int] | QuerySet
) -> list[tuple[int, tuple[int | str, ...]]]:
    """Return (participant ID, `attendee_key`) for whoever sat for these participants since the opening."""
    presences = Presence.objects.filter(participant__in=participants).exclude(left_at__lt=ballot.opened_at)
    return [(row.participant_id, row.attendee_key) for row in presences.select_related("participant")]


@transaction.atomic
def reopen_phone_voting(*, ballot: Ballot, user: User | None = None) -> Ballot:
    """Reopen phone voting.

    Raises:
        BusinessRuleError: The ballot is not a phone vote awaiting its count, or a count has been entered.
    """
    locked_ballot = lock_ballot(ballot)
    if not locked_ballot.can_reopen:
        raise BusinessRuleError("Ce vote ne peut plus être rouvert : le dépouillement a commencé.")
    locked_ballot.state = State.OPEN
    locked_ballot.save(update_fields=["state"])
    log_meeting_action(
        locked_ballot.resolution.item.meeting,
        "governance.reopen_phones",
        user,
        data={"ballot": locked_ballot.pk},
    )
    return locked_ballot


@transaction.atomic
def cancel_ballot(*, ballot: Ballot, because: str, user: User | None = None) -> Ballot:
    """Cancel a ballot that has no result yet, and delete its votes unread.

    If the ballot was repeating an earlier vote, the earlier result applies again.

    Raises:
        BusinessRuleError: The reason is blank, or the ballot has had a result, which only a new vote can
            replace.
    """
    locked_ballot = lock_ballot(ballot)
    if not locked_ballot.running or locked_ballot.corrections:
        raise BusinessRuleError(
            "Ce vote a déjà un résultat : il ne peut plus être annulé, mais vous pouvez le refaire."
        )
    if not because.strip():
        raise BusinessRuleError("Indiquez le motif de l’annulation : il figurera au procès-verbal.")
    locked_ballot.secret_votes.all().delete()
    locked_ballot.electors.update(choice=None)
    locked_ballot.state = State.VOID
    locked_ballot.void_reason = check_length(because, 300)
    locked_ballot.closed_at = timezone.now()
    locked_ballot.unconfirmed_count = []
    locked_ballot.save(update_fields=["state", "void_reason", "closed_at", "unconfirmed_count"])
    repeated = locked_ballot.resolution.ballots.filter(state=State.REDONE, round=locked_ballot.round)
    if former := repeated.order_by("pk").last():
        former.state = State.CLOSED
        former.void_reason = ""
        former.save(update_fields=["state", "void_reason"])
        apply_result(former)
    log_meeting_action(
        locked_ballot.resolution.item.meeting,
        "governance.void_ballot",
        user,
        data={"ballot": locked_ballot.pk},
    )
    return locked_ballot


def lock_ballot(ballot: Ballot, action: MeetingAction = MeetingAction.RUN) -> Ballot:
    """Lock a ballot, its meeting and its electors until the transaction ends, and return the reloaded ballot.

    This blocks voting, because a voter first locks their own Elector rows and then reads the ballot's state.

    Raises:
        BusinessRuleError: The state of the meeting does not allow the action.
    """
    lock_meeting(ballot.resolution.item.meeting, action)
    list(Elector.objects.select_for_update().filter(ballot=ballot).order_by("pk").values_list("pk"))
    ballots = Ballot.objects.select_related(
        "resolution__item__meeting__rule_set__body", "resolution__item__meeting__body"
    )
    return lock_record(ballot, ballots, full=True)


def _check_can_open(meeting: Meeting, resolution: Resolution, secret: bool) -> None:
    """Raise BusinessRuleError if the resolution cannot be put to the vote now."""
    if meeting.current_item_id != resolution.item_id:
        raise BusinessRuleError(f"Abordez d’abord le point « {resolution.item} ».")
    if needs_chair(meeting):
        raise BusinessRuleError(NO_CHAIR_MESSAGE)
    if resolution.ballots.running().exists():
        raise BusinessRuleError("Ce vote est déjà ouvert.")
    if (
        resolution.state != Resolution.State.PREPARED
        or resolution.ballots.valid().filter(outcome="tied").exists()
    ):
        raise BusinessRuleError("Ce texte a déjà été voté.")
    rules = meeting.rule_set
    if resolution.is_election and rules.has_secret_elections and not secret:
        article = format_article_reference(rules.secret_article)
        raise BusinessRuleError(f"Les statuts imposent un scrutin secret pour les élections{article}.")
    pending_interests = resolution.item.interests.filter(withdraws=None).select_related(
        "participant__organisation", "participant__person", "participant__seat"
    )
    if interest := pending_interests.first():
        raise BusinessRuleError(f"Indiquez d’abord si {interest.participant} se retire de ce point.")


def _get_quorum(meeting: Meeting, resolution: Resolution, attendance: AttendanceSnapshot) -> QuorumStatus:
    """Return the quorum of the part of the meeting that a resolution belongs to."""
    quorums = get_current_quorums(meeting, attendance)
    return next(quorum for quorum in quorums if quorum.regime == resolution.item.regime)


def _get_options(resolution: Resolution) -> tuple[list[str], int]:
    """Return (options offered, maximum number of options per ballot paper), after checking the candidates."""
    if not resolution.is_election:
        return [FOR, AGAINST], 1
    method = ElectionMethod(resolution.item.meeting.rule_set.election_method)
    choices = get_remaining_options(resolution)
    open_seats = resolution.count_unfilled_seats()
    if not open_seats:
        raise BusinessRuleError("Tous les sièges sont pourvus : proclamez l’élection.")
    if not choices:
        raise BusinessRuleError("Personne n’est candidat : ajoutez d’abord une candidature.")
    for option in choices:
        if any(candidate.person.is_erased for candidate in option.candidates):
            raise BusinessRuleError(
                f"Une fiche a été effacée ({option}) : retirez d’abord cette candidature."
            )
        first = option.candidates[0]
        is_on_list = bool(first.list_name)
        elects_lists = method != ElectionMethod.PEOPLE
        if is_on_list != elects_lists:
            list_status = "est sur une liste" if first.list_name else "n’est sur aucune liste"
            raise BusinessRuleError(f"Les statuts prévoient d’élire {method.label}. {first} {list_status}.")
    candidates = [choice.candidates[0] for choice in choices]
    max_choices = len(fit_open_seats(resolution, candidates)) if method == ElectionMethod.PEOPLE else 1
    return [option.key for option in choices], max_choices
