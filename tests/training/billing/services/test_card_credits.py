"""What an order has paid by card for its claims, and what is left of it."""

from tests.training.rows import (
    HERSELF,
    create_claim,
    create_line,
    create_order,
    create_seat,
    open_checkout,
    pay_by_card,
    update,
    update_fee,
)
from training.billing.models import Fee
from training.billing.services.card_credits import (
    get_card_refund,
    get_checkouts,
    get_credit_held_for_claims,
    get_order_card_payments,
)


def test_card_credit_is_held_for_the_open_claims_of_its_order_and_the_rest_is_to_refund(event, takes_cards):
    order = create_order(event)
    first, second = (create_claim(order, create_seat(event, name)) for name in ("Aubry", "Blanc"))
    create_claim(order, create_seat(event, "Costes"), "waiting")
    other = create_claim(create_order(event), create_seat(event, "Delmas"))
    assert get_credit_held_for_claims(order.pk) == 0

    payment = pay_by_card(first)
    pay_by_card(other)
    pay_by_card(create_line(order, "Escande", fee=HERSELF))
    update(open_checkout(first), target_model="finance.invoice")

    assert list(get_order_card_payments([order.pk])) == [payment]
    assert list(get_checkouts(Fee.objects.filter(registration=first))) == [payment.checkout]
    assert (get_credit_held_for_claims(order.pk), get_card_refund(order.pk)) == (200, 0)
    update(second, ordered_state="")
    assert (get_credit_held_for_claims(order.pk), get_card_refund(order.pk)) == (100, 100)
    update_fee(first, price=250)
    assert (get_credit_held_for_claims(order.pk), get_card_refund(order.pk)) == (200, 0)
