"""Proclamation of an election, which gives the winners their mandates."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.governance.bodies.rules.seats import TermEnd
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import Ballot, Body, Candidate, Mandate, Meeting, Resolution, Seat
from association.governance.votes.seat_assignment import Assignment, SeatAssigner
from association.meetings.schedule import format_long_date
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list

Kind = Mandate.Kind


@transaction.atomic
def proclaim(
    *,
    resolution: Resolution,
    chosen_seats: Mapping[int, int] | None = None,
    term_ends: Mapping[int, date | None] | None = None,
    together: Sequence[Resolution] = (),
    user: User | None = None,
) -> list[Mandate]:
    """Give the winners their seats from the day of the meeting, and return the new mandates.

    `SeatAssigner` says who gets which seat: the shortest terms go to the last elected. Outgoing holders are
    notified by e-mail, and their deputies leave with them: their terms end with the proclamation. So do the
    terms that this election was to renew, on the seats for which nobody was elected. Somebody elected to an
    office leaves the seat of the one that they held, on the board or on the executive board. Somebody who
    leaves the board leaves the executive board too, unless they stand in another election of the meeting.

    Args:
        chosen_seats: By seat ID, the ID of the winner who takes it whatever their votes.
        term_ends: By candidate ID, the exclusive end of a term that ends on a fixed date. The other terms are
            those of the seats.
        together: The elections that are proclaimed with it, whose losers can no longer win a seat.

    Raises:
        BusinessRuleError: A ballot is in progress, the election is over, a tie is unbroken, nobody is
            elected, neither the votes nor `chosen_seats` say who gets a short term, a term ends before it
            starts, or mandates.designate() refuses a winner. No mandate is then created.
    """
    meeting = lock_meeting(resolution.item.meeting, MeetingAction.RUN)
    election = Resolution.objects.get(pk=resolution.pk)
    if election.state != Resolution.State.PREPARED or election.ballots.running().exists():
        raise BusinessRuleError("Cette élection ne peut pas être proclamée pour le moment.")
    if election.has_unbroken_tie():
        raise BusinessRuleError(f"« {election} » : départagez d’abord les candidats à égalité.")
    assignments = SeatAssigner(election).assign(chosen_seats)
    if not assignments:
        raise BusinessRuleError("Personne n’est élu : il n’y a rien à proclamer.")
    _check_no_tie(assignments)
    day = meeting.day
    fixed_ends = {pk: TermEnd(end_on) for pk, end_on in (term_ends or {}).items() if end_on}
    ends = {assignment.candidate.pk: assignment.term_end for assignment in assignments} | fixed_ends
    if any(end.end_on and end.end_on <= day for end in ends.values()):
        raise BusinessRuleError("Un mandat ne peut pas se terminer avant le jour de l’élection.")
    decision = f"{meeting.body}, {format_long_date(meeting.starts_at)}"[:200]
    spared = _get_other_board_candidate_ids(election, together)
    with notify_on_mandate_change(*election.seats.all()), mandates.offices_follow(user, spared=spared):
        new_mandates = _create_mandates(election, assignments, day, ends, decision, user)
        _end_outgoing_terms(election, day, user)
    _end_spared_offices(meeting, user, spared=spared)
    election.state = Resolution.State.PROCLAIMED
    election.decided_at = timezone.now()
    election.save(update_fields=["state", "decided_at", "updated_at"])
    log_meeting_action(
        meeting, "governance.proclaim", user, data={"mandates": [mandate.pk for mandate in new_mandates]}
    )
    return new_mandates


@transaction.atomic
def proclaim_together(
    *,
    resolutions: Sequence[Resolution],
    chosen_seats: Mapping[int, int] | None = None,
    term_ends: Mapping[int, date | None] | None = None,
    user: User | None = None,
) -> list[Mandate]:
    """Proclaim several elections, or none if `proclaim()` refuses one, and return the new mandates."""
    new_mandates = []
    for resolution in resolutions:
        new_mandates += proclaim(
            resolution=resolution,
            chosen_seats=chosen_seats,
            term_ends=term_ends,
            together=resolutions,
            user=user,
        )
    return new_mandates


def _get_other_board_candidate_ids(election: Resolution, together: Sequence[Resolution]) -> set[int]:
    """Return the IDs of those who may still win a board seat in another election of the same meeting."""
    candidates = Candidate.objects.exclude(resolution=election).filter(
        withdrawn=False,
        resolution__item__meeting=election.item.meeting_id,
        resolution__state=Resolution.State.PREPARED,
        resolution__seats__body__kind=Body.Kind.BOARD,
    )
    tickets = candidates.exclude(resolution__in=together, elected=False).values_list("person", "deputy")
    return {person_id for ticket in tickets for person_id in ticket if person_id}


def _get_spared_offices(meeting: Meeting) -> QuerySet[Mandate]:
    """Return the offices that go on although an election of the meeting took their holder off the board."""
    on_board = Mandate.objects.on_board()
    lost = on_board.filter(
        seat__elections__item__meeting=meeting, end_on=meeting.day, end_reason=Mandate.EndReason.ELECTION
    )
    offices = Mandate.objects.following_board().active(meeting.day)
    offices = offices.filter(person__in=lost.values("person"), start_on__lt=meeting.day)
    return offices.exclude(person__in=on_board.active(meeting.day).values("person"))


def _end_spared_offices(meeting: Meeting, user: User | None, *, spared: Collection[int] = ()) -> None:
    """End the offices that awaited another election, except those of the people who are still `spared`."""
    for office in _get_spared_offices(meeting).exclude(person__in=spared):
        with notify_on_mandate_change(office.seat):
            mandates.end(row=office, on=meeting.day, reason=Mandate.EndReason.ELECTION, user=user)


def get_offices_left(
    elections: Sequence[Resolution], previews: Sequence[AppointmentPreview]
) -> list[Mandate]:
    """Return the mandates on the executive board that end if these elections are proclaimed."""
    if not elections:
        return []
    meeting = elections[0].item.meeting
    day = meeting.day
    seats = [preview.seat for preview in previews]
    is_due = Q(seat__elections__in=elections, end_on=None, renewal_year__lte=day.year)
    sitting = Mandate.objects.on_board().active(day)
    leaving = sitting.filter(Q(seat__in=seats) | is_due)
    staying = sitting.exclude(pk__in=leaving.values("pk"))
    elected = {preview.candidate.person_id for preview in previews}
    elected |= {preview.candidate.deputy_id for preview in previews if preview.candidate.deputy_id}
    spared = _get_other_board_candidate_ids(elections[0], elections)
    offices = (
        Mandate.objects.following_board()
        .active(day)
        .filter(Q(person__in=leaving.values("person")) | Q(pk__in=_get_spared_offices(meeting).values("pk")))
    )
    offices = offices.exclude(person__in=elected | spared).exclude(person__in=staying.values("person"))
    return list(offices.select_related("person", "seat__body"))


def _check_no_tie(assignments: Sequence[Assignment]) -> None:
    if tied := [str(assignment.candidate) for assignment in assignments if assignment.is_tied]:
        raise BusinessRuleError(
            f"Les voix ne départagent pas {format_list(tied)} : indiquez à qui revient le mandat le plus "
            "court, selon les statuts ou par tirage au sort."
        )


def _end_outgoing_terms(election: Resolution, day: date, user: User | None) -> None:
    """End the terms that an election was to renew. Any election of the executive board renews its seats."""
    running = Mandate.objects.filter(seat__elections=election, end_on=None, start_on__lt=day)
    is_officer = Q(seat__body__kind=Body.Kind.EXECUTIVE_BOARD, renewal_year__isnull=False)
    for mandate in running.filter(Q(renewal_year__lte=day.year) | is_officer):
        mandates.end(row=mandate, on=day, reason=Mandate.EndReason.ELECTION, user=user)


def end_unrenewed_terms(meeting: Meeting, user: User | None) -> None:
    """End the outgoing terms of the elections that elected nobody, in a locked meeting that is closing.

    They go on if no election of their body was proclaimed, or if their candidates were never put to the vote.
    The offices that still awaited an election to the board end too.
    """
    elections = Resolution.objects.filter(item__meeting=meeting, kind=Resolution.Kind.ELECTION)
    renewed_bodies = elections.filter(state=Resolution.State.PROCLAIMED).values("seats__body")
    for election in elections.filter(
        state=Resolution.State.PREPARED, seats__body__in=renewed_bodies
    ).distinct():
        was_voted = election.ballots.filter(state=Ballot.State.CLOSED).exists()
        if was_voted or not election.candidates.filter(withdrawn=False).exists():
            with notify_on_mandate_change(*election.seats.all()):
                _end_outgoing_terms(election, meeting.day, user)
    _end_spared_offices(meeting, user)


def _create_mandates(
    resolution: Resolution,
    assignments: Sequence[Assignment],
    day: date,
    ends: Mapping[int, TermEnd],
    decision: str,
    user: User | None,
) -> list[Mandate]:
    new_mandates = []
    seat_ids = set(resolution.seats.values_list("pk", flat=True))
    for assignment in assignments:
        candidate = assignment.candidate
        seat = assignment.seat
        held = _get_holders(day).filter(person=candidate.person_id)
        left = [mandate.pk for mandate in held if _is_left_for(mandate, seat, seat_ids)]
        leaving = Mandate.objects.active(day).filter(Q(pk__in=left) | Q(seat=seat))
        for mandate in leaving.filter(start_on__lt=day):
            mandates.end(row=mandate, on=day, reason=Mandate.EndReason.ELECTION, user=user)
        # What remains began earlier in the same day, and leaves no term to keep.
        mandates.end_all(on=day, pk__in=leaving.values("pk"), user=user)
        candidate.elected_to = seat.full_name
        candidate.term_end_on = ends[candidate.pk].end_on
        candidate.term_renewal_year = ends[candidate.pk].renewal_year
        candidate.save(update_fields=["elected_to", "term_end_on", "term_renewal_year"])
        appointees = [(Kind.HOLDER, candidate.person), (Kind.DEPUTY, candidate.deputy)]
        new_mandates += [
            mandates.designate(
                seat=seat,
                person=person,
                kind=kind,
                start_on=day,
                end_on=candidate.term_end_on,
                renewal_year=candidate.term_renewal_year,
                organisation=candidate.organisation,
                origin=Mandate.Origin.ELECTION,
                decision=decision,
                user=user,
            )
            for kind, person in appointees
            if person is not None
        ]
    return new_mandates


def _get_holders(day: date) -> QuerySet[Mandate]:
    return Mandate.objects.active(day).filter(kind=Kind.HOLDER).select_related("person", "seat__body")


def _is_left_for(mandate: Mandate, seat: Seat, election_seat_ids: set[int]) -> bool:
    """Return whether the winner of a seat leaves a mandate: in the same election, or in another office."""
    former = mandate.seat
    if former == seat:
        return False
    if former.pk in election_seat_ids:
        return True
    are_signing = seat.body.kind in SIGNING_BODY_KINDS and former.body.kind in SIGNING_BODY_KINDS
    is_related = former.body_id == seat.body_id or (are_signing and former.body.in_use)
    return bool(seat.office and former.office and is_related)


@dataclass(frozen=True)
class AppointmentPreview:
    """What a proclamation would change for one winner.

    Attributes:
        outgoing: The current holder of the seat, if that is somebody else.
        ended_mandates: The mandates that the winner leaves.
        kept_mandates: Those that the winner keeps in the same body.
        term_end: The end of the new term, which prints as « jusqu’à l’assemblée générale de 2030 ».
    """

    candidate: Candidate
    seat: Seat
    outgoing: Person | None
    ended_mandates: list[Mandate]
    kept_mandates: list[Mandate]
    term_end: TermEnd


def preview_proclamation(
    resolution: Resolution, assigner: SeatAssigner | None = None
) -> list[AppointmentPreview]:
    """Return what proclaim() would do today. Pass the election's `assigner`, if any, to save its queries."""
    assignments = (assigner or SeatAssigner(resolution)).assign()
    seat_ids = {seat.pk for seat in resolution.seats.all()}
    people = [assignment.candidate.person_id for assignment in assignments]
    day = resolution.item.meeting.day
    holders = list(_get_holders(day).filter(Q(seat__in=seat_ids) | Q(person__in=people)))
    preview = []
    for assignment in assignments:
        candidate = assignment.candidate
        seat = assignment.seat
        held = [row for row in holders if row.person_id == candidate.person_id]
        outgoing = next((row.person for row in holders if row.seat == seat and row not in held), None)
        left = [row for row in held if _is_left_for(row, seat, seat_ids)]
        others = [row for row in held if row.seat != seat and row not in left]
        kept = [row for row in others if row.seat.body_id == seat.body_id]
        preview.append(AppointmentPreview(candidate, seat, outgoing, left, kept, assignment.term_end))
    return preview
