"""Tests that membership screens run no per-row query, as detected by the repeated-query guard."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services import confirmations
from association.membership.dues.services import dues
from association.membership.joining.services import campaigns
from association.membership.models import Application, Confirmation, Due, SignatureCampaign
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.membership.dues_factories import YEAR, create_rate
from tests.association.membership.rows import create_contact, create_membership, create_term
from tests.factories import today
from tests.queries import CapturedQueries, count_page_queries

pytestmark = pytest.mark.django_db

#: Enough rows to trigger the repeated-query guard (tests/guards.py).
SEVERAL = range(7)
#: The maximum number of queries for any of these pages.
MAX_QUERIES = 45
#: The page of a member shows some twenty tables.
MAX_MEMBER_PAGE_QUERIES = 70


@pytest.fixture
def members():
    """Return several members of one college; the first has several rows in each list of its detail page."""
    create_rate(factories.CollegeFactory())
    memberships = [create_membership() for _ in SEVERAL]
    first = memberships[0].organisation
    for rank, membership in enumerate(memberships):
        create_term(membership.organisation, f"m{rank}@essais.invalid")
        factories.OrganisationFactory(
            display_name="Site des Essais", kind="site", parent=first, cancer_status="authorised"
        )
        create_term(first, kind="deputy")
        create_contact(first, label=f"Service {rank}", phone="15")
        memberships[0].signatures.create(
            text=factories.FoundingTextFactory(version=f"1.{rank}"), signed_on=today()
        )
    return memberships


def test_membership_pages_stay_within_query_budget(backoffice_client, members):
    deadline = today() + timedelta(days=30)
    application = Application.objects.create(
        name="Site des Essais", city="Toulouse", college=factories.CollegeFactory()
    )

    def opens(*addresses):
        for url in addresses:
            with CapturedQueries() as queries:
                assert backoffice_client.get(url).status_code == 200, url
            assert len(queries) <= MAX_QUERIES, url

    assert count_page_queries(backoffice_client, members[0].get_backoffice_url()) <= MAX_MEMBER_PAGE_QUERIES
    opens(
        application.get_backoffice_url(),
        "/admin/organisation/?on=01/01/2026",
        reverse("members_by_territory"),
        reverse("confirmationcampaign:add"),
        reverse("due:rates", args=[YEAR]),
    )
    dues.prepare_dues(year=YEAR)
    opens(reverse("due:call_all", args=[YEAR]))
    set_finance_settings()
    for due in Due.objects.all():
        dues.call_due(due=due, send=False)
    opens(reverse("due:rates", args=[YEAR]), reverse("due:index"))

    confirmation_campaign = confirmations.open_campaign(year=YEAR, deadline=deadline)
    Confirmation.objects.update(sent_at=factories.now() - timedelta(days=20))
    confirmation = confirmation_campaign.confirmations.get(organisation=members[0].organisation)
    token = ConfirmationLink(confirmation, confirmation.organisation.representatives.first().person).token
    opens(
        confirmation_campaign.get_backoffice_url(),
        reverse("requests:remind", args=["confirmation", confirmation_campaign.pk]),
        reverse("confirm_organisation", args=[token]),
    )

    text = factories.FoundingTextFactory(kind="network_charter", version="2", adopted_on=today())
    campaign = SignatureCampaign.objects.create(text=text, due_on=deadline)
    campaigns.open_campaign(campaign=campaign, user=None)
    opens(campaign.get_backoffice_url())
