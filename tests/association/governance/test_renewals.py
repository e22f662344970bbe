"""Terms that last until the election that renews them, and the board that meets the same evening."""

from datetime import date, timedelta

import pytest

from association.governance.bodies.rules.seats import SeatStatus
from association.governance.bodies.seat_status import get_seat_states
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seat_notifications import notify_expired_mandates
from association.governance.bodies.services.seats import convert_terms, create_offices
from association.governance.meetings.minutes_wording import describe_opening
from association.governance.meetings.services import attendance
from association.governance.meetings.services.approvals import get_approver
from association.governance.meetings.services.board_after_assembly import call_board_after_assembly
from association.governance.meetings.services.convocation import get_convocation_problems
from association.governance.models import Body, ItemKind, Mandate, Meeting, Presence, Resolution, Seat
from association.governance.votes.seats_to_elect import get_seats_due
from association.governance.votes.services import elections, resolutions
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance.factories import (
    BEGUN,
    appoint_chair,
    create_draft_meeting,
    create_mandate,
    create_seat,
    end_meeting,
    get_participant,
)
from tests.association.governance.vote_helpers import create_open_assembly
from tests.cms.mail.helpers import get_emails_to
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def assembly():
    meeting = create_open_assembly(per_college=3, kind=ItemKind.DECISION)
    meeting.items.filter(pk=meeting.current_item_id).update(kind=ItemKind.ELECTION)
    return Meeting.objects.get(pk=meeting.pk)


def get_body(kind="board"):
    return Body.objects.get(kind=kind)


def seat_somebody(label, *, years_left=0, **fields):
    """Create a board seat with a holder whose term is renewed in so many years, and return the mandate."""
    return create_mandate(create_seat(get_body(), label), renewal_year=today().year + years_left, **fields)


def elect(meeting, seats, *people):
    """Proclaim people elected, without a ballot, and return their mandates."""
    election = resolutions.prepare_election(item=meeting.current_item, seats=seats)
    for person in people:
        election.candidates.create(person=person, elected=True)
    return elections.proclaim(resolution=election)


def test_seats_due_are_those_vacant_or_whose_year_has_come(assembly):
    for label, years_left in (("En retard", -1), ("Cette année", 0), ("Plus tard", 1)):
        seat_somebody(label, years_left=years_left)
    create_seat(get_body(), "Vacant")
    late, due, vacant = get_seats_due(assembly)
    assert (due.seat.label, vacant.seat.label) == ("Cette année", "Vacant")
    assert late.status == SeatStatus.EXPIRING and "le mandat se poursuit" in late.explanation


def test_election_ends_outgoing_terms_even_where_nobody_is_elected(assembly):
    first, second, uncontested = (seat_somebody(label) for label in "ABC")
    create_mandate(second.seat, kind="deputy", renewal_year=today().year)
    resolutions.prepare_election(item=assembly.current_item, seats=[uncontested.seat])
    (new,) = elect(assembly, [first.seat, second.seat], first.person)
    assert (new.end_on, new.renewal_year) == (None, today().year + 3)
    assert set(Mandate.objects.active()) == {new, uncontested}
    end_meeting(assembly)
    assert list(Mandate.objects.active()) == [new]


def test_board_stays_if_its_election_is_not_held(assembly):
    outgoing = seat_somebody("A")
    resolutions.prepare_election(item=assembly.current_item, seats=[outgoing.seat])
    end_meeting(assembly)
    assert list(Mandate.objects.active(today() + timedelta(days=800))) == [outgoing]


def test_conversion_revives_lapsed_terms_that_nothing_followed(assembly):
    board = get_body()
    lapsed_on = today() - timedelta(days=4)
    lapsed, resigned, replaced = (
        create_mandate(create_seat(board, label), end_on=lapsed_on) for label in "ABC"
    )
    Mandate.objects.filter(pk=resigned.pk).update(end_reason="resignation")
    coming = create_mandate(replaced.seat, start_on=today() + timedelta(days=90), end_on=date(2090, 6, 1))
    problems = get_convocation_problems(create_draft_meeting(board))
    assert any("Prolonger jusqu’au renouvellement" in problem.text for problem in problems)
    convert_terms(body=board)
    converted = Mandate.objects.filter(end_on=None).values_list("pk", "renewal_year")
    assert dict(converted) == {lapsed.pk: today().year, coming.pk: 2090}


def test_officer_who_is_not_re_elected_to_the_board_leaves_office(assembly):
    outgoing = seat_somebody("A")
    presidency = create_offices(body=get_body("executive"), start_on=BEGUN)[0]
    office = create_mandate(presidency, outgoing.person, renewal_year=today().year + 1)
    assert office.end_display == "jusqu’à l’élection du prochain bureau"
    elect(assembly, [outgoing.seat], factories.create_person())
    (state,) = get_seat_states(Seat.objects.filter(pk=presidency.pk))
    assert state.holder is None
    assert "nouvelle élection" in state.explanation


