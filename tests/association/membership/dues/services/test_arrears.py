"""Tests of vote suspension for arrears, which never changes the membership status."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from association.finance.models import Invoice
from association.finance.services.chorus_pro import record_deposit, record_rejection
from association.finance.services.payments import record_forced_refund
from association.membership.dues.services.arrears import get_voting_right, get_voting_rights
from association.membership.dues.services.dues import exempt_due
from association.membership.models import Due, DuesSettings
from tests.association.finance.factories import pay
from tests.association.membership.confirmations.services.test_proposals import make_representative
from tests.association.membership.dues_factories import create_called_due, create_prepared_due
from tests.cms.backoffice.helpers import get_html
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("statutes")]

LAST_DAY = date(2026, 3, 31)
LATER = LAST_DAY + timedelta(days=100)


@shared_fixture
def statutes():
    return DuesSettings.objects.create(
        arrears_suspend_vote=True, grace_days=60, article="Article 8 des statuts : « à jour »"
    )


@shared_fixture
def late():
    return create_called_due(due_on=LAST_DAY)


def test_vote_is_suspended_after_grace_period_and_status_is_unchanged(late):
    voting_right = get_voting_right(organisation=late.membership.organisation, on=LATER)
    assert not voting_right.may_vote
    assert "Article 8 des statuts" in voting_right.explanation
    late.membership.refresh_from_db()
    assert late.membership.status == "active"


def test_vote_is_kept_until_grace_period_ends(late):
    organisation = late.membership.organisation
    assert get_voting_right(organisation=organisation, on=LAST_DAY).overdue == []
    assert get_voting_right(organisation=organisation, on=LAST_DAY + timedelta(days=60)).may_vote
    assert not get_voting_right(organisation=organisation, on=LAST_DAY + timedelta(days=61)).may_vote


@pytest.mark.parametrize("never_paid", [0, 30])
def test_refund_that_is_not_explained_is_not_overdue(late, never_paid):
    payment = pay(late.invoice, amount=late.amount - never_paid, received_on=LAST_DAY)
    record_forced_refund(payment=payment, amount=Decimal(50), on=LAST_DAY)
    right = get_voting_right(organisation=late.membership.organisation, on=LATER)
    is_late = bool(never_paid)
    assert (right.may_vote, len(right.overdue)) == (not is_late, is_late)
    assert "80,00" not in right.explanation
    states = [model.objects.with_balance().get().state for model in (Invoice, Due)]
    assert (states, Invoice.objects.late().exists()) == (["late" if is_late else "partly"] * 2, is_late)


def test_later_payment_does_not_clear_past_arrears(late):
    organisation = late.membership.organisation
    pay(late.invoice, received_on=date(2026, 8, 1))
    assert not get_voting_right(organisation=organisation, on=date(2026, 7, 31)).may_vote
    assert get_voting_right(organisation=organisation, on=date(2026, 8, 1)).may_vote


def test_explanation_shows_balance_after_partial_payment(late):
    pay(late.invoice, amount="119.99", received_on=date(2026, 4, 1))
    voting_right = get_voting_right(organisation=late.membership.organisation, on=LATER)
    assert "0,01 € pour 2026" in voting_right.explanation


def test_uncalled_or_exempted_due_does_not_suspend_vote(late):
    uncalled_due = create_prepared_due()
    assert get_voting_right(organisation=uncalled_due.membership.organisation, on=LATER).may_vote
    exempt_due(due=late, reason="Décision du bureau")
    assert get_voting_right(organisation=late.membership.organisation, on=LATER).may_vote


def test_arrears_do_not_suspend_vote_when_setting_is_off(late, statutes):
    statutes.arrears_suspend_vote = False
    statutes.save()
    voting_right = get_voting_right(organisation=late.membership.organisation, on=LATER)
    assert voting_right.may_vote
    assert "ne suspend pas le vote" in voting_right.explanation


def test_vote_suspension_setting_requires_statutes_article():
    with pytest.raises(ValidationError, match="Indiquez l’article"):
        DuesSettings(arrears_suspend_vote=True).full_clean()


def test_voting_rights_of_many_members_take_two_queries(django_assert_num_queries, late):
    pks = [late.membership.organisation_id, *range(10_000, 10_020)]
    with django_assert_num_queries(2):
        assert len(get_voting_rights(pks, on=LATER)) == 21


def test_representative_reads_why_the_vote_is_suspended(client, late):
    client.force_login(make_representative(late.membership.organisation))
    assert "Vote suspendu depuis le 31/05/2026" in get_html(client.get("/espace/"))


def test_right_to_vote_is_that_of_today_by_default(late):
    assert not get_voting_right(organisation=late.membership.organisation).may_vote


def test_assumed_deadline_suspends_no_vote_before_the_end_of_its_year(late):
    Due.objects.update(has_assumed_deadline=True)
    organisation = late.membership.organisation
    assert get_voting_right(organisation=organisation, on=date(2026, 12, 31)).overdue == []
    assert get_voting_right(organisation=organisation, on=date(2027, 1, 1)).overdue


def test_hospital_keeps_its_vote_until_the_time_to_pay_has_run_from_the_accepted_deposit():
    hospital = OrganisationFactory(sector="public")
    call = create_called_due(organisation=hospital, on=date(2026, 1, 5), due_on=date(2026, 3, 6)).invoice
    record_deposit(invoices=[call], deposited_on=call.issued_on)
    record_rejection(invoice=call, reason="N° d’engagement inconnu")
    assert get_voting_right(organisation=hospital).overdue == []
    record_deposit(invoices=[call], deposited_on=date(2026, 3, 11))
    assert get_voting_right(organisation=hospital, on=date(2026, 5, 10)).overdue == []
    assert "suspendu depuis le 10/07/2026" in get_voting_right(organisation=hospital).explanation
