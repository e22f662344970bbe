"""Tests of paying by card at the sign-up of an event, and of the seats that wait for it."""

from datetime import UTC, datetime, time, timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from association.finance.card.models import Checkout
from association.finance.card.services import read_checkouts, start_checkout
from association.finance.models import Invoice, Payment
from association.finance.services.files import get_invoice_pdf
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import record_payment, refund_payment
from association.finance.services.sending import store_and_send_invoice
from association.finance.tasks import read_open_checkouts
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import IBAN, set_finance_settings
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import create_person
from tests.shared_fixtures import shared_fixture
from tests.training.billing.test_corrections import assert_books_balance
from tests.training.factories import create_session
from tests.training.registration.helpers import (
    FEE,
    create_confirmed_order,
    create_professional,
)
from training.billing.backoffice.detail_sections import PricePart, SalesPart, get_billing_statuses
from training.billing.backoffice.session_sales import SessionSalesView
from training.billing.models import Fee
from training.billing.public import SeatPaymentPage
from training.billing.services import card
from training.billing.services.corrections import reissue_documents
from training.billing.services.fees import correct_fee
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.registration.forms import build_sign_up_form
from training.registration.models import Registration
from training.registration.services import registering
from training.registration.services.cancelling import cancel
from training.registration.services.correcting import correct_registration
from training.registration.services.guests import OrderLink
from training.registration.services.links import RegistrationLink
from training.registration.services.order_amendments import answer_claim
from training.registration.services.registering import register
from training.registration.services.replacing import replace
from training.registration.templatetags.sign_up import how_to_pay

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
BY_CARD = {"payer": "person", "by_card": True}


@shared_fixture
def event(session):
    Course.objects.update(kind=Course.Kind.EVENT)
    return CourseSession.objects.get()


def sign_up(session, number=1, fee=BY_CARD):
    return register(session=session, person=create_professional(number), fee=fee)[0]


def start(fee):
    amount = card.get_card_offer(fee).amount_due
    start_checkout(target=fee, amount=amount, label="Inscription", page_url="https://reseau.invalid/p/")


def start_for_invoice(order):
    invoice = how_to_pay(order=order).invoices[0].target
    start_checkout(
        target=invoice, amount=invoice.outstanding, label="Facture", page_url="https://reseau.invalid/p/"
    )


def after(minutes, *jobs):
    """Run some jobs this long after the first sign-up, and return the states of the registrations."""
    advance_clock(Registration.objects.earliest("pk").asked_at + timedelta(minutes=minutes))
    for job in jobs or (read_open_checkouts, card.release_unpaid_seats):
        job()
    return list(Registration.objects.order_by("pk").values_list("state", flat=True))


def invoice_by_staff(session):
    return issue(session=session, payer=get_session_payers(session)[0].key, kind="invoice", send=False)


def get_refunds():
    return [(payment.person, payment.credit) for payment in Payment.objects.unallocated()]


def test_card_is_offered_at_the_sign_up_of_an_event_but_not_of_a_training(helloasso, session, settings):
    """Code du travail, L6353-6: no sum may be asked of a trainee during the ten days of L6353-5."""
    assert "by_card" not in build_sign_up_form(session, None).fields
    assert card.get_card_offer(sign_up(session).fee).amount_due == 0
    session.course.kind = Course.Kind.EVENT
    assert "by_card" in build_sign_up_form(session, None).fields
    settings.HELLOASSO_CLIENT_SECRET = ""
    assert "by_card" not in build_sign_up_form(session, None).fields


def test_paid_seat_is_invoiced_and_kept_and_a_second_tab_is_refunded(helloasso, event):
    registration = sign_up(event)
    start(registration.fee)
    after(6, lambda: start(registration.fee))
    assert not Invoice.objects.exists()
    helloasso.pay(1)
    helloasso.pay(2)
    assert after(120) == ["confirmed"]
    invoice = Invoice.objects.with_balance().get()
    assert (invoice.person, invoice.total, invoice.outstanding) == (registration.person, 180, 0)
    assert get_refunds() == [(registration.person, 180)]
    assert card.get_card_offer(registration.fee).amount_due == 0


def test_paid_seat_needs_no_quote_and_is_to_refund_once_credited(helloasso, event, admin_user):
    start(sign_up(event).fee)
    sign_up(event, 2, {"payer": "person"})
    helloasso.pay()
    after(120)
    assert sorted(payer.can_be_issued("quote") for payer in get_session_payers(event)) == [False, True]
    issue_credit_note(invoice=Invoice.objects.get(), reason="Geste commercial", amount=Decimal(30))
    amounts = SalesPart(event, admin_user).amounts
    assert amounts == {"paid": 150, "invoiced": 0, "to_invoice": 180, "expected": 0, "to_refund": 30}


