"""Amending a confirmed order, whose invoice follows each change."""

from datetime import timedelta
from decimal import Decimal
from functools import partial

import pytest

from cms.core.dated import today
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import OFFICE, build_details
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    create_claim,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    create_ticket,
    issue_for,
    list_live_invoices,
    refused,
    reload,
    sent,
    update,
)
from training.billing.models import Fee
from training.billing.services.fees import get_order_payer
from training.registration.models import (
    Registration,
    SignUpTerms,
)
from training.registration.services import order_amendments, orders
from training.registration.services.cancelling import cancel
from training.registration.services.order_amendments import (
    add_to_order,
    add_to_order_by_staff,
    answer_claim,
    cancel_line,
    change_line,
    correct_order_payer,
    replace_line,
)
from training.registration.services.order_claims import get_lines_for_orderer
from training.registration.services.orders import OrderLine
from training.registration.services.registering import approve

SUMMARY = ("registration.order_summary", OFFICE)


@shared_fixture
def line(event):
    """The only line of an order, which is invoiced."""
    seat = create_line(create_order(event), "Aubry", workplace="Clinique du Parc")
    issue_for(seat)
    return seat


def build_line(name, **choices):
    return OrderLine(build_details(name), {"options": [], "answers": []} | choices)


def describe(order):
    return [(row.name_for_payer, row.state, row.agreed_price) for row in get_lines_for_orderer(order)]


def test_author_adds_a_person_once_on_the_terms_and_the_invoice_of_the_order(line):
    with record_effects() as effects:
        added = add_to_order(order=line.order, line=build_line("Blanc"))
    assert (added.workplace, list_live_invoices()) == ("Clinique du Parc", [["Aubry", "Blanc"]])
    assert effects.emails == sent("confirmed", "Blanc")
    with refused("a déjà une inscription"):
        add_to_order(order=line.order, line=build_line("Blanc"))


def test_line_added_to_a_moderated_course_is_invoiced_once_approved(line):
    SignUpTerms.objects.create(course=line.session.course, is_moderated=True)
    added = add_to_order(order=reload(line.order), line=build_line("Blanc"))
    assert (added.state, list_live_invoices()) == ("pending", [["Aubry"]])
    approve(registration=added)
    assert list_live_invoices() == [["Aubry", "Blanc"]]


def test_orders_change_until_the_session_is_cancelled_or_closed(line, stop_clock):
    with refused("annulée ou clôturée"):
        add_to_order(
            order=create_order(create_bare_session(line.session.course, cancelled_on=today())),
            line=build_line("Blanc"),
        )
    stop_clock(line.session.ends_at)
    with refused("a commencé"):
        change_line(line=line, options=[])
    assert order_amendments.can_amend(line.session)
    update(line, state="attended")
    assert not order_amendments.can_amend(line.session)


def test_only_staff_change_what_an_invoice_says_once_it_was_often_replaced(line, monkeypatch):
    monkeypatch.setattr(orders, "MAX_ONLINE_REISSUES", 0)
    order = line.order
    details = get_order_payer(order) | {"order_number": "BC-13"}
    claim = create_claim(order, create_seat(line.session, "Costes"))
    for amend in (
        partial(correct_order_payer, order=order, details=details),
        partial(add_to_order, order=order, line=build_line("Blanc")),
        partial(change_line, line=line, options=[create_option(line.session, "Repas", 30)]),
        partial(replace_line, order=order, line=line, newcomer=build_details("Blanc")),
        partial(answer_claim, claim=claim, accept=True),
    ):
        with refused("souvent été refaits"):
            amend()
    change_line(line=line, options=[create_option(line.session, "Atelier")])
    assert correct_order_payer(order=order, details=details, by_staff=True)
    assert line.options.get().label == "Atelier"


@pytest.mark.parametrize("notify", [True, False])
def test_staff_put_the_seat_of_a_registered_person_on_the_order_and_close_its_claim(line, staff, notify):
    own = create_seat(line.session, "Blanc", fee=HERSELF)
    claim = create_claim(line.order, own)
    other = create_claim(line.order, create_seat(line.session, "Costes"))
    with record_effects() as effects:
        assert (
            add_to_order_by_staff(order=line.order, line=build_line("Blanc"), notify=notify, user=staff)
            == own
        )
    own = reload(own)
    assert (own.order, own.workplace, own.fee.payer) == (line.order, "Clinique du Parc", "employer")
    assert [reload(row).ordered_state for row in (claim, other)] == ["", "confirmed"]
    assert list_live_invoices() == [["Aubry", "Blanc"]]
    assert effects.emails == ([SUMMARY, *sent("put_on_order", "Blanc")] if notify else [])
    assert "registration.join_order" in effects.actions


@pytest.mark.parametrize("is_over", [False, True])
def test_staff_add_a_person_once_even_after_sign_up_or_the_session(event, staff, stop_clock, is_over):
    order = create_order(event)
    stop_clock(event.ends_at if is_over else event.starts_at)
    new_line = build_line("Blanc", options=[create_option(event, "Repas", 30)])
    with record_effects() as effects:
        add_to_order_by_staff(order=order, line=new_line, notify=False, user=staff)
    assert describe(order) == [("Anne Blanc", "confirmed", 130)]
    assert effects.emails == ([] if is_over else sent("confirmed", "Blanc"))
    with refused("fait déjà partie"):
        add_to_order_by_staff(order=order, line=new_line, user=staff)


