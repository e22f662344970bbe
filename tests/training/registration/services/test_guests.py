"""Tests of signing up without an account: holds, confirmation, matching and abuse limits."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from association.people.models import Person, PersonEmail, Profession
from cms.core.errors import BusinessRuleError
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.factories import (
    create_bare_session,
)
from tests.training.registration.helpers import (
    OFFICE,
    create_professional,
)
from tests.training.rows import (
    create_nurse,
    create_order,
    create_seat,
    create_ticket,
    refused,
    reload,
    update,
)
from training.catalogue.models import CourseSession
from training.registration.models import (
    Registration,
    SignUpRequest,
    SignUpTerms,
)
from training.registration.rules.seats import HOLD_DURATION
from training.registration.services import guests

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
EMAIL = "anne@chu.invalid"


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=4)


def ask(session, email=EMAIL, name="Martin"):
    return guests.request_sign_up(session=session, email=email, form_data={"last_name": [name]}, ip_key="chu")


def confirm(request, last_name="Martin", first_name="Anne", **fields):
    return guests.confirm_sign_up(
        sign_up_request=request, last_name=last_name, first_name=first_name, **fields
    )[0]


def test_known_person_is_matched_and_record_is_unchanged(session):
    person = create_professional(last_name="Martin", first_name="Anne")
    other_profession = Profession.objects.exclude(code="10").first()
    registration = confirm(ask(session, "pro1@exemple.invalid"), "MARTIN", profession=other_profession)
    assert (registration.person, registration.profession) == (person, other_profession)
    assert person.professions.get().code == "10"


@pytest.mark.parametrize("name", [("Durand", "Éva"), ("Martin", "Paul"), ("Durand", "Anne")])
def test_colleague_on_shared_mailbox_gets_own_record(session, name):
    person = create_professional(last_name=name[0], first_name=name[1])
    colleague = confirm(ask(session, "pro1@exemple.invalid")).person
    assert colleague != person and not colleague.emails.reliable().exists()


def test_lost_email_is_sent_again_after_a_while(session):
    first = ask(session)
    with time_machine.travel(timezone.now() + guests.RESEND_DELAY):
        assert ask(session) != first


def test_hold_outlasts_the_closing_date(session):
    request = ask(session)
    CourseSession.objects.update(closes_at=timezone.now())
    assert confirm(request).state == "confirmed"


def test_seat_is_held_once_per_mailbox_and_never_for_a_moderated_course(session):
    session = training_factories.create_session(session.course)
    first = ask(session)
    second = ask(session, name="Autre")
    assert (first.holds_seat(timezone.now()), second.held_until) == (True, None)
    assert ask(training_factories.create_session(session.course)).held_until
    SignUpTerms.objects.create(course=session.course, is_moderated=True)
    assert ask(CourseSession.objects.get(pk=session.pk), "lou@chu.invalid").held_until is None


def test_confirmation_uses_up_its_own_hold_and_takes_one_seat(session):
    request = ask(session)
    other = ask(session, "lou@chu.invalid")
    assert confirm(request) == confirm(request, last_name="Autre")
    assert list(SignUpRequest.objects.exclude(held_until=None)) == [other]


def test_double_submission_counts_once_and_expired_requests_do_not_count(session):
    assert ask(session) == ask(session)
    ask(session, name="Autre")
    SignUpRequest.objects.update(created_at=timezone.now() - guests.CONFIRMATION_DELAY)
    assert ask(session).held_until


def test_stranger_gets_a_bounded_number_of_emails_and_a_confirmation_renews_them(session):
    requests = [ask(session, name=str(number)) for number in range(11)]
    with pytest.raises(BusinessRuleError, match="dans cinq minutes"):
        ask(session)
    confirm(requests[0])
    ask(training_factories.create_session(session.course))


def test_only_unconfirmed_requests_count_against_an_ip_address(session, monkeypatch):
    monkeypatch.setattr(guests, "MAX_UNCONFIRMED_PER_IP_ADDRESS", 1)
    confirm(ask(session))
    ask(session, "b@chu.invalid")
    with pytest.raises(BusinessRuleError, match="connexion Internet"):
        ask(session, "c@chu.invalid")


def test_unconfirmed_request_expires_and_confirmed_one_remains(session):
    confirmed = ask(session)
    unconfirmed = ask(session, "autre@chu.invalid")
    confirm(confirmed)
    tokens = [guests.SignUpLink(request).token for request in (confirmed, unconfirmed)]
    with time_machine.travel(timezone.now() + timedelta(days=8)):
        assert [bool(guests.SignUpLink.load(token)) for token in tokens] == [True, False]
        guests.delete_expired_requests()
    assert SignUpRequest.objects.get() == confirmed


def test_confirmed_link_ends_when_the_address_leaves_the_record(session):
    request = ask(session)
    token = guests.SignUpLink(request).token
    confirm(request).person.emails.all().delete()
    assert guests.SignUpLink.load(token) is None


def test_hold_is_cleared_only_once_it_has_run_out(session):
    """That write renews the cached course page, whose button counts the holds."""
    held = ask(session)
    for delay, remaining in ((HOLD_DURATION / 2, [held]), (HOLD_DURATION, [])):
        with time_machine.travel(timezone.now() + delay):
            guests.release_expired_holds()
        assert list(SignUpRequest.objects.exclude(held_until=None)) == remaining


def test_request_emails_its_link_once_and_confirming_it_registers_a_new_verified_address(session):
    with record_effects() as effects:
        request = ask(session)
        guests.send_link(request.pk)
        guests.send_link(0)
        assert not Registration.objects.exists()
        person = confirm(request).person
    assert effects.emails == [("registration.confirm_address", EMAIL), ("registration.confirmed", EMAIL)]
    assert (person.to_confirm, person.source, person.emails.reliable().get().address) == (
        "identity",
        Person.SIGNED_UP,
        EMAIL,
    )
    assert (reload(request).form_data, reload(request).ip_key) == ({}, "")


def test_corrected_address_ends_only_the_unconfirmed_request_that_it_replaces(session):
    wrong, same = (
        create_order(session, email, confirmed_at=None, ordered_by="") for email in ("x@chu.invalid", EMAIL)
    )
    confirmed = create_order(session, "x@chu.invalid")
    for replaced in (wrong, same, confirmed):
        guests.request_sign_up(session=session, email=EMAIL, form_data={}, ip_key="", replaces=replaced)
    assert set(SignUpRequest.objects.all()) == {same, confirmed}


def test_holds_take_at_most_half_of_each_limit_and_an_order_takes_none(session):
    def is_held(number, **values):
        email = f"{number}@chu.invalid"
        return bool(
            guests.request_sign_up(session=session, email=email, form_data={}, ip_key="", **values).held_until
        )

    usual, student = create_ticket(session, "Plein tarif"), create_ticket(session, "Étudiant", capacity=2)
    assert not is_held(0, ordered_by="Claude Petit")
    tickets = (student, student, usual, usual)
    assert [is_held(rank, ticket_type=ticket) for rank, ticket in enumerate(tickets, 1)] == [
        True,
        False,
        True,
        False,
    ]
    update(session, capacity=None)
    assert not is_held(5)


def test_mailbox_registers_a_limited_number_of_people_who_are_still_to_come(session, monkeypatch):
    monkeypatch.setattr(guests, "MAX_GUESTS_PER_MAILBOX", 1)
    for email, state in ((EMAIL, "cancelled"), ("lou@chu.invalid", "confirmed")):
        create_order(session, email, ordered_by="", registration=create_seat(session, "Roux", state))
    confirm(ask(session, "anne+1@chu.invalid"))
    with refused("leur propre adresse"):
        confirm(ask(session))


@pytest.mark.parametrize("is_somebody_elses", [False, True])
def test_person_whom_an_order_created_verifies_their_address_unless_it_is_somebody_elses(
    session, is_somebody_elses
):
    person = create_nurse("Martin", email=None, source=Person.SIGNED_UP, to_confirm="identity")
    own, other = (
        PersonEmail.objects.create(person=person, address=address, source=PersonEmail.FROM_TRAINING)
        for address in (EMAIL, OFFICE)
    )
    if is_somebody_elses:
        create_nurse("Durand", email=EMAIL)
    assert confirm(ask(session)).person == person
    assert [bool(reload(email).verified_at) for email in (own, other)] == [not is_somebody_elses, False]


def test_confirmed_link_ends_with_the_links_of_its_person_or_their_erasure(session, now):
    seat = create_seat(session, "Martin")
    token = guests.SignUpLink(
        create_order(session, "martin@chu.invalid", ordered_by="", registration=seat)
    ).token
    for revoked_at, is_valid in ((now - timedelta(days=1), True), (now + timedelta(seconds=1), False)):
        update(seat.person, links_revoked_at=revoked_at)
        assert bool(guests.SignUpLink.load(token)) == is_valid
    update(seat, person=None)
    assert guests.SignUpLink.load(token) is None


def test_order_link_opens_only_an_order_that_is_confirmed_or_less_than_a_week_old(session, now):
    confirmed = create_order(session)
    create_order(session, confirmed_at=None)
    SignUpRequest.objects.update(created_at=now - timedelta(days=7))
    recent = create_order(session, confirmed_at=None)
    guest = create_order(session, confirmed_at=None, ordered_by="")
    assert set(guests.OrderLink.get_queryset()) == {confirmed, recent}
    assert list(guests.SignUpLink.get_queryset()) == [guest]


def test_requests_go_when_never_confirmed_anonymised_or_a_year_after_their_session(session, now):
    def create_request(days_old, person="Aubry", session=session, is_order=False):
        seat = create_seat(session, person, "cancelled")
        request = (
            create_order(session) if is_order else create_order(session, confirmed_at=None, registration=seat)
        )
        update(seat, order=request if is_order else None)
        return update(request, created_at=now - timedelta(days=days_old))

    old = create_bare_session(session.course, days=-366)
    kept = {
        create_request(400),
        create_request(400, is_order=True),
        create_request(300, session=old),
        create_order(session, confirmed_at=None),
    }
    create_request(400, session=old)
    create_request(1, None)
    create_request(1, None, is_order=True)
    update(create_order(session, confirmed_at=None), created_at=now - timedelta(days=8))
    guests.delete_expired_requests()
    assert set(SignUpRequest.objects.all()) == kept
