"""Tests of the services that prepare, call and exempt dues, and send reminders."""

import re
from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from association.membership.dues.rules import DueState
from association.membership.dues.services import dues, payments
from association.membership.models import Due, DuesRate, DuesSettings
from association.membership.services import memberships
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.membership.dues import AG, called, owing, rate, read, set_dues_settings
from tests.association.membership.test_proposals_services import make_representative
from tests.cms.documents.reading import read as read_pdf

pytestmark = pytest.mark.django_db


def test_previous_rates_are_copied_under_current_decision():
    first, second = factories.CollegeFactory(), factories.CollegeFactory()
    rate(first, "250.50", 2025)
    rate(second, "0.00", 2025)
    rate(second, "10.00", 2026)
    copied_rates = dues.copy_rates(year=2026, decision=AG)
    assert [(row.college, row.amount, row.decision) for row in copied_rates] == [
        (first, Decimal("250.50"), AG)
    ]
    assert DuesRate.objects.get(college=second, year=2026).amount == Decimal("10.00")
    with pytest.raises(BusinessRuleError, match="2026 a déjà un montant pour chaque collège"):
        dues.copy_rates(year=2026, decision=AG)


def test_preview_lists_amounts_and_saves_nothing():
    college, college_without_rate = factories.CollegeFactory(), factories.CollegeFactory()
    rate(college, "100.00")
    members = {factories.member(college=college) for _ in range(3)}
    factories.member(college=college_without_rate)
    factories.candidate(college=college)
    plan = dues.plan_dues_preparation(year=2026)
    [ready] = plan.colleges_with_rate
    assert (ready.college, ready.amount, set(ready.members)) == (college, Decimal("100.00"), members)
    assert plan.total == Decimal("300.00")
    assert [entry.college for entry in plan.colleges_without_rate] == [college_without_rate]
    assert not Due.objects.exists()


def test_preparing_again_adds_only_new_members():
    college = factories.CollegeFactory()
    rate(college)
    factories.member(college=college)
    dues.prepare_dues(year=2026)
    with pytest.raises(BusinessRuleError, match="tout est déjà prêt"):
        dues.prepare_dues(year=2026)
    factories.member(college=college)
    assert dues.prepare_dues(year=2026).new_count == 1
    assert Due.objects.count() == 2


def test_rate_change_updates_only_uncalled_dues():
    college = factories.CollegeFactory()
    uncalled_due, called_due = owing(college=college), owing(college=college)
    dues.call_due(due=called_due)
    DuesRate.objects.filter(college=college).update(amount=Decimal("80.00"))
    dues.prepare_dues(year=2026)
    assert read(uncalled_due).amount == Decimal("80.00")
    assert read(called_due).amount == Decimal("120.00")


def test_rate_change_updates_due_only_after_payment_is_cancelled():
    college = factories.CollegeFactory()
    unpaid, paid = owing(college=college), owing(college=college)
    for due in (unpaid, paid):
        payments.record_payment(due=due, amount=Decimal("0.30"), received_on=date(2026, 1, 3))
    payments.cancel_payment(payment=unpaid.payments.get(), reason="Virement d’un autre")
    DuesRate.objects.filter(college=college).update(amount=Decimal("80.00"))
    dues.prepare_dues(year=2026)
    assert read(unpaid).amount == Decimal("80.00")
    assert read(paid).amount == Decimal("120.00")


def test_dues_call_is_emailed_to_holder_with_pdf():
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais", email="c@essai.invalid")
    user = make_representative(organisation, first_name="Anne", last_name="Martin")
    DuesSettings.objects.create(payment_days=30, how_to_pay="IBAN FR76 0000")
    due = dues.call_due(due=owing(organisation=organisation))
    assert due.due_on == timezone.localdate() + timedelta(days=30)
    message = Message.objects.get(kind="membership.dues_call")
    assert message.address == user.person.preferred_email
    assert "120,00" in message.text
    attached = message.attachments.get()
    pdf = read_pdf(bytes(attached.content))
    assert "Appel de cotisation 2026" in pdf.words
    assert "Clinique des Essais" in pdf.words
    assert "120,00" in pdf.words
    assert "IBAN FR76 0000" in pdf.words
    assert AG in pdf.words
    assert pdf.tagged
    assert AuditEntry.objects.filter(action="membership.call_due").count() == 1


def test_calls_and_reminders_state_deadline_is_inclusive():
    organisation = factories.OrganisationFactory(email="contact@essai.invalid")
    due = called(organisation=organisation, due_on=date(2026, 2, 1))
    dues.send_dues_reminder(due=due)
    mails = Message.objects.filter(kind__startswith="membership.dues_")
    assert mails.count() == 2
    for mail in mails:
        body = " ".join(mail.text.split())
        assert re.search(r"à payer au plus tard le 1(er)? février 2026", body), body
    pdf = read_pdf(bytes(mails.first().attachments.get().content))
    assert "au plus tard le 1er février 2026" in pdf.words


def test_call_falls_back_to_organisation_email_if_any():
    dues.call_due(due=owing(organisation=factories.OrganisationFactory(email="contact@essai.invalid")))
    assert Message.objects.get().address == "contact@essai.invalid"
    unreachable_due = dues.call_due(due=owing())
    assert unreachable_due.called_on
    assert Message.objects.count() == 1


def test_called_exempted_or_zero_due_cannot_be_called():
    called_due = called()
    with pytest.raises(BusinessRuleError, match="appelée"):
        dues.call_due(due=called_due)
    zero_due = owing(amount="0.00")
    with pytest.raises(BusinessRuleError, match="rien à payer"):
        dues.call_due(due=zero_due)
    exempted_due = owing()
    dues.exempt_due(due=exempted_due, reason="Association en création")
    with pytest.raises(BusinessRuleError, match="exonérée"):
        dues.call_due(due=exempted_due)


