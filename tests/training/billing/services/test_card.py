"""What a card pays at the sign-up of an event, and the seats that wait for it."""

from datetime import timedelta

import pytest
from django.utils import timezone

from tests import factories
from tests.association.finance.factories import pay
from tests.effects import record_effects
from tests.training.billing.helpers import SIRET
from tests.training.factories import create_bare_session, create_session
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    create_claim,
    create_hospital,
    create_line,
    create_order,
    create_seat,
    issue_for,
    join_order,
    list_queued,
    list_states,
    mark,
    open_checkout,
    pay_by_card,
    reload,
    update,
    update_fee,
)
from training.billing.models import Fee
from training.billing.services import card
from training.billing.services.fees import credit_seats, get_order_payer, save_order_payer

pytestmark = pytest.mark.usefixtures("takes_cards")

CLINIC = "Clinique du Parc"


def get_amount(seat):
    return card.get_card_offer(reload(seat).fee).amount_due


def held(fee, minutes=-1):
    return fee | {"card_deadline": timezone.now() + timedelta(minutes=minutes)}


def test_purchase_is_one_person_who_pays_or_the_rest_of_her_order(event, now):
    order = create_order(event)
    first = create_line(order, "Aubry", fee=held(EMPLOYER, 30))
    create_line(order, "Blanc", fee=held(EMPLOYER, 20))
    create_line(order, "Costes", "waiting")
    alone = create_line(order, "Delmas", fee=HERSELF | {"price": 70})
    create_line(create_order(event), "Escande")
    own = create_seat(event, "Fabre", fee=HERSELF)
    create_claim(order, own, fee=EMPLOYER | {"price": 5})
    create_claim(order, create_seat(event, "Gayraud"), "waiting")
    sent = create_seat(event, "Hugon", fee=EMPLOYER)

    assert [get_amount(seat) for seat in (first, alone, own, sent)] == [200, 70, 100, 0]
    assert card.get_card_offer(first.fee).deadline == now + timedelta(minutes=20)
    assert card.get_card_offer(alone.fee).deadline is None


def test_card_pays_no_training_no_incomplete_payer_and_nothing_without_helloasso(event, settings):
    """Code du travail, L6353-6: no sum may be asked of a trainee during the ten days of L6353-5."""

    def get_order_amount(fee):
        order = create_order(event)
        create_claim(order, create_seat(event, "Aubry"), fee=fee)
        return get_amount(create_line(order, "Blanc", "attended", fee=fee))

    assert get_order_amount(EMPLOYER) == 100
    assert get_order_amount(EMPLOYER | {"is_flat": False}) == 0
    assert get_order_amount(EMPLOYER | {"billed_to": ""}) == 0
    settings.HELLOASSO_SLUG = ""
    assert get_order_amount(EMPLOYER) == 0


def test_card_pays_a_claim_only_once_its_seat_has_joined_the_order(event):
    own = create_seat(event, "Aubry", fee=HERSELF)
    claim = create_claim(create_order(event), own)
    assert get_amount(claim) == 0
    join_order(own, claim)
    assert get_amount(claim) == 100


def test_link_ends_once_its_seat_has_joined_an_order(event):
    seat = create_seat(event, "Aubry", fee=HERSELF)
    token = card.SeatPaymentLink(seat.fee).token

    assert card.SeatPaymentLink.load(token).target == seat.fee
    update(update_fee(seat, **EMPLOYER), order=create_order(event))
    assert card.SeatPaymentLink.load(token) is None


