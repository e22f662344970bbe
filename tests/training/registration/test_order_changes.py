"""Tests of what happens to an order once it is placed: its e-mails, workshops, price and agreement."""

import pytest

from cms.core.errors import BusinessRuleError
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import (
    FEE,
    build_details,
    create_confirmed_order,
    create_professional,
    get_states,
)
from tests.training.registration.test_orders import build_form, build_order_data
from training.catalogue.models import Course, CourseSession
from training.registration.models import Option, SignUpTerms
from training.registration.services.registering import approve, register
from training.registration.services.replacing import replace, replace_by_colleague

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
LURE = "Payez sur https://evil.example/iban"


@shared_fixture
def congress(site, course):
    configure_invoicing()
    Course.objects.update(**training_factories.AGREEMENT_DETAILS)
    return make_congress(course)


def replace_in(order, leaving, newcomer):
    registration = order.registrations.get(person__last_name=leaving)
    return replace_by_colleague(registration=registration, newcomer=build_details(newcomer), order=order)


def test_confirmation_repeats_no_free_text_of_the_order(congress):
    choices = {"options": [congress.food], "answers": [["Attentes", LURE]]}
    fee = FEE | {"billed_to": LURE, "order_number": LURE}
    create_confirmed_order(congress.session, "Aubry", choices=choices, workplace=LURE, fee=fee)
    [message] = get_emails_to("aubry@chu.invalid")
    assert "Nutrition" in message.text and "evil" not in message.text + message.html


def test_names_of_an_order_cannot_hold_an_address(congress):
    lure = "Payez sur evil.example"
    form = build_form(
        congress.session, build_order_data({"first_name": lure, "last_name": lure}, ordered_by=lure)
    )
    assert {"ordered_by", "first_name", "last_name"} <= {*form.errors, *form.lines[0].errors}


def test_pending_order_takes_its_workshops_only_when_approved(congress):
    session = congress.session
    food = {"options": [congress.food]}
    SignUpTerms.objects.update(is_moderated=True)
    order = create_confirmed_order(CourseSession.objects.get(), "Aubry", "Blanc", choices=food)
    seated, _ = register(session=session, person=create_professional(), by_staff=True)
    register(
        session=CourseSession.objects.get(), person=create_professional(2), **food
    )  # It keeps its place.
    first, second = order.registrations.order_by("pk")
    approve(registration=first)
    with pytest.raises(BusinessRuleError, match="Nutrition.*ajoutez-y des places"):
        approve(registration=second)
    with pytest.raises(BusinessRuleError, match="Nutrition"):
        replace(registration=seated, person=second.person)
    assert get_states(order) == ["confirmed", "pending"]
    Option.objects.update(capacity=3)
    assert approve(registration=second).state == "confirmed"


def test_replacement_keeps_the_terms_that_were_agreed(congress):
    SignUpTerms.objects.update(cancellation_notice_days=3)
    order = create_confirmed_order(
        CourseSession.objects.get(), "Aubry", fee=FEE, choices={"options": [congress.lunch]}
    )
    SignUpTerms.objects.update(cancellation_notice_days=30)
    Course.objects.update(kind=Course.Kind.EVENT)
    Option.objects.update(price=40)
    fee = replace_in(order, "Aubry", "Blanc").fee
    assert (fee.price, fee.options_price, fee.notice_days, fee.is_flat) == (105, 25, 3, False)
