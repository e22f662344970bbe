"""Tests of who sees which invoices and payments, and of the lists drawn from the ledger."""

from decimal import Decimal
from functools import partial

import pytest
from django.db.models import OuterRef

from association.finance.customer_accounts import Account
from association.finance.espace import InvoiceListView
from association.finance.espace_menu import has_invoices, overdue_invoice_panels
from association.finance.journal.models import JournalEntry, JournalExport
from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.public import InvoicePage
from association.finance.rules import Source
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import cancel_payment
from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from tests import factories
from tests.association.finance.factories import make_invoice, pay
from tests.association.finance.rows import (
    ago,
    create_checkout,
    create_credit_note,
    create_invoice,
    create_payment,
)
from tests.association.row_factories import (
    create_member,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    get_annotations,
    make_request_as,
    set_up_view,
)

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def credit(invoice, amount=None):
    return issue_credit_note(invoice=invoice, amount=amount and Decimal(amount), reason="Remise", send=False)


def test_new_invoice_and_credit_note_have_the_balance_that_the_ledger_computes():
    def check(document):
        stored = Invoice.objects.with_balance().get(pk=document.pk)
        for name in ("total", "paid", "credited", "written_off", "outstanding", "state"):
            assert str(getattr(document, name)) == str(getattr(stored, name))

    check(make_invoice(0))
    check(invoice := make_invoice(60, "40.5", on=days_from_today(-9), due_on=days_from_today(-1)))
    check(credit(invoice, 30))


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


def test_line_stays_uncredited_until_it_is_cancelled_in_full_even_if_it_is_free():
    cancelled = make_invoice(100)
    reduced = make_invoice(100)
    free = make_invoice(0)
    credit(cancelled)
    credit(reduced, 99)
    remainders = {line.invoice: line.remainder_sum for line in InvoiceLine.objects.uncredited()}
    assert remainders == {reduced: 1, free: 0}


def test_customer_sees_own_rows_and_those_of_represented_organisations_and_their_sites():
    anne = create_person_with_account()
    hospital = create_representative(anne)
    own = [{"person": anne}, {"organisation": hospital}, {"organisation": create_site(hospital)}]
    others = [
        {"person": create_person_with_account()},
        {"organisation": create_representative(anne, end_on=ago(0))},
        {"customer_name": str(hospital)},
    ]
    for model, create in ((Invoice, create_invoice), (Payment, create_payment)):
        rows = [create(**customer) for customer in own + others]
        assert set(model.objects.visible_to(anne.user)) == set(rows[:3])


def test_training_manager_sees_neither_dues_nor_free_invoices_nor_their_payments_and_refunds(
    create_staff_user,
):
    rows = {}
    for source in Source:
        payment = create_payment(source=source)
        rows[source] = {create_invoice(source=source), payment, create_payment(refunded_payment=payment)}
    for role, expected in (
        (Role.TRAINING_MANAGER, rows[Source.TRAINING]),
        (Role.ACCOUNTANT, set().union(*rows.values())),
        (Role.MEMBERSHIP_ADMINISTRATOR, set().union(*rows.values())),
    ):
        user = create_staff_user(role)
        assert {*Invoice.objects.for_staff(user), *Payment.objects.for_staff(user)} == expected, role


def test_customers_of_the_same_name_have_separate_accounts():
    anne = factories.create_person()
    invoices = [
        create_invoice(organisation=factories.OrganisationFactory(), person=anne),
        create_invoice(organisation=factories.OrganisationFactory()),
        create_invoice(person=anne),
        create_invoice(person=factories.create_person()),
        create_invoice(),
        create_invoice(customer_name="Durand"),
    ]
    assert [list(Invoice.objects.for_customer(row)) for row in invoices] == [[row] for row in invoices]