def test_payment_issues_one_invoice_for_the_purchase_and_ends_its_wait(event):
    order = create_order(event)
    first = create_line(order, "Aubry", fee=held(EMPLOYER))
    create_line(order, "Blanc", "waiting", fee=held(EMPLOYER))
    create_line(order, "Costes")
    neighbour = create_seat(event, "Delmas", fee=HERSELF)
    issue_for(neighbour)
    update_fee(neighbour, **held({}))

    with record_effects() as effects:
        invoice = card.invoice_paid_purchase(first.fee.pk)
        assert card.invoice_paid_purchase(first.fee.pk) == invoice

    assert (invoice.customer_name, invoice.total, invoice.organisation) == (CLINIC, 200, None)
    assert list(Fee.objects.exclude(card_deadline=None)) == [neighbour.fee]
    assert (effects.actions, list_queued("store_and_send_invoice")) == (["finance.issue"], [invoice.pk])
    assert list(card.get_purchase_invoices(first.fee)) == [invoice]


def test_money_for_a_released_seat_only_names_whom_to_refund(event):
    order = create_order(event)
    own = create_line(order, "Aubry", "cancelled", fee=HERSELF)
    erased = create_seat(event, None, "cancelled", fee=HERSELF)
    line = create_line(order, "Blanc", "cancelled")
    unnamed = create_line(create_order(event), "Costes", "cancelled", fee={"payer": "employer"})

    buyers = [card.invoice_paid_purchase(seat.fee.pk) for seat in (own, erased, line, unnamed)]

    assert [(buyer.pk, buyer.customer_name, buyer.person) for buyer in buyers] == [
        (None, "Anne Aubry", own.person),
        (None, "Personne effacée", None),
        (None, CLINIC, None),
        (None, "Claude Petit", None),
    ]
    assert card.invoice_paid_purchase(0) is None


def test_only_its_representative_pays_on_the_account_of_a_hospital(event):
    hospital = create_hospital()
    director = factories.create_person(user=factories.UserFactory(email=OFFICE))
    factories.create_representative(director, hospital)
    factories.UserFactory(email="x@ailleurs.invalid")
    fee = {"payer": "employer", "siret": SIRET}

    for email, account in ((OFFICE, hospital), ("x@ailleurs.invalid", None), ("y@ailleurs.invalid", None)):
        seat = create_line(create_order(event, email), "Aubry", fee=fee)
        claim = create_claim(create_order(event, email), seat, fee=fee)
        assert [card.invoice_paid_purchase(row.fee.pk).organisation for row in (seat, claim)] == [account] * 2


