"""Back-office lists run as many queries for twenty rows as for two.

This is pitfall 4 of Wagtail's generic views; test_traps.py covers the others.
"""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.models import Body, RuleSet
from association.membership.models import (
    Application,
    ChangeProposal,
    ConfirmationCampaign,
    SignatureCampaign,
)
from association.organisations.models import Partnership
from cms.backoffice.roles import Role
from cms.security import security_log
from cms.security.models import SecurityEvent
from knowledge.models import OtherNetwork
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
)
from tests.association.membership.dues_factories import create_prepared_due
from tests.association.people.test_declarations import create_declaration
from tests.cms.backoffice.helpers import count_queries
from tests.queries import count_page_queries
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing
from tests.training.registration.helpers import create_professional
from training.billing.models import Fee
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.registration.models import Registration

pytestmark = pytest.mark.django_db


def partnership(rank):
    organisation = factories.OrganisationFactory()
    Partnership.objects.create(organisation=organisation, kind="network", start_on=date(2024, 1, 1))


def campaign(rank):
    text = factories.FoundingTextFactory(version=str(rank))
    SignatureCampaign.objects.create(text=text, due_on=factories.today())


def confirmation(rank):
    yearly_campaign = ConfirmationCampaign.objects.create(year=2000 + rank, due_on=factories.today())
    yearly_campaign.confirmations.create(organisation=factories.create_member().organisation)


def proposal(rank):
    ChangeProposal.objects.create(
        organisation=factories.OrganisationFactory(),
        proposed_by=factories.UserFactory(),
        values={"city": ["", "Albi"]},
    )


def role_in_a_group(rank):
    person = factories.create_person(email=f"p{rank}@chu.invalid")
    factories.create_affiliation(person, main=True)
    factories.create_group_role(person=person)


def create_refused_sign_in(rank):
    security_log.record(SecurityEvent.Kind.ACCESS_REFUSED, user=factories.UserFactory())


def governance(rank):
    """Create a mandate, a meeting and a version of the rules."""
    board = Body.objects.filter(kind="board").first() or create_bodies()["board"]
    create_mandate(create_seat(board, f"Siège {rank}"))
    create_draft_meeting(board)
    RuleSet.objects.create(body=board, version=2 + rank, effective_on=date(2090 + rank, 1, 1))


def create_quote(rank):
    configure_invoicing()
    course = Course.objects.first() or training_factories.create_course(price=180)
    session = CourseSession.objects.first() or training_factories.create_session(course)
    person = create_professional(rank)
    registration = Registration.objects.create(
        session=session, person=person, state="waiting", asked_at=factories.now(), queued_at=factories.now()
    )
    Fee.objects.create(
        registration=registration, price=180, notice_days=3, payer="person", billed_to="1 rue X\nAlbi"
    )
    [payer] = [
        candidate_payer for candidate_payer in get_session_payers(session) if candidate_payer.person == person
    ]
    issue(session=session, payer=payer.key, kind="quote")


def create_followed_network(rank):
    """Create a followed network with one published item."""
    network = OtherNetwork.objects.create(name=f"Voisins {rank}", url=f"https://v{rank}.invalid/")
    network.items.create(kind="news", url=f"{network.url}a", title="Une annonce")


#: Maps a URL name to the function that adds one row and the page's maximum query count.
LISTS = {
    "organisation:index": (lambda rank: factories.create_member(), 24),
    "college:index": (lambda rank: factories.CollegeFactory(), 20),
    "partnership:index": (partnership, 20),
    "application:index": (
        lambda rank: Application.objects.create(name="Candidate", college=factories.CollegeFactory()),
        20,
    ),
    "signaturecampaign:index": (campaign, 20),
    "confirmationcampaign:index": (confirmation, 20),
    "confirmation:index": (confirmation, 24),
    "due:index": (lambda rank: create_prepared_due(), 28),
    "changeproposal:index": (proposal, 22),
    "group:index": (lambda rank: factories.create_group_role(role="lead"), 22),
    "grouprole:index": (role_in_a_group, 24),
    "person:index": (role_in_a_group, 30),
    "declarations": (lambda rank: create_declaration(), 20),
    "securityevent:index": (create_refused_sign_in, 20),
    "mandate:index": (governance, 30),
    "meeting:index": (governance, 30),
    "ruleset:index": (governance, 30),
    "billingdocument:index": (create_quote, 24),
    "othernetwork:index": (create_followed_network, 20),
    "shareditem:index": (create_followed_network, 20),
}
#: The role that opens each list that the membership administrator cannot view.
READERS = {
    "declarations": Role.GOVERNANCE_SECRETARY,
    "billingdocument:index": Role.TRAINING_MANAGER,
    "othernetwork:index": Role.EDITOR_IN_CHIEF,
    "shareditem:index": Role.EDITOR_IN_CHIEF,
    "meeting:index": Role.GOVERNANCE_SECRETARY,
    "ruleset:index": Role.GOVERNANCE_SECRETARY,
    "securityevent:index": Role.NETWORK_ADMINISTRATOR,
}


@pytest.mark.parametrize("name", LISTS)
def test_list_query_count_is_independent_of_row_count(staff_client, name):
    create_row, max_queries = LISTS[name]
    client = staff_client(READERS.get(name, Role.MEMBERSHIP_ADMINISTRATOR))
    create_row(0)
    baseline_queries = count_page_queries(client, reverse(name))
    for rank in (1, 2):
        create_row(rank)
    assert count_queries(client, reverse(name)) == baseline_queries <= max_queries
