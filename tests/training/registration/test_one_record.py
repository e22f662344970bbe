"""Tests that a name and an address make one record, which its owner opens and a stranger does not."""

import pytest
from django.urls import reverse

from association.people.models import Person, PersonEmail, User
from association.people.services.account_linking import link_by_verified_address
from association.people.services.sign_in_codes import get_or_create_account
from tests import factories
from tests.association.people.accounts.test_sign_in_codes import enter_code, request_code
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import (
    OFFICE,
    build_details,
    create_confirmed_order,
    create_registration,
    verify_email,
)
from training.registration.models import Registration, SignUpRequest
from training.registration.services import guests
from training.registration.services.guests import OrderLink

pytestmark = pytest.mark.django_db
NURSE = "martin@chu.invalid"


@shared_fixture
def sessions(site, course):
    return [training_factories.create_session(course, capacity=40) for _ in range(3)]


def sign_up_alone(session):
    request = SignUpRequest.objects.create(session=session, email=NURSE)
    guests.confirm_sign_up(sign_up_request=request, first_name="Anne", last_name="Martin")


def order_for_her(session):
    create_confirmed_order(session, "Martin", email=f"bureau{session.pk}@chu.invalid")


def order_on_a_second_record(session):
    """Store what an order used to create."""
    double = factories.create_person(
        first_name="Anne", last_name="MARTIN", source=Person.SIGNED_UP, to_confirm=Person.ToConfirm.IDENTITY
    )
    double.emails.all().delete()
    PersonEmail.objects.create(person=double, address=NURSE, preferred=True, source=PersonEmail.FROM_TRAINING)
    create_registration(session, person=double)


def sign_in(user):
    link_by_verified_address(user=verify_email(user, user.email))
    return User.objects.get(pk=user.pk)


@pytest.mark.parametrize(
    ("steps", "records"),
    [
        ((sign_up_alone, order_for_her), 1),
        ((order_for_her, sign_up_alone), 1),
        ((order_for_her, order_for_her), 1),
        ((sign_up_alone, order_on_a_second_record), 2),
        ((order_on_a_second_record, order_on_a_second_record), 2),
    ],
)
def test_code_opens_everything_under_her_name_and_address(sessions, steps, records):
    for step, session in zip(steps, sessions, strict=False):
        step(session)
    assert Person.objects.with_email(NURSE).count() == records
    user = get_or_create_account(email=NURSE)
    create_confirmed_order(sessions[2], build_details("Roux", NURSE))
    user = sign_in(user)
    assert {row.session for row in Registration.objects.visible_to(user)} == set(sessions[:2])
    assert Person.objects.with_email(NURSE).count() == records + 1, "another name is another person"


@pytest.mark.parametrize("steps", [(sign_up_alone,), (order_for_her, sign_up_alone)])
def test_order_for_another_name_at_her_address_does_not_take_her_code_away(sessions, steps):
    for step, session in zip(steps, sessions, strict=False):
        step(session)
    create_confirmed_order(sessions[2], build_details("Roux", NURSE))
    assert sign_in(get_or_create_account(email=NURSE)).person.last_name == "Martin"


def test_mailbox_of_several_ordered_people_needs_a_name(sessions):
    create_confirmed_order(sessions[0], "Martin", build_details("Roux", NURSE))
    assert get_or_create_account(email=NURSE) is None
    user = sign_in(factories.UserFactory(email=NURSE, first_name="Anne", last_name="Roux"))
    assert Registration.objects.visible_to(user).get().person.last_name == "Roux"


def test_whoever_orders_gets_a_code_and_is_not_taken_for_a_participant(client, sessions):
    order = create_confirmed_order(sessions[0], build_details("Petit", ""))
    request_code(client, OFFICE)
    enter_code(client, OFFICE)
    page = client.get(reverse("espace_trainings"))
    assert [link.target for link in page.context["orders"]] == [order]
    assert (str(User.objects.get(email=OFFICE).person), list(page.context["ahead"])) == ("Claude Petit", [])


def test_stranger_neither_reads_nor_changes_the_record_that_they_name(client, sessions):
    known = factories.create_person(first_name="Ânne", last_name="MARTIN", title="dr", email=NURSE)
    before = Person.objects.values().get(pk=known.pk)
    order = create_confirmed_order(sessions[0], "Martin", workplace="Ailleurs")
    assert order.registrations.get().person == known
    assert Person.objects.values().get(pk=known.pk) == before
    assert not known.affiliations.exists()
    page = client.get(OrderLink(order).path).text
    assert "Anne Martin" in page and "MARTIN" not in page and "Dr " not in page
