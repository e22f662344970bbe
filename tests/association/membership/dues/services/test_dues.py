"""Tests of the services that prepare, call, reduce and exempt dues."""

from contextlib import nullcontext
from copy import copy
from datetime import date
from decimal import Decimal

import pytest

from association.custom_fields.models import CustomField
from association.finance.models import FinanceSettings, Invoice, Payment
from association.membership.dues.rules import DueState
from association.membership.dues.services import dues
from association.membership.models import Due, DuesRate
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay, set_finance_settings
from tests.association.finance.rows import ago, create_payment
from tests.association.membership.dues_factories import AG, create_rate, reload_due
from tests.association.membership.rows import create_due, create_membership, reload
from tests.cms.documents.pdf_parser import parse_pdf
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
draws_no_pdf = pytest.mark.usefixtures("blank_invoices")
YEAR = today().year
BILLING = "compta@ch.invalid"
MAILED = [("finance.invoice", BILLING)]


@shared_fixture
def college():
    """A college that pays 120 € this year. The rates of another year and of another college come first."""
    set_finance_settings()
    DuesRate.objects.create(college=factories.CollegeFactory(order=0), year=YEAR, amount=0, decision="Autre")
    college = factories.CollegeFactory(order=1)
    DuesRate.objects.create(college=college, year=YEAR + 5, amount=7, decision="Autre")
    return create_rate(college, year=YEAR).college


@shared_fixture
def member(college):
    return create_membership(college=college, display_name="Clinique des Essais", billing_email=BILLING)


@shared_fixture
def due(member):
    return create_due(member, 120)


@shared_fixture
def called(due):
    return dues.call_due(due=due, send=False)


def add_brackets(college):
    field = CustomField.objects.create(label="Lits", kind="number")
    college.rates.update(bracket_field=field, brackets="400 : 900")
    return field.key


def test_members_who_owe_a_year_are_those_of_its_day_closest_to_today(member):
    days = [dues.get_reference_day(year) for year in (YEAR - 1, YEAR, YEAR + 1)]
    assert days == [date(YEAR - 1, 12, 31), today(), date(YEAR + 1, 1, 1)]
    create_due(member, year=YEAR - 1)
    create_due(create_membership())
    assert list(dues.get_members_without_due(YEAR)) == [member]


def test_preview_groups_the_members_by_college_and_saves_nothing(college, member):
    second = create_membership(college=college)
    create_due(second, year=YEAR - 1)
    unpriced = create_membership(college=factories.CollegeFactory())
    without_college = create_membership()
    without_college.college_periods.all().delete()
    create_membership("candidate", college)
    plan = dues.plan_dues_preparation(year=YEAR)
    [ready] = plan.colleges_with_rate
    assert (ready.college, set(ready.members), plan.new_count, plan.total) == (
        college,
        {member, second},
        2,
        240,
    )
    assert [(row.members, row.total) for row in plan.colleges_without_rate] == [([unpriced], 0)]
    assert (plan.without_college, Due.objects.count()) == ([without_college], 1)
    assert dues.plan_dues_preparation(year=YEAR, on=date(2019, 1, 1)).colleges == []


@pytest.mark.parametrize(("pro_rata", "amount"), [(False, 120), (True, Decimal("0.33"))])
def test_preparation_creates_each_due_once_and_may_reduce_that_of_a_latecomer(
    college, member, pro_rata, amount
):
    last_day = date(YEAR, 12, 31)
    latecomer = create_membership(college=college, since=last_day)
    with record_effects() as effects:
        for _ in range(2):
            dues.prepare_dues(year=YEAR, on=last_day, pro_rata=pro_rata)
    assert {due.membership: due.amount - due.reduction for due in Due.objects.all()} == {
        member: 120,
        latecomer: amount,
    }
    assert (effects.actions.count("membership.prepare_due"), effects.emails) == (2, [])


def test_preparation_updates_only_the_dues_that_are_neither_called_nor_reduced_and_have_a_rate(college):
    changed = create_due(create_membership(college=college), 80)
    moved = create_due(create_membership(college=college), 120)
    Due.objects.filter(pk=moved.pk).update(college=factories.CollegeFactory())
    frozen = [
        create_due(create_membership(college=college), 80, call={}),
        create_due(create_membership(college=college), 80, reduction=1, reduction_reason="Bureau"),
        create_due(create_membership(college=factories.CollegeFactory()), 80),
    ]
    dues.prepare_dues(year=YEAR)
    assert (reload(changed).amount, reload(moved).college) == (120, college)
    assert [reload(due).amount for due in frozen] == [80] * 3


