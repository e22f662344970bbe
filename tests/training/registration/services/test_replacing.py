"""Tests of who may transfer a seat to somebody else, and of what becomes of the seat."""

from datetime import timedelta
from decimal import Decimal
from functools import partial

import pytest

from association.people.models import Profession
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training.factories import (
    create_bare_session,
)
from tests.training.registration.helpers import (
    build_details,
    create_registration,
    get_counts,
    get_seats,
)
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    create_ticket,
    issue_for,
    list_live_invoices,
    refused,
    reload,
    sent,
    update,
)
from training.registration.models import (
    SignUpTerms,
)
from training.registration.rules.attendance import CHECK_IN_BEFORE_START
from training.registration.services import orders, replacing

pytestmark = pytest.mark.usefixtures("now")


@shared_fixture
def hospital():
    return factories.OrganisationFactory()


def seat_employee(session, hospital, **fields):
    person = factories.create_affiliation(factories.create_person(**fields), hospital).person
    return create_registration(session, person=person, organisation=hospital)


def test_confirmed_seat_is_transferable_without_staff_until_check_in_opens(course, now):
    opening = now + CHECK_IN_BEFORE_START
    early = create_bare_session(course, starts_at=opening + timedelta(seconds=1))
    registrations = (
        create_registration(early),
        create_registration(create_bare_session(course, days=None)),
        create_registration(early, "offered"),
        create_registration(create_bare_session(course, starts_at=opening)),
    )
    assert [replacing.can_be_replaced_without_staff(row) for row in registrations] == [
        True,
        True,
        False,
        False,
    ]


def test_only_a_verified_employee_transfers_their_own_seat(course, hospital):
    session = create_bare_session(course)
    assert replacing.can_transfer_own_seat(seat_employee(session, hospital))
    for registration in (
        seat_employee(session, hospital, to_confirm="work"),
        create_registration(session, organisation=hospital),
        seat_employee(create_bare_session(course, days=0), hospital),
    ):
        assert not replacing.can_transfer_own_seat(registration)


def test_seat_without_employer_or_of_moderated_course_is_not_transferred_by_its_holder(course, hospital):
    assert not replacing.can_transfer_own_seat(create_registration(create_bare_session(course)))
    SignUpTerms.objects.create(course=course, is_moderated=True)
    assert not replacing.can_transfer_own_seat(seat_employee(create_bare_session(course), hospital))


@pytest.mark.parametrize("state", ["waiting", "pending", "cancelled"])
def test_replacement_takes_the_same_seat_ahead_of_the_waiting_list(
    course, state, django_capture_on_commit_callbacks
):
    session = create_bare_session(course, capacity=1)
    holder = create_registration(session)
    _ = create_registration(session, "waiting")
    colleague = create_registration(session, state)
    with django_capture_on_commit_callbacks() as notifications:
        replacement = replacing.replace(registration=holder, person=colleague.person)
    assert (replacement.person, replacement.replaces) == (colleague.person, holder)
    assert (replacement == colleague) == (state != "cancelled")
    assert get_seats(session)[:2] == [("cancelled", None), ("waiting", None)]
    assert (get_seats(session)[-1], get_counts(session)) == (("confirmed", 1), (1, 0, 1))
    assert [callback.args for callback in notifications if hasattr(callback, "args")] == [
        (holder.pk,),
        (replacement.pk,),
    ]


