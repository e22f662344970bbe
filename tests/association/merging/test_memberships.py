"""Tests of what merging two organisations does to their memberships, payments and signatures."""

from datetime import date
from decimal import Decimal

import pytest

from association.finance.customer_accounts import Account
from association.involvements.events import EventKind
from association.membership.dues.services.dues import call_due, cancel_duplicate_due, exempt_due
from association.membership.models import Application, Due, Representative
from association.membership.services.memberships import resign
from association.merging.registry import get_mergeable
from association.merging.services.plan import plan_merge
from association.merging.services.undoing import undo
from cms.backoffice.roles import Role, get_role_permissions
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay, set_finance_settings
from tests.association.finance.rows import ago
from tests.association.life_events.helpers import enter_event
from tests.association.membership.application_helpers import create_confirmed_application, review_and_accept
from tests.association.merging.test_services import absorb, create_two_organisations
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def due(membership, year, paid=False):
    """Create a called due, fully paid if `paid` is true."""
    called_due = Due.objects.create(
        membership=membership,
        college=membership.college_periods.get().college,
        year=year,
        amount=Decimal(100),
    )
    set_finance_settings()
    invoice = call_due(due=called_due, send=False).invoice
    if paid:
        pay(invoice)
    return called_due


def test_chosen_membership_is_kept_with_payments_and_signatures():
    survivor, absorbed = create_two_organisations()
    survivor_membership = factories.sign_founding_texts(factories.create_candidate(survivor))
    chosen_membership = factories.create_candidate(absorbed)
    paid = due(chosen_membership, 2026, paid=True)
    older_due = due(chosen_membership, 2025)
    duplicate_due = due(survivor_membership, 2026)
    exempt_due(due=duplicate_due, reason="Appel en double")
    merge_record = absorb(survivor, absorbed, membership="absorbed")
    (remaining,) = survivor.memberships.all()
    assert remaining == chosen_membership
    assert set(remaining.dues.all()) == {paid, older_due}
    assert (remaining.signatures.count(), remaining.events.count()) == (2, 1)
    undo(merge=merge_record, user=None)
    assert (
        survivor.memberships.get() == survivor_membership
        and survivor_membership.events.count() == 1
        and duplicate_due in survivor_membership.dues.all()
    )
    assert absorbed.memberships.get() == chosen_membership and not chosen_membership.signatures.exists()


def test_application_does_not_replace_membership():
    """Otherwise the member's holder would receive no notification while the application is pending."""
    survivor, absorbed = create_two_organisations()
    factories.create_candidate(survivor)
    factories.create_member(absorbed)
    with pytest.raises(BusinessRuleError, match="Une candidature ne remplace pas une adhésion"):
        absorb(survivor, absorbed, membership="survivor")
    absorb(survivor, absorbed)
    assert survivor.memberships.get().status == "active"


@pytest.mark.parametrize(
    ("paid", "has_left", "balance"),
    [
        ((False, False), False, (100, 0)),
        ((False, True), False, (0, 0)),
        ((True, True), False, (0, 100)),
        ((False, False), True, (100, 0)),
    ],
)
def test_two_calls_for_one_year_leave_one_debt(paid, has_left, balance):
    survivor, absorbed = create_two_organisations()
    for organisation, is_paid in zip((survivor, absorbed), paid, strict=True):
        due(factories.create_member(organisation), 2026, paid=is_paid)
    if has_left:
        resign(membership=absorbed.memberships.get(), on=factories.today())
    plan = plan_merge(get_mergeable(type(survivor)), survivor, absorbed)

    with record_effects() as effects:
        merge_record = absorb(survivor, absorbed)

    assert "Un avoir annule" in plan.collisions[0]
    assert not plan.obstacles
    account = Account.of_dues().for_organisation(survivor)
    assert (account.owed, account.credit) == balance
    assert effects.actions.count("membership.exempt_due") == 1
    with pytest.raises(BusinessRuleError, match="appelez sa cotisation"):
        undo(merge=merge_record, user=None)


def test_payment_of_the_cancelled_call_settles_the_other():
    dues = [due(factories.create_member(), 2026) for _ in range(2)]
    for row in dues:
        row.refresh_from_db()
    pay(dues[0].invoice)
    cancel_duplicate_due(due=dues[0], kept=dues[1])
    assert [row.state for row in Due.objects.with_balance().order_by("pk")] == ["credited", "paid"]


def test_every_role_that_merges_may_issue_the_credit_notes_of_a_merge():
    for permissions in map(get_role_permissions, Role):
        if permissions & {"people.merge_person", "merging.merge_organisation"}:
            assert permissions >= {"finance.manage_invoice", "membership.manage_due"}


@pytest.mark.parametrize("kind", [EventKind.LEAVING, EventKind.COLLEGE])
def test_membership_that_has_a_planned_change_is_not_dropped(kind):
    """Its event would pass to the other, and end the seats and the dues of a member that stays."""
    survivor, absorbed = create_two_organisations()
    for organisation in (survivor, absorbed):
        factories.create_member(organisation)
    enter_event(kind, absorbed, on=ago(-30), details={"college": factories.CollegeFactory().pk})
    with pytest.raises(BusinessRuleError, match="changement prévu"):
        absorb(survivor, absorbed, membership="survivor")
    absorb(survivor, absorbed, membership="absorbed")


def test_ended_membership_moves_to_surviving_record():
    survivor, absorbed = create_two_organisations()
    factories.create_member(survivor)
    ended = factories.create_member(absorbed)
    resign(membership=ended, on=date(2025, 1, 1))
    absorb(survivor, absorbed)
    assert survivor.memberships.count() == 2


@pytest.mark.parametrize("holders", [0, 1])
def test_applicant_using_candidate_name_cannot_sign_or_represent_it(client, site, holders):
    real = factories.create_candidate()
    real_representatives = [
        factories.create_representative(organisation=real.organisation) for _ in range(holders)
    ]
    application, _ = create_confirmed_application(client)
    review_and_accept(application, college=application.college, on=factories.today())
    application.refresh_from_db()
    impostor = application.membership.organisation
    merge_record = absorb(real.organisation, impostor, membership="survivor", name="survivor")
    assert list(Representative.objects.all()) == real_representatives
    assert Application.objects.get().membership is None
    undo(merge=merge_record, user=None)
    assert Application.objects.get().membership.organisation == impostor