def test_past_year_is_prepared_with_its_own_members_and_rates(college, member):
    create_rate(college, "90", YEAR - 1)
    create_membership(college=college, since=date(YEAR, 1, 1))
    assert [dues.plan_dues_preparation(year=year).total for year in (YEAR - 1, YEAR)] == [90, 240]


def test_member_whose_number_is_unknown_has_no_due(college, member):
    large = create_membership(college=college, custom_values={add_brackets(college): "400"})
    assert dues.prepare_dues(year=YEAR).without_number == {member: "Lits"}
    assert list(Due.objects.values_list("membership", "amount")) == [(large.pk, 900)]
    assert dues.get_admission_dues(college=college, organisation=large.organisation).amount == 900
    assert "pas renseigné" in dues.get_admission_dues(college=college).refusal


def test_call_is_emailed_with_its_pdf_once(due):
    due.bracket = "Lits : 40"
    due.save()
    with record_effects() as effects:
        dues.call_due(due=due)
    due = reload_due(due)
    assert (due.state, due.outstanding, due.due_on) == (DueState.CALLED, 120, ago(-60))
    assert (effects.actions, effects.emails) == (["finance.issue", "membership.call_due"], MAILED)
    words = parse_pdf(bytes(effects.messages[0].attachments.get().content)).words
    assert all(text in words for text in ("Appel de cotisation", "Clinique des Essais", "120,00", AG))
    with pytest.raises(BusinessRuleError, match="pas à appeler"):
        dues.call_due(due=due)


def test_call_needs_a_way_to_pay(due):
    FinanceSettings.objects.update(iban="")
    with pytest.raises(BusinessRuleError, match="comment payer"):
        dues.call_due(due=due, send=False)


def test_due_reduced_before_its_call_is_invoiced_for_less_and_the_call_says_why(due):
    Due.objects.update(bracket="Lits")
    with record_effects() as effects:
        for amount in (50, 80):
            dues.reduce_due(due=due, amount=Decimal(amount), reason="Geste")
    assert (effects.actions, effects.emails) == (["membership.reduce_due"] * 2, [])
    line = dues.issue_call(reload(due), send=False).lines.get()
    decision, bracket, reduction = line.description.splitlines()
    assert (line.total, decision, bracket, reduction.endswith("Geste")) == (80, AG, "Lits", True)


def test_call_quotes_no_decision_if_its_rate_has_none(college, due):
    college.rates.filter(year=YEAR).update(decision="")
    due.bracket = "Lits"
    assert dues.issue_call(due, send=False).lines.get().description == "Lits"


def test_reduction_that_is_taken_back_leaves_no_reason(member):
    due = create_due(member, 120, reduction=20, reduction_reason="Geste")
    dues.reduce_due(due=due, amount=Decimal(120), reason="Erreur")
    assert (reload(due).reduction, reload(due).reduction_reason) == (0, "")


@draws_no_pdf
def test_reduction_of_a_paid_due_is_an_emailed_credit_note_and_is_never_taken_back(called):
    pay(called.invoice, amount=120)
    with record_effects() as effects:
        dues.reduce_due(due=called, amount=Decimal(80), reason="Geste")
    assert (Payment.objects.with_credit().get().credit, effects.emails) == (40, MAILED)
    for amount, message in ((80, "déjà de 80,00"), (81, "entre 0 et 80,00"), (-1, "entre 0 et 80,00")):
        with pytest.raises(BusinessRuleError, match=message):
            dues.reduce_due(due=called, amount=Decimal(amount), reason="Encore")


def test_exemption_is_lifted_and_the_due_is_to_call_again(member, due):
    create_due(member, year=YEAR - 1)
    with pytest.raises(BusinessRuleError, match="pas exonérée"):
        dues.lift_exemption(due=due)
    with record_effects() as effects:
        dues.exempt_due(due=due, reason="Liquidation")
        assert not dues.get_dues_to_call(YEAR).exists()
        dues.lift_exemption(due=due)
    assert list(dues.get_dues_to_call(YEAR)) == [due]
    assert (effects.actions, effects.emails) == (["membership.exempt_due", "membership.lift_exemption"], [])


