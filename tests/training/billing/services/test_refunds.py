"""A refund made at HelloAsso before any credit note: who is asked, and what each answer does."""

from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.backoffice.dashboard import refunds_to_explain
from association.finance.links import InvoiceLink
from association.finance.models import Invoice
from association.finance.services.payments import record_forced_refund
from association.finance.services.refunds import credit_refund, keep_refund_owed
from cms.core.dated import today
from cms.core.french import euros
from tests.association.finance.factories import make_invoice, pay
from tests.effects import record_effects
from tests.training.rows import (
    create_line,
    create_order,
    list_credits,
    list_states,
    pay_by_card,
    refused,
    reload,
    sent,
    update,
    update_fee,
)
from training.billing.backoffice.detail_sections import get_billing_statuses
from training.billing.services.corrections import reissue_documents
from training.billing.services.door import get_payment_statuses
from training.billing.services.refunds import cancel_refunded_seats
from training.registration.services.cancelling import cancel


@pytest.fixture
def seats(event, takes_cards):
    """Three seats of an order that a card paid, of which 100 € were refunded."""
    order = create_order(event)
    rows = [create_line(order, name) for name in ("Aubry", "Blanc", "Costes")]
    record_forced_refund(payment=pay_by_card(rows[0]), amount=Decimal(100), on=today())
    return rows


def get_invoice():
    return Invoice.objects.filter(corrected_invoice=None).with_balance().latest("pk")


def get_lines(*seats):
    return [seat.invoiced_seats.get().line for seat in seats]


def get_balance():
    invoice = get_invoice()
    return invoice.outstanding, invoice.refund_to_explain


def test_refund_is_a_task_until_a_seat_is_cancelled_by_any_screen(event, seats, admin_user):
    assert (refunds_to_explain(admin_user).count, get_balance()) == (1, (100, 100))
    assert set(get_billing_statuses(event).values()) == {
        f"{euros(100)}, facture payée, remboursement à expliquer"
    }
    assert {status.label for status in get_payment_statuses(event).values()} == {"Remboursement à expliquer"}
    cancel(registration=seats[1], reason="work")
    assert (refunds_to_explain(admin_user).count, get_invoice().unexplained_refund) == (0, 0)


def test_refunded_seat_is_cancelled_and_credited_once(seats):
    answer = {"invoice": get_invoice(), "lines": get_lines(seats[1]), "seen": Decimal(100)}
    with record_effects() as effects:
        cancel_refunded_seats(**answer)
    assert (list_states(*seats), get_balance()) == (["confirmed", "cancelled", "confirmed"], (0, 0))
    assert effects.actions == ["finance.issue", "finance.credit", "registration.cancel"]
    assert (effects.emails, list_credits()) == (sent("cancelled", "Blanc"), [])
    with refused("aucun remboursement"):
        cancel_refunded_seats(**answer)


def test_refunded_seat_that_was_cancelled_late_is_no_longer_owed(seats):
    late = update_fee(update(seats[0], state="cancelled", seat=None), is_cancelled_late=True)
    cancel_refunded_seats(invoice=get_invoice(), lines=get_lines(late))
    assert (reload(late).is_cancelled_late, get_balance()) == (False, (0, 0))


def test_refund_as_a_discount_keeps_the_seats(seats):
    with refused("vient de changer"):
        credit_refund(invoice=get_invoice(), lines=get_lines(*seats), seen=Decimal(40))
    with record_effects() as effects:
        note = credit_refund(invoice=get_invoice(), lines=get_lines(*seats[1:]))
    assert list(note.lines.values_list("label", "total")) == [("Anne Blanc", 100)]
    assert (list_states(*seats), get_balance()) == (["confirmed"] * 3, (0, 0))
    assert (effects.actions, effects.emails) == (["finance.issue", "finance.credit"], [])


def test_refund_that_stays_owed_is_asked_for_again(seats):
    with record_effects() as effects:
        keep_refund_owed(invoice=get_invoice())
    assert (get_balance(), effects.actions, effects.emails) == ((100, 0), ["finance.keep_refund_owed"], [])


def test_question_follows_an_invoice_that_is_replaced(seats):
    reissue_documents(registrations=[create_line(seats[0].order, "Durand")], reason="Ajout")
    assert (get_balance(), Invoice.objects.with_refund_to_explain().count()) == ((200, 100), 1)


def test_pages_show_the_refund_and_only_staff_are_asked_anything(seats, admin_client):
    invoice = get_invoice()
    page = admin_client.get(InvoiceLink(invoice).path).text
    assert "Remboursement du" in page and "Ne payez pas de nouveau" in page and "IBAN" not in page
    url = reverse("invoice:remboursement", args=[invoice.pk])
    assert "Cochez ce que" in admin_client.post(url, {"outcome": "cancel"}).text
    answer = {"outcome": "cancel", "lines": get_lines(seats[2])[0].pk, "seen": "100.00"}
    page = admin_client.post(url, answer, follow=True).text
    assert "Remboursé" in page and list_states(seats[2]) == ["cancelled"]


def test_line_that_is_no_seat_cannot_be_cancelled(db):
    stand = make_invoice(100)
    record_forced_refund(payment=pay(stand), amount=Decimal(100), on=today())
    with refused("aucune inscription"):
        cancel_refunded_seats(invoice=stand, lines=list(stand.lines.all()))
