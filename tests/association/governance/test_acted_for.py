"""The representative of a member is notified when somebody else may come to hold its vote."""

from datetime import timedelta

import pytest

from association.membership.models import Membership
from association.membership.representatives.services import notify_holders_of_changes
from association.membership.services.memberships import resign
from association.merging.services.merging import merge
from association.people.models import Person
from tests import factories
from tests.association.governance.factories import (
    create_college,
    create_deputy,
    create_member,
)
from tests.association.life_events.helpers import record_departure
from tests.association.people.departures import cancel_departure
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hers():
    return create_member(create_college("Hôpitaux"), "Hôpitaux 1").representatives.get()


def test_holder_is_notified_when_membership_end_ends_term(hers):
    resign(membership=hers.organisation.memberships.get(), on=factories.today())
    assert get_emails_to(hers.person.preferred_email)[-1].kind == "membership.representatives_changed"


@pytest.mark.parametrize("reason", Person.DepartureReason.values)
def test_departed_holder_is_notified_of_end_of_office_without_reason(hers, reason):
    address = hers.person.preferred_email
    record_departure(person=hers.person, reason=reason, on=factories.today())
    last = get_emails_to(address)[-1]
    assert last.subject.startswith("Fin des fonctions") and "Hôpitaux 1" in last.text
    assert "décès" not in last.text.lower()


def test_holder_is_notified_when_merged_deputy_departure_is_cancelled(hers):
    empty_organisation = factories.OrganisationFactory()
    insider = create_deputy(empty_organisation)
    record_departure(person=insider, reason=Person.DepartureReason.LEFT, on=factories.today())
    merge(
        model="organisations.Organisation",
        survivor_id=hers.organisation_id,
        absorbed_id=empty_organisation.pk,
        user=None,
    )
    cancel_departure(person=insider)
    warning = get_emails_to(hers.person.preferred_email)[-1]
    assert (warning.kind, insider.last_name in warning.text) == ("membership.representatives_changed", True)


def test_holder_is_notified_of_any_member_merge(hers):
    empty_organisation = factories.OrganisationFactory()
    merge(
        model="organisations.Organisation",
        survivor_id=empty_organisation.pk,
        absorbed_id=hers.organisation_id,
        user=None,
    )
    assert "fusionnée avec une autre" in get_emails_to(hers.person.preferred_email)[-1].subject


def test_parallel_membership_application_does_not_suppress_warning(hers):
    hers.organisation.memberships.update(active_from=None)  # As when activation awaits another signature.
    ends = factories.today() + timedelta(days=1)
    Membership.objects.create(organisation=hers.organisation, status="candidate", ended_on=ends)
    with notify_holders_of_changes([hers.organisation_id]):
        create_deputy(hers.organisation)
    assert get_emails_to(hers.person.preferred_email)[-1].kind == "membership.representatives_changed"


def test_deputy_is_notified_of_membership_end_when_there_is_no_holder(hers):
    deputy = create_deputy(hers.organisation)
    record_departure(person=hers.person, reason=Person.DepartureReason.LEFT, on=factories.today())
    resign(membership=Membership.objects.get(organisation=hers.organisation), on=factories.today())
    assert get_emails_to(deputy.preferred_email)[-1].kind == "membership.representatives_changed"