def test_each_payer_keeps_their_card_payments_and_their_credit_when_a_seat_changes_hands(event):
    own, neighbour = (create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc"))
    payment = pay_by_card(own)
    pay_by_card(neighbour)
    elsewhere = create_seat(create_session(event.course), own.person, fee=HERSELF | {"price": 7})
    pay_by_card(elsewhere)
    assert (list(card.get_card_payments(own.fee)), card.get_own_credit(own)) == ([payment], 0)

    credit_seats([own, neighbour, elsewhere], "Commande")
    order = create_order(event)
    own = update(update_fee(own, **EMPLOYER, price=80), order=order)
    order_payment = pay_by_card(own)
    assert list(card.get_card_payments(own.fee)) == [order_payment]
    assert (card.get_own_credit(own), card.get_order_credit(order)) == (100, 0)

    credit_seats([own], "Autre payeur")
    own = update_fee(own, **HERSELF)
    assert list(card.get_card_payments(own.fee)) == [payment]
    assert (card.get_own_credit(own), card.get_order_credit(order)) == (100, 80)
    assert card.get_own_credit(update(own, person=None)) == 0


def test_credit_by_transfer_is_promised_to_who_paid_for_that_seat(event):
    first = create_seat(event, "Aubry", fee=HERSELF)
    second = create_seat(create_session(event.course), first.person, fee=HERSELF)
    pay(issue_for(first), issue_for(second))
    credit_seats([first], "Annulation")
    pay(issue_for(update_fee(first, **EMPLOYER)), amount=130)

    assert (card.get_own_credit(first), card.get_own_credit(second)) == (100, 0)


def test_order_is_promised_what_its_first_and_present_payers_overpaid_but_not_the_others(event):
    order = create_order(event)
    alone = create_line(order, "Aubry", fee=HERSELF)
    pay(issue_for(alone), amount=101)
    update_fee(alone, **EMPLOYER)
    seat, moved, early = (create_line(order, name) for name in ("Blanc", "Costes", "Delmas"))
    save_order_payer(order, get_order_payer(order))
    pay(issue_for(seat, early), amount=202)
    pay(issue_for(update_fee(moved, **FUND)), amount=104)
    update_fee(moved, **EMPLOYER)
    pay(issue_for(create_line(order, "Escande", fee=EMPLOYER | {"billed_to": "CH\nAlbi"})), amount=108)
    pay(issue_for(create_line(create_order(event), "Fabre")), amount=116)
    assert card.get_order_credit(order) == 2

    save_order_payer(order, get_order_payer(order) | FUND)
    Fee.objects.filter(registration__in=[seat, moved, early]).update(**FUND)
    assert card.get_order_credit(order) == 6


def test_unpaid_seat_goes_to_the_waiting_list_unless_no_card_is_expected_any_more(event):
    update(event, capacity=5)
    overdue = create_seat(event, "Aubry", fee=held(HERSELF))
    running = create_seat(event, "Blanc", fee=held(HERSELF, 1))
    arrived = create_seat(event, "Costes", fee=held(HERSELF))
    mark(arrived, event.slots.first())
    sent = create_seat(event, "Delmas", fee=held(EMPLOYER))
    lifted = create_seat(event, "Escande", fee=held(HERSELF))
    waiting = create_seat(event, "Fabre", "waiting", fee=held(HERSELF))
    started = create_seat(create_bare_session(event.course, days=0), "Gayraud", fee=held(HERSELF))

    with record_effects() as effects:
        card.lift_card_deadline(fee=lifted.fee)
        card.release_unpaid_seats()

    assert list_states(overdue, waiting) == ["cancelled", "offered"]
    assert list_states(running, arrived, sent, lifted, started) == ["confirmed"] * 5
    assert set(Fee.objects.exclude(card_deadline=None)) == {running.fee, waiting.fee, started.fee}
    assert reload(overdue).cancellation_reason == "unpaid"
    assert effects.actions == ["registration.cancel", "registration.offer"]
    assert effects.emails == [
        ("registration.cancelled", "aubry@chu.invalid"),
        ("registration.offered", "fabre@chu.invalid"),
    ]


def test_seat_is_held_until_its_checkout_is_known_unpaid_a_quarter_of_an_hour_after_the_deadline(event, now):
    order = create_order(event)
    first, paying = (create_line(order, name, fee=held(EMPLOYER, -20)) for name in ("Aubry", "Blanc"))
    abandoned = create_seat(event, "Costes", fee=held(HERSELF, -20))
    for seat, minutes in ((paying, 6), (abandoned, 4)):
        open_checkout(seat, created_at=now - timedelta(hours=1), read_at=now - timedelta(minutes=minutes))

    card.release_unpaid_seats()

    assert list_states(first, paying, abandoned) == ["confirmed", "confirmed", "cancelled"]


def test_claims_end_with_the_unpaid_seats_of_their_order_whose_author_is_told_once(event):
    order = create_order(event)
    lines = [create_line(order, name, fee=held(EMPLOYER)) for name in ("Blanc", "Costes")]
    own = create_seat(event, "Aubry")
    claim = create_claim(order, own)
    other = create_claim(create_order(event, "autre@chu.invalid"), own)

    with record_effects() as effects:
        card.release_unpaid_seats()

    assert [reload(row).ordered_state for row in (claim, other)] == ["", "confirmed"]
    assert reload(claim).cancellation_reason == "unpaid"
    assert list_states(own, *lines) == ["confirmed", "cancelled", "cancelled"]
    assert effects.actions == ["registration.cancel", "registration.close_claim", "registration.cancel"]
    assert effects.emails.count(("registration.order_changed", OFFICE)) == 1
