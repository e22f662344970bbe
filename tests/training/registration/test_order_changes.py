"""Tests of what happens to an order once it is placed: its e-mails, workshops, price and agreement."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing
from tests.training.billing.test_session_changes import issue_to_all, move_session
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from tests.training.registration.test_orders import (
    FEE,
    OFFICE,
    build_details,
    build_form,
    build_order_data,
    create_confirmed_order,
    get_states,
)
from training.billing.models import BillingDocument, Fee
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.catalogue.services import cancel_session
from training.registration.models import Option, SignUpTerms
from training.registration.services.cancelling import cancel
from training.registration.services.changes import notify_all_session_changes
from training.registration.services.options import change_choices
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


def notify_changes():
    notify_all_session_changes(timezone.now() + timedelta(hours=1))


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


def test_participant_changes_free_choices_but_not_the_price_of_the_order(congress):
    registration = create_confirmed_order(congress.session, "Aubry", fee=FEE).registrations.get()
    change_choices(registration=registration, options=[congress.pain], answers=[])
    with pytest.raises(BusinessRuleError, match="demandez-le à Claude Petit"):
        change_choices(registration=registration, options=[congress.lunch], answers=[])
    assert (Fee.objects.get().price, list(registration.options.all())) == (80, [congress.pain])


@pytest.mark.parametrize("role", ["orderer", "orderer of free seats", "payer", "participant"])
def test_orderer_is_notified_once_of_a_move_and_of_a_cancellation(congress, role):
    session = congress.session
    if role == "orderer of free seats":
        session.course.price = 0
    create_confirmed_order(
        session, "Aubry", build_details("Blanc", "" if role == "participant" else None), fee=FEE
    )
    create_confirmed_order(session, "Costes", fee=FEE)
    if role == "payer":
        issue_to_all(send=False)
    notify_changes()
    before = len(get_emails_to(OFFICE))
    assert before == (3 if role == "participant" else 2), "each order has its summary"
    move_session(session, 7)
    notify_changes()
    notify_changes()
    assert len(get_emails_to(OFFICE)) == before + 1
    cancel_session(session=CourseSession.objects.get(), reason="Grève")
    assert len(get_emails_to(OFFICE)) == before + 2 and "Grève" in get_emails_to(OFFICE)[-1].text


@pytest.mark.parametrize("is_over", [False, True])
@pytest.mark.parametrize("others", [[], ["Blanc"]])
def test_agreement_with_a_replaced_name_is_replaced_as_a_whole(congress, others, is_over):
    order = create_confirmed_order(congress.session, "Aubry", *others, fee=FEE)
    issue_to_all(send=False)
    replace_in(order, "Aubry", "Costes")
    replace_in(order, "Costes", "Delmas")
    with time_machine.travel(congress.session.ends_at + timedelta(days=1) if is_over else timezone.now()):
        assert not issue_to_all(send=False)
    new = BillingDocument.objects.get(replaced_by=None)
    assert [line.label for line in new.lines.all()] == [f"Anne {name}" for name in (*others, "Delmas")]


@pytest.mark.parametrize("is_still_owed", [False, True])
def test_cancelled_line_outdates_a_quote_unless_it_stays_owed(congress, is_still_owed):
    order = create_confirmed_order(congress.session, "Aubry", "Blanc", fee=FEE)
    issue_to_all("quote", send=False)
    cancel(registration=order.registrations.get(seat=1), reason="work")
    Fee.objects.filter(registration__state="cancelled").update(is_flat=True, is_cancelled_late=is_still_owed)
    issue_to_all("quote", send=False)
    assert BillingDocument.objects.get(replaced_by=None).total == (160 if is_still_owed else 80)


def test_newcomer_does_not_inherit_the_contract_of_another_payer(congress):
    fee = {"payer": "person", "billed_to": "1 rue X\nAlbi"}
    leaving, _ = register(session=congress.session, person=create_professional(), fee=fee)
    issue_to_all(send=False)
    replace(registration=leaving, person=create_professional(2))
    assert not get_session_payers(congress.session)[0].issued_lines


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