def test_balance_on_a_day_deducts_what_was_paid_or_lost_by_then_and_every_credit_note():
    invoice = create_invoice(1000)
    create_payment(create_invoice())
    create_payment(invoice, amount=1, received_on=ago(5))
    create_payment(invoice, amount=2, received_on=ago(4))
    create_payment(invoice, amount=4, received_on=ago(5), cancelled_on=ago(0))
    for amount, days, reversed_on in ((8, 5, None), (16, 4, None), (32, 5, ago(0))):
        invoice.write_offs.create(amount=amount, written_off_on=ago(days), reversed_on=reversed_on)
    create_credit_note(invoice, 64, issued_on=ago(0))
    current = Invoice.objects.with_balance().filter(pk=invoice.pk)
    assert (current.get().outstanding, current.with_balance(ago(5)).get().outstanding) == (909, 927)


def test_state_follows_the_deadline_then_what_settled_the_invoice():
    late, paid, credited, both, lost = (create_invoice() for _ in range(5))
    to_pay, partly = (create_invoice(due_on=ago(0)) for _ in range(2))
    for invoice, amount in ((partly, 1), (late, 1), (paid, 100), (both, 90)):
        create_payment(invoice, amount=amount)
    notes = [create_credit_note(credited, 100), create_credit_note(both, 10)]
    lost.write_offs.create(amount=100, written_off_on=ago(0))
    assert get_annotations(Invoice.objects.with_balance(), "state", "outstanding") == {
        to_pay: ("to_pay", 100),
        partly: ("partly", 99),
        late: ("late", 99),
        paid: ("paid", 0),
        both: ("paid", 0),
        credited: ("credited", 0),
        lost: ("written_off", 0),
    } | dict.fromkeys(notes, ("credit_note", 0))
    assert Invoice.objects.with_balance(ago(1)).get(pk=late.pk).state == "to_pay"


def test_invoice_is_unpaid_from_its_issue_and_late_after_its_due_date_until_it_is_paid():
    create_payment(create_invoice(issued_on=ago(9), due_on=ago(5)), received_on=ago(2))
    assert [Invoice.objects.unpaid(ago(days)).exists() for days in (10, 9, 2)] == [False, True, False]
    assert [Invoice.objects.late(ago(days)).exists() for days in (5, 4, 2)] == [False, True, False]
    late = create_invoice()
    assert list(Invoice.objects.late()) == [late]


def test_balance_that_is_already_annotated_is_not_computed_again():
    invoices = Invoice.objects.with_balance()
    assert invoices.with_balance() is invoices


def test_organisation_owes_the_balances_of_its_own_invoices():
    create_invoice()
    hospital = factories.OrganisationFactory()
    create_payment(create_invoice(organisation=hospital), amount=30)
    create_invoice(5, organisation=hospital)
    create_invoice(organisation=create_site(hospital))
    assert Account.of_ledger().for_organisation(hospital).owed == 75
    amounts = Organisation.objects.values_list(Invoice.objects.build_amount_owed(OuterRef("pk")), flat=True)
    assert amounts.get(pk=hospital.pk) == 75


def test_invoice_or_its_replacement_is_disputed_while_a_contested_card_leaves_it_unpaid():
    replacement = create_invoice()
    contested, replaced, won = create_invoice(), create_invoice(0, replaced_by=replacement), create_invoice()
    for invoice, dispute in ((contested, "open"), (replaced, "lost"), (won, "won")):
        create_payment(invoice, checkout=create_checkout(dispute=dispute), cancelled_on=ago(0))
    assert set(Invoice.objects.disputed()) == {contested, replacement}


def test_public_body_awaits_its_unpaid_invoices_and_the_credit_notes_of_those_on_chorus_pro():
    public = {"siret": "26310012500016"}
    unpaid = create_invoice(organisation=factories.OrganisationFactory(sector="public"))
    rejected = create_invoice(rejected_on=ago(0), rejection_reason="Doublon", **public)
    deposited = create_invoice(deposited_on=ago(0), **public)
    create_credit_note(create_invoice(**public), 100)
    create_invoice(organisation=factories.OrganisationFactory(sector="private"), **public)
    create_invoice(siret="73282932000074")
    create_invoice(number="H2020-0001", **public)
    notes = {create_credit_note(unpaid), create_credit_note(deposited, 100)}
    assert set(Invoice.objects.to_deposit()) == {unpaid, rejected, *notes}
    assert list(Invoice.objects.rejected()) == [rejected]


