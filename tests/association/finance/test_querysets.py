"""Tests of who sees which invoices and payments, and of the lists drawn from the ledger."""

from decimal import Decimal

import pytest

from association.finance.espace import InvoiceListView
from association.finance.espace_menu import has_invoices, overdue_invoice_panels
from association.finance.models import BankLine, Invoice, InvoiceLine, Payment
from association.finance.public import InvoicePage
from association.finance.rules import Source
from association.finance.services.chorus_pro import record_deposit
from association.finance.services.invoices import Customer, issue_credit_note, write_off
from association.finance.services.payments import cancel_payment, refund_payment
from cms.backoffice.roles import Role
from tests import factories
from tests.association.finance.factories import make_invoice, pay
from tests.association.row_factories import (
    create_member,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    make_request_as,
    set_up_view,
)

pytestmark = pytest.mark.django_db


def credit(invoice, amount=None):
    return issue_credit_note(invoice=invoice, amount=amount and Decimal(amount), reason="Remise", send=False)


def refund(payment, amount):
    return refund_payment(payment=payment, amount=Decimal(amount), received_on=days_from_today(0))


def test_new_invoice_and_credit_note_have_the_balance_that_the_ledger_computes():
    def check(document):
        stored = Invoice.objects.with_balance().get(pk=document.pk)
        for name in ("total", "paid", "credited", "written_off", "outstanding", "state"):
            assert str(getattr(document, name)) == str(getattr(stored, name))

    check(make_invoice(0))
    check(invoice := make_invoice(60, "40.5", on=days_from_today(-9), due_on=days_from_today(-1)))
    check(credit(invoice, 30))


def test_customer_sees_own_rows_and_those_of_represented_organisations_and_their_sites():
    anne = create_person_with_account()
    hospital = create_representative(anne)
    own = [
        make_invoice(customer=Customer("Anne", person=anne)),
        make_invoice(organisation=hospital),
        make_invoice(organisation=create_site(hospital)),
    ]
    others = [
        make_invoice(customer=Customer("Marc", person=create_person_with_account())),
        make_invoice(organisation=create_representative(create_person_with_account())),
        make_invoice(organisation=create_representative(anne, end_on=days_from_today(0))),
        make_invoice(customer=Customer(str(hospital))),
    ]
    payments = {invoice: pay(invoice) for invoice in own + others}
    assert set(Invoice.objects.visible_to(anne.user)) == set(own)
    assert set(Payment.objects.visible_to(anne.user)) == {payments[invoice] for invoice in own}


def test_invoice_page_and_panels_show_only_the_users_rows():
    anne = create_person_with_account()
    stranger = create_person_with_account()
    hospital = create_representative(anne)
    late = make_invoice(organisation=hospital, on=days_from_today(-9), due_on=days_from_today(-1))
    due = make_invoice(organisation=hospital, due_on=days_from_today(0))
    settled = make_invoice(organisation=hospital)
    payment = pay(settled)
    cancel_payment(payment=pay(due), reason="Rejet")
    pay(
        make_invoice(organisation=create_member(), on=days_from_today(-9), due_on=days_from_today(-1)),
        amount=1,
    )
    context = set_up_view(InvoiceListView, anne).get_context_data()
    listed = [{row for row, *_ in context[name]} for name in ("unpaid", "others", "payments")]
    assert listed == [{late, due}, {settled}, {payment}]
    assert [panel.due for panel in overdue_invoice_panels(make_request_as(anne.user))] == [
        days_from_today(-1)
    ]
    assert not has_invoices(make_request_as(stranger.user))
    assert overdue_invoice_panels(make_request_as(stranger.user)) is None


def test_training_manager_sees_no_dues_nor_their_payments_and_refunds(create_staff_user):
    dues = make_invoice(source=Source.DUES)
    training = make_invoice()
    dues_payment = pay(dues, amount=120)
    training_payment = pay(training, amount=120)
    dues_rows = {dues, credit(dues, 10), dues_payment, refund(dues_payment, 20)}
    training_rows = {training, credit(training, 10), training_payment, refund(training_payment, 20)}
    for role, expected in (
        (Role.TRAINING_MANAGER, training_rows),
        (Role.ACCOUNTANT, training_rows | dues_rows),
        (Role.MEMBERSHIP_ADMINISTRATOR, training_rows | dues_rows),
    ):
        user = create_staff_user(role)
        assert {*Invoice.objects.for_staff(user), *Payment.objects.for_staff(user)} == expected, role


