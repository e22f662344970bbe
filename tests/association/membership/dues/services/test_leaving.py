"""Tests of what becomes of the unpaid dues of a member that leaves."""

from datetime import date

import pytest

from association.finance.models import Invoice
from association.membership.dues.services.dues import call_due
from association.membership.dues.services.leaving import get_unpaid_dues, settle_unpaid_dues
from association.membership.models import Due
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.finance.rows import create_payment
from tests.association.membership.dues_factories import reload_due
from tests.association.membership.rows import create_due, create_membership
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


def test_unpaid_dues_are_those_of_the_member_that_have_a_balance(member):
    unpaid = create_due(member)
    create_due(member, 0, 2020)
    create_due(create_membership())
    assert list(get_unpaid_dues(member)) == [unpaid]


@pytest.mark.parametrize(
    ("outcome", "on", "owed"),
    [
        ("keep", JULY, [365, 365, 365]),
        ("pro_rata", JULY, [365, 181, 0]),
        ("pro_rata", date(2026, 1, 1), [365, 365, 0]),
        ("write_off", JULY, [0, 0, 0]),
        ("transfer", date(2026, 1, 1), [365, 365, 0]),
    ],
)
def test_uncalled_dues_are_kept_reduced_or_exempted_and_later_years_are_not_owed(member, outcome, on, owed):
    for year in (2024, 2025, 2026):
        create_due(member, 365, year)
    settle_unpaid_dues(membership=member, outcome=outcome, on=on)
    assert [due.amount - due.reduction for due in Due.objects.order_by("year")] == owed
    assert not Invoice.objects.exists()


def test_pro_rata_never_raises_a_due_and_keeping_invoices_nobody(member):
    due = create_due(member, 365, 2025, reduction=184, reduction_reason="Geste")
    with record_effects() as effects:
        for outcome in ("pro_rata", "keep"):
            settle_unpaid_dues(
                membership=member, outcome=outcome, on=JULY, into=factories.OrganisationFactory()
            )
    assert (reload_due(due).outstanding, effects.actions) == (181, [])


def test_pro_rata_leaves_the_year_of_arrival_whole(member):
    member.active_from = date(2024, 7, 1)
    due = create_due(member, 365, 2024)
    settle_unpaid_dues(membership=member, outcome="pro_rata", on=JULY)
    assert reload_due(due).outstanding == 365


def test_uncalled_due_is_invoiced_to_the_absorbing_organisation(member):
    due = create_due(member, 365, 2025)
    into = factories.OrganisationFactory()
    settle_unpaid_dues(membership=member, outcome="transfer", on=JULY, into=into)
    assert (reload_due(due).transferred_to, Invoice.objects.get().total) == (into, 365)


def test_called_due_is_written_off_without_an_email(member, called):
    with record_effects() as effects:
        settle_unpaid_dues(membership=member, outcome="write_off", on=JULY)
    assert (reload_due(called).state, effects.actions, effects.emails) == (
        "written_off",
        ["finance.write_off"],
        [],
    )


@pytest.mark.parametrize("paid", [0, 65])
def test_balance_is_cancelled_on_the_call_and_invoiced_to_the_absorbing_organisation(member, called, paid):
    into = factories.OrganisationFactory(billing_email="compta@chu.invalid")
    if paid:
        create_payment(called.invoice, amount=paid)
    with record_effects() as effects:
        settle_unpaid_dues(membership=member, outcome="transfer", on=JULY, into=into)
    unpaid = Invoice.objects.unpaid().get()
    assert (unpaid.organisation, unpaid.total, unpaid.due) == (into, 365 - paid, called)
    assert (unpaid.due.reduction, bool(unpaid.due.reduction_reason)) == (paid, bool(paid))
    assert (effects.actions[-1], effects.emails) == (
        "membership.call_due",
        [("finance.invoice", "compta@chu.invalid")],
    )
