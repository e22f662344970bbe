"""Documents and money follow the correction of a seat."""

from datetime import timedelta
from decimal import Decimal

import pytest

from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.services.invoices import issue_credit_note, reverse_write_off, write_off
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from tests import factories
from tests.association.finance.factories import make_invoice, pay
from tests.effects import record_effects
from tests.training.billing.helpers import SIRET
from tests.training.factories import create_session
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    OTHER_SIRET,
    create_claim,
    create_hospital,
    create_line,
    create_order,
    create_seat,
    issue_for,
    join_order,
    list_credits,
    list_queued,
    mark,
    pay_by_card,
    reload,
    update,
    update_fee,
)
from training.billing.models import BillingDocument, Fee, InvoicedSeat
from training.billing.services.corrections import (
    Reissue,
    get_documents_in_force,
    get_live_lines,
    get_misdated_invoices,
    is_invoiced_to_former_holder,
    reissue_documents,
    replace_misdated_invoice,
)
from training.billing.services.fees import get_order_payer, save_order_payer
from training.billing.services.payers import get_session_payers
from training.registration.models import Registration

CLINIC = "Clinique du Parc"
NO_PAYER = {"payer": "employer", "billed_to": ""}


def reissue(*seats, **options):
    return reissue_documents(registrations=seats, reason="Correction", **{"notify": False} | options)


def correct(seat, **values):
    return reissue(update_fee(seat, **values))


def describe(result):
    """Return the totals of the credit notes, then the customer, total and balance of each new invoice."""
    invoices = [(row.customer_name, row.total, row.outstanding) for row in result.invoices]
    return [note.total for note in result.credit_notes], sorted(invoices)


def list_labels(document):
    return [line.label for line in document.lines.all()]


def build_reissue(*, owed=(), overpaid=()):
    """Return a correction with an invoice or an overpayment for each (customer, person ID, euros)."""
    result = Reissue()
    for name, person_id, amount in owed:
        invoice = Invoice(number=f"F-{name}", customer_name=name, person_id=person_id, total=Decimal(100))
        invoice.outstanding_sum = Decimal(amount)
        result.invoices.append(invoice)
    for name, person_id, amount in overpaid:
        payment = Payment(customer_name=name, person_id=person_id)
        payment.credit_sum = Decimal(amount)
        result.overpayments.append(payment)
    return result


def test_summary_says_what_was_issued_and_what_is_left_to_pay_or_to_refund():
    owing = build_reissue(owed=[("CH", None, 25)])
    overpaid = build_reissue(owed=[("CH", None, 0)], overpaid=[("CH", None, 30)])
    issued = f"Document établi\u00a0: Facture F-CH ({euros(100)})."

    assert Reissue().summary == ""
    assert owing.summary == f"{issued} Il reste {euros(25)} à payer."
    assert overpaid.summary == f"{issued} Le réseau doit rembourser {euros(30)}."
    assert owing.describe_own_balance() == [f"Il vous reste {euros(25)} à payer."]
    assert overpaid.describe_own_balance() == [f"Le réseau vous remboursera {euros(30)}."]


def test_several_payers_are_named_and_each_reads_only_their_own_part():
    result = build_reissue(
        owed=[("CH", None, 25), ("Roux", 7, 0)], overpaid=[("CH", None, 5), ("Roux", 7, 30)]
    )
    result.credit_notes = [Invoice(number=f"A{pk}", person_id=pk, total=Decimal(1)) for pk in (None, 7)]
    result.documents = [
        BillingDocument(number=f"D{pk}", kind="quote", content={}, person_id=pk, total=Decimal(1))
        for pk in (None, 7)
    ]
    own = result.for_person(7)

    assert result.summary.startswith("Documents établis")
    assert result.summary.endswith(
        f"CH doit payer {euros(25)}. Le réseau doit rembourser {euros(5)} au CH. "
        f"Le réseau doit rembourser {euros(30)} à Roux."
    )
    assert [row.number for row in own.credit_notes + own.invoices + own.documents] == ["A7", "F-Roux", "D7"]
    assert (own.to_pay, own.to_refund) == (0, 30)


