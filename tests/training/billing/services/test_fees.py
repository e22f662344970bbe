"""The price of a seat, from its creation to its credit note, and the payer of an order."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from association.finance.models import Invoice
from association.finance.services.invoices import issue_credit_note, reverse_write_off, write_off
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay, reload_invoice, set_finance_settings
from tests.effects import record_effects
from tests.training.billing.helpers import SIRET
from tests.training.factories import create_session
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    OTHER_SIRET,
    create_hospital,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    issue_for,
    list_credits,
    list_queued,
    mark,
    open_checkout,
    reload,
    update,
    update_fee,
)
from training.billing.models import Fee
from training.billing.services.fees import (
    PAYER_DETAIL_FIELDS,
    ReplacementFee,
    correct_fee,
    create_fee,
    credit_seats,
    fees_to_invoice,
    get_order_documents,
    get_order_fees,
    get_order_payer,
    get_outdated_invoice_lines,
    get_replacement_fee,
    get_session_invoices,
    is_in_force,
    is_paid_outside_order,
    lift_late_cancellation,
    save_order_payer,
)

LATE = {"is_cancelled_late": True}
BY_CARD = {"payer": "person", "by_card": True}


def list_late():
    fees = Fee.objects.filter(is_cancelled_late=True)
    return sorted(fees.values_list("registration__person__last_name", flat=True))


def list_to_invoice(session=None):
    return sorted(fees_to_invoice(session).values_list("registration__person__last_name", flat=True))


def test_fee_keeps_the_terms_of_the_day_unless_others_were_agreed_and_a_free_seat_has_none(event):
    lunch = create_option(event, "Déjeuner", 25)
    seat = create_seat(event, "Aubry", options=[lunch, create_option(event, "Atelier")])
    newcomer = create_seat(event, "Blanc")

    with record_effects() as effects:
        create_fee(registration=seat, price=Decimal(125))
        create_fee(
            registration=newcomer, price=Decimal(90), payer_details={"notice_days": 9, "is_flat": False}
        )
        create_fee(registration=create_seat(event, "Costes"), price=Decimal(0))

    columns = ("price", "options_price", "option_prices", "is_flat", "notice_days")
    assert list(Fee.objects.order_by("pk").values_list(*columns)) == [
        (125, 25, {str(lunch.pk): "25.00"}, True, 3),
        (90, 0, {}, False, 9),
    ]
    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.usefixtures("takes_cards")
def test_seat_waits_an_hour_for_a_card_only_if_it_was_chosen_and_can_pay(event, now, settings):
    def get_deadline(state="confirmed", details=BY_CARD, **fields):
        seat = create_seat(event, "Aubry", state, **fields)
        create_fee(registration=seat, price=Decimal(100), payer_details=details)
        return seat.fee.card_deadline

    assert get_deadline() == now + timedelta(hours=1)
    assert get_deadline("cancelled", ordered_state="confirmed") is None
    assert (get_deadline("waiting"), get_deadline(details=HERSELF)) == (None, None)
    set_finance_settings(iban="")
    assert get_deadline() is None
    set_finance_settings()
    settings.HELLOASSO_SLUG = ""
    assert get_deadline() is None


@pytest.mark.parametrize(
    ("values", "is_ordered", "is_credited"),
    [({}, False, False), ({"price": 90}, False, True), (EMPLOYER, False, True), ({}, True, True)],
    ids=["same sale", "other price", "other payer", "order"],
)
def test_new_seat_after_a_late_cancellation_is_owed_once(event, values, is_ordered, is_credited):
    first = create_seat(event, "Aubry", "cancelled", fee=HERSELF | LATE)
    invoice = issue_for(first)
    create_seat(event, "Blanc", "cancelled", fee=HERSELF | LATE)
    create_seat(create_session(event.course), first.person, "cancelled", fee=HERSELF | LATE)
    order = create_order(event) if is_ordered else None
    fee = HERSELF | values | {"card_deadline": timezone.now()}
    second = create_seat(event, first.person, fee=fee, order=order)

    lift_late_cancellation(second)

    assert (list_late(), reload(first).fee.is_cancelled_late) == (["Aubry", "Blanc"], False)
    assert reload_invoice(invoice).is_cancelled == is_credited
    assert invoice.lines.get().seat.registration == (first if is_credited else second)
    assert reload(second).fee.card_deadline is None


def test_late_cancellation_stays_owed_until_the_person_has_a_paid_seat_of_her_own(event):
    for name, state, fee in (("Aubry", "waiting", HERSELF), ("Blanc", "confirmed", None)):
        person = create_seat(event, name, "cancelled", fee=HERSELF | LATE).person
        lift_late_cancellation(create_seat(event, person, state, fee=fee))
    person = create_seat(event, "Costes", "cancelled", fee=HERSELF | LATE).person
    colleague = create_seat(event, "Delmas", "cancelled", fee=HERSELF | LATE)
    lift_late_cancellation(create_seat(event, person, fee=HERSELF, replaces=colleague))
    held = create_seat(event, "Escande", fee=HERSELF | {"card_deadline": timezone.now()})
    lift_late_cancellation(held)

    assert list_late() == ["Aubry", "Blanc", "Costes"]
    assert reload(held).fee.card_deadline


def pass_on(session, fee, person="Aubry", **fields):
    """Return the price, the payer and the addresses that a colleague would take over."""
    replacement = get_replacement_fee(create_seat(session, person, fee={"price": 60} | fee, **fields))
    details = replacement.payer_details or {}
    return replacement.price, *(details.get(name) for name in ("payer", "billed_to", "billing_email"))


KEPT = (60, "employer", EMPLOYER["billed_to"], OFFICE)


def test_flat_price_and_its_payer_go_with_the_seat_but_no_private_address(event):
    guest = create_nurse("Guest", to_confirm="identity", source=Person.SIGNED_UP)

    assert get_replacement_fee(create_seat(event, "Free")) == ReplacementFee(None)
    assert pass_on(event, EMPLOYER, guest) == KEPT
    assert pass_on(event, FUND)[:2] == (60, "fund")
    assert pass_on(event, HERSELF, order=create_order(event)) == (60, "person", None, None)
    assert pass_on(event, EMPLOYER | {"billing_email": "AUBRY@chu.invalid"})[3] == ""
    assert pass_on(event, EMPLOYER | {"price": 0})[0] == pass_on(event, HERSELF | {"price": 0})[0] == 100


def test_price_of_a_training_goes_with_the_seat_only_for_an_order_or_the_verified_employer(lesson):
    hospital = create_hospital()
    other = create_hospital(OTHER_SIRET)
    account = create_nurse("Account", user=factories.UserFactory())
    unconfirmed = create_nurse("Unconfirmed", user=factories.UserFactory(), to_confirm="work")

    assert pass_on(lesson, FUND, order=create_order(lesson))[:2] == (60, "fund")
    assert pass_on(lesson, EMPLOYER, account) == KEPT
    assert pass_on(lesson, EMPLOYER, create_nurse("Entered", to_confirm="work")) == KEPT
    assert pass_on(lesson, EMPLOYER | {"siret": SIRET}, organisation=hospital) == KEPT
    assert pass_on(lesson, EMPLOYER | {"siret": OTHER_SIRET}, organisation=other) == KEPT
    assert {
        pass_on(lesson, HERSELF),
        pass_on(lesson, FUND),
        pass_on(lesson, EMPLOYER, unconfirmed),
        pass_on(lesson, EMPLOYER, create_nurse("Guest", to_confirm="identity", source=Person.SIGNED_UP)),
        pass_on(lesson, EMPLOYER | {"siret": SIRET}, organisation=other),
    } == {(100, None, None, None)}


def test_seats_are_credited_with_one_note_for_each_invoice(event):
    seats = [create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes", "Delmas")]
    shared = issue_for(*seats[:3])
    single = issue_for(seats[3])
    pay(single)

    with record_effects() as effects:
        credit_seats(seats[1:], "Annulation")
        credit_seats(seats[1:], "Annulation")

    notes = Invoice.objects.exclude(corrected_invoice=None).order_by("pk")
    assert [(note.corrected_invoice, note.total) for note in notes] == [(shared, 200), (single, 100)]
    assert list_credits() == [("Clinique du Parc", 100)]
    assert effects.actions.count("finance.credit") == 2
    assert list_queued("store_and_send_invoice") == [note.pk for note in notes]


def test_write_off_shrinks_with_each_credited_seat_and_a_reversed_one_is_not_made_again(event):
    seats = [create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes")]
    invoice = issue_for(*seats)
    write_off(invoice=invoice, reason="Litige")

    credit_seats(seats[:1], "Annulation")
    assert (reload_invoice(invoice).written_off, reload_invoice(invoice).outstanding) == (200, 0)
    reverse_write_off(invoice=invoice)
    credit_seats(seats[1:2], "Annulation")
    assert (reload_invoice(invoice).written_off, reload_invoice(invoice).outstanding) == (0, 100)
    write_off(invoice=invoice, reason="Litige")
    credit_seats(seats[2:], "Annulation")
    assert reload_invoice(invoice).is_cancelled


def test_correction_logs_what_differs_and_a_new_payer_awaits_no_card(event):
    seat = create_seat(event, "Aubry", fee=HERSELF | {"card_deadline": timezone.now()})
    checkout = open_checkout(seat)

    with record_effects() as effects:
        correct_fee(fee=seat.fee, price=Decimal(80), payer="person")
        assert correct_fee(fee=seat.fee, price=Decimal(80)).card_deadline
        with pytest.raises(BusinessRuleError, match="par carte est en cours"):
            correct_fee(fee=seat.fee, payer="employer")
        checkout.delete()
        correct_fee(fee=seat.fee, payer="employer")

    assert Fee.objects.values_list("price", "payer", "card_deadline").get() == (80, "employer", None)
    assert (effects.actions, effects.emails) == (["billing.correct_fee"] * 2, [])
    assert [entry.data["fields"] for entry in effects.entries] == [["price"], ["payer"]]


def test_fees_to_invoice_are_owed_and_neither_invoiced_nor_waived(event):
    def credit(name, **values):
        seat = create_seat(event, name, fee=HERSELF)
        issue_credit_note(invoice=issue_for(seat), reason="Offert", send=False)
        return update_fee(seat, **HERSELF | values)

    create_seat(event, "Owed", fee=HERSELF)
    create_seat(event, "Waiting", "waiting", fee=HERSELF)
    create_seat(event, "Free", fee={"price": 0})
    create_seat(event, None, fee=HERSELF)
    invoiced = create_seat(event, "Invoiced", fee=HERSELF)
    issue_for(invoiced)
    update_fee(invoiced, price=90)
    credit("Waived")
    credit("Repriced", price=90)
    credit("Repaid", payer="employer")
    credit("Corrected").invoiced_seats.update(is_corrected=True)
    for name, kind in (("Elsewhere", "attendance"), ("OnPaper", "invoices")):
        other = create_session(event.course)
        other.signed_documents.create(kind=kind)
        create_seat(other, name, fee=HERSELF)

    assert list_to_invoice(event) == ["Corrected", "Owed", "Repaid", "Repriced"]
    assert list_to_invoice() == ["Corrected", "Elsewhere", "Owed", "Repaid", "Repriced"]


def test_invoice_line_is_outdated_if_attendance_changed_unless_a_credit_note_covers_it(lesson):
    seat, right, feeless = (
        create_seat(lesson, name, "attended", fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes")
    )
    invoice = issue_for(seat)
    issue_for(right, feeless)
    feeless.fee.delete()
    other = create_seat(create_session(lesson.course), "Delmas", "attended", fee=EMPLOYER)
    issue_for(other)
    update_fee(other, price=1)
    mark(seat, lesson.slots.first())

    assert get_outdated_invoice_lines(lesson) == [invoice.lines.get()]
    note = issue_credit_note(invoice=invoice, amount=Decimal(60), reason="Absence", send=False)
    assert get_outdated_invoice_lines(lesson) == []
    assert list(get_session_invoices(lesson)) == [invoice, right.invoiced_seats.get().line.invoice, note]


def test_order_remembers_its_payer_once_a_seat_has_another(event):
    order = create_order(event)
    create_line(create_order(event), "Other", fee=FUND)
    alone = create_line(order, "Alone", fee=HERSELF)
    unknown = create_line(order, "Unknown", fee={})
    blank = dict.fromkeys(PAYER_DETAIL_FIELDS, "")
    assert get_order_payer(order) == blank | {"payer": "employer", "billing_email": OFFICE}

    moved, staying = (create_line(order, name) for name in ("Moved", "Staying"))
    assert get_order_payer(order) == blank | EMPLOYER
    save_order_payer(order, get_order_payer(order))
    update_fee(moved, **FUND)

    assert set(get_order_fees(reload(order))) == {unknown.fee, staying.fee}
    seats = (alone, moved, staying, create_line(order, "Free", fee=None), create_seat(event, "Out", fee=FUND))
    assert [is_paid_outside_order(reload(seat)) for seat in seats] == [True, True, False, False, False]
    update_fee(staying, **FUND)
    assert get_order_payer(reload(order)) == blank | EMPLOYER


def test_order_sees_its_own_documents_with_those_in_force_first(event):
    order = create_order(event)
    seat, leaver, moved = (create_line(order, name) for name in ("Aubry", "Blanc", "Costes"))
    save_order_payer(order, get_order_payer(order))
    old_quote = issue_for(seat, kind="quote")
    quote = issue_for(update_fee(seat, price=90), kind="quote")
    update(old_quote, replaced_by=quote)
    invoice = issue_for(seat)
    credited = issue_for(leaver)
    note = issue_credit_note(invoice=credited, reason="Autre payeur", send=False)
    outsider = create_line(create_order(event), "Delmas")
    for other in (update_fee(leaver, **HERSELF), update_fee(moved, **FUND), outsider):
        issue_for(other, kind="quote")
        issue_for(other)
    update_fee(outsider, **HERSELF)

    assert get_order_documents(order) == [quote, invoice, old_quote, note, credited]
    assert [is_in_force(reload(row)) for row in (invoice, note, credited)] == [True, False, False]
