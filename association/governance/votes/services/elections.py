"""Proclamation of an election, which gives the winners their mandates."""

from collections.abc import Mapping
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
        BusinessRuleError: A ballot is in progress, the election is over, nobody is elected, a term ends
            before it starts, or mandates.designate() refuses a winner. No mandate is then created.
    """
    meeting = lock_meeting(resolution.item.meeting, MeetingAction.RUN)
    election = Resolution.objects.get(pk=resolution.pk)
    elected = _get_winners(election)
    if election.state != Resolution.State.PREPARED or election.ballots.running().exists():
        raise BusinessRuleError("Cette élection ne peut pas être proclamée pour le moment.")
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


def get_default_terms(resolution: Resolution) -> dict[int, TermEnd]:
    """Return the end of each winner's term, by candidate ID.

    A term ends at the election that renews it. Whoever succeeds a holder who was not yet due for renewal
    finishes that term, unless the whole body is elected anew.
    """
    meeting = resolution.item.meeting
    return {
        candidate.pk: _get_term_end(candidate, seat, meeting)
        for candidate, seat in _assign_seats(resolution, meeting.day)
    }


def get_default_term_ends(resolution: Resolution) -> dict[int, date | None]:
    """Return, by candidate ID, the exclusive end of each winner's term, or None if it is not a date."""
    return {pk: end.end_on for pk, end in get_default_terms(resolution).items()}


def _get_term_end(candidate: Candidate, seat: Seat, meeting: Meeting) -> TermEnd:
    day = meeting.day
    body = seat.body
    last = seat.mandates.filter(kind=Kind.HOLDER, start_on__lte=day).order_by("start_on").last()
    renewal_year = body.get_renewal_year(day)
    end_on = seat.end_on
    if last and (last.person_id != candidate.person_id or last.origin == Mandate.Origin.CO_OPTION):
        if last.end_on and last.end_on > day + EXPIRING_WITHIN:
            end_on = min(last.end_on, end_on or date.max)
        elif (last.renewal_year or 0) > day.year and not _renews_whole_body(meeting, seat):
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
    for candidate, seat in _assign_seats(resolution, day):
        leaving = _get_former_mandates(resolution, candidate, seat, day) | seat.mandates.active(day)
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


def _get_former_mandates(
    resolution: Resolution, candidate: Candidate, seat: Seat, day: date
) -> QuerySet[Mandate]:
    """Return the mandates that a winner leaves: on another seat of the election, or in another office."""
    held = Mandate.objects.active(day).filter(person=candidate.person_id, kind=Kind.HOLDER).exclude(seat=seat)
    kinds = SIGNING_BODY_KINDS if seat.body.kind in SIGNING_BODY_KINDS else ()
    bodies = Q(seat__body=seat.body_id) | Q(seat__body__kind__in=kinds, seat__body__in_use=True)
    other_office = bodies & ~Q(seat__office="") if seat.office else Q()
    return held.filter(Q(seat__in=resolution.seats.all()) | other_office)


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
    day = resolution.item.meeting.day
    holders = Mandate.objects.active(day).filter(kind=Kind.HOLDER).select_related("person", "seat")
    preview = []
    for candidate, seat in _assign_seats(resolution, day):
        holder = holders.filter(seat=seat).first()
        outgoing = holder.person if holder and holder.person_id != candidate.person_id else None
        left = _get_former_mandates(resolution, candidate, seat, day)
        kept = holders.filter(person=candidate.person_id, seat__body=seat.body_id).exclude(seat=seat)
        kept = kept.exclude(pk__in=left)
        term_end = _get_term_end(candidate, seat, resolution.item.meeting)
        preview.append(AppointmentPreview(candidate, seat, outgoing, list(left), list(kept), term_end))
    return preview


def _get_winners(resolution: Resolution) -> list[Candidate]:
    winners = resolution.candidates.filter(elected=True)
    return list(winners.select_related("person", "organisation", "deputy"))


def _assign_seats(resolution: Resolution, day: date) -> list[tuple[Candidate, Seat]]:
    """Pair each winner with a seat. Re-elected holders keep theirs, unless the order of the list decides."""
    by_rank = resolution.item.meeting.rule_set.election_method == ElectionMethod.WINNER
    assignments = []
    for post, elected in group_by_post(resolution, _get_winners(resolution)).items():
        current = Mandate.objects.active(day).filter(seat__in=post.seats, kind=Kind.HOLDER)
        holders = {} if by_rank else dict(current.values_list("person", "seat"))
        seats_by_id = {seat.pk: seat for seat in post.seats}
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
