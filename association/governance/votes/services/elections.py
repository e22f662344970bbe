"""Proclamation of an election, which gives the winners their mandates."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.governance.bodies.rules.seats import EXPIRING_WITHIN, TermEnd
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import Ballot, Body, Candidate, Mandate, Meeting, Resolution, Seat
from association.governance.votes.posts import group_by_post
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.meetings.schedule import format_long_date
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError

Kind = Mandate.Kind


@transaction.atomic
def proclaim(
    *, resolution: Resolution, term_ends: Mapping[int, date | None] | None = None, user: User | None = None
) -> list[Mandate]:
    """Give the winners their seats from the day of the meeting, and return the new mandates.

    A re-elected holder keeps their seat, and the other winners take the remaining seats in order. When one
    list wins all the seats, its order decides: its first candidate gets the first seat. Outgoing holders are
    notified by e-mail, and their deputies leave with them: their terms end with the proclamation. So do the
    terms that this election was to renew, on the seats for which nobody was elected. Somebody elected to an
    office leaves the seat of the one that they held, on the board or on the executive board.

    Args:
        term_ends: By candidate ID, the exclusive end of a term that ends on a fixed date. The other terms are
            those of `get_default_terms()`.

    Raises:
        BusinessRuleError: A ballot is in progress, the election is over, a tie is unbroken, nobody is
            elected, a term ends before it starts, or mandates.designate() refuses a winner. No mandate is
            then created.
    """
    meeting = lock_meeting(resolution.item.meeting, MeetingAction.RUN)
    election = Resolution.objects.get(pk=resolution.pk)
    elected = _get_winners(election)
    if election.state != Resolution.State.PREPARED or election.ballots.running().exists():
        raise BusinessRuleError("Cette élection ne peut pas être proclamée pour le moment.")
    if election.has_unbroken_tie():
        raise BusinessRuleError(f"« {election} » : départagez d’abord les candidats à égalité.")
    if not elected:
        raise BusinessRuleError("Personne n’est élu : il n’y a rien à proclamer.")
    day = meeting.day
    fixed_ends = {pk: TermEnd(end_on) for pk, end_on in (term_ends or {}).items() if end_on}
    ends = get_default_terms(election) | fixed_ends
    if any(end.end_on and end.end_on <= day for end in ends.values()):
        raise BusinessRuleError("Un mandat ne peut pas se terminer avant le jour de l’élection.")
    decision = f"{meeting.body}, {format_long_date(meeting.starts_at)}"[:200]
    with notify_on_mandate_change(*election.seats.all()):
        new_mandates = _create_mandates(election, day, ends, decision, user)
        _end_outgoing_terms(election, day, user)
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
    term_ends: Mapping[int, date | None] | None = None,
    user: User | None = None,
) -> list[Mandate]:
    """Proclaim several elections, or none if `proclaim()` refuses one, and return the new mandates."""
    new_mandates = []
    for resolution in resolutions:
        new_mandates += proclaim(resolution=resolution, term_ends=term_ends, user=user)
    return new_mandates


def get_default_terms(resolution: Resolution) -> dict[int, TermEnd]:
    """Return the end of each winner's term, by candidate ID.

    A term ends at the election that renews it. Whoever succeeds a holder who was not yet due for renewal
    finishes that term, unless the whole body is elected anew.
    """
    meeting = resolution.item.meeting
    return _get_term_ends(_assign_seats(resolution, meeting.day), meeting)


def _get_term_ends(assignments: list[tuple[Candidate, Seat]], meeting: Meeting) -> dict[int, TermEnd]:
    seats = [seat for _, seat in assignments]
    history = Mandate.objects.filter(seat__in=seats, kind=Kind.HOLDER, start_on__lte=meeting.day)
    last_mandates = {mandate.seat_id: mandate for mandate in history.order_by("start_on", "pk")}
    is_whole_body = bool(seats) and _renews_whole_body(meeting, seats[0])
    return {
        candidate.pk: _get_term_end(candidate, seat, last_mandates.get(seat.pk), meeting.day, is_whole_body)
        for candidate, seat in assignments
    }


def _get_term_end(
    candidate: Candidate, seat: Seat, last: Mandate | None, day: date, is_whole_body: bool
) -> TermEnd:
    body = seat.body
    renewal_year = body.get_renewal_year(day)
    end_on = seat.end_on
    if last and (last.person_id != candidate.person_id or last.origin == Mandate.Origin.CO_OPTION):
        if last.end_on and last.end_on > day + EXPIRING_WITHIN:
            end_on = min(last.end_on, end_on or date.max)
        elif (last.renewal_year or 0) > day.year and not is_whole_body:
            renewal_year = last.renewal_year
    return TermEnd(end_on) if end_on else TermEnd(None, renewal_year, body.is_executive)


def _renews_whole_body(meeting: Meeting, seat: Seat) -> bool:
    """Return whether a meeting elects all the seats of a body, apart from those that are not elective."""
    elections = Resolution.objects.filter(item__meeting=meeting).exclude(state=Resolution.State.WITHDRAWN)
    staying = Mandate.objects.active(meeting.day).filter(
        seat__body=seat.body_id, origin__in=(Mandate.Origin.ELECTION, Mandate.Origin.CO_OPTION)
    )
    return not staying.exclude(seat__elections__in=elections).exists()


def _end_outgoing_terms(election: Resolution, day: date, user: User | None) -> None:
    """End the terms that an election was to renew. Any election of the executive board renews its seats."""
    running = Mandate.objects.filter(seat__elections=election, end_on=None, start_on__lt=day)
    is_officer = Q(seat__body__kind=Body.Kind.EXECUTIVE_BOARD, renewal_year__isnull=False)
    for mandate in running.filter(Q(renewal_year__lte=day.year) | is_officer):
        mandates.end(row=mandate, on=day, reason=Mandate.EndReason.ELECTION, user=user)


def end_unrenewed_terms(meeting: Meeting, user: User | None) -> None:
    """End the outgoing terms of the elections that elected nobody, in a locked meeting that is closing.

    They go on if no election of their body was proclaimed, or if their candidates were never put to the vote.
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