def test_unpaid_seat_goes_to_the_waiting_list_and_late_money_is_a_refund(helloasso, event):
    CourseSession.objects.update(capacity=1)
    late = sign_up(event)
    waiting = sign_up(event, 2)
    assert waiting.fee.card_deadline is None
    start(late.fee)
    assert after(70) == ["confirmed", "waiting"]  # Somebody on HelloAsso's page has 15 more minutes.
    assert after(86) == ["cancelled", "offered"]
    assert "pas été effectué à temps" in get_emails_to("pro1@exemple.invalid")[-1].text
    helloasso.pay()
    assert after(102) == ["cancelled", "offered"]
    assert (get_refunds(), Invoice.objects.count()) == ([(late.person, 180)], 0)


def test_card_settles_the_invoice_that_staff_issued_meanwhile(helloasso, event):
    start(sign_up(event).fee)
    invoice = invoice_by_staff(event)
    helloasso.pay()
    read_open_checkouts()
    assert list(Invoice.objects.with_balance().values_list("pk", "state")) == [(invoice.pk, "paid")]


def test_payer_does_not_change_during_a_checkout(helloasso, event):
    fee = how_to_pay(order=create_confirmed_order(event, "Barault", "Costier", fee=FEE)).card.link.target
    start(fee)
    with pytest.raises(BusinessRuleError, match="paiement par carte est en cours"):
        correct_fee(fee=fee, payer="person")


def test_credited_seat_is_neither_offered_nor_invoiced_again(helloasso, event):
    order = create_confirmed_order(event, "Barault", "Costier", fee=FEE)
    invoice = invoice_by_staff(event)
    issue_credit_note(invoice=invoice, reason="Places offertes", send=False)
    assert how_to_pay(order=order).card.amount_due == 0
    correct_fee(fee=order.registrations.latest("pk").fee, price=50)
    start(how_to_pay(order=order).card.link.target)
    helloasso.pay()
    read_open_checkouts()
    assert Invoice.objects.latest("pk").total == Payment.objects.get().amount == 50


def test_payments_on_both_sides_of_midnight_keep_their_own_days(helloasso, event):
    eve = timezone.localdate() + timedelta(days=1)
    advance_clock(timezone.make_aware(datetime.combine(eve, time(23, 58))))
    CourseSession.objects.update(capacity=2)
    order = create_confirmed_order(event, "Barault", "Costier", "Delmy", fee=FEE | {"by_card": True})

    def pay():
        helloasso.pay(date=timezone.now().astimezone(UTC).isoformat())
        advance_clock(timedelta(minutes=4))
        read_open_checkouts()

    start(how_to_pay(order=order).card.link.target)
    pay()
    registering.place(registration=order.registrations.latest("pk"), one_more=True)
    start_for_invoice(order)
    pay()
    assert [(link.target.total, link.target.paid) for link in how_to_pay(order=order).invoices] == [
        (540, 540)
    ]
    assert [row.received_on for row in Payment.objects.order_by("pk")] == [eve, eve + timedelta(days=1)]


def test_refund_and_dispute_follow_a_payment_to_the_invoices_that_replace_the_first(helloasso, event):
    def correct(price):
        Fee.objects.update(price=price)
        return reissue_documents(registrations=[registration], reason="Tarif", notify=False).invoices[0]

    def read():
        read_checkouts(Checkout.objects.all())
        return [(row, row.outstanding) for row in Invoice.objects.unpaid()], get_refunds()

    registration = sign_up(event)
    start(registration.fee)
    helloasso.pay()
    read_open_checkouts()
    second = correct(150)
    helloasso.refund(40)
    assert read() == ([(second, 10)], [])
    helloasso.set_state("Contested")
    assert read() == ([(second, 150)], [])
    third = correct(140)
    assert Invoice.objects.disputed().get() == third
    helloasso.set_state("Authorized")
    assert read() == ([], [])


def test_transferred_seat_is_not_paid_again_and_hides_the_first_invoice(helloasso, event):
    registration = sign_up(event)
    invoice_by_staff(event)
    assert len(how_to_pay(registration).invoices) == 1
    payment = how_to_pay(replace(registration=registration, person=create_professional(2)))
    assert (payment.invoices, payment.card.amount_due) == ([], 0)