def test_zero_written_off_or_partly_paid_due_is_not_exempted(member):
    lost, paid = (create_due(member, year=year, call={}) for year in (2021, 2022))
    lost.invoice.write_offs.create(amount=100, written_off_on=today())
    create_payment(paid.invoice, amount=1)
    for due, message in (
        (create_due(member, 0), "rien à payer"),
        (lost, "en perte"),
        (paid, "reçu un paiement"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            dues.exempt_due(due=due, reason="Geste")


def test_exemption_of_a_due_that_a_merger_transferred_stands(member):
    due = create_due(member, call={"organisation": factories.OrganisationFactory()})
    due.state = DueState.EXEMPT
    due.membership.merged_into = due.invoice.organisation
    with pytest.raises(BusinessRuleError, match="après la fusion"):
        dues.check_exempt(due)


@draws_no_pdf
@pytest.mark.parametrize("amount", [100, 90])
def test_rejected_call_is_replaced_for_what_is_owed_and_only_the_new_one_is_emailed(member, amount):
    due = dues.call_due(due=create_due(member, 120, reduction=20, reduction_reason="Geste"), send=False)
    if amount < 100:
        dues.reduce_due(due=due, amount=Decimal(amount), reason="Bureau")
    Invoice.objects.filter(due=due).update(rejected_on=today(), rejection_reason="Engagement inconnu")
    with record_effects() as effects:
        dues.reissue_call(due=due, order_number="EJ-9", service_code="")
    new = Invoice.objects.unpaid().get()
    assert (new.due, new.total, new.order_number, effects.emails) == (due, amount, "EJ-9", MAILED)
    assert (due.invoice.number in new.notes, new.due.reduction_reason == "Geste") == (True, amount == 100)


@draws_no_pdf
def test_rejected_call_gives_what_had_settled_it_to_the_new_one(called):
    pay(called.invoice, amount=20)
    Invoice.objects.update(rejected_on=today(), rejection_reason="Engagement inconnu")
    due = reload_due(dues.reissue_call(due=called, order_number="EJ-9", service_code=""))
    assert (due.invoice.total, due.paid, due.outstanding) == (120, 20, 100)
    assert Invoice.objects.unpaid().get() == due.invoice != called.invoice


@pytest.mark.parametrize(
    ("call", "paid", "outstanding", "message"),
    [
        (Invoice(number="H1"), 0, 1, ""),
        (None, 0, 1, "pas rejeté"),
        (Invoice(number="F1"), 0, 1, "pas rejeté"),
        (Invoice(number="H1"), 1, 1, "soldée"),
        (Invoice(number="H1"), 0, 0, "soldée"),
    ],
)
def test_only_an_unpaid_call_that_is_imported_or_rejected_is_issued_again(
    member, call, paid, outstanding, message
):
    due = Due(membership=member, year=YEAR)
    due.invoice = copy(call)
    due.paid_sum = paid
    due.outstanding_sum = outstanding
    with pytest.raises(BusinessRuleError, match=message) if message else nullcontext():
        dues.check_can_reissue(due)


def test_admission_dues_give_the_amount_or_why_nothing_can_be_called(college):
    assert "Aucun tarif" in dues.get_admission_dues(college=factories.CollegeFactory()).refusal
    assert "ne paie pas" in dues.get_admission_dues(college=DuesRate.objects.get(amount=0).college).refusal
    offer = dues.get_admission_dues(college=college, joined_on=date(YEAR, 12, 31))
    assert (offer.year, offer.amount, offer.refusal, offer.pro_rata.amount) == (
        YEAR,
        120,
        "",
        Decimal("0.33"),
    )
    assert dues.get_admission_dues(college=college, joined_on=date(YEAR, 1, 1)).pro_rata is None


def test_one_due_is_prepared_at_the_rate_of_the_current_college_or_else_of_the_last(college, member):
    create_due(member, year=YEAR - 1)
    member.college_periods.update(end_on=ago(-1))
    member.college_periods.create(college=factories.CollegeFactory(), start_on=ago(-1))
    future = create_membership(college=college, since=ago(-1))
    with record_effects() as effects:
        for membership in (future, member, member):
            dues.prepare_member_due(membership=membership, year=YEAR)
    assert dict(Due.objects.filter(year=YEAR).values_list("membership", "amount")) == {
        member.pk: 120,
        future.pk: 120,
    }
    assert effects.actions == ["membership.prepare_due"] * 2
    future.college_periods.all().delete()
    with pytest.raises(BusinessRuleError, match="pas de collège"):
        dues.prepare_member_due(membership=future, year=YEAR + 1)


@draws_no_pdf
@pytest.mark.parametrize(
    ("amount", "reason", "totals", "stored"),
    [
        (None, "", [120], ""),
        (120, "", [120], ""),
        (50, "", [50], "Adhésion en cours d’année"),
        (0, "Geste", [], "Geste"),
    ],
)
def test_one_member_is_prepared_and_called_once(member, amount, reason, totals, stored):
    for _ in range(2):
        dues.call_member_dues(membership=member, year=YEAR, amount=amount and Decimal(amount), reason=reason)
    assert ([invoice.total for invoice in Invoice.objects.all()], Due.objects.get().reduction_reason) == (
        totals,
        stored,
    )


def test_only_a_call_for_a_later_year_is_said_to_be_deferred():
    assert [len(dues.describe_advance_call(year)) for year in (YEAR, YEAR + 1)] == [0, 1]
