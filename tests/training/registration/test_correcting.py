"""Staff and participants correct a booking, and the network withdraws or reprices an option."""

from datetime import datetime

import pytest
from django.urls import reverse

from association.finance.models import Invoice, Payment
from association.finance.services.files import get_invoice_pdf
from cms.backoffice.roles import Role
from cms.site.pages.templatetags.french_dates import deadline
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing, create_employer
from tests.training.billing.test_corrections import assert_books_balance, issue_document, pay
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import FEE, create_confirmed_order, create_professional
from training.billing.models import BillingDocument, Fee, InvoicedSeat
from training.billing.services.corrections import get_live_lines
from training.billing.services.fees import PAYER_DETAIL_FIELDS
from training.catalogue.models import Course, CourseSession, TicketType
from training.registration.models import Option, Registration
from training.registration.question_fields import QuestionFields
from training.registration.services.correcting import correct_registration, remove_withdrawn_options
from training.registration.services.links import RegistrationLink
from training.registration.services.options import Actor, change_choices
from training.registration.services.order_amendments import correct_order_payer
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def congress(course):
    configure_invoicing()
    Course.objects.update(kind=Course.Kind.EVENT)
    return make_congress(course)


def sign_up(congress, number, *options):
    person = create_professional(number)
    return register(session=congress.session, person=person, options=options, fee={"payer": "person"})[0]


def test_participant_who_has_paid_adds_lunch_and_owes_the_difference(congress, client):
    registration = sign_up(congress, 1, congress.pain)
    pay(issue_document(congress.session), 80)
    data = {f"question_{option.question_id}": option.pk for option in (congress.pain, congress.lunch)}
    page = client.post(RegistrationLink(registration).path, data | {"operation": "choose"}, follow=True).text
    assert "Il vous reste 25,00" in page
    assert "payer 25,00" in page
    assert_books_balance()


def test_staff_correct_everything_on_one_screen_and_a_second_click_does_nothing(congress, staff_client):
    sign_up(congress, 2, congress.pain)
    Fee.objects.all().delete()
    registration = sign_up(congress, 1, congress.food)
    pay(issue_document(congress.session), 80)
    manager = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("registration:correct", args=[registration.pk])
    assert "un avoir annulera" in manager.get(url).text
    data = {f"question_{congress.pain.question_id}": congress.pain.pk, "price": "50", "payer": "person"}
    data["last_name"] = registration.person.last_name  # Its digit is refused only in a new name.
    assert "ne reste plus de place" in manager.post(url, data).text
    assert "doit rembourser 30,00" in manager.post(url, data | {"may_overfill": "on"}, follow=True).text
    assert "Aucun document" in manager.post(url, data, follow=True).text
    assert Invoice.objects.count() == 3
    assert not get_emails_to("pro1@exemple.invalid")


def test_order_keeps_one_invoice_through_the_corrections_of_staff_and_orderer(congress):
    first, second = create_confirmed_order(congress.session, "Aubry", "Brun", fee=FEE).registrations.all()
    pay(issue_document(congress.session), 160)
    correct_registration(registration=first, payer_details={"order_number": "BC-2"})
    [invoice] = change_choices(registration=second, options=[congress.lunch], actor=Actor.ORDERER).invoices
    assert (invoice.order_number, invoice.total, invoice.outstanding) == ("BC-2", 185, 25)
    assert {line.invoice for line in get_live_lines()} == {invoice}
    assert "Il reste 25,00" in " ".join(parse_pdf(get_invoice_pdf(invoice)).words.split())
    assert any("Choix ajouté" in email.text for email in get_emails_to(second.person.preferred_email))
    Option.objects.filter(pk=congress.lunch.pk).update(is_withdrawn=True)
    assert remove_withdrawn_options(course=congress.session.course) == 1
    assert sum("ne propose plus" in email.text for email in get_emails_to(second.order.email)) == 1


def correct_payer(order, **values):
    correct_order_payer(order=order, details=dict.fromkeys(PAYER_DETAIL_FIELDS, "") | FEE | values)


def test_payer_keeps_its_payment_under_a_corrected_name_but_another_does_not_get_it(congress):
    order = create_confirmed_order(congress.session, "Aubry", "Brun", fee=FEE)
    pay(issue_document(congress.session), 160)
    correct_payer(order, billed_to="SAS Clinique du Parc\n81000 Albi")
    assert not Payment.objects.unallocated()
    reissue = correct_registration(
        registration=order.registrations.earliest("pk"),
        payer_details={"billed_to": "CH de Castres\n81100 Castres"},
        for_whole_order=False,
    )
    owed = {invoice.customer_name: invoice.outstanding for invoice in reissue.invoices}
    assert (owed, reissue.to_refund) == ({"CH de Castres": 80, "SAS Clinique du Parc": 0}, 80)
    assert_books_balance()


def test_orderer_cannot_put_seats_on_the_account_of_a_hospital_through_a_fund(congress):
    hospital = create_employer()[0]
    order = create_confirmed_order(congress.session, "Aubry", fee=FEE)
    issue_document(congress.session, "quote")
    BillingDocument.objects.update(agreed_on=BillingDocument.objects.get().issued_on, agreed_by="Le bureau")
    correct_payer(order, payer="fund", fund="OPCO\n75000 Paris", siret=hospital.siret)
    assert [document.organisation for document in BillingDocument.objects.all()] == [None, None]
    correct_payer(order)
    issue_document(congress.session)
    correct_payer(order, payer="fund", fund="OPCO\n75000 Paris", siret=hospital.siret)
    assert [seat.employer for seat in InvoicedSeat.objects.all()] == [None, None]


def test_registration_without_a_ticket_keeps_its_price_under_the_usual_one(congress):
    registration = sign_up(congress, 1)
    Registration.objects.update(ticket_type=None)
    Fee.objects.update(price=50)
    TicketType.objects.update(capacity=1)
    usual = TicketType.objects.get(access="everybody")
    change_choices(registration=registration, options=[], ticket_type=usual)
    assert Fee.objects.get().price == 50
    form = QuestionFields(session=CourseSession.objects.get(), registration=Registration.objects.get())
    assert form.fields["ticket_type"].initial == usual.pk


def test_deadline_at_midnight_is_named_after_the_day_that_ends():
    assert deadline(datetime.fromisoformat("2027-01-06T00:00+01:00")) == "mardi 5 janvier à minuit"
