"""Tests that a seat at an event is owed in full from sign-up, unless it is cancelled in time."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse

from association.finance.models import Payment
from association.finance.rules import VatRegime
from cms.backoffice.roles import Role
from tests.association.finance.factories import pay, set_finance_settings
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import create_employer, register_employees
from tests.training.registration.helpers import create_professional
from training.billing.models import Fee
from training.billing.services.fees import fees_to_invoice, get_outdated_invoice_lines
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.registration.models import AttendanceMark, Registration
from training.registration.services.cancelling import cancel
from training.registration.services.registering import register
from training.registration.services.replacing import replace

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@shared_fixture
def event(session):
    Course.objects.update(kind=Course.Kind.EVENT)
    return CourseSession.objects.get()


def issue_document(session, kind="invoice"):
    [payer] = get_session_payers(session)
    return issue(session=session, payer=payer.key, kind=kind, send=False)


def days_before(session, days):
    return time_machine.travel(session.starts_at - timedelta(days=days), tick=False)


def get_refunds():
    return [payment.credit for payment in Payment.objects.unallocated()]


def test_no_show_and_partial_attendee_owe_the_whole_price_even_if_the_kind_changes(event):
    absent, partial = register_employees(create_employer()[0], event, 2)
    for registration, state in ((absent, "absent"), (partial, "attended")):
        AttendanceMark.objects.create(
            registration=registration, slot=event.slots.first(), present=state == "attended", method="paper"
        )
        Registration.objects.filter(pk=registration.pk).update(state=state)
    Course.objects.update(kind=Course.Kind.TRAINING, price=500)
    assert fees_to_invoice().count() == 2
    assert issue_document(CourseSession.objects.get()).total == 360
    assert not get_outdated_invoice_lines(event)


def test_bulk_cancellation_asks_about_the_late_rows_and_charges_only_them(event, staff_client):
    in_time, late = register_employees(create_employer()[0], event, 2)
    Registration.objects.filter(pk=in_time.pk).update(can_cancel_freely=True)
    url = reverse("registration:annuler_bulk")
    selection = {"selected": [in_time.pk, late.pk]}
    with days_before(event, 1):
        manager = staff_client(Role.TRAINING_MANAGER)
        preview = manager.get(url, selection).context
        assert preview["form"]["keeps_fee"].value()
        assert ["reste dû" in row.text for row in preview["lines"]] == [False, True]
        manager.post(url, selection | {"keeps_fee": True})
    assert not Registration.objects.not_withdrawn()
    assert list(fees_to_invoice()) == [late.fee]


def test_replacement_keeps_the_price_and_the_invoice_but_not_a_private_address(event):
    first, _ = register(
        session=event, person=create_professional(1), fee={"payer": "person", "billed_to": "Albi"}
    )
    pay(issue_document(event))
    Course.objects.update(price=500)
    second = replace(registration=first, person=create_professional(2))
    assert (second.fee.price, second.fee.billed_to) == (180, "")
    assert not fees_to_invoice() and not get_refunds()
    cancel(registration=second, reason="work")
    assert get_refunds() == [180]


def test_without_a_quote_a_new_vat_is_taken_out_of_the_agreed_price(event):
    register_employees(create_employer()[0], event)
    set_finance_settings(vat=VatRegime.FULL)
    invoice = issue_document(event)
    assert (invoice.total, invoice.vat) == (180, 30)


def test_private_payer_gives_no_address_and_is_warned_at_each_step(event, client, staff_client):
    person = create_professional()
    url = reverse("session_sign_up", args=[event.pk])
    client.force_login(person.user)
    assert "sauf annulation avant le" in client.get(url).text
    client.post(url, {"profession": person.professions.get().pk, "payer": "person"})
    assert issue_document(event).customer_address == ""
    link = extract_link(get_emails_to("pro1@exemple.invalid")[0], "/inscription/")
    assert "Annulation sans frais jusqu’au" in client.get(link).text
    with days_before(event, 1):
        assert "le prix de votre place reste dû" in client.get(link).text
        manager = staff_client(Role.TRAINING_MANAGER)
        manager.post(reverse("registration:annuler", args=[Registration.objects.get().pk]), {"keeps_fee": 1})
    assert Fee.objects.get().is_cancelled_late
