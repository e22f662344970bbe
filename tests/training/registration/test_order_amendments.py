"""Tests of amending a confirmed order, and of its lines for people who are registered already."""

from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.models import Invoice, InvoiceLine
from association.finance.services.payments import record_payment
from association.people.models import Profession
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests import factories
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing
from tests.training.billing.test_session_changes import move_session
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import FEE, OFFICE, build_details, create_confirmed_order
from tests.training.rows import create_claim, create_line, create_order
from training.billing.models import Fee
from training.billing.services.fees import get_order_documents, get_order_payer
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course
from training.registration.models import Option, Registration
from training.registration.services import order_amendments
from training.registration.services.correcting import correct_registration
from training.registration.services.guests import OrderLink
from training.registration.services.links import RegistrationLink
from training.registration.services.order_claims import get_lines_for_orderer
from training.registration.services.orders import OrderLine
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
NURSE = "martin@chu.invalid"


@shared_fixture
def congress(site, course):
    configure_invoicing()
    congress = make_congress(course)
    Course.objects.update(kind=Course.Kind.EVENT)
    Option.objects.update(capacity=None)
    congress.session.course.refresh_from_db()
    return congress


@shared_fixture
def own(congress):
    """Return the registration of a nurse who signed up alone."""
    person = factories.create_person(first_name="Anne", last_name="MARTIN", title="dr", email=NURSE)
    return register(session=congress.session, person=person, fee={"payer": "person"})[0]


def invoice_order(order):
    [payer] = [payer for payer in get_session_payers(order.session) if payer.kind == "employer"]
    return issue(session=order.session, payer=payer.key, kind="invoice", send=False)


def get_live_invoice():
    return (
        Invoice.objects.filter(lines__in=InvoiceLine.objects.uncredited().filter(seat__isnull=False))
        .distinct()
        .get()
    )


def describe(order):
    """Return what the author of an order reads of each line."""
    return [(line.name_for_payer, line.state, line.agreed_price) for line in get_lines_for_orderer(order)]


def build_form_data(congress, name):
    workshop = {f"question_{congress.food.question_id}": congress.food.pk}
    return build_details(name) | workshop | {"profession": Profession.objects.get(code="10").pk}


def test_author_adds_a_colleague_changes_a_line_and_corrects_the_number_with_one_live_invoice(
    client, congress
):
    order = create_confirmed_order(congress.session, "Aubry", fee=FEE, workplace="Clinique du Parc")
    assert "Anne Aubry" in get_emails_to(OFFICE)[0].text
    invoice_order(order)
    link = OrderLink(order).path
    for _ in range(2):
        client.post(f"{link}?ajouter=1", build_form_data(congress, "Blanc"))
    assert (get_live_invoice().total, get_live_invoice().order_number) == (160, "BC-12")
    added = order.registrations.get(person__last_name="Blanc")
    lunch = {f"question_{congress.lunch.question_id}": congress.lunch.pk, "choose": ""}
    client.post(f"{link}?personne={added.pk}", build_form_data(congress, "") | lunch)
    client.post(f"{link}?facturation=1", FEE | {"order_number": "BC-13"})
    invoice = get_live_invoice()
    assert (invoice.total, invoice.order_number, added.workplace) == (185, "BC-13", "Clinique du Parc")
    assert get_order_documents(order)[0] == invoice
    assert "inférieur à ce total" not in client.get(link).text


def test_staff_put_a_registered_person_on_an_order(congress, own, staff_client):
    line = create_line(create_order(congress.session), "Aubry")
    manager = staff_client(Role.TRAINING_MANAGER)
    url = reverse("registration:ajouter-a-la-commande", args=[line.pk])
    assert url in manager.get(congress.session.get_backoffice_url()).text

    manager.post(url, build_form_data(congress, "Martin"))

    assert Registration.objects.get(person=own.person).order == line.order


