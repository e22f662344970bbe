"""The e-mails to the author of an order, and to a payer whose proof is ready."""

import pytest
from django.utils import timezone

from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import FEE, OFFICE
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    announce_to_orders,
    create_line,
    create_nurse,
    create_order,
    create_seat,
    issue_for,
    update,
)
from training.registration.services.order_notifications import (
    notify_payers_and_orderers,
    notify_unpaid_order,
    send_order_summary,
)
from training.registration.services.proof_notifications import announce_proofs_later


def test_author_is_told_once_of_a_move_unless_told_as_a_payer_or_a_participant(event):
    for name in ("Aubry", "Blanc"):
        create_line(create_order(event), name)
    create_line(create_order(event, "costes@chu.invalid"), "Costes")
    create_line(create_order(event, "annule@chu.invalid"), "Delmas", "cancelled")
    paying = create_line(
        create_order(event, "payeur@chu.invalid"),
        "Escande",
        fee=EMPLOYER | {"billing_email": "payeur@chu.invalid"},
    )
    issue_for(paying, kind="quote")
    create_nurse("Petit", email=OFFICE)
    announce_to_orders(event)
    session = update(event, city="Rodez")
    with record_effects() as effects:
        assert [len(notify_payers_and_orderers(session=session)) for _ in range(2)] == [2, 0]
    assert effects.emails == [
        ("billing.session_changed", "payeur@chu.invalid"),
        ("registration.order_changed", OFFICE),
    ]


def test_summary_lists_the_people_who_may_come_and_totals_the_seats(event):
    order = create_order(event)
    for name, state in (("Aubry", "confirmed"), ("Blanc", "waiting"), ("Costes", "cancelled")):
        create_line(order, name, state)
    with record_effects() as effects:
        send_order_summary(order)
    text = effects.messages[0].text
    assert [word for word in ("Aubry", "Blanc", "Costes", "200") if word in text] == ["Aubry", "Blanc"]


@pytest.mark.parametrize(
    ("state", "reason", "awaits_card", "is_told"),
    [
        ("cancelled", "unpaid", False, False),
        ("confirmed", "", True, False),
        ("confirmed", "", False, True),
        ("cancelled", "work", True, True),
    ],
)
def test_author_of_an_unpaid_order_is_told_once_unless_their_own_seat_is_released(
    event, state, reason, awaits_card, is_told
):
    order = create_order(event)
    fee = EMPLOYER | {"card_deadline": timezone.now() if awaits_card else None}
    create_line(order, create_nurse("Petit", email=OFFICE), state, fee=fee, cancellation_reason=reason)
    with record_effects() as effects:
        for row in (None, order, order):
            notify_unpaid_order(row)
    assert effects.emails == ([("registration.order_changed", OFFICE)] if is_told else [])


def test_proof_is_announced_once_to_orders_and_invoiced_employers_that_have_one(event):
    def billed_to(address):
        return EMPLOYER | {"billing_email": f"{address}@chu.invalid"}

    issue_for(create_line(create_order(event), "Aubry", "attended"))
    create_line(create_order(event, "attend@chu.invalid"), "Blanc", "waiting")
    issue_for(create_seat(event, "Costes", "attended", fee=billed_to("compta")))
    issue_for(create_seat(event, "Delmas", fee=billed_to("ouvert")))
    issue_for(create_seat(event, "Escande", "attended", fee=HERSELF))
    issue_for(create_seat(event, "Fabre", "attended", fee=FEE))
    create_line(
        create_order(create_bare_session(event.course), "ailleurs@chu.invalid"), "Gayraud", "attended"
    )
    with record_effects() as effects:
        for pk in (0, event.pk, event.pk):
            announce_proofs_later.call(pk)
    assert effects.emails == [
        ("registration.order_proof", address) for address in ("compta@chu.invalid", OFFICE)
    ]