@pytest.mark.parametrize("bond", ["order", "invoice", "quote"])
def test_seat_of_a_third_party_joins_no_order(event, staff, bond):
    seat = create_seat(
        event,
        "Blanc",
        fee=EMPLOYER,
        order=create_order(event, "autre@chu.invalid") if bond == "order" else None,
    )
    if bond != "order":
        issue_for(seat, kind=bond)
    claim = create_claim(create_order(event), seat)
    with refused("ou écrivez à"):
        answer_claim(claim=claim, accept=True)
    with refused("Annulez d’abord"):
        add_to_order_by_staff(order=claim.order, line=build_line("Blanc"), user=staff)


@pytest.mark.parametrize("by_staff", [False, True])
def test_accepted_claim_moves_the_seat_to_the_invoice_of_the_order(line, by_staff):
    own = create_seat(line.session, create_nurse("Blanc", title="dr"), fee=HERSELF)
    issue_for(own, kind="invoice" if by_staff else "quote")
    claim = create_claim(line.order, own, ordered_name="Anne BLANC")
    with record_effects() as effects:
        for _ in range(2):
            answer_claim(claim=claim, accept=True, by_staff=by_staff)
    assert list_live_invoices() == [["Aubry", "BLANC" if by_staff else "Blanc"]]
    emails = [email for email in effects.emails if email[0].startswith("registration.")]
    assert emails == [SUMMARY, *(sent("put_on_order", "Blanc") if by_staff else [])]


def test_only_staff_put_a_dearer_seat_on_an_order(event):
    own = create_seat(event, "Blanc", fee=HERSELF | {"price": Decimal(101)})
    claim = create_claim(create_order(event), own)
    with refused("la commande prévoit"):
        answer_claim(claim=claim, accept=True)
    with record_effects() as effects:
        answer_claim(claim=claim, accept=True, by_staff=True, notify=False)
    assert (describe(claim.order), effects.emails) == ([("Anne Blanc", "confirmed", 101)], [])


def test_declined_claim_leaves_the_seat_apart_and_the_author_is_told(event):
    own = create_seat(event, "Blanc")
    claim = create_claim(create_order(event), own)
    with record_effects() as effects:
        answer_claim(claim=claim, accept=False)
    assert (reload(own).order, reload(claim).cancellation_reason, effects.emails) == (
        None,
        "declined",
        [SUMMARY],
    )


def test_corrected_payer_is_on_the_new_invoice_but_not_on_a_seat_paid_by_its_holder(line):
    own = create_line(line.order, "Blanc", fee=HERSELF)
    details = get_order_payer(line.order) | {"order_number": "BC-13", "billing_email": ""}
    correct_order_payer(order=line.order, details=details)
    assert line.invoiced_seats.latest("pk").line.invoice.order_number == "BC-13"
    assert get_order_payer(reload(line.order)) == details | {"billing_email": OFFICE}
    assert reload(own).fee.payer == "person"


@pytest.mark.parametrize(
    ("action", "expected"),
    [
        ("change", ("Anne Blanc", "confirmed", 130)),
        ("replace", ("Anne Costes", "confirmed", 100)),
        ("cancel", ("Anne Blanc", "cancelled", 100)),
    ],
)
def test_author_acts_on_a_claim_and_never_reaches_the_seat_of_its_person(event, action, expected):
    own = create_seat(event, "Blanc")
    claim = create_claim(create_order(event), own)
    before = Registration.objects.values().get(pk=own.pk)
    with record_effects() as effects:
        if action == "change":
            change_line(line=claim, options=[create_option(event, "Repas", 30)])
        elif action == "replace":
            replace_line(order=claim.order, line=claim, newcomer=build_details("Costes"))
        else:
            cancel_line(line=claim)
    assert describe(claim.order) == [expected]
    assert (Registration.objects.values().get(pk=own.pk), own.options.count()) == (before, 0)
    assert effects.emails == (sent("confirmed", "Costes") if action == "replace" else [])


def test_claim_takes_only_a_ticket_that_a_real_line_could(event):
    create_ticket(event, "Plein tarif")
    claim = create_claim(create_order(event), create_seat(event, "Blanc"))
    for fields, words in (({"access": "staff"}, "invitation"), ({"capacity": 0}, "plus de billet")):
        with refused(words):
            change_line(line=claim, options=[], ticket_type=create_ticket(event, words, **fields))


def test_author_cancels_only_a_seat_that_the_order_pays_and_its_agreement_follows(lesson):
    order = create_order(lesson)
    leaving, staying = (create_line(order, name) for name in ("Aubry", "Blanc"))
    agreement = issue_for(leaving, staying, kind="agreement")
    own = create_line(order, "Costes", fee=HERSELF)
    with refused("autre payeur"):
        cancel_line(line=own)
    with refused("autre payeur"):
        replace_line(order=order, line=own, newcomer=build_details("Delmas"))
    cancel_line(line=leaving)
    assert reload(agreement).replaced_by.lines.get().registration == staying


@pytest.mark.parametrize(
    ("outcome", "name"), [("accept", "Blanc"), ("replace", "Costes"), ("cancel", "Blanc")]
)
def test_late_replacement_by_a_registered_person_reveals_nothing_and_is_billed_once(
    line, stop_clock, outcome, name
):
    order = line.order
    own = create_seat(line.session, "Blanc")
    stop_clock(line.session.starts_at - timedelta(days=2))
    replace_line(order=order, line=line, newcomer=build_details("Blanc"))
    assert (describe(order), reload(line).fee.is_cancelled_late) == ([("Anne Blanc", "confirmed", 100)], True)
    claim = order.registrations.get(person=own.person)
    if outcome == "accept":
        Fee.objects.create(registration=own, price=100, is_flat=True, notice_days=0)
        answer_claim(claim=claim, accept=True)
    elif outcome == "replace":
        replace_line(order=order, line=claim, newcomer=build_details("Costes"))
    else:
        cancel(registration=own, reason="mistake")
    assert (list_live_invoices(), len(describe(order))) == ([[name]], 1)