def _create_mandates(
    resolution: Resolution, day: date, ends: Mapping[int, TermEnd], decision: str, user: User | None
) -> list[Mandate]:
    new_mandates = []
    seat_ids = set(resolution.seats.values_list("pk", flat=True))
    for candidate, seat in _assign_seats(resolution, day):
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


def preview_proclamation(resolution: Resolution) -> list[AppointmentPreview]:
    """Return what proclaim() would do today."""
    meeting = resolution.item.meeting
    assignments = _assign_seats(resolution, meeting.day)
    term_ends = _get_term_ends(assignments, meeting)
    seat_ids = {seat.pk for seat in resolution.seats.all()}
    people = [candidate.person_id for candidate, _ in assignments]
    holders = list(_get_holders(meeting.day).filter(Q(seat__in=seat_ids) | Q(person__in=people)))
    preview = []
    for candidate, seat in assignments:
        held = [row for row in holders if row.person_id == candidate.person_id]
        outgoing = next((row.person for row in holders if row.seat == seat and row not in held), None)
        left = [row for row in held if _is_left_for(row, seat, seat_ids)]
        others = [row for row in held if row.seat != seat and row not in left]
        kept = [row for row in others if row.seat.body_id == seat.body_id]
        preview.append(AppointmentPreview(candidate, seat, outgoing, left, kept, term_ends[candidate.pk]))
    return preview


def _get_winners(resolution: Resolution) -> list[Candidate]:
    winners = resolution.candidates.filter(elected=True)
    return list(winners.select_related("person", "organisation", "deputy"))


def _assign_seats(resolution: Resolution, day: date) -> list[tuple[Candidate, Seat]]:
    """Pair each winner with a seat. Re-elected holders keep theirs, unless the order of the list decides."""
    by_rank = resolution.item.meeting.rule_set.election_method == ElectionMethod.WINNER
    current = Mandate.objects.active(day).filter(seat__elections=resolution, kind=Kind.HOLDER)
    held_seats = [] if by_rank else list(current.values_list("person", "seat"))
    assignments = []
    for post, elected in group_by_post(resolution, _get_winners(resolution)).items():
        seats_by_id = {seat.pk: seat for seat in post.seats}
        holders = {person_id: seat_id for person_id, seat_id in held_seats if seat_id in seats_by_id}
        retained_seats = {
            candidate.pk: seats_by_id.pop(holders[candidate.person_id])
            for candidate in elected
            if candidate.person_id in holders
        }
        free_seats = iter(seats_by_id.values())
        assignments += [
            (candidate, retained_seats.get(candidate.pk) or next(free_seats)) for candidate in elected
        ]
    return assignments