def test_officer_who_is_re_elected_to_the_board_stays_in_office(assembly):
    outgoing = seat_somebody("A")
    office = create_mandate(create_offices(body=get_body("executive"), start_on=BEGUN)[0], outgoing.person)
    elect(assembly, [outgoing.seat], outgoing.person)
    assert Mandate.objects.active().filter(pk=office.pk).exists()


def test_new_board_meets_at_once_with_those_who_stayed(assembly):
    stays, leaves = (get_participant(assembly, f"Hôpitaux {number}") for number in (2, 3))
    for member in (stays, leaves):
        Presence.objects.filter(participant=member).update(person=member.person)
    elect(assembly, [create_seat(get_body(), label) for label in "AB"], stays.person, leaves.person)
    with pytest.raises(BusinessRuleError, match="après la levée"):
        call_board_after_assembly(assembly=assembly)
    attendance.record_departure(participant=leaves)
    end_meeting(assembly)
    email_count = len(get_emails_to(stays.person.preferred_email))
    meeting = call_board_after_assembly(assembly=assembly)
    assert call_board_after_assembly(assembly=assembly) == meeting
    assert (
        len(get_emails_to(stays.person.preferred_email)) == email_count and meeting.participants.count() == 2
    )
    assert Presence.objects.get(participant__meeting=meeting).person == stays.person
    assert [
        seat.label for seat in Resolution.objects.get(item__meeting=meeting).seats.all()
    ] == Seat.Office.labels
    assert "sans convocation écrite" in describe_opening(meeting)


def test_officer_who_loses_another_election_of_the_same_proclamation_leaves_office(assembly):
    outgoing, other = seat_somebody("A"), seat_somebody("B")
    office = create_mandate(create_offices(body=get_body("executive"), start_on=BEGUN)[0], outgoing.person)
    first, second = (
        resolutions.prepare_election(item=assembly.current_item, seats=[row.seat])
        for row in (outgoing, other)
    )
    for election in (first, second):
        election.candidates.create(person=factories.create_person(), elected=True)
    second.candidates.create(person=outgoing.person)
    elections.proclaim_together(resolutions=[first, second])
    assert office not in Mandate.objects.active()


def test_president_who_is_not_re_elected_still_signs_the_minutes(assembly):
    chair = get_participant(assembly, "Hôpitaux 1").person
    outgoing = seat_somebody("A", person=chair)
    create_mandate(create_offices(body=get_body("executive"), start_on=BEGUN)[0], chair)
    appoint_chair(assembly, "Hôpitaux 1")
    elect(assembly, [outgoing.seat], factories.create_person())
    assert get_approver(end_meeting(assembly), "minutes") == chair
    assert call_board_after_assembly(assembly=assembly).state == "convened"


def seat_officer():
    """Return the board mandate, which is due, and the office of the same person."""
    seat = seat_somebody("A", person=factories.create_person(email="presidence@chu.invalid"))
    return seat, create_mandate(create_offices(body=get_body("executive"), start_on=BEGUN)[0], seat.person)


def get_end_notices(effects):
    return [message.text for message in effects.messages if message.kind == "governance.mandate_ended"]


def test_office_lasts_until_the_proclamation_like_the_seat(assembly):
    seat, office = seat_officer()
    with record_effects() as effects:
        elect(assembly, [seat.seat], factories.create_person())
        notify_expired_mandates()
    office.refresh_from_db()
    assert office.last_day == today()
    [notice] = get_end_notices(effects)
    assert "Votre fonction" in notice
    mandates.correct(row=seat, end_reason=Mandate.EndReason.RESIGNATION)
    office.refresh_from_db()
    assert office.last_day == today() - timedelta(days=1)


@pytest.mark.parametrize("ending", ["lost", "won", "won as a deputy", "never proclaimed"])
def test_office_awaits_the_second_election_in_which_its_holder_stands(assembly, ending):
    seat, office = seat_officer()
    second = resolutions.prepare_election(item=assembly.current_item, seats=[seat_somebody("B").seat])
    if ending == "won as a deputy":
        second.candidates.create(person=factories.create_person(), deputy=seat.person, elected=True)
    else:
        second.candidates.create(person=seat.person, elected=ending == "won")
    second.candidates.create(person=factories.create_person(), elected=ending == "lost")
    elect(assembly, [seat.seat], factories.create_person())
    assert office in Mandate.objects.active()
    announced = elections.get_offices_left([second], elections.preview_proclamation(second))
    with record_effects() as effects:
        if ending == "never proclaimed":
            end_meeting(assembly)
        else:
            elections.proclaim(resolution=second)
    is_lost = not ending.startswith("won")
    assert (office not in Mandate.objects.active(), office in announced) == (is_lost, is_lost)
    assert any("Présidence" in notice for notice in get_end_notices(effects)) == is_lost
