"""Tests of the services that prepare, call, reduce and exempt dues."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from association.finance.models import Invoice, InvoiceFile, Payment
from association.finance.services.invoices import write_off
from association.membership.dues.rules import DueState
from association.membership.dues.services import dues, years
from association.membership.models import Due, DuesRate
from association.membership.services import memberships
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import pay, set_finance_settings
from tests.association.membership.dues_factories import (
    AG,
    create_called_due,
    create_prepared_due,
    create_rate,
    reload_due,
)
from tests.association.membership.test_proposals_services import make_representative
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf

pytestmark = pytest.mark.django_db


def test_year_to_call_is_the_one_that_has_members_left():
    year = timezone.localdate().year
    college = factories.CollegeFactory()
    create_called_due(college=college, year=year, on=timezone.localdate())
    assert (years.get_year_to_call(), years.get_members_missed_by_call()) == (year, [])
    free = create_rate(factories.CollegeFactory(), "0.00", year).college
    newcomer = factories.create_member(college=college)
    factories.create_member(college=free)
    assert (years.get_year_to_call(), years.get_members_missed_by_call()) == (year, [(year, newcomer)])

    advance_clock(date(year + 1, 1, 10) - timezone.localdate())
    assert years.get_year_to_call() == year + 1
    create_rate(college, year=year + 1)
    create_rate(free, "0.00", year + 1)
    dues.prepare_dues(year=year + 1)
    years.call_all(year=year + 1)
    assert (years.get_year_to_call(), years.get_members_missed_by_call()) == (year, [(year, newcomer)])
    dues.call_member_dues(membership=newcomer, year=year)
    assert (years.get_year_to_call(), years.get_members_missed_by_call()) == (year + 1, [])


def test_preview_lists_amounts_and_saves_nothing():
    college = factories.CollegeFactory()
    college_without_rate = factories.CollegeFactory()
    create_rate(college, "100.00")
    members = {factories.create_member(college=college) for _ in range(3)}
    factories.create_member(college=college_without_rate)
    factories.create_candidate(college=college)
    plan = dues.plan_dues_preparation(year=2026)
    [ready] = plan.colleges_with_rate
    assert (ready.college, ready.amount, set(ready.members)) == (college, Decimal("100.00"), members)
    assert plan.total == Decimal("300.00")
    assert [entry.college for entry in plan.colleges_without_rate] == [college_without_rate]
    assert not Due.objects.exists()


def test_preparing_again_adds_only_new_members():
    college = factories.CollegeFactory()
    create_rate(college)
    factories.create_member(college=college)
    dues.prepare_dues(year=2026)
    assert dues.prepare_dues(year=2026).new_count == 0
    factories.create_member(college=college)
    assert dues.prepare_dues(year=2026).new_count == 1
    assert Due.objects.count() == 2


def test_rate_change_updates_only_dues_neither_called_nor_reduced():
    college = factories.CollegeFactory()
    uncalled_due = create_prepared_due(college=college)
    called_due = create_prepared_due(college=college)
    dues.call_due(due=called_due)
    reduced_due = dues.reduce_due(
        due=create_prepared_due(college=college), amount=Decimal(100), reason="Bureau"
    )
    DuesRate.objects.filter(college=college).update(amount=Decimal("80.00"))
    dues.prepare_dues(year=2026)
    assert reload_due(uncalled_due).amount == Decimal("80.00")
    assert (reload_due(called_due).net_amount, reload_due(reduced_due).net_amount) == (120, 100)


def test_dues_call_is_emailed_to_holder_with_pdf():
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais", email="c@essai.invalid")
    user = make_representative(organisation, first_name="Anne", last_name="Martin")
    set_finance_settings(dues_payment_days=30)
    due = dues.call_due(due=create_prepared_due(organisation=organisation))
    assert reload_due(due).due_on == timezone.localdate() + timedelta(days=30)
    message = Message.objects.get(kind="finance.invoice")
    assert message.address == user.person.preferred_email
    assert "120,00" in message.text
    attached = message.attachments.get()
    pdf = parse_pdf(bytes(attached.content))
    for expected in ("Appel de cotisation", "Cotisation 2026", "Clinique des Essais", "120,00", AG):
        assert expected in pdf.words, expected
    assert AuditEntry.objects.filter(action="membership.call_due").count() == 1


def test_call_falls_back_to_organisation_email_if_any():
    dues.call_due(
        due=create_prepared_due(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    )
    assert Message.objects.get().address == "contact@essai.invalid"
    unreachable_due = dues.call_due(due=create_prepared_due())
    assert unreachable_due.invoice
    assert Message.objects.count() == 1


def test_called_exempted_or_zero_due_cannot_be_called():
    called_due = create_called_due()
    with pytest.raises(BusinessRuleError, match="appelée"):
        dues.call_due(due=called_due)
    zero_due = create_prepared_due(amount="0.00")
    with pytest.raises(BusinessRuleError, match="rien à payer"):
        dues.call_due(due=zero_due)
    exempted_due = create_prepared_due()
    dues.exempt_due(due=exempted_due, reason="Association en création")
    with pytest.raises(BusinessRuleError, match="exonérée"):
        dues.call_due(due=exempted_due)


@pytest.mark.parametrize("make_due", [create_prepared_due, create_called_due])
def test_lifted_exemption_makes_the_due_to_call_again(make_due):
    due = dues.exempt_due(due=make_due(), reason="Liquidation judiciaire")
    assert (reload_due(due).state, reload_due(due).outstanding) == (DueState.EXEMPT, 0)
    assert not dues.get_dues_to_call(2026).exists()
    dues.lift_exemption(due=due)
    dues.call_due(due=due)
    assert Invoice.objects.unpaid().get().outstanding == reload_due(due).outstanding == 120


def test_due_reduced_before_its_call_is_invoiced_for_less():
    due = create_prepared_due()
    for amount in (50, 80):
        dues.reduce_due(due=due, amount=Decimal(amount), reason="Décision du bureau")
    line = dues.call_due(due=due).invoice.lines.get()
    assert (line.total, reload_due(due).net_amount) == (80, 80)
    assert "Décision du bureau" in line.description


def test_reduction_of_paid_due_is_credited_once():
    due = create_called_due()
    pay(due.invoice)
    dues.reduce_due(due=due, amount=Decimal(80), reason="Décision du bureau")
    for amount, message in ((80, "déjà de 80,00"), (100, "entre 0 et 80,00"), (-1, "entre 0 et 80,00")):
        with pytest.raises(BusinessRuleError, match=message):
            dues.reduce_due(due=due, amount=Decimal(amount), reason="Encore")
    assert (reload_due(due).state, reload_due(due).net_amount, reload_due(due).paid) == (
        DueState.PAID,
        80,
        80,
    )
    assert Payment.objects.with_credit().get().credit == 40


def test_called_due_takes_the_state_of_its_invoice():
    partly_paid = create_called_due()
    lost = create_called_due()
    pay(partly_paid.invoice, amount=20)
    write_off(invoice=lost.invoice, reason="Liquidation")
    cases = {DueState.PARTLY: partly_paid, DueState.WRITTEN_OFF: lost, DueState.CALLED: create_called_due()}
    cases[DueState.LATE] = create_called_due(due_on=date(2026, 1, 31))
    assert {reload_due(due).state: due for due in cases.values()} == cases
    assert set(Due.objects.owed()) == set(cases.values()) - {lost}


def test_resignation_does_not_cancel_called_due():
    due = create_called_due()
    memberships.resign(membership=due.membership, on=timezone.localdate() + timedelta(days=1))
    assert reload_due(due).outstanding == Decimal("120.00")


def test_membership_ending_on_1_january_owes_nothing_for_that_year():
    college = factories.CollegeFactory()
    next_year = timezone.localdate().year + 1
    create_rate(college, year=next_year)
    staying, leaving, leaving_after_preparation = (factories.create_member(college=college) for _ in range(3))
    type(leaving).objects.filter(pk=leaving.pk).update(ended_on=date(next_year, 1, 1), status="resigned")
    [ready] = dues.plan_dues_preparation(year=next_year).colleges_with_rate
    assert set(ready.members) == {staying, leaving_after_preparation}
    dues.prepare_dues(year=next_year)
    type(leaving).objects.filter(pk=leaving_after_preparation.pk).update(
        ended_on=date(next_year, 1, 1), status="resigned"
    )
    assert [due.membership for due in dues.get_dues_to_call(next_year)] == [staying]


def test_large_call_leaves_its_files_and_emails_to_the_worker(monkeypatch):
    monkeypatch.setattr(years, "MAX_IMMEDIATE_CALLS", 1)
    create_prepared_due(organisation=factories.OrganisationFactory(billing_email="compta@essai.invalid"))
    create_prepared_due()
    assert years.call_all(year=2026) == years.CallResult(called_count=2, email_count=1, errors="")
    assert not Message.objects.exists() and not InvoiceFile.objects.exists()
    for row in [*DBTaskResult.objects.filter(task_path__endswith="send_invoice")] * 2:
        row.task.call(*row.args_kwargs["args"])
    assert (Message.objects.get().address, InvoiceFile.objects.count()) == ("compta@essai.invalid", 2)


def test_call_requires_payment_instructions():
    due = create_prepared_due(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    set_finance_settings(iban="")
    with pytest.raises(BusinessRuleError, match="comment payer"):
        years.call_all(year=2026)
    with pytest.raises(BusinessRuleError, match="comment payer"):
        dues.call_due(due=due, send=False)
    assert not Message.objects.exists()


def test_partly_paid_due_cannot_be_exempted():
    due = create_called_due()
    pay(due.invoice, amount=20)
    with pytest.raises(BusinessRuleError, match="a déjà reçu un paiement"):
        dues.exempt_due(due=due, reason="Geste")


def test_admission_dues_give_the_amount_or_why_nothing_can_be_called():
    year = timezone.localdate().year
    college = factories.CollegeFactory()
    assert "Aucun tarif" in dues.get_admission_dues(college=college).refusal
    create_rate(college, "730.00", year)
    assert "comment payer" in dues.get_admission_dues(college=college).refusal
    set_finance_settings()
    offer = dues.get_admission_dues(college=college, joined_on=date(year, 12, 31))
    assert (offer.year, offer.amount, offer.refusal) == (year, 730, "")
    assert round(offer.pro_rata.amount) == 2
    assert dues.get_admission_dues(college=college, joined_on=date(year, 1, 1)).pro_rata is None


@pytest.mark.parametrize(("amount", "totals"), [(None, [120]), (Decimal(50), [50]), (Decimal(0), [])])
def test_one_member_is_prepared_and_called_once(amount, totals):
    year = timezone.localdate().year
    set_finance_settings()
    college = factories.CollegeFactory()
    create_rate(college, year=year)
    member = factories.create_member(college=college)
    factories.create_member(college=college)
    for _ in range(2):
        dues.call_member_dues(membership=member, year=year, amount=amount)
    assert Due.objects.get().membership == member
    assert [invoice.total for invoice in Invoice.objects.all()] == totals
