"""Tests of what becomes of the dues of a member that leaves."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from association.finance.backoffice.closing import ClosingView
from association.finance.bank.services import match_lines
from association.finance.customer_accounts import Account
from association.finance.models import FinanceSettings, Invoice
from association.finance.services.payments import cancel_payment
from association.involvements.events import EventKind
from association.life_events.plans import plan_event
from association.life_events.services import Choice, apply_due_events, record_event
from association.life_events.undoing import cancel_event
from association.membership.dues.services.arrears import get_voting_right
from association.membership.dues.services.dues import call_due, lift_exemption, reduce_due, reissue_call
from association.membership.dues.services.leaving import (
    cancel_later_due,
    get_unpaid_dues,
    get_unprepared_dues,
    settle_due,
    transfer_due,
)
from association.membership.models import Due
from association.people.models import User
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay, set_finance_settings
from tests.association.finance.rows import create_line
from tests.association.life_events.helpers import build_event
from tests.association.membership.dues_factories import create_rate, reload_due
from tests.association.membership.rows import create_due, create_membership
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
JULY = date(2025, 7, 1)


@shared_fixture
def member():
    set_finance_settings()
    return create_membership()


@shared_fixture
def called(member):
    return call_due(due=create_due(member, 365, 2025), send=False)


def get_sums(due):
    due = reload_due(due)
    return due.net_amount, due.paid, due.outstanding


def leave(membership, outcome="keep", on=JULY, into=None):
    """End a membership with this outcome for each due that can have it, and return the event."""
    event = build_event(
        EventKind.ABSORPTION if into else EventKind.LEAVING,
        membership.organisation,
        on=on,
        new_organisation=into,
    )
    user = User.objects.filter(is_superuser=True).first() or factories.UserFactory(is_superuser=True)
    choices = {
        item.key: Choice(outcome)
        for item in plan_event(event, user)
        if item.involvement_code.endswith("_due") and outcome in [option.code for option in item.outcomes]
    }
    return record_event(event=event, user=user, choices=choices)


def undo(event):
    """Take an event back, and return what it says is left to correct."""
    return [step.refusal for step in cancel_event(event=event, user=event.created_by)]


def get_money_actions(effects):
    return [action for action in effects.actions if action.startswith("finance.") or action.endswith("_due")]


def absorb(membership, outcome="keep"):
    """Settle the dues of a member for its merger into a new member, and return that one."""
    absorber = create_membership()
    leave(membership, outcome=outcome, on=JULY, into=absorber.organisation)
    return absorber


def test_unpaid_dues_are_those_of_the_member_that_have_a_balance(member):
    unpaid = create_due(member)
    create_due(member, 0, 2020)
    create_due(create_membership())
    assert list(get_unpaid_dues(member.organisation)) == [unpaid]


@pytest.mark.parametrize(
    ("outcome", "on", "owed"),
    [
        ("keep", JULY, [365, 365, 0]),
        ("pro_rata", JULY, [365, 181, 0]),
        ("pro_rata", date(2026, 1, 1), [365, 365, 0]),
        ("write_off", JULY, [0, 0, 0]),
        ("keep", date(2026, 1, 1), [365, 365, 0]),
        ("keep", date(2026, 1, 2), [365, 365, 365]),
    ],
)
def test_uncalled_dues_are_kept_reduced_or_exempted_and_later_years_are_not_owed(member, outcome, on, owed):
    for year in (2024, 2025, 2026):
        create_due(member, 365, year)
    leave(member, outcome=outcome, on=on)
    assert [due.amount - due.reduction for due in Due.objects.order_by("year")] == owed
    assert not Invoice.objects.exists()


def test_pro_rata_never_raises_a_due_and_keeping_invoices_nobody(member):
    due = create_due(member, 365, 2025, reduction=184, reduction_reason="Geste")
    with record_effects() as effects:
        leave(member, outcome="pro_rata", on=JULY)
    assert (reload_due(due).outstanding, get_money_actions(effects)) == (181, [])


def test_pro_rata_leaves_the_year_of_arrival_whole():
    member = create_membership(since=date(2024, 7, 1))
    due = create_due(member, 365, 2024)
    leave(member, outcome="pro_rata", on=JULY)
    assert reload_due(due).outstanding == 365


def test_uncalled_due_is_invoiced_to_the_absorbing_organisation(member):
    due = create_due(member, 365, 2025)
    into = factories.OrganisationFactory()
    leave(member, outcome="keep", on=JULY, into=into)
    assert (reload_due(due).transferred_to, Invoice.objects.get().total) == (into, 365)


def test_called_due_is_written_off_without_an_email(member, called):
    with record_effects() as effects:
        leave(member, outcome="write_off", on=JULY)
    assert (reload_due(called).state, get_money_actions(effects), effects.emails) == (
        "written_off",
        ["finance.write_off"],
        [],
    )


@pytest.mark.parametrize("paid", [0, 65])
def test_balance_is_cancelled_on_the_call_and_invoiced_to_the_absorbing_organisation(member, called, paid):
    into = factories.OrganisationFactory(billing_email="compta@chu.invalid")
    if paid:
        pay(called.invoice, amount=paid)
    with record_effects() as effects:
        leave(member, outcome="keep", on=JULY, into=into)
    unpaid = Invoice.objects.unpaid().get()
    assert (unpaid.organisation, unpaid.total, unpaid.due) == (into, 365 - paid, called)
    due = reload_due(called)
    assert (due.debtor, due.reduction, *get_sums(due)) == (into, 0, 365, paid, 365 - paid)
    assert (get_money_actions(effects)[-1], effects.emails) == (
        "membership.call_due",
        [("finance.invoice", "compta@chu.invalid")] * 2,
    )
    credit_note, invoice = effects.messages
    assert "avoir" in credit_note.subject.lower() and unpaid.number in invoice.subject


def test_transferred_due_follows_its_first_call_and_a_second_merger(member, called):
    payment = pay(called.invoice, amount=65)
    first = absorb(member, "pro_rata")
    pay(reload_due(called).invoice, amount=16)
    last = absorb(first)
    assert (reload_due(called).debtor, *get_sums(called)) == (last.organisation, 181, 81, 100)
    cancel_payment(payment=payment, reason="Chèque impayé")
    assert get_sums(called) == (181, 16, Account.of_dues().owed) == (181, 16, 165)


@pytest.mark.parametrize("paid_by_absorber", [0, 300])
def test_cheque_that_returns_after_the_merger_is_asked_of_the_absorber(member, called, paid_by_absorber):
    cheque = pay(called.invoice, amount=65)
    into = absorb(member).organisation
    if paid_by_absorber:
        pay(reload_due(called).invoice)
    cancel_payment(payment=cheque, reason="Chèque impayé")
    right = get_voting_right(organisation=into, on=date(today().year + 1, 12, 31))
    assert sum(due.outstanding for due in right.overdue) == 300 - paid_by_absorber
    assert list(Due.objects.to_transfer()) == [called]
    transfer_due(due=called)
    unpaid = Invoice.objects.unpaid().get()
    assert (unpaid.organisation, unpaid.due, list(Due.objects.to_transfer())) == (into, called, [])
    assert get_sums(called) == (365, paid_by_absorber, unpaid.outstanding)


def test_credit_of_an_absorbed_member_is_deducted_from_a_due_that_was_not_called(member, called):
    pay(called.invoice, amount=400)
    due = create_due(member, 365, 2024)
    into = absorb(member).organisation
    assert (get_sums(due), Account.of_dues().credit) == ((365, 35, 330), 0)
    assert Account.of_dues().for_organisation(into).owed == 330


def test_bank_transfer_that_quotes_the_first_call_settles_the_one_that_took_it_over(member, called):
    absorb(member)
    [match] = match_lines([create_line(365, f"VIR {member.organisation} {called.invoice.number}")])
    [candidate] = match.suggestions[0]
    assert (match.is_sure, candidate.pk) == (True, reload_due(called).invoice_id)


def test_transferred_due_is_reduced_below_what_the_absorbed_member_paid(member, called):
    pay(called.invoice, amount=65)
    absorb(member)
    reduce_due(due=called, amount=Decimal(60), reason="Geste")
    assert (reload_due(called).state, *get_sums(called)) == ("paid", 60, 60, 0)
    assert Account.of_dues().for_organisation(member.organisation).credit == 5


def test_transferred_due_that_chorus_pro_rejects_is_issued_again_to_the_absorber(member, called):
    pay(called.invoice, amount=65)
    into = absorb(member).organisation
    rejected = reload_due(called).invoice
    Invoice.objects.filter(pk=rejected.pk).update(rejected_on=today(), rejection_reason="Engagement inconnu")
    reissue_call(due=called, order_number="EJ-9", service_code="")
    new = Invoice.objects.unpaid().exclude(pk=rejected.pk).get()
    assert (new.due, new.organisation, new.order_number) == (called, into, "EJ-9")
    assert get_sums(called) == (365, 65, Account.of_dues().owed) == (365, 65, 300)


def test_transferred_due_is_not_income_of_a_later_year(member):
    call_due(due=create_due(member), send=False)
    into = factories.OrganisationFactory()
    leave(member, outcome="keep", on=today(), into=into)
    assert Invoice.objects.unpaid().get().organisation == into
    assert not any(ClosingView(year=today().year).get_sums().values())


@pytest.mark.parametrize(("on", "owed"), [(date(2026, 1, 1), 0), (date(2026, 1, 2), 400)])
def test_year_is_cancelled_only_if_the_member_had_left_before_its_first_day(member, called, on, owed):
    later = create_due(member, 400, 2026)
    leave(member, outcome="keep", on=on)
    assert [reload_due(due).outstanding for due in (called, later)] == [365, owed]


def test_later_year_is_cancelled_and_its_payment_settles_what_stays_owed(member, called):
    later = call_due(due=create_due(member, 400, 2026), send=False)
    pay(later.invoice)
    leave(member, outcome="write_off", on=date(2026, 1, 1))
    assert [get_sums(due) for due in (called, later)] == [(365, 365, 0), (0, 0, 0)]
    assert Account.of_dues().credit == 35


@pytest.mark.parametrize(("outcome", "owed"), [("keep", 365), ("pro_rata", 92), ("write_off", 0)])
def test_due_that_was_never_prepared_is_settled_like_the_others(outcome, owed):
    year = today().year
    member = create_membership(since=date(year, 10, 1))
    create_rate(member.college_periods.get().college, 365, year)
    leave(member, outcome=outcome, on=date(year + 1, 1, 1))
    due = reload_due(member.dues.get())
    assert (due.year, round(due.outstanding), due.invoice) == (year, owed, None)


def test_last_year_is_unprepared_if_it_had_a_call_and_no_year_after_the_end_is_prepared(member):
    year = today().year
    for rate_year in (year - 1, year):
        create_rate(member.college_periods.get().college, year=rate_year)
    assert [due.year for due in get_unprepared_dues(member)] == [year]
    newcomer = create_membership(since=date(year, 1, 1))
    create_due(create_membership(), year=year - 1, call={})
    assert [len(get_unprepared_dues(row)) for row in (member, newcomer)] == [2, 1]
    leave(member, outcome="keep", on=date(year, 1, 1))
    assert member.dues.get().year == year - 1


def test_due_left_on_an_absorbed_member_is_transferred_afterwards_once(member, called):
    FinanceSettings.objects.update(iban="")
    into = absorb(member).organisation
    assert list(Due.objects.to_transfer()) == [called]
    set_finance_settings()
    with record_effects() as effects:
        transfer_due(due=called)
    assert (reload_due(called).debtor, list(Due.objects.to_transfer())) == (into, [])
    assert effects.actions == ["finance.issue", "finance.credit", "finance.issue", "membership.call_due"]
    with pytest.raises(BusinessRuleError, match="absorbée"):
        transfer_due(due=called)


def test_transferred_due_is_settled_on_the_day_of_its_last_payment_on_either_call(member):
    days = [today() - timedelta(days=count) for count in (30, 20)]
    due = call_due(due=create_due(member, 365, 2025), send=False)
    pay(due.invoice, amount=65, received_on=days[1])
    absorb(member)
    cancel_payment(payment=pay(reload_due(due).invoice), reason="Erreur")
    assert Due.objects.list_settlement_days(today()) == []
    pay(reload_due(due).invoice, received_on=days[0])
    assert Due.objects.list_settlement_days(today()) == [days[1]]


@pytest.mark.parametrize(("days_to_pay", "is_credited"), [(60, False), (5, True)])
def test_planned_end_cancels_a_later_call_early_only_if_it_would_be_late(member, days_to_pay, is_credited):
    new_year = date(today().year + 1, 1, 1)
    advance_clock(new_year - timedelta(days=30) - today())
    later = create_due(member, 400, new_year.year)
    call_due(due=later, due_on=today() + timedelta(days=days_to_pay), send=False)
    leave(member, on=new_year)
    assert reload_due(later).outstanding == (0 if is_credited else 400)
    advance_clock(timedelta(days=30))
    apply_due_events()
    assert (reload_due(later).outstanding, Invoice.objects.count()) == (0, 2)


def test_planned_absorption_issues_nothing_and_its_choice_holds_for_a_due_called_meanwhile(member):
    due = create_due(member, 365)
    into = factories.OrganisationFactory()
    leave(member, "pro_rata", on=today() + timedelta(days=1), into=into)
    assert not Invoice.objects.exists()
    call_due(due=due, send=False)
    advance_clock(timedelta(days=1))
    apply_due_events()
    unpaid = Invoice.objects.unpaid().get()
    assert unpaid.organisation == into and unpaid.total < 365


@pytest.mark.parametrize("outcome", ["keep", "pro_rata", "write_off"])
def test_undo_restores_the_dues_for_which_nothing_was_issued(member, outcome):
    written_off = call_due(due=create_due(member, 365, 2024), send=False)
    uncalled = [create_due(member, 365, year) for year in (2025, 2026)]
    assert undo(leave(member, outcome)) == []
    assert [reload_due(due).outstanding for due in (written_off, *uncalled)] == [365] * 3


def test_undo_deletes_a_due_that_the_departure_prepared_unless_it_was_called_since(member):
    create_rate(member.college_periods.get().college, 365, today().year)
    assert (undo(leave(member, on=today())), member.dues.count()) == ([], 0)
    event = leave(member, on=today())
    call_due(due=member.dues.get(), send=False)
    assert (undo(event), member.dues.count()) == ([], 1)


@pytest.mark.parametrize(
    ("outcome", "on", "is_absorbed"),
    [("keep", date(2025, 1, 1), False), ("pro_rata", JULY, False), ("keep", JULY, True)],
)
def test_issued_document_stays_and_the_step_that_the_undo_names_asks_the_due_again(
    member, called, outcome, on, is_absorbed
):
    pay(called.invoice, amount=65)
    event = leave(member, outcome, on, into=factories.OrganisationFactory() if is_absorbed else None)
    documents = list(Invoice.objects.values_list("number", "total"))
    [advice] = undo(event)
    assert list(Invoice.objects.values_list("number", "total")) == documents
    assert "Lever l’exonération" in advice and "Envoyer l’appel" in advice
    if "Réduire le montant" in advice:
        reduce_due(due=called, amount=Decimal(0), reason="Erreur")
    call_due(due=lift_exemption(due=called), send=False)
    assert (reload_due(called).debtor, *get_sums(called)) == (member.organisation, 365, 65, 300)
    assert (Account.of_dues().owed, undo(event)) == (300, [])


def test_due_called_with_the_reduction_of_a_planned_end_is_left_to_correct(member):
    due = create_due(member, 365)
    event = leave(member, "pro_rata", on=today() + timedelta(days=1))
    call_due(due=due, send=False)
    [advice] = undo(event)
    assert "appelée depuis" in advice


def test_due_that_was_not_called_is_reduced_to_the_days_of_membership(member):
    due = create_due(member, 365, 2025)
    with record_effects() as effects:
        settle_due(due=due, outcome="pro_rata", on=JULY)
    assert get_sums(due) == (181, 0, 181)
    assert (effects.actions, effects.emails) == (["membership.reduce_due"], [])


def test_due_of_a_later_year_is_cancelled_once(member):
    due = create_due(member, 365, 2026)
    with record_effects() as effects:
        for _ in range(2):
            cancel_later_due(due=due, on=JULY)
    assert get_sums(due) == (0, 0, 0)
    assert (effects.actions, effects.emails) == (["membership.exempt_due"], [])