def test_order_for_a_registered_person_looks_ordinary_but_takes_and_bills_no_seat(client, congress, own):
    order = create_confirmed_order(congress.session, "Aubry", "Martin", fee=FEE)
    assert describe(order) == [("Anne Aubry", "confirmed", 80), ("Anne Martin", "confirmed", 80)]
    for text in (client.get(OrderLink(order).path).text, get_emails_to(OFFICE)[0].text):
        assert "160" in text and "MARTIN" not in text and "déjà" not in text
    assert (congress.session.registrations.holding().count(), invoice_order(order).total) == (2, 80)
    page = client.get(OrderLink(order).path).text
    assert "inférieur à ce total" in page and "déjà" not in page
    assert "a commandé une place à votre nom" in get_emails_to(NURSE)[-1].text


def test_she_alone_decides_whether_her_seat_goes_on_the_order(client, congress, own):
    order = create_order(congress.session)
    declined, accepted = (
        create_claim(create_order(congress.session, "x@ailleurs.invalid"), own),
        create_claim(order, own),
    )
    answer = {"operation": "join_order", "claim": accepted.pk}
    link = RegistrationLink(own).path

    client.post(RegistrationLink(create_line(order, "Aubry")).path, answer)
    assert "Une place a été commandée pour vous" in client.get(link).text
    client.post(link, {"operation": "stay_apart", "claim": declined.pk})
    assert Registration.objects.get(pk=own.pk).order is None
    client.post(link, answer)

    assert Registration.objects.get(pk=own.pk).order == order
    assert not Registration.objects.awaiting_answer()


def test_seat_given_to_another_employer_is_neither_copied_nor_corrected_by_the_order(congress):
    order = create_confirmed_order(congress.session, "Aubry", "Blanc", fee=FEE)
    invoice_order(order)
    moved = order.registrations.get(person__last_name="Aubry")
    other = {"billed_to": "CH Castres\n81100 Castres", "order_number": "K-1"}
    correct_registration(registration=moved, payer_details=other, for_whole_order=False)
    added = order_amendments.add_to_order(order=order, line=OrderLine(build_details("Costa"), {}))
    correct_registration(registration=added, payer_details={"billing_email": "compta@parc.invalid"})
    order.refresh_from_db()
    details = get_order_payer(order) | {"order_number": "BC-13"}
    order_amendments.correct_order_payer(order=order, details=details)
    numbers = order.registrations.order_by("pk").values_list("fee__order_number", "fee__billing_email")
    assert list(numbers) == [("K-1", OFFICE), *[("BC-13", "compta@parc.invalid")] * 2]
    assert "CH Castres" not in {document.customer_name for document in get_order_documents(order)}


def test_unanswered_claim_is_explained_once_she_has_attended(client, congress, own):
    order = create_claim(create_order(congress.session), own).order
    Registration.objects.filter(pk=own.pk).update(state="attended")
    page = client.get(OrderLink(order).path).text
    assert "rien n’est dû pour cette ligne" in page and "Annulée" not in page


def test_invoice_with_former_dates_is_replaced_by_choice_and_keeps_its_payment(congress, staff_client):
    order = create_confirmed_order(congress.session, "Aubry", "Blanc", fee=FEE)
    old = invoice_order(order)
    record_payment(invoices=[old], amount=Decimal(100), received_on=today())
    manager = staff_client(Role.TRAINING_MANAGER)
    url = reverse("billingdocument:session", args=[congress.session.pk])
    assert "Aucun document ne reste" in manager.get(url).text
    move_session(congress.session, 7)
    page = manager.get(url).text
    assert "d’autres dates" in page
    assert "Aucun document ne reste" not in page
    sent = Message.objects.count()
    announced = list(Fee.objects.values_list("announced_session"))
    for _ in range(2):
        manager.post(url, {"replace": "", "invoices": old.pk})
    new = Invoice.objects.with_balance().get(pk=get_live_invoice().pk)
    assert (new.total, new.outstanding, Invoice.objects.count()) == (160, 60, 3)
    assert old.number in new.notes
    assert Message.objects.count() == sent
    assert list(Fee.objects.values_list("announced_session")) == announced
    assert "Aucun document ne reste" in manager.get(url).text