def test_new_price_replaces_the_invoice_of_that_seat_only_and_keeps_its_payment(event):
    seat, neighbour = (create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc"))
    old = issue_for(seat)
    pay(old)
    issue_for(neighbour)
    update_fee(neighbour, price=50)
    create_seat(event, "Costes", fee=HERSELF)
    pay(issue_for(create_seat(create_session(event.course), seat.person, fee=HERSELF)), amount=110)
    Fee.objects.update(announced_session={})

    with record_effects() as effects:
        result = reissue_documents(registrations=[update_fee(seat, price=125)], reason="Déjeuner")

    assert describe(result) == ([100], [("Anne Aubry", 125, 25)])
    assert (result.to_refund, list_credits()) == (0, [("Anne Aubry", 10)])
    assert (result.credit_notes[0].reason, reload(old).replaced_by) == ("Déjeuner", result.invoices[0])
    assert list(Fee.objects.exclude(announced_session={})) == [seat.fee]
    assert list(InvoicedSeat.objects.filter(is_corrected=True)) == [old.lines.get().seat]
    assert {"finance.credit", "finance.issue", "finance.allocate"} <= set(effects.actions)
    assert list_queued("store_and_send_invoice") == [result.credit_notes[0].pk, result.invoices[0].pk]


def test_payment_follows_a_seat_that_becomes_free_then_costs_again_but_not_another_payer(event):
    seat = create_seat(event, "Aubry", fee=HERSELF)
    pay(issue_for(seat))

    assert correct(seat, price=80).to_refund == 20
    result = correct(seat, price=0)
    assert (describe(result), result.to_refund) == (([80], []), 100)
    result = correct(seat, price=130)
    assert describe(result) == ([], [("Anne Aubry", 130, 30)])
    assert [old.total for old in result.invoices[0].replaced_invoices.all()] == [80]
    result = correct(seat, **EMPLOYER)
    assert (describe(result), result.to_refund) == (([130], [(CLINIC, 130, 130)]), 100)
    result = correct(seat, price=120)
    assert (result.to_refund, list_credits()) == (0, [("Anne Aubry", 100)])
    assert describe(correct(seat, **HERSELF)) == ([120], [("Anne Aubry", 120, 20)])
    assert list_queued("store_and_send_invoice") == []


def test_nothing_is_issued_for_a_seat_that_has_no_document_or_was_waived_by_staff(event):
    waived, unbilled = (create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc"))
    issue_credit_note(invoice=issue_for(waived), reason="Offert", send=False)
    issue_for(create_seat(event, "Costes", fee=HERSELF))
    update_fee(waived, price=50)

    with record_effects() as effects:
        results = [reissue(), reissue(unbilled), reissue(waived, unbilled)]

    assert (results, effects.actions, effects.emails) == ([Reissue()] * 3, [], [])


def test_invoice_is_replaced_whenever_it_prints_something_that_has_changed(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    issue_for(seat)

    for values in (
        {"billed_to": f"{CLINIC}\n81100 Castres"},
        {"siret": SIRET},
        {"order_number": "BC-13"},
        {"options_price": 25},
        {"payer": "fund", "fund": f"{CLINIC}\n81100 Castres"},
    ):
        assert correct(seat, **values).invoices, values
    assert not correct(seat, siret=OTHER_SIRET, order_number="").invoices
    assert list_labels(reissue(update(seat, ordered_name="Anne Aubri")).invoices[0]) == ["Anne Aubri"]


def test_invoice_stays_right_with_a_discount_an_added_siret_or_the_days_attended(lesson):
    partial, discounted = (create_seat(lesson, name, "attended", fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    mark(partial, lesson.slots.first())
    update(issue_for(partial), siret=SIRET)
    issue_credit_note(invoice=issue_for(discounted), amount=Decimal(30), reason="Remise", send=False)

    assert reissue(partial, discounted) == Reissue()
    assert correct(discounted, price=70, options_price=10) == Reissue()


def test_order_ends_with_one_invoice_that_keeps_its_discount(event):
    order = create_order(event)
    first, second = (create_line(order, name) for name in ("Aubry", "Blanc"))
    old = issue_for(first)
    issue_credit_note(invoice=old, amount=Decimal(30), reason="Remise", send=False)
    pay(old)
    issue_for(second)
    create_line(order, "Costes", "waiting")
    create_line(order, "Delmas", fee=HERSELF)
    create_line(order, "Escande", fee=EMPLOYER | {"billed_to": "Sans adresse"})

    assert describe(reissue(second)) == ([70, 100], [(CLINIC, 170, 100)])
    assert reissue(first) == Reissue()

    result = reissue(create_line(order, "Fabre"))

    assert describe(result) == ([170], [(CLINIC, 270, 200)])
    assert list_labels(result.invoices[0]) == ["Anne Aubry", "Anne Blanc", "Anne Fabre"]
    assert reload(first).agreed_price == 70


def test_discount_is_dropped_with_a_new_price(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    issue_credit_note(invoice=issue_for(seat), amount=Decimal(30), reason="Remise", send=False)

    assert describe(correct(seat, price=120)) == ([70], [(CLINIC, 120, 120)])


def test_employer_outside_an_order_keeps_its_other_invoices_and_its_other_lines(event):
    apart, first, second = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes"))
    issue_for(apart)
    issue_for(first, second)
    unbilled = create_seat(event, "Delmas", fee=EMPLOYER)

    assert describe(correct(first, price=60)) == ([200], [(CLINIC, 160, 160)])
    assert describe(reissue(apart, unbilled, update_fee(first, price=0))) == ([160], [(CLINIC, 100, 100)])


def test_seat_paid_alone_is_corrected_apart_and_waits_for_the_invoice_of_its_order(event):
    order = create_order(event)
    seat = create_line(order, "Aubry", fee=HERSELF)
    create_line(order, "Blanc")
    pay(issue_for(seat))
    issue_for(create_line(create_order(event), "Costes"))

    assert describe(correct(seat, price=120)) == ([100], [("Anne Aubry", 120, 20)])
    result = correct(seat, **EMPLOYER)
    assert (describe(result), result.to_refund) == (([120], []), 100)


def test_seat_of_a_training_that_turns_out_absent_is_credited(lesson):
    seat = create_seat(lesson, "Aubry", "attended", fee=EMPLOYER)
    issue_for(seat)

    assert describe(reissue(update(seat, state="absent"))) == ([100], [])


def test_correction_is_refused_without_a_payer_or_with_an_erased_person(event):
    seat, erased = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    issue_for(seat, erased)

    with pytest.raises(BusinessRuleError, match="Payeur à renseigner"):
        correct(seat, **NO_PAYER)
    update(erased, person=None)
    assert correct(seat, **EMPLOYER) == Reissue()
    with pytest.raises(BusinessRuleError, match="ont été effacées"):
        correct(seat, price=50)
    assert Invoice.objects.count() == 1


def test_loss_stays_written_off_unless_more_is_owed_or_it_was_reversed(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    write_off(invoice=issue_for(seat), reason="Liquidation")

    [invoice] = correct(seat, price=80).invoices
    assert (invoice.written_off, invoice.outstanding) == (80, 0)
    [invoice] = correct(seat, price=90).invoices
    assert (invoice.written_off, invoice.outstanding) == (0, 90)
    write_off(invoice=invoice, reason="Liquidation")
    reverse_write_off(invoice=invoice)
    assert correct(seat, price=70).to_pay == 70


ALL_NEW = {"billed_to": "CH de Castres\n81100 Castres", "billing_email": "compta@castres.invalid"}
NEW_NAME = ALL_NEW | {"billed_to": "SAS du Parc\n81000 Albi"}


@pytest.mark.parametrize(
    ("before", "after", "is_same_payer"),
    [
        pytest.param({"siret": SIRET}, NEW_NAME | {"siret": ""}, True, id="same address"),
        pytest.param({}, ALL_NEW | {"billing_email": OFFICE.upper(), "siret": SIRET}, True, id="same e-mail"),
        pytest.param({"siret": SIRET}, ALL_NEW, True, id="same SIRET"),
        pytest.param({}, ALL_NEW, False, id="nothing in common"),
        pytest.param({"billing_email": ""}, ALL_NEW | {"billing_email": ""}, False, id="no e-mail"),
        pytest.param({"siret": SIRET}, NEW_NAME | {"siret": OTHER_SIRET}, False, id="other SIRET"),
        pytest.param({}, {"payer": "fund", "fund": "ANFH\n81000 Albi"}, False, id="other kind"),
    ],
)
def test_payment_stays_with_a_payer_whose_name_is_corrected(event, before, after, is_same_payer):
    seat = create_seat(event, "Aubry", fee=EMPLOYER | before)
    pay(issue_for(seat))

    result = reissue(update_fee(seat, **after), corrects_payer=True)

    assert (result.to_pay, result.to_refund) == ((0, 0) if is_same_payer else (100, 100))


def test_order_keeps_its_payment_under_any_name_but_not_for_a_seat_that_leaves(event):
    order = create_order(event)
    first, second = (create_line(order, name) for name in ("Aubry", "Blanc"))
    pay(issue_for(first, second))
    Fee.objects.update(**ALL_NEW)

    assert describe(reissue(first, corrects_payer=True)) == ([200], [("CH de Castres", 200, 0)])
    result = reissue(update_fee(first, **NEW_NAME), corrects_payer=True)
    assert describe(result) == ([200], [("CH de Castres", 100, 0), ("SAS du Parc", 100, 100)])


def test_payment_does_not_go_to_a_new_payer_at_the_same_address(event):
    moved, freed = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    pay(issue_for(moved))
    pay(issue_for(freed))
    correct(freed, price=0)

    assert correct(moved, **NEW_NAME).to_pay == 100
    assert reissue(update_fee(freed, price=100, **NEW_NAME), corrects_payer=True).to_pay == 100


def test_payment_of_a_hospital_goes_to_its_typed_name_but_never_to_another_hospital(event, admin_user):
    fee = NO_PAYER | {"billing_email": OFFICE}
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    pay(issue_for(seat))
    update(update_fee(seat, **fee), organisation=create_hospital(None))
    options = {"corrects_payer": True, "notify": True, "user": admin_user}

    assert reissue(seat, **options).to_pay == 0
    assert reissue(update(seat, organisation=create_hospital(None)), **options).to_pay == 100


def test_only_staff_put_a_new_payer_on_the_account_of_a_hospital_where_it_then_stays(event, admin_user):
    hospital = create_hospital()
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    issue_for(seat)
    issue_for(create_seat(event, "Blanc", fee=NO_PAYER | {"siret": SIRET}))

    def get_account(user, **values):
        return reissue(update_fee(seat, **values), notify=True, user=user).invoices[0].organisation

    assert get_account(factories.UserFactory(), siret=SIRET, billed_to="CH\nAlbi") is None
    assert get_account(admin_user, price=90) is None
    assert get_account(admin_user, billed_to="") == hospital
    assert get_account(None, price=80) == hospital
    assert get_account(None, siret=create_hospital(OTHER_SIRET).siret) is None


def test_former_holder_is_credited_a_fall_in_price_and_the_newcomer_is_never_charged(event):
    former = create_seat(event, "Aubry", fee=HERSELF)
    invoice = issue_for(former)
    pay(invoice)
    seat = create_seat(event, "Blanc", fee=HERSELF, replaces=former)
    former.invoiced_seats.update(registration=seat)
    update(former, state="cancelled", seat=None)

    assert reissue(seat) == Reissue()
    result = correct(seat, price=75)
    assert (describe(result), result.to_refund) == (([25], []), 25)
    assert correct(seat, price=90) == Reissue()
    event.slots.update(day=today() + timedelta(days=40))
    assert get_misdated_invoices(reload(event), get_session_payers(event)) == []


def test_invoice_is_to_a_former_holder_only_if_another_person_paid_for_a_transferred_seat():
    def is_former(customer_id=1, payer="person", replaces_id=5):
        fee = Fee(payer=payer, registration=Registration(person_id=2, replaces_id=replaces_id))
        return is_invoiced_to_former_holder(InvoiceLine(invoice=Invoice(person_id=customer_id)), fee)

    assert is_former()
    assert not any([is_former(2), is_former(None), is_former(payer="employer"), is_former(replaces_id=None)])


def test_live_lines_are_those_that_still_charge_a_seat(event):
    charged, credited = (issue_for(create_seat(event, name, fee=HERSELF)) for name in ("Aubry", "Blanc"))
    issue_credit_note(invoice=credited, reason="Offert", send=False)
    free = make_invoice(100, 0).lines.get(total=0)
    InvoicedSeat.objects.create(line=free, registration=create_seat(event, "Costes"), payer_kind="person")

    assert list(get_live_lines()) == [charged.lines.get()]


@pytest.mark.parametrize("notify", [True, False])
def test_invoice_with_former_dates_is_replaced_once_and_tells_the_payer_only_if_sent(event, notify):
    seat, neighbour = (create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc"))
    old = issue_for(seat)
    other = issue_for(neighbour)
    pay(old, amount=40)
    update_fee(neighbour, price=50)
    announced = reload(seat).fee.announced_session
    with pytest.raises(BusinessRuleError, match="plus à remplacer"):
        replace_misdated_invoice(session=event, invoice=old, notify=notify)
    event.slots.update(day=today() + timedelta(days=40))

    result = replace_misdated_invoice(session=event, invoice=old, notify=notify)

    assert describe(result) == ([100], [("Anne Aubry", 100, 60)])
    assert get_misdated_invoices(reload(event), get_session_payers(event)) == [other]
    assert (reload(seat).fee.announced_session != announced) == notify
    assert bool(list_queued("store_and_send_invoice")) == notify


@pytest.mark.usefixtures("takes_cards")
def test_card_credit_of_an_order_pays_the_seat_that_joins_it_even_under_a_corrected_name(event):
    order = create_order(event)
    own = create_seat(event, "Aubry", fee=HERSELF)
    claim = create_claim(order, own)
    pay_by_card(claim, 100)
    issue_for(create_line(order, "Blanc", fee=HERSELF))
    create_line(order, "Costes", fee=HERSELF)
    issue_for(create_line(create_order(event), "Delmas"))
    unpaid = create_line(create_order(event), "Escande")
    alone = create_seat(event, "Fabre", fee=EMPLOYER)

    result = reissue(join_order(own, claim, EMPLOYER | NEW_NAME), unpaid, alone)

    assert (describe(result), list_credits()) == (([], [("SAS du Parc", 100, 0)]), [])


@pytest.mark.usefixtures("takes_cards")
def test_card_credit_of_an_order_does_not_pay_for_another_payer(event):
    order = create_order(event)
    own = create_seat(event, "Aubry", fee=HERSELF)
    claim = create_claim(order, own)
    pay_by_card(claim, 100)
    save_order_payer(order, get_order_payer(order))

    assert reissue(join_order(own, claim, EMPLOYER | ALL_NEW)) == Reissue()
    assert describe(correct(own, **EMPLOYER)) == ([], [(CLINIC, 100, 0)])

    save_order_payer(order, get_order_payer(order) | FUND)
    result = correct(own, **FUND)

    assert (describe(result), result.to_refund) == (([100], [("ANFH", 100, 100)]), 100)
    assert describe(correct(own, price=90)) == ([100], [("ANFH", 90, 90)])


def test_agreement_is_amended_for_all_its_trainees_and_sent_to_its_payer_only(lesson):
    first, second, apart = (create_seat(lesson, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes"))
    old = issue_for(first, second, kind="agreement")
    issue_for(apart, kind="agreement")
    update_fee(apart, price=50)
    issue_for(create_seat(lesson, "Delmas", fee=HERSELF), kind="agreement")
    unlisted = create_seat(lesson, "Escande", fee=EMPLOYER)
    Fee.objects.update(announced_session={})

    assert reissue(first, unlisted) == Reissue()
    with record_effects() as effects:
        [new] = reissue(update_fee(first, price=0), notify=True).documents

    assert (new.total, list_labels(new), reload(old).replaced_by) == (100, ["Anne Aubry", "Anne Blanc"], new)
    assert (effects.actions, effects.emails) == (["billing.issue"], [("billing.paper", OFFICE)])
    assert set(Fee.objects.exclude(announced_session={})) == {first.fee, second.fee}
    assert get_documents_in_force(second) == [new]


def test_quote_is_amended_whenever_it_prints_something_that_has_changed(lesson, admin_user):
    seat = create_seat(lesson, "Aubry", fee=EMPLOYER)
    issue_for(seat, kind="quote")
    hospital = create_hospital()

    for values in ({"billed_to": "CH\nAlbi"}, {"order_number": "BC-13"}, {"siret": SIRET}):
        assert [new.organisation for new in correct(seat, **values).documents] == [None], values
    assert list_labels(reissue(update(seat, ordered_name="Anne Aubri")).documents[0]) == ["Anne Aubri"]
    assert reissue(update_fee(seat, billed_to=""), user=admin_user).documents[0].organisation == hospital
    with pytest.raises(BusinessRuleError, match="Payeur à renseigner"):
        correct(seat, siret="")


def test_quote_of_an_order_gains_its_new_paying_lines_and_loses_those_that_owe_nothing(event):
    order = create_order(event)
    first, leaver, late, claimed = (
        create_line(order, name) for name in ("Aubry", "Blanc", "Costes", "Delmas")
    )
    issue_for(first, leaver, late, claimed, kind="quote")
    create_line(create_order(event), "Escande")
    create_line(order, "Fabre", fee=EMPLOYER | {"price": 0})
    create_line(order, "Gayraud", "cancelled")
    update(update_fee(late, is_cancelled_late=True), state="cancelled", seat=None)
    update(claimed, state="cancelled", seat=None, ordered_state="confirmed")

    assert reissue(first) == Reissue()
    [quote] = reissue(update(leaver, state="cancelled", seat=None)).documents
    assert list_labels(quote) == ["Anne Aubry"]
    [quote] = reissue(create_line(order, "Hugon", "waiting")).documents
    assert list_labels(quote) == ["Anne Aubry", "Anne Hugon"]


def test_quote_is_in_force_until_it_expires_unanswered_or_another_document_follows(lesson):
    names = ("Last", "Expired", "Accepted", "Agreed", "Invoiced")
    seats = {name: create_seat(lesson, name, fee=HERSELF) for name in names}
    quotes = {name: issue_for(seat, kind="quote") for name, seat in seats.items()}
    yesterday = today() - timedelta(days=1)
    update(quotes["Last"], due_on=today())
    update(quotes["Expired"], due_on=yesterday)
    update(quotes["Accepted"], due_on=yesterday, agreed_on=yesterday)
    update(quotes["Agreed"], agreed_on=today())
    agreement = issue_for(seats["Agreed"], kind="agreement")
    issue_for(update(seats["Invoiced"], state="attended"))

    assert [get_documents_in_force(seat) for seat in seats.values()] == [
        [quotes["Last"]],
        [],
        [quotes["Accepted"]],
        [agreement],
        [],
    ]
    second = create_seat(lesson, "Second", "cancelled", replaces=seats["Last"])
    assert get_documents_in_force(create_seat(lesson, "Third", replaces=second)) == [quotes["Last"]]
    update(quotes["Accepted"], replaced_by=agreement)
    assert get_documents_in_force(seats["Accepted"]) == []
