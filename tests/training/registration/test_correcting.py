"""Staff and participants correct a booking, and the network withdraws or reprices an option."""

from datetime import datetime
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.models import Invoice, Payment
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.pages.templatetags.french_dates import deadline
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing, mark_attended
from tests.training.billing.test_corrections import assert_books_balance, issue_document, pay
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from tests.training.registration.test_orders import FEE, create_confirmed_order
from training.billing.models import Fee
from training.billing.services.corrections import get_live_lines
from training.catalogue.models import Course, TicketType
from training.registration.models import Option, Registration
from training.registration.question_fields import QuestionFields
from training.registration.services.correcting import correct_registration, remove_withdrawn_options
from training.registration.services.links import RegistrationLink
from training.registration.services.options import Actor, change_choices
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


def test_remote_ticket_drops_the_options_and_keeps_its_limit(congress):
    course = congress.session.course
    first = sign_up(congress, 1, congress.pain, congress.lunch)
    second = sign_up(congress, 2)
    course.ticket_types.update(is_remote=True)
    remote = TicketType.objects.create(course=course, label="Visio", price=30, capacity=1, is_remote=True)
    correct_registration(registration=first, ticket_type=remote)
    first = Registration.objects.get(pk=first.pk)
    assert (first.agreed_price, first.options.count()) == (30, 0)
    with pytest.raises(BusinessRuleError, match="plus de billet"):
        correct_registration(registration=second, ticket_type=remote)


def test_only_price_payer_and_name_change_once_attendance_is_closed(congress):
    registration = sign_up(congress, 1)
    issue_document(congress.session)
    mark_attended(registration)
    with pytest.raises(BusinessRuleError, match="clôturées"):
        correct_registration(registration=registration, options=[congress.pain])
    [invoice] = correct_registration(registration=registration, names={"last_name": "Lefèvre"}).invoices
    assert "Lefèvre" in invoice.customer_name


def test_order_keeps_one_invoice_through_the_corrections_of_staff_and_orderer(congress):
    first, second = create_confirmed_order(congress.session, "Aubry", "Brun", fee=FEE).registrations.all()
    pay(issue_document(congress.session), 160)
    correct_registration(registration=first, payer_details={"order_number": "BC-2"})
    [invoice] = change_choices(registration=second, options=[congress.lunch], actor=Actor.ORDERER).invoices
    assert (invoice.order_number, invoice.total, invoice.outstanding) == ("BC-2", 185, 25)
    assert {line.invoice for line in get_live_lines()} == {invoice}


def test_withdrawn_option_is_given_back_at_its_agreed_price(congress):
    dinner = Option.objects.create(question=congress.lunch.question, label="Dîner", price=Decimal(40))
    registration = sign_up(congress, 1, congress.lunch, dinner)
    pay(issue_document(congress.session), 145)
    Option.objects.filter(pk=dinner.pk).update(price=60)
    Option.objects.filter(pk=congress.lunch.pk).update(is_withdrawn=True)
    for _ in range(2):
        remove_withdrawn_options(course=congress.session.course)
    assert Payment.objects.with_credit().get().credit == 25
    [email] = [email for email in get_emails_to("pro1@exemple.invalid") if "plus proposé" in email.text]
    assert "rembourser 25,00" in email.text
    assert list(registration.options.all()) == [dinner]
    assert congress.lunch not in QuestionFields(session=congress.session).options
    assert_books_balance()


def test_deadline_at_midnight_is_named_after_the_day_that_ends():
    assert deadline(datetime.fromisoformat("2027-01-06T00:00+01:00")) == "mardi 5 janvier à minuit"
