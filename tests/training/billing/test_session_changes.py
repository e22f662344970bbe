"""Tests that a change of a session reaches its payers and their documents, which stay as they left."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.documents.services import store_missing_documents
from cms.mail.models import Message
from cms.site.pages.models import NetworkSettings
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import get_emails_to
from tests.training.billing.helpers import create_employer, register_employees
from tests.training.registration.helpers import FEE, OFFICE, create_confirmed_order, create_professional
from training.billing.document_kinds import get_billing_pdf
from training.billing.models import BillingDocument
from training.billing.services.issuing import accept_document, issue
from training.billing.services.payers import get_session_payers
from training.billing.services.sending import send_again
from training.catalogue.models import CourseSession
from training.catalogue.services import cancel_session, update_session_dates
from training.registration.services.changes import notify_all_session_changes
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]

HOSPITAL = "direction@exemple.invalid"
FUND = "opco@exemple.invalid"
SELF_PAYER = "pro8@exemple.invalid"


def issue_to_all(kind="agreement", **options):
    session = CourseSession.objects.get()
    payers = [payer for payer in get_session_payers(session) if payer.can_be_issued(kind)]
    return [issue(session=session, payer=payer.key, kind=kind, **options) for payer in payers]


def move_session(session, days):
    session.slots.update(day=session.slots.first().day + timedelta(days=days))
    update_session_dates(CourseSession.objects.get())


def count_notices():
    notify_all_session_changes(timezone.now() + timedelta(hours=1))
    return [
        sum(message.kind == "billing.session_changed" for message in get_emails_to(address))
        for address in (HOSPITAL, FUND, SELF_PAYER)
    ]


@pytest.fixture
def agreements(session):
    """The agreements of a hospital that sends two people, of a fund and of somebody who pays."""
    register_employees(create_employer()[0], session, 2)
    fund = {"payer": "fund", "fund": "OPCO\nParis", "billed_to": "Clinique\nAlbi", "billing_email": FUND}
    register(session=session, person=create_professional(7), fee=fund)
    register(
        session=session, person=create_professional(8), fee={"payer": "person", "billed_to": "1 rue X\nAlbi"}
    )
    return issue_to_all()


def test_manager_notifies_participants_and_whoever_ordered_at_once_and_only_once(session, staff_client):
    create_confirmed_order(session, "Barault", "Costier", fee=FEE)
    manager = staff_client(Role.TRAINING_MANAGER)
    url = reverse("registration:notify_changes", args=[session.pk])
    assert url not in manager.get(session.get_backoffice_url()).text
    move_session(session, 7)
    assert url in manager.get(session.get_backoffice_url()).text
    before = Message.objects.count()
    manager.post(url)
    manager.post(url)
    count_notices()
    addresses = [message.address for message in Message.objects.order_by("pk")[before:]]
    assert addresses[2:] == [OFFICE, "intervenante@exemple.invalid"] and len(set(addresses)) == 4


def test_amended_agreement_names_and_closes_the_previous_one(session):
    register_employees(create_employer()[0], session)
    [first] = issue_to_all()
    CourseSession.objects.update(city="Rodez")
    [second] = issue_to_all()
    CourseSession.objects.update(city="Albi")
    [third] = issue_to_all()
    words = parse_pdf(get_billing_pdf(third)).words
    assert "annule et remplace" in words and second.number in words and first.number not in words
    assert not issue_to_all()
    with pytest.raises(BusinessRuleError, match="document remplacé"):
        accept_document(document=first, by="Claude Petit")


def test_cancellation_notifies_payers_and_closes_their_documents(session, agreements):
    cancel_session(session=session, reason="Grève")
    assert count_notices() == [1, 1, 0] and "Grève" in get_emails_to(FUND)[-1].text
    for document in BillingDocument.objects.all():
        assert document.status_display == "Session annulée"
        with pytest.raises(BusinessRuleError, match="session annulée"):
            send_again(document=document)


@pytest.mark.parametrize("send", [True, False])
def test_document_stays_as_it_left(session, send):
    register_employees(create_employer()[0], session)
    issue_to_all(send=send)
    if not send:
        store_missing_documents()
    before = get_billing_pdf(BillingDocument.objects.get())
    NetworkSettings.objects.update(name="Autre réseau")
    accept_document(document=BillingDocument.objects.get(), by="Claude Petit")
    assert get_billing_pdf(BillingDocument.objects.get()) == before