def test_deposit_may_be_rejected_until_it_is_paid_or_for_two_months_if_it_is_a_credit_note():
    unpaid = create_invoice(deposited_on=ago(80))
    recent = create_credit_note(unpaid, deposited_on=ago(60))
    create_credit_note(unpaid, deposited_on=ago(61))
    create_payment(create_invoice(deposited_on=ago(0)))
    create_invoice()
    assert set(Invoice.objects.deposited()) == {unpaid, recent}


def test_refunds_and_cancelled_payments_are_neither_received_nor_credit():
    exact = create_payment(create_invoice())
    excess = create_payment(means="helloasso")
    excess.allocations.create(invoice=create_invoice(), amount=70)
    create_payment(amount=10, refunded_payment=excess)
    create_payment(amount=5, refunded_payment=excess, cancelled_on=ago(0))
    create_payment(cancelled_on=ago(0))
    assert set(Payment.objects.received()) == {exact, excess}
    assert list(Payment.objects.received().banked()) == [exact]
    assert get_annotations(Payment.objects.unallocated(), "credit") == {excess: 20}


def test_link_of_an_invoice_gives_no_receipt_that_names_another_invoice():
    invoice = create_invoice()
    other = create_invoice()
    own = create_payment(invoice)
    create_payment(other)
    create_payment()
    create_payment(invoice, other)
    create_payment(invoice, cancelled_on=ago(0))
    assert list(InvoicePage(target=invoice).get_payments()) == [own]


def test_entries_to_export_are_new_and_not_history_and_a_reversed_one_no_longer_stands():
    def create_entry(days_ago=1, journal="VE", **fields):
        day = ago(days_ago)
        return JournalEntry.objects.create(
            journal=journal, booked_on=day, validated_on=day, dated_on=day, **fields
        )

    new = create_entry()
    history = create_entry(journal="HI")
    exported = create_entry(export=JournalExport.objects.create())
    create_entry(0, reversed_entry=exported)
    assert list(JournalEntry.objects.to_export(ago(1))) == [new]
    assert list(JournalEntry.objects.standing()) == [new, history]


@pytest.mark.both_databases
def test_time_to_pay_of_a_public_body_runs_from_the_accepted_deposit():
    hospital = factories.OrganisationFactory(sector="public")
    clinic = factories.OrganisationFactory(sector="private")
    create = partial(create_invoice, organisation=hospital, issued_on=ago(90), due_on=ago(30))
    create_payment(paid := create())
    expected = {
        create(): (None, "to_pay"),
        create(rejected_on=ago(80), rejection_reason="Service inconnu"): (None, "to_pay"),
        create(organisation=None, siret="26810001300013"): (None, "to_pay"),
        create(deposited_on=ago(60)): (ago(0), "to_pay"),
        create(deposited_on=ago(61)): (ago(1), "late"),
        create(organisation=clinic): (ago(30), "late"),
        create(organisation=None): (ago(30), "late"),
        create(number="H2020-0001"): (ago(30), "late"),
        paid: (ago(30), "paid"),
    }
    assert {row: (row.deadline, row.state) for row in Invoice.objects.with_balance()} == expected
    assert set(Invoice.objects.late()) == {row for row, (_, state) in expected.items() if state == "late"}
    assert next(iter(expected)).deadline_display.endswith("jours après son dépôt sur Chorus Pro")


def test_paid_at_once_has_only_invoices_without_a_balance():
    paid, partly_paid, returned, successor = (create_invoice() for _ in range(4))
    create_payment(paid)
    create_payment(partly_paid, amount=99)
    create_payment(returned, cancelled_on=ago(0))
    create_payment(successor)
    create_invoice(transferred_to=successor)

    assert list(Invoice.objects.paid_at_once()) == [paid]
    assert not Invoice.objects.paid_at_once(ago(1))
