"""Tests that a seat at an event is owed in full from sign-up, unless it is cancelled in time."""

from datetime import timedelta
from decimal import Decimal

import pytest
import time_machine
from django.urls import reverse

from association.finance.models import Invoice, Payment
from association.finance.rules import VatRegime
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import pay, set_finance_settings
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import create_employer, register_employees
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from training.billing.models import Fee
from training.billing.services.fees import fees_to_invoice, get_outdated_invoice_lines
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.catalogue.services import cancel_session
from training.registration.models import AttendanceMark, Option, Registration, SignUpTerms
from training.registration.services.cancelling import cancel
from training.registration.services.options import change_choices
from training.registration.services.registering import place, register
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


def test_confirmed_seat_is_invoiced_at_once_but_not_a_waiting_one(event):
    CourseSession.objects.update(capacity=1)
    confirmed, _ = register_employees(create_employer()[0], event, 2)
    assert list(fees_to_invoice()) == [confirmed.fee]
    assert issue_document(event).total == 180 and not fees_to_invoice()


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


@pytest.mark.parametrize(
    ("days", "options", "refunds"),
    [
        (3.001, {}, [180]),
        (3, {}, []),
        (1, {"by_staff": True}, [180]),
        (1, {"by_staff": True, "keeps_fee": True}, []),
        (4, {"by_staff": True, "keeps_fee": True}, [180]),
    ],
)
def test_paid_seat_is_refunded_if_cancelled_in_time_or_waived(event, days, options, refunds):
    leaver, _ = register_employees(create_employer()[0], event, 2)
    pay(issue_document(event))
    with days_before(event, days):
        cancel(registration=leaver, reason="work", **options)
    assert get_refunds() == refunds
    assert ("reste dû" in get_emails_to("pro1@exemple.invalid")[-1].text) == (not refunds)
    assert not fees_to_invoice()


def test_late_cancellation_is_invoiced_until_the_session_is_cancelled(event):
    late, _ = register_employees(create_employer()[0], event, 2)
    with days_before(event, 1):
        cancel(registration=late, reason="work")
        pay(issue_document(event))
        cancel_session(session=event, reason="Grève")
    assert get_refunds() == [360] and Invoice.objects.count() == 2
    assert not get_session_payers(event)


@pytest.mark.parametrize(("payer", "refunds", "left_to_invoice"), [("person", [], 0), ("employer", [180], 1)])
def test_signing_up_again_after_a_late_cancellation_is_owed_once(event, payer, refunds, left_to_invoice):
    first, _ = register(session=event, person=create_professional(), fee={"payer": "person"})
    pay(issue_document(event))
    with days_before(event, 1):
        cancel(registration=first, reason="work")
        second, _ = register(session=event, person=first.person, fee={"payer": payer, "by_card": True})
        assert (get_refunds(), fees_to_invoice().count()) == (refunds, left_to_invoice)
        cancel(registration=second, reason="work")
    assert [fee.registration for fee in Fee.objects.filter(is_cancelled_late=True)] == [second]


def test_late_cancellation_stays_owed_until_the_person_has_a_seat_again(event):
    CourseSession.objects.update(capacity=1)
    first, _ = register(session=event, person=create_professional())
    with days_before(event, 1):
        cancel(registration=first, reason="work")
        other, _ = register(session=event, person=create_professional(2))
        second, _ = register(session=event, person=first.person)
        assert set(fees_to_invoice()) == {first.fee, other.fee}
        place(registration=second, one_more=True)
    assert set(fees_to_invoice()) == {second.fee, other.fee}


@pytest.mark.parametrize("keeps_fee", [True, False])
def test_bulk_cancellation_asks_about_the_late_rows_and_charges_only_them(event, staff_client, keeps_fee):
    in_time, late = register_employees(create_employer()[0], event, 2)
    Registration.objects.filter(pk=in_time.pk).update(can_cancel_freely=True)
    url = reverse("registration:annuler_bulk")
    selection = {"selected": [in_time.pk, late.pk]}
    with days_before(event, 1):
        manager = staff_client(Role.TRAINING_MANAGER)
        preview = manager.get(url, selection).context
        assert preview["form"]["keeps_fee"].value()
        assert ["reste dû" in " ".join(row.sentences) for row in preview["outcomes"]] == [False, True]
        manager.post(url, selection | {"keeps_fee": keeps_fee})
    assert not Registration.objects.not_withdrawn()
    assert list(fees_to_invoice()) == [late.fee] * keeps_fee


def test_notice_lengthened_after_sign_up_does_not_apply(event):
    [registration] = register_employees(create_employer()[0], event)
    SignUpTerms.objects.create(course=event.course, cancellation_notice_days=20)
    with days_before(event, 10):
        cancel(registration=registration, reason="work")
    assert not fees_to_invoice()


def test_seat_cannot_be_cancelled_online_once_the_event_has_begun(event):
    [registration] = register_employees(create_employer()[0], event)
    with days_before(event, 0), pytest.raises(BusinessRuleError, match="délai d’annulation"):
        cancel(registration=registration, reason="work")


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


def test_replacement_who_was_waiting_pays_for_themselves(event):
    CourseSession.objects.update(capacity=1)
    first, waiting = register_employees(create_employer()[0], event, 2)
    pay(issue_document(event))
    replace(registration=first, person=waiting.person)
    assert get_refunds() == [180] and list(fees_to_invoice()) == [waiting.fee]


def test_invoice_keeps_the_vat_of_the_quote(event):
    register_employees(create_employer()[0], event)
    issue_document(event, "quote")
    set_finance_settings(vat=VatRegime.FULL)
    invoice = issue_document(event)
    assert (invoice.total, invoice.vat) == (180, 0)


def test_without_a_quote_a_new_vat_is_taken_out_of_the_agreed_price(event):
    register_employees(create_employer()[0], event)
    set_finance_settings(vat=VatRegime.FULL)
    invoice = issue_document(event)
    assert (invoice.total, invoice.vat) == (180, 30)


def test_option_is_kept_and_removed_at_the_price_agreed(event):
    congress = make_congress(event.course)
    registration, _ = register(
        session=congress.session, person=create_professional(), options=[congress.lunch]
    )
    Option.objects.filter(pk=congress.lunch.pk).update(price=Decimal(40))
    lunch = Option.objects.get(pk=congress.lunch.pk)
    for options, price in (([lunch, congress.food], 105), ([], 80), ([lunch], 120)):
        change_choices(registration=registration, options=options, answers=[])
        assert Fee.objects.get().price == price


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