def test_confirmation_leads_to_a_page_that_names_nobody_and_can_switch_to_an_invoice(
    helloasso, event, client
):
    registration = sign_up(event)
    url = extract_link(get_emails_to("pro1@exemple.invalid")[0], "/paiement/")
    page = client.get(url).text
    assert registration.person.last_name not in page
    assert event.course.title not in page
    assert "vous enverra une facture" in client.post(url, {"later": ""}, follow=True).text
    assert after(61) == ["confirmed"]


def test_without_keys_pages_and_confirmation_say_when_and_how_to_pay(event, client):
    registration = sign_up(event, fee={"payer": "person"})
    order = create_confirmed_order(event, "Barault", fee=FEE)
    pages = [client.get(link.path).text for link in (RegistrationLink(registration), OrderLink(order))]
    for text in (*pages, get_emails_to("pro1@exemple.invalid")[0].text):
        assert "à régler sous 30" in text
        assert IBAN in text.replace("\u00a0", " ")
        assert "par carte" not in text


def test_card_is_neither_offered_nor_awaited_while_the_network_cannot_invoice(helloasso, event):
    assert PricePart(event.course, None).notices() == []
    set_finance_settings(iban="")
    assert "by_card" not in build_sign_up_form(event, None).fields
    assert sign_up(event).fee.card_deadline is None
    assert "Pour facturer les places" in PricePart(event.course, None).notices()[0].text


def test_invoice_issued_for_a_card_payment_is_receipted_and_not_to_deposit(helloasso, event):
    order = create_confirmed_order(event, "Barault", fee=FEE | {"by_card": True, "siret": "26810001300013"})
    start(how_to_pay(order=order).card.link.target)
    helloasso.pay()
    read_open_checkouts()
    text = " ".join(parse_pdf(get_invoice_pdf(Invoice.objects.get())).text.split())
    assert "Facture acquittée : 180,00 € payés par carte bancaire le" in text
    assert "au plus tard" not in text and "Comment payer" not in text
    assert not Invoice.objects.to_deposit()


def test_credited_or_cancelled_seat_is_not_shown_as_owed(event, client):
    credited = sign_up(event, fee={"payer": "person"})
    issue_credit_note(invoice=invoice_by_staff(event), reason="Invitée", send=False)
    cancelled = cancel(registration=sign_up(event, 2, {"payer": "person"}), reason="work")
    assert get_billing_statuses(event) == {
        credited.pk: "Rien à payer, facture annulée par un avoir",
        cancelled.pk: "Rien à payer",
    }
    page = client.get(RegistrationLink(credited).path, follow=True).text
    assert "un avoir l’annule" in page and "enverra la facture" not in page
    assert "vous remboursera" not in page


def test_return_page_thanks_for_a_payment_before_it_explains_the_unbilled_part(helloasso, event, client):
    order = create_confirmed_order(event, "Martin", "Aubry", fee=FEE | {"by_card": True})
    link = how_to_pay(order=order).card.link
    start(link.target)
    cancel(registration=order.registrations.earliest("pk"), reason="work")
    helloasso.pay()
    page = client.post(link.path, follow=True).text
    assert page.index("Paiement reçu") < page.index("ne sont pas facturés")
    assert "en trop" not in page and "Martin" not in page


def pay_by_card(helloasso, fee):
    start(fee)
    helloasso.pay()
    read_open_checkouts()


def list_acknowledged_payments(fee):
    """Return the amount and the credit of each payment that the return page of a fee shows."""
    page = SeatPaymentPage(target=Fee.objects.get(pk=fee.pk))
    return [(payment.amount, payment.credit) for payment in page.get_card_payments().with_credit()]


@pytest.mark.parametrize("is_order_invoiced", [False, True])
def test_paid_seat_joins_an_order_and_each_payer_keeps_their_own_money(helloasso, event, is_order_invoiced):
    person = create_person(first_name="Anne", last_name="Martin", email="martin@chu.invalid")
    own, _ = register(session=event, person=person, fee=BY_CARD)
    pay_by_card(helloasso, own.fee)
    own_token = card.SeatPaymentLink(own.fee).token
    order = create_confirmed_order(event, "Martin", "Aubry", fee=FEE)
    if is_order_invoiced:
        [payer] = [payer for payer in get_session_payers(event) if not payer.person]
        issue(session=event, payer=payer.key, kind="invoice", send=False)
    answer_claim(claim=order.registrations.get(person=person), accept=True)
    colleague = order.registrations.get(person__last_name="Aubry")
    summary = correct_registration(registration=colleague, price=Decimal(100)).summary
    payment = how_to_pay(order=order)
    assert (payment.order_credit, card.get_own_credit(own), card.get_own_credit(colleague)) == (0, 180, 0)
    assert card.SeatPaymentLink.load(own_token) is None
    assert card.SeatPaymentLink.load(payment.card.link.token)
    if is_order_invoiced:
        assert summary.endswith("Il reste 280,00 € à payer.")
    else:
        assert (summary, payment.invoices, payment.card.amount_due) == ("", [], 280)
        pay_by_card(helloasso, payment.card.link.target)
        assert list_acknowledged_payments(payment.card.link.target) == [(280, 0)]
    assert [link.target.total for link in how_to_pay(order=order).invoices] == [280]
    assert get_refunds() == [(person, 180)]
    [row] = SessionSalesView(kwargs={"pk": event.pk}).get_payer_rows(set())
    assert {document.person for document in row["documents"]} == {None}
    Fee.objects.filter(registration__state="cancelled").delete()  # The claim is never billed.
    assert_books_balance()


