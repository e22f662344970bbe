"""What an order has paid by card before it had an invoice."""

from tests.training.rows import HERSELF, create_line, create_order, open_checkout, pay_by_card, update
from training.billing.models import Fee
from training.billing.services.card_credits import get_checkouts, get_order_card_payments


def test_card_payments_of_an_order_leave_out_other_orders_and_participants_who_pay(event, takes_cards):
    order = create_order(event)
    line = create_line(order, "Aubry")
    payment = pay_by_card(line)
    pay_by_card(create_line(create_order(event), "Blanc"))
    pay_by_card(create_line(order, "Costes", fee=HERSELF))
    update(open_checkout(line), target_model="finance.invoice")

    assert list(get_order_card_payments([order.pk])) == [payment]
    assert list(get_checkouts(Fee.objects.filter(registration=line))) == [payment.checkout]