def test_seat_is_not_transferred_to_somebody_seated_or_departed(course):
    session = create_bare_session(course)
    holder = create_registration(session)
    offered = create_registration(session, "offered")
    leaving = factories.create_person(departed_on=today() + timedelta(days=10), departure_reason="left")
    for person, message in (
        (holder.person, "a déjà cette place"),
        (offered.person, "a déjà une place"),
        (leaving, "ne participe plus"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            replacing.replace(registration=holder, person=person)
    assert get_seats(session) == [("confirmed", 1), ("offered", 2)]
    assert replacing.replace(
        registration=create_registration(create_bare_session(course, days=9)), person=leaving
    ).holds_seat
    with pytest.raises(BusinessRuleError, match="ne participe plus"):
        replacing.replace(
            registration=create_registration(create_bare_session(course, days=None)), person=leaving
        )


def test_non_employee_cannot_transfer_their_seat(course, hospital):
    registration = create_registration(create_bare_session(course), organisation=hospital)
    with pytest.raises(BusinessRuleError, match="ne peut pas être transférée en ligne"):
        replacing.replace_by_colleague(registration=registration, newcomer={})


def test_participant_transfers_one_seat_per_session(course, hospital):
    session = create_bare_session(course)
    first = seat_employee(session, hospital)
    newcomer = {"last_name": "Petit", "first_name": "Noé", "email": "noe@exemple.invalid"}
    newcomer["profession"] = Profession.objects.get(code="10")
    assert replacing.replace_by_colleague(registration=first, newcomer=newcomer).person.last_name == "Petit"
    second = create_registration(session, person=first.person, organisation=hospital)
    with pytest.raises(BusinessRuleError, match="déjà transféré une place"):
        replacing.replace_by_colleague(registration=second, newcomer=newcomer)


def test_colleague_takes_the_seat_its_choices_and_its_invoice_at_the_door(event, staff, hospital, stop_clock):
    lunch = create_option(event, "Repas")
    holder = create_seat(
        event,
        "Aubry",
        fee=EMPLOYER,
        options=[lunch],
        organisation=hospital,
        ticket_type=create_ticket(event, "Plein tarif"),
    )
    issue_for(holder)
    morning = event.slots.first()
    stop_clock(morning.ends_at)
    with record_effects() as effects:
        seat = replacing.replace_by_staff(
            registration=holder, person=create_nurse("Blanc"), slot=morning, notify=False, user=staff
        )
    assert (seat.organisation, seat.ticket_type, seat.options.get()) == (hospital, holder.ticket_type, lunch)
    assert (seat.get_attended_slots(), list_live_invoices(), effects.emails) == ([morning], [["Blanc"]], [])
    with refused("déjà enregistrée"):
        replacing.replace_by_staff(registration=seat, person=holder.person, user=staff)


def test_colleague_of_somebody_who_paid_alone_comes_for_their_own_employer_and_both_are_told(
    event, staff, hospital
):
    create_seat(event, "Costes", fee=EMPLOYER)
    holder = create_seat(event, "Aubry", fee=HERSELF, organisation=hospital)
    post = factories.create_affiliation(create_nurse("Blanc"), main=True)
    with record_effects() as effects:
        seat = replacing.replace_by_staff(registration=holder, person=post.person, user=staff)
    assert (seat.organisation, effects.actions) == (
        post.organisation,
        ["registration.replace", "registration.ask"],
    )
    assert effects.emails == [*sent("cancelled", "Aubry"), *sent("confirmed", "Blanc")]


def test_replacement_who_was_waiting_pays_for_themselves(event):
    holder = create_seat(event, "Aubry", fee=HERSELF)
    issue_for(holder)
    replacing.replace(registration=holder, person=create_seat(event, "Blanc", "waiting", fee=HERSELF).person)
    assert list_live_invoices() == []


def test_author_of_an_order_replaces_only_its_own_lines_which_stay_in_it(event):
    order = create_order(event)
    line = create_line(order, "Aubry", workplace="Clinique du Parc", fee=FUND | {"price": Decimal(80)})
    issue_for(line)
    known = create_nurse("BLANC")
    replace = partial(replacing.replace_by_colleague, registration=line, newcomer=build_details("Blanc"))
    with refused("transférée en ligne"):
        replace(order=create_order(event))
    seat = reload(replace(order=order))
    assert (seat.person, seat.order, seat.workplace, seat.ordered_name) == (
        known,
        order,
        "Clinique du Parc",
        "Anne Blanc",
    )
    assert (seat.fee.price, seat.fee.payer, list_live_invoices()) == (80, "fund", [["Blanc"]])
    SignUpTerms.objects.create(course=event.course, is_moderated=True)
    with refused("transférée en ligne"):
        replace(order=order, registration=reload(seat))


def test_invitation_is_personal_and_transfers_are_limited_each_day(course, hospital, monkeypatch):
    monkeypatch.setattr(orders, "MAX_PEOPLE_PER_DAY", 0)
    session = create_bare_session(course)
    seat = update(seat_employee(session, hospital), ticket_type=create_ticket(session, "Plein tarif"))
    with refused("Continuez demain"):
        replacing.replace_by_colleague(registration=seat, newcomer=build_details("Blanc"))
    assert not replacing.can_transfer_own_seat(
        update(seat, ticket_type=create_ticket(session, "Orateur", access="staff"))
    )
