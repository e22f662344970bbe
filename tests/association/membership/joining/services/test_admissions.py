"""Tests of what follows the decision on a candidate: its contacts, its welcome and its first dues."""

from datetime import date
from decimal import Decimal

import pytest

from association.finance.models import Invoice
from association.membership.joining.services import admissions
from association.membership.models import Due, Membership
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.finance.rows import ago
from tests.association.membership.dues_factories import create_rate
from tests.association.membership.rows import (
    create_application,
    create_due,
    create_link,
    create_membership,
    create_term,
    reload,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
DESK = "accueil@ch.invalid"
YEAR = today().year


@shared_fixture
def member():
    """A member that was admitted 90 days ago, and whose college pays 120 €."""
    set_finance_settings()
    membership = create_membership(since=ago(90), email=DESK)
    create_rate(membership.college_periods.get().college, year=YEAR)
    return membership


def create_campaign_link(membership):
    campaign = factories.FoundingTextFactory().campaigns.create(due_on=today())
    return create_link(membership, campaign=campaign)


@pytest.mark.parametrize(
    ("fields", "contacts"),
    [
        ({"billing_email": DESK}, [("correspondent", "anne@essais.invalid"), ("billing", DESK)]),
        ({"holder_email": "Anne@essais.invalid"}, []),
        (None, []),
    ],
)
def test_admission_records_the_contacts_of_the_application_and_sends_nothing(fields, contacts):
    candidate = create_membership("candidate")
    if fields:
        create_application("accepted", membership=candidate, **fields)
    with record_effects() as effects:
        admissions.admit(membership=candidate, on=today())
    assert list(reload(candidate).organisation.contacts.values_list("role", "email")) == contacts
    assert (reload(candidate).status, effects.actions[0], effects.emails) == (
        "active",
        "membership.admission",
        [],
    )


@pytest.mark.parametrize("emails", [[], [("membership.application_refused", "anne@essais.invalid")]])
def test_refusal_is_emailed_only_to_a_candidate_that_applied_online(emails):
    candidate = create_membership("candidate", email=DESK)
    if emails:
        create_application("accepted", membership=candidate)
    with record_effects() as effects:
        admissions.refuse(membership=candidate, on=today(), reason="Hors région")
    assert (reload(candidate).status, effects.actions, effects.emails) == (
        "refused",
        ["membership.refusal"],
        emails,
    )
    assert all("Hors région" in message.text for message in effects.messages)


def test_member_is_welcomed_once_on_request_and_again_after_a_suspension(member):
    create_campaign_link(member)
    with record_effects() as effects:
        admissions.welcome(membership=member)
    assert effects.emails == []
    with record_effects() as effects:
        admissions.welcome(membership=member, send_email=True)
        assert admissions.get_welcome_email(member) is None
        member.events.create(kind="reinstated", on=ago(1))
        member.events.create(kind="application", on=ago(0))
        assert "suspension" in admissions.get_welcome_email(member).label
        admissions.welcome(membership=member, send_email=True)
    assert (effects.emails, Due.objects.count()) == ([("membership.welcome", DESK)] * 2, 0)
    assert ["suspension" in message.text for message in effects.messages] == [False, True]
    assert effects.messages[0].recipient_id == member.organisation_id


def test_no_welcome_is_offered_without_an_address_late_or_after_a_signing_link(member):
    create_link(member)
    others = [
        create_membership(since=ago(0)),
        create_membership(since=ago(91), email=DESK),
        create_membership("suspended", since=ago(0), email=DESK),
        Membership.objects.create(organisation=factories.OrganisationFactory(email=DESK), status="active"),
        create_membership("admitted", since=ago(0), email=DESK),
    ]
    assert [admissions.get_welcome_email(row) for row in (member, *others)] == [None] * 6


def test_member_that_has_texts_to_sign_is_welcomed_once_with_its_link():
    factories.create_founding_texts()
    admitted = create_membership("admitted", email=DESK)
    create_campaign_link(admitted)
    with record_effects() as effects:
        for _ in range(2):
            admissions.welcome(membership=admitted, send_email=True)
    assert (effects.actions, effects.emails) == (
        ["membership.send_signing_link"],
        [("membership.signing_link", DESK)],
    )


def test_candidate_is_not_welcomed():
    with pytest.raises(BusinessRuleError, match="Candidat"):
        admissions.welcome(membership=create_membership("candidate"))


@pytest.mark.parametrize(("choice", "total"), [("full", 120), ("pro_rata", Decimal("0.33"))])
def test_first_dues_are_called_once_in_full_or_for_the_days_left(member, choice, total):
    Membership.objects.update(active_from=date(YEAR, 12, 31))
    for _ in range(2):
        admissions.welcome(membership=member, dues_call=choice)
    assert Invoice.objects.get().total == total


def test_offer_is_the_prepared_due_of_this_year_or_else_the_rate_unless_nothing_is_owed(member):
    whole_year = create_membership()
    create_due(whole_year, 80)
    create_due(member, 5, YEAR - 1, call={})
    offers = [admissions.get_dues_offer(row) for row in (whole_year, member)]
    assert ([offer.amount for offer in offers], offers[0].pro_rata) == ([80, 120], None)
    assert not admissions.has_call_started()
    free = create_membership(college=create_rate(factories.CollegeFactory(), "0", YEAR).college)
    future = create_membership(since=ago(-1))
    create_due(member, call={})
    assert [admissions.get_dues_offer(row) for row in (free, future, member)] == [None] * 3
    assert admissions.has_call_started()


def test_each_reinstatement_can_be_announced_to_the_holder(member):
    holder = create_term(member.organisation, "anne@ch.invalid").person
    with record_effects() as effects:
        for days_ago in (2, 1):
            member.events.create(kind="reinstated", on=ago(days_ago))
            admissions.welcome(membership=member, send_email=True)
    assert [(row.recipient_type.model, row.recipient_id) for row in effects.messages] == [
        ("person", holder.pk)
    ] * 2
