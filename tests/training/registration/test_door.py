"""Tests of the door of a paid event: who has paid, payments on the spot, walk-ins and replacements."""

import pytest
import time_machine
from django.urls import reverse

from association.finance.models import Invoice, Payment
from association.finance.services.files import get_invoice_pdf
from association.people.models import Affiliation, Person
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing, create_employer
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from training.catalogue.models import Course, CourseSession, TicketType
from training.registration.backoffice.seat_assignment import WalkInForm
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def congress(course):
    configure_invoicing()
    Course.objects.update(kind=Course.Kind.EVENT)
    return make_congress(course)


def test_walk_in_joins_a_full_room_and_pays_and_only_billing_staff_collect(congress, staff_client):
    session = congress.session
    remote = TicketType.objects.create(
        course=session.course, label="Visio", price=30, is_remote=True, sort_order=2
    )
    CourseSession.objects.update(modality="hybrid")
    session = CourseSession.objects.get()
    seated, _ = register(session=session, person=create_professional(1), options=[congress.pain])
    register(session=session, person=create_professional(2), ticket_type=remote)
    CourseSession.objects.update(capacity=2)
    data = {
        "first_name": "Noé",
        "last_name": "Zola",
        "email": "noe@exemple.invalid",
        "ticket_type": seated.ticket_type_id,
        f"question_{congress.pain.question_id}": congress.pain.pk,
        f"question_{congress.lunch.question_id}": [congress.lunch.pk],
        "means": "cheque",
        "has_arrived": "on",
    }
    door = reverse("registration:check_in", args=[session.pk])
    with time_machine.travel(session.starts_at):
        manager = staff_client(Role.TRAINING_MANAGER)
        for _ in range(2):
            assert manager.post(reverse("registration:walk_in", args=[session.pk]), data).url == door
        assert Person.objects.filter(last_name="Zola").count() == 1
        assert (Payment.objects.get().amount, Invoice.objects.get().state) == (105, "paid")
        text = " ".join(parse_pdf(get_invoice_pdf(Invoice.objects.get())).words.split())
        assert "acquittée" in text and "payés par chèque" in text and "au plus tard" not in text
        manager.post(door, {"collect": f"{seated.pk} transfer 80.00"})
        page = manager.get(door, {"q": "zola"})
        assert (page.context["present_count"], page.context["expected_count"]) == (2, 2)
        assert "Plein tarif · Douleur · Déjeuner" in page.text
        correction = reverse(
            "registration:correct", args=[seated.pk], query={"demi-journee": session.slots.first().pk}
        )
        assert manager.get(correction).context["back_url"] == door
        officer = staff_client(Role.COMMUNICATION_OFFICER)
        assert officer.post(door, {"collect": f"{seated.pk} cash 80.00"}).url == "/admin/"
    assert Payment.objects.count() == 2


def test_walk_in_form_asks_whom_to_bill_unless_it_is_known(congress):
    def get_errors(**data):
        data = {"first_name": "Noé", "last_name": "Zola", "payer": "employer"} | data
        return list(WalkInForm(data, session=congress.session, slots=[], can_collect=True).errors)

    assert get_errors() == get_errors(organisation="Cabinet inconnu") == ["billed_to"]
    assert get_errors(payer="fund") == ["fund"]
    assert get_errors(billed_to="Clinique du Parc") == get_errors(payer="person") == []
    person = factories.create_person(first_name="Noé", last_name="Zola", email="noe@exemple.invalid")
    assert get_errors(email="noe@exemple.invalid") == ["billed_to"]
    Affiliation.objects.create(person=person, organisation=create_employer()[0], main=True)
    assert get_errors(email="noe@exemple.invalid") == []