def test_customers_of_the_same_name_have_separate_accounts():
    hospital = factories.OrganisationFactory()
    anne = factories.create_person()
    customers = [
        Customer("Martin", organisation=hospital, person=anne),
        Customer("Martin", organisation=factories.OrganisationFactory()),
        Customer("Martin", person=anne),
        Customer("Martin", person=factories.create_person()),
        Customer("Martin"),
        Customer("Durand"),
    ]
    invoices = [make_invoice(customer=customer) for customer in customers]
    assert [list(Invoice.objects.for_customer(row)) for row in invoices] == [[row] for row in invoices]


def test_invoice_is_unpaid_from_its_issue_and_late_after_its_due_date_until_it_is_paid():
    invoice = make_invoice(on=days_from_today(-9), due_on=days_from_today(-5))
    pay(invoice, received_on=days_from_today(-2))
    invoices = Invoice.objects.with_balance()
    assert [offset for offset in range(-10, 1) if invoices.unpaid(days_from_today(offset))] == list(
        range(-9, -2)
    )
    assert [offset for offset in range(-10, 1) if invoices.late(days_from_today(offset))] == [-4, -3]


def test_balance_deducts_payments_credit_notes_and_write_offs():
    invoice = make_invoice(100)
    pay(invoice, amount=10)
    credit(invoice, 20)
    assert [row.outstanding for row in Invoice.objects.unpaid()] == [70]
    write_off(invoice=invoice, reason="Liquidation")
    assert not Invoice.objects.unpaid()


def test_deposited_invoice_and_credit_note_of_a_settled_one_are_not_to_deposit():
    hospital = factories.OrganisationFactory(sector="public", siret="73282932000074")
    unpaid, deposited, settled = (make_invoice(organisation=hospital) for _ in range(3))
    record_deposit(invoices=[deposited], deposited_on=days_from_today(0))
    pay(settled)
    credit(settled, 10)
    assert set(Invoice.objects.to_deposit()) == {unpaid}


def test_line_stays_uncredited_until_it_is_cancelled_in_full_even_if_it_is_free():
    cancelled = make_invoice(100)
    reduced = make_invoice(100)
    free = make_invoice(0)
    credit(cancelled)
    credit(reduced, 99)
    remainders = {line.invoice: line.remainder_sum for line in InvoiceLine.objects.uncredited()}
    assert remainders == {reduced: 1, free: 0}


def test_refunds_and_cancelled_payments_are_neither_received_nor_credit():
    exact, excess, refunded, cancelled = (
        pay(make_invoice(100), amount=paid) for paid in (100, 130, 130, 130)
    )
    refund(excess, 10)
    refund(refunded, 30)
    cancel_payment(payment=cancelled, reason="Rejet")
    assert set(Payment.objects.received()) == {exact, excess, refunded}
    assert {payment: payment.credit for payment in Payment.objects.unallocated()} == {excess: 20}


def test_bank_line_is_pending_until_it_is_ignored_or_accounted_for_in_full():
    partial, full, rejected, _ignored = (
        BankLine.objects.create(
            booked_on=days_from_today(0), amount=100, label="Virement", is_ignored=is_ignored
        )
        for is_ignored in (False, False, False, True)
    )
    partial.payments.add(pay(make_invoice(99)))
    full.payments.add(pay(make_invoice(100)))
    rejected.payments.add(cancel_payment(payment=pay(make_invoice(100)), reason="Rejet"))
    assert {line: line.remainder for line in BankLine.objects.pending()} == {partial: 1, rejected: 100}


def test_link_of_an_invoice_gives_no_receipt_that_names_another_invoice():
    hospital = factories.OrganisationFactory()
    invoice = make_invoice(100, organisation=hospital)
    other = make_invoice(100, organisation=hospital)
    own = pay(invoice, amount=10)
    pay(other, amount=10)
    cancel_payment(payment=pay(invoice, amount=5), reason="Chèque rejeté")
    pay(invoice, other, amount=180)
    assert list(InvoicePage(target=invoice).get_payments()) == [own]