def test_partly_paid_due_is_called_for_balance():
    due = owing(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    payments.record_payment(due=due, amount=Decimal("20.00"), received_on=date(2026, 1, 3))
    assert list(dues.get_dues_to_call(2026)) == [due]
    assert dues.call_all(year=2026) == (1, 1, "")
    assert read(due).called_on
    assert "100,00" in Message.objects.get().text
    assert not dues.get_dues_to_call(2026).exists()


def test_fully_paid_or_exempted_due_is_not_awaiting_call():
    paid, exempted = owing(), owing()
    payments.record_payment(due=paid, amount=Decimal("120.00"), received_on=date(2026, 1, 3))
    dues.exempt_due(due=exempted, reason="Décision du bureau")
    assert not dues.get_dues_to_call(2026).exists()


def test_second_reminder_is_refused_within_configured_interval():
    DuesSettings.objects.create(reminder_days=21)
    organisation = factories.OrganisationFactory(email="contact@essai.invalid")
    late = called(organisation=organisation, due_on=date(2026, 2, 1))
    called(due_on=timezone.localdate())  # Today is the deadline, so this due is not overdue.
    day = timezone.localdate()
    assert dues.get_dues_to_remind(2026) == [late]
    dues.send_dues_reminder(due=late, on=day)
    assert Message.objects.filter(kind="membership.dues_reminder").count() == 1
    with pytest.raises(BusinessRuleError, match="une relance au plus tous les 21 jours"):
        dues.send_dues_reminder(due=late, on=day + timedelta(days=20))
    dues.send_dues_reminder(due=late, on=day + timedelta(days=21))
    assert Message.objects.filter(kind="membership.dues_reminder").count() == 2


def test_unreachable_member_is_not_marked_reminded():
    late = called(due_on=date(2026, 2, 1))
    with pytest.raises(BusinessRuleError, match="Aucune adresse e-mail n’est connue"):
        dues.send_dues_reminder(due=late)
    assert read(late).reminded_on is None
    with pytest.raises(BusinessRuleError, match="Aucune adresse e-mail n’est connue"):
        dues.remind_all(year=2026)


def test_exemption_excludes_payments_and_can_be_lifted():
    due = called()
    dues.exempt_due(due=due, reason="Liquidation judiciaire")
    assert (read(due).state, read(due).outstanding) == (DueState.EXEMPT, Decimal(0))
    with pytest.raises(BusinessRuleError, match="exonérée"):
        payments.record_payment(due=due, amount=Decimal("10"), received_on=date(2026, 2, 1))
    dues.lift_exemption(due=due)
    assert read(due).outstanding == Decimal("120.00")
    payments.record_payment(due=due, amount=Decimal("10.00"), received_on=date(2026, 2, 1))
    with pytest.raises(BusinessRuleError, match="annulez d’abord"):
        dues.exempt_due(due=due, reason="Trop tard")


def test_sql_state_matches_python_rule():
    today = timezone.localdate()
    yesterday = today - timedelta(days=1)
    cases = [owing(), called(), called(due_on=today), called(due_on=yesterday, on=yesterday)]
    for part in ("0.10", "0.20", "119.70"):  # As floats, these amounts would not add up to 120.
        payments.record_payment(due=cases[0], amount=Decimal(part), received_on=yesterday)
    payments.record_payment(due=cases[2], amount=Decimal("0.01"), received_on=yesterday)
    payments.record_payment(due=cases[3], amount=Decimal("119.99"), received_on=yesterday)
    cases += [owing(amount="0.00"), owing(), owing()]
    dues.exempt_due(due=cases[-1], reason="Décision du bureau")
    states = [read(due).state for due in cases]
    assert states == ["paid", "called", "partly", "late", "nothing", "to_call", "exempt"]
    assert states == [read(due).account.state(today) for due in cases]


def test_resignation_does_not_cancel_called_due():
    due = called()
    memberships.resign(membership=due.membership, on=timezone.localdate() + timedelta(days=1))
    assert read(due).outstanding == Decimal("120.00")


def test_membership_ending_on_1_january_owes_nothing_for_that_year():
    college = factories.CollegeFactory()
    next_year = timezone.localdate().year + 1
    rate(college, year=next_year)
    staying, leaving, leaving_after_preparation = (factories.member(college=college) for _ in range(3))
    type(leaving).objects.filter(pk=leaving.pk).update(ended_on=date(next_year, 1, 1), status="resigned")
    [ready] = dues.plan_dues_preparation(year=next_year).colleges_with_rate
    assert set(ready.members) == {staying, leaving_after_preparation}
    dues.prepare_dues(year=next_year)
    type(leaving).objects.filter(pk=leaving_after_preparation.pk).update(
        ended_on=date(next_year, 1, 1), status="resigned"
    )
    assert [due.membership for due in dues.get_dues_to_call(next_year)] == [staying]


def test_call_and_reminder_without_payment_instructions_are_refused():
    late, uncalled = called(due_on=date(2026, 1, 6)), owing()
    set_dues_settings(how_to_pay=" ")
    with pytest.raises(BusinessRuleError, match="Comment payer"):
        dues.call_all(year=2026)
    with pytest.raises(BusinessRuleError, match="Comment payer"):
        dues.send_dues_reminder(due=late)
    assert (read(uncalled).called_on, read(late).reminded_on) == (None, None)
