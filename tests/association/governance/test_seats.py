"""Seat status, who may vote for a seat, the seats needing attention, and the weekly e-mail."""

from datetime import date, timedelta

from django.utils import timezone

from association.governance.bodies import seat_status
from association.governance.bodies.rules.seats import SeatStatus
from association.governance.bodies.services.mandates import mandates
from association.governance.meetings.services.participants import (
    can_represent,
    get_representatives_by_participant,
)
from association.governance.models import Body, Mandate
from association.membership.services import memberships
from association.people.models import Affiliation
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
)
from tests.shared_fixtures import shared_fixture

DAY = date(2026, 5, 4)
#: A date after the admission of the members created by tests/factories.py.
ELECTED = date(2024, 4, 1)


@shared_fixture
def board():
    return create_bodies()[Body.Kind.BOARD]


def give_mandate(place, organisation, person=None, **fields):
    """Give a member's seat to a person, by default its representative."""
    person = person or organisation.representatives.get().person
    return create_mandate(place, person, organisation=organisation, start_on=ELECTED, **fields)


def test_meeting_representative_is_holder_on_meeting_day(board):
    """The right to represent a seat changes on the exact day that the mandates change."""
    board_seat = create_seat(board)
    before, after, deputy = (factories.create_person(last_name=name) for name in ("Avant", "Après", "Second"))
    meetings = {in_days: create_draft_meeting(board, in_days=in_days) for in_days in (19, 20)}
    handover_day = timezone.localdate(meetings[20].starts_at)
    first_mandate = create_mandate(board_seat, before)
    mandates.end(row=first_mandate, on=handover_day, reason=Mandate.EndReason.TERM)
    create_mandate(board_seat, after, start_on=handover_day)
    create_mandate(board_seat, deputy, kind=Mandate.Kind.DEPUTY, end_on=handover_day)
    for in_days, expected in ((19, [before, deputy]), (20, [after])):
        participant = meetings[in_days].participants.create(seat=board_seat, person=expected[0])
        assert get_representatives_by_participant(meetings[in_days])[participant.pk].everybody == expected
        assert [
            individual for individual in (before, after, deputy) if can_represent(participant, individual)
        ] == expected


def test_seats_needing_attention_have_reason_and_are_sorted_by_urgency(board):
    hospitals = create_college("Hôpitaux")
    clinic, centre, suspended = (create_member(hospitals, name) for name in ("Clinique", "Centre", "Parti"))
    labels = ["Rempli", "Bientôt", "Échu", "Orphelin", "Sans membre", "Vide"]
    filled, expiring, expired, orphan, without_member, _ = (
        create_seat(board, label, hospitals) for label in labels
    )
    give_mandate(filled, clinic)
    give_mandate(expiring, centre, end_on=DAY + timedelta(days=30))
    give_mandate(expired, clinic, end_on=date(2026, 1, 1))
    give_mandate(orphan, clinic, factories.create_person())
    give_mandate(without_member, suspended)
    memberships.suspend(membership=suspended.memberships.get(), on=date(2026, 2, 2), reason="Essai")
    statuses = [(status.seat.label, status.status) for status in seat_status.get_seats_needing_attention(DAY)]
    assert statuses == [
        ("Orphelin", SeatStatus.ORPHANED),
        ("Sans membre", SeatStatus.ORPHANED),
        ("Échu", SeatStatus.EXPIRED),
        ("Vide", SeatStatus.VACANT),
        ("Bientôt", SeatStatus.EXPIRING),
    ]
    reasons = {
        status.seat.label: status.explanation for status in seat_status.get_seats_needing_attention(DAY)
    }
    assert "n’a plus de lien avec Clinique" in reasons["Orphelin"]
    assert "Parti n’est plus membre" in reasons["Sans membre"]
    assert reasons["Bientôt"] == "jusqu’au 2 juin 2026", "people read the last day, included"


def test_seat_is_orphaned_only_after_holder_affiliation_ends(board):
    hospitals = create_college("Hôpitaux")
    clinic = create_member(hospitals, "Clinique")
    doctor = factories.create_person()
    factories.create_affiliation(doctor, clinic)
    give_mandate(create_seat(board, college=hospitals), clinic, doctor)
    assert seat_status.get_seats_needing_attention() == []
    Affiliation.objects.filter(person=doctor).update(end_on=date(2026, 1, 1))
    assert [status.status for status in seat_status.get_seats_needing_attention()] == [SeatStatus.ORPHANED]


def test_seat_whose_deputy_left_needs_attention(board):
    hospitals = create_college("Hôpitaux")
    clinic = create_member(hospitals, "Clinique")
    board_seat = create_seat(board, college=hospitals)
    give_mandate(board_seat, clinic)
    deputy = give_mandate(board_seat, clinic, factories.create_person(last_name="Parti"), kind="deputy")
    (status,) = seat_status.get_seats_needing_attention()
    assert (status.status, status.invalid_mandate) == (SeatStatus.ORPHANED, deputy)
    assert status.explanation == "Dominique Parti n’a plus de lien avec Clinique"