def test_payment_stays_with_the_order_when_a_seat_leaves_it_and_comes_back(helloasso, event):
    order = create_confirmed_order(event, "Barault", "Costier", fee=FEE)
    seat = order.registrations.earliest("pk")
    pay_by_card(helloasso, seat.fee)
    correct_registration(registration=seat, payer_details={"payer": "person"})
    assert (how_to_pay(order=order).order_credit, card.get_own_credit(seat)) == (180, 0)
    assert list_acknowledged_payments(seat.fee) == []
    [invoice] = correct_registration(registration=seat, payer_details={"payer": "employer"}).invoices
    assert (invoice.total, invoice.outstanding, get_refunds()) == (360, 0, [])
    assert_books_balance()


def test_participant_is_told_of_the_refund_when_the_employer_takes_over(helloasso, event, client):
    registration = sign_up(event)
    pay_by_card(helloasso, registration.fee)
    reissue = correct_registration(registration=registration, payer_details=FEE)
    [credit_note] = reissue.credit_notes
    assert f"{reissue.invoices[0].customer_name} doit payer 180,00" in reissue.summary
    assert reissue.summary.endswith(f"rembourser 180,00 € à {credit_note.customer_name}.")
    store_and_send_invoice.call(credit_note.pk)
    emails = "".join(email.text for email in get_emails_to("pro1@exemple.invalid")).replace("\n", " ")
    assert "vous remboursera 180,00" in emails and "vous doit 180,00" in emails
    assert reissue.invoices[0].number not in emails
    assert "vous remboursera 180,00" in client.get(RegistrationLink(registration).path).text
    helloasso.refund(180)
    read_checkouts(Checkout.objects.all())
    assert card.get_own_credit(registration) == 0


def test_payment_of_two_seats_is_promised_back_by_the_one_that_released_it(event):
    first = sign_up(event, fee={"payer": "person"})
    later = create_session(event.course, days=60)
    second, _ = register(session=later, person=first.person, fee={"payer": "person"}, by_staff=True)
    invoices = [invoice_by_staff(event), invoice_by_staff(later)]
    payment = record_payment(invoices=invoices, amount=Decimal(360), received_on=today())
    cancel(registration=first, reason="work")
    assert (card.get_own_credit(first), card.get_own_credit(second)) == (180, 0)
    correct_registration(registration=second, price=Decimal(150))
    assert (card.get_own_credit(first), card.get_own_credit(second)) == (180, 30)
    refund_payment(payment=payment, amount=Decimal(210), received_on=today())
    cancel(registration=second, reason="work")
    assert (card.get_own_credit(first), card.get_own_credit(second)) == (0, 150)


def register_nurse(event, name="Martin", fee=None):
    person = create_person(first_name="Anne", last_name=name, email=f"{name.lower()}@chu.invalid")
    return register(session=event, person=person, fee=fee or {"payer": "person"})[0]


def test_card_is_not_charged_for_somebody_who_has_a_seat_until_it_joins_the_order(helloasso, event, client):
    own = register_nurse(event)
    order = create_confirmed_order(event, "Martin", "Aubry", fee=FEE | {"by_card": True})
    assert "La carte ne règle que" in client.get(OrderLink(order).path).text
    pay_by_card(helloasso, how_to_pay(order=order).card.link.target)
    assert (Payment.objects.get().amount, get_refunds()) == (180, [])
    answer_claim(claim=order.registrations.get(person=own.person), accept=True)
    [link] = how_to_pay(order=order).invoices
    assert (link.target.total, link.target.outstanding) == (360, 180)
    Fee.objects.filter(registration__state="cancelled").delete()  # The claim is never billed.
    assert_books_balance()
