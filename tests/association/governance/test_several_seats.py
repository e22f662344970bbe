"""A person counts once in a body of seats. In a general assembly each member organisation counts."""

import pytest

from association.governance.meetings.minutes_attendance import AttendanceSummary
from association.governance.meetings.services import attendance, convocation, proxies
from association.governance.meetings.services.participants import build_participants
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Body, Mandate, Participant
from association.membership.representatives.models import Representative
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    end_meeting,
    get_participant,
    move_start_to_now,
    start_meeting,
)
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def body():
    """An executive board on which Castan, Dumas and Even each hold the seat that bears their name."""
    board = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for name in ("Castan", "Dumas", "Even"):
        create_mandate(
            create_seat(board, name),
            factories.create_person(last_name=name, email=f"{name.lower()}@chu.invalid"),
        )
    return board


@shared_fixture
def castan(body):
    return Person.objects.get(last_name="Castan")


def convene(body):
    meeting = create_draft_meeting(body)
    convocation.convene(meeting=meeting)
    return move_start_to_now(meeting)


def count(meeting):
    whole = get_current_quorums(meeting)[0].quorum.whole
    return whole.present, whole.represented, whole.entitled


@pytest.mark.parametrize("kind", Mandate.Kind.values)
def test_person_on_two_seats_has_one_convocation_one_roll_entry_and_one_vote(body, castan, kind):
    create_mandate(create_seat(body, "Trésorerie", office="treasurer"), castan, kind=kind)
    before = len(get_emails_to("castan@chu.invalid"))
    meeting = convene(body)
    assert len(get_emails_to("castan@chu.invalid")) == before + 1
    attendance.record_arrival(participant=meeting.participants.get(person=castan))
    assert count(meeting) == (1, 0, 3)


def test_person_with_an_advisory_office_and_a_voting_seat_keeps_the_vote(body, castan):
    create_mandate(create_seat(body, "Présidence d’honneur", office="president", has_vote=False), castan)
    participants = build_participants(create_draft_meeting(body))
    assert [participant.vote_weight for participant in participants if participant.person == castan] == [1]


@shared_fixture
def meeting(body):
    return convene(body)


def test_second_seat_after_convocation_keeps_first_roll_entry_and_its_proxy(meeting, body, castan):
    holder, giver = (meeting.participants.get(seat__label=name) for name in ("Castan", "Dumas"))
    proxies.give_proxy(giver=giver, holder=holder, via="staff")
    create_mandate(create_seat(body, "Trésorerie", office="treasurer"), castan, start_on=today())
    attendance.record_arrival(participant=holder)
    assert count(start_meeting(meeting)) == (1, 1, 3)


def test_duplicate_roll_entry_loses_its_vote_and_is_not_listed_as_excused(meeting, body, castan):
    office = create_mandate(create_seat(body, "Trésorerie", office="treasurer"), castan).seat
    Participant.objects.create(meeting=meeting, seat=office, person=castan)
    attendance.record_arrival(participant=meeting.participants.get(seat__label="Castan"))
    update_roll(meeting=meeting)
    meeting = start_meeting(meeting)
    assert count(meeting) == (1, 0, 3)
    meeting.participants.get(seat=office).answers.create(kind="absent", via="staff")
    assert AttendanceSummary(end_meeting(meeting)).get_excused_names() == []


def test_holder_does_not_also_attend_as_the_deputy_of_another_seat(body, castan):
    create_mandate(body.seats.get(label="Dumas"), castan, kind="deputy")
    meeting = convene(body)
    with pytest.raises(BusinessRuleError, match="compte déjà pour le siège « Castan"):
        attendance.record_arrival(participant=meeting.participants.get(seat__label="Dumas"), person=castan)


def test_deputy_of_two_seats_attends_for_one(body):
    deputy = factories.create_person()
    for name in ("Dumas", "Even"):
        create_mandate(body.seats.get(label=name), deputy, kind="deputy")
    first, second = convene(body).participants.filter(seat__label__in=["Dumas", "Even"])
    attendance.record_arrival(participant=first, person=deputy)
    with pytest.raises(BusinessRuleError, match="compte déjà"):
        attendance.record_arrival(participant=second, person=deputy)


def test_seat_obtained_during_meeting_allows_no_second_check_in_or_proxy(meeting, castan):
    own_entry, other_entry = (meeting.participants.get(seat__label=name) for name in ("Castan", "Dumas"))
    attendance.record_arrival(participant=own_entry)
    start_meeting(meeting)
    create_mandate(other_entry.seat, castan, start_on=today(), replace=True)
    with pytest.raises(BusinessRuleError, match="changé de titulaire"):
        attendance.record_arrival(participant=other_entry, person=castan)
    with pytest.raises(BusinessRuleError, match="changé de titulaire"):
        proxies.give_proxy(giver=other_entry, holder=own_entry, via="staff")
    update_roll(meeting=meeting)
    assert count(meeting) == (1, 0, 2)


def test_person_who_moved_to_another_seat_attends_for_the_new_one(meeting, castan):
    Mandate.objects.filter(person=castan).update(end_on=today())
    other = meeting.participants.get(seat__label="Dumas")
    create_mandate(other.seat, castan, start_on=today(), replace=True)
    update_roll(meeting=meeting)
    attendance.record_arrival(participant=meeting.participants.voting().get(seat=other.seat), person=castan)
    assert count(start_meeting(meeting)) == (1, 0, 2)


def test_representative_of_two_members_counts_for_each_at_a_general_assembly():
    meeting = move_start_to_now(create_assembly(per_college=2))
    first = get_participant(meeting, "Hôpitaux 1")
    second = get_participant(meeting, "Hôpitaux 2")
    Representative.objects.filter(organisation=second.organisation).update(person=first.person)
    for participant in (first, second):
        attendance.record_arrival(participant=participant, person=first.person)
    assert count(start_meeting(meeting)) == (2, 0, 4)
