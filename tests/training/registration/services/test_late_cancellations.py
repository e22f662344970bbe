"""A seat of an order that is cancelled after the deadline: who is told, what is owed, and who may come."""

from datetime import timedelta

import pytest

from tests.clock import advance_clock
from tests.cms.mail.helpers import get_emails_to
from tests.effects import record_effects
from tests.training.registration.helpers import OFFICE, build_details
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    create_line,
    create_order,
    create_seat,
    issue_for,
    list_live_invoices,
    refused,
    reload,
    sent,
    update,
)
from training.billing.services.fees import credit_seats
from training.registration.services.cancelling import cancel
from training.registration.services.guests import OrderLink
from training.registration.services.order_amendments import cancel_line, replace_line
from training.registration.services.order_claims import get_lines_for_orderer, sum_order


@pytest.fixture
def lines(event):
    """The two invoiced lines of an order, two days before the event."""
    order = create_order(event)
    rows = [create_line(order, name) for name in ("Aubry", "Blanc")]
    issue_for(*rows)
    advance_clock(event.starts_at - timedelta(days=2))
    return rows


def describe(order):
    lines = get_lines_for_orderer(order)
    return [line.state_on_order for line in lines], sum_order(lines)


def test_orderer_is_told_of_a_late_cancellation_that_they_pay_and_did_not_make(event, lines):
    first, second = lines
    alone = create_line(first.order, "Costes", fee=HERSELF)
    waived = create_line(first.order, "Durand")
    with record_effects() as effects:
        cancel(registration=alone, reason="work")
        cancel(registration=waived, reason="staff", by_staff=True)
        cancel(registration=first, reason="work")
        cancel_line(line=second)
    assert sorted(effects.emails) == [
        *sent("cancelled", "Aubry", "Blanc", "Costes", "Durand"),
        ("registration.order_summary", OFFICE),
    ]
    text = " ".join(get_emails_to(OFFICE)[-1].text.split())
    assert "annulée hors délai, due" in text and "nommez un collègue" in text


def test_employer_is_told_of_a_late_cancellation_outside_an_order(event):
    invoiced, owed, waived = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes"))
    issue_for(invoiced)
    advance_clock(event.starts_at - timedelta(days=2))
    with record_effects() as effects:
        cancel(registration=waived, reason="staff", by_staff=True)
        cancel(registration=owed, reason="work")
        cancel(registration=invoiced, reason="work")
    assert effects.emails.count(("registration.order_summary", OFFICE)) == 2
    text = " ".join(get_emails_to(OFFICE)[-1].text.split())
    assert "Aubry a été annulée hors délai" in text.replace("AUBRY", "Aubry") and "commande" not in text


def test_late_cancellation_counts_in_its_order_until_a_credit_note_waives_it(lines):
    late = cancel(registration=lines[0], reason="work")
    assert describe(late.order) == (["Annulée hors délai, due", "Inscription confirmée"], 200)
    credit_seats([late], "Geste commercial")
    assert describe(late.order) == (["Inscription annulée", "Inscription confirmée"], 100)


def test_colleague_takes_a_seat_that_was_cancelled_late_at_no_extra_cost(lines, client):
    late = cancel(registration=lines[0], reason="work")
    url = f"{OrderLink(late.order).path}?personne={late.pk}"
    assert "Envoyer un collègue" in client.get(OrderLink(late.order).path).text
    assert "vous ne devez plus celle" in client.get(url).text
    replace_line(order=late.order, line=late, newcomer=build_details("Costes"))
    assert (list_live_invoices(), describe(late.order)[1]) == ([["Blanc", "Costes"]], 200)
    assert "Envoyer un collègue" not in client.get(OrderLink(late.order).path).text


def test_late_cancellation_stays_owed_while_the_colleague_waits(event, lines):
    late = cancel(registration=lines[0], reason="work")
    create_seat(update(event, capacity=2), "Durand", seat=1)
    replace_line(order=late.order, line=late, newcomer=build_details("Costes"))
    waiting = reload(late).replaced_by
    assert (waiting.state, list_live_invoices()) == ("waiting", [["Aubry", "Blanc"]])
    with refused("déjà inscrite à cette place"):
        replace_line(order=late.order, line=late, newcomer=build_details("Even"))
    cancel(registration=waiting, reason="work")
    replace_line(order=late.order, line=late, newcomer=build_details("Even"))
    assert reload(late).replaced_by.ordered_name == "Anne Even"
