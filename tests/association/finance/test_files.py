"""Tests that an invoice is kept as the file that was issued."""

from contextlib import nullcontext
from functools import partial
from importlib import import_module

import pytest
from django.apps import apps
from django.test import TransactionTestCase

from association.finance.models import Invoice, Payment
from association.finance.services.chorus_pro import correct_references
from association.finance.services.deletion import delete_invoices
from association.finance.services.files import get_invoice_pdf, issue_receipt, store_invoice_pdf
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import cancel_payment
from association.finance.services.sending import resend_invoice
from association.organisations.services.contacts import set_billing_email
from cms.documents import services
from cms.documents.models import IssuedDocument
from cms.documents.services import store_missing_documents
from cms.mail.models import Attachment, Message
from tests.association.finance.factories import IBAN, make_invoice, pay, reload_invoice, set_finance_settings
from tests.cms.documents.pdf_parser import parse_pdf
from tests.concurrency import run_race, without_locks
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

NEW_IBAN = "FR14 2004 1010 0505 0001 3M02 606"
SIRET = "73282932000074"


@shared_fixture
def hospital():
    set_finance_settings()
    return OrganisationFactory(siret=SIRET, email="accueil@ch.invalid", billing_email="compta@ch.invalid")


def correct(invoice, **references):
    defaults = {"siret": SIRET, "service_code": "", "order_number": ""}
    correct_references(invoice=invoice, **defaults | references)


def test_download_and_later_email_are_the_file_that_was_sent(hospital):
    invoice = make_invoice(organisation=hospital, send=True)
    set_finance_settings(iban=NEW_IBAN)
    resend_invoice(invoice=invoice)
    assert [bytes(row.content) for row in Attachment.objects.all()] == [get_invoice_pdf(invoice)] * 2
    first, second = Message.objects.order_by("pk")
    assert "remplacent" not in first.text and "remplacent" in second.text


def test_billing_contact_comes_after_the_address_of_the_invoice_and_before_the_usual_one(hospital):
    invoice = make_invoice(organisation=hospital, send=True)
    resend_invoice(invoice=invoice, email="daf@ch.invalid")
    set_billing_email(organisation=hospital, email="")
    resend_invoice(invoice=invoice)
    addresses = Message.objects.order_by("pk").values_list("address", flat=True)
    assert list(addresses) == ["compta@ch.invalid", "daf@ch.invalid", "accueil@ch.invalid"]


def test_worker_stores_once_with_the_ways_to_pay_of_the_day_of_issue(hospital):
    invoice = make_invoice(organisation=hospital)
    set_finance_settings(iban=NEW_IBAN)
    store_missing_documents()
    assert store_invoice_pdf(invoice=invoice) == invoice.issued_documents.get().read()
    assert IBAN in parse_pdf(get_invoice_pdf(invoice)).words


def test_demonstration_renders_an_invoice_only_when_it_is_opened(hospital, settings):
    settings.DEMO = True
    invoice = make_invoice(organisation=hospital)
    store_missing_documents()
    assert not invoice.issued_documents.exists()
    assert IBAN in parse_pdf(get_invoice_pdf(invoice)).words


def test_call_imported_on_an_empty_site_shows_the_network_of_today_and_is_never_stored():
    invoice = make_invoice(imported=True)
    store_missing_documents()
    assert store_invoice_pdf(invoice=invoice) and not invoice.issued_documents.exists()
    set_finance_settings()
    assert IBAN in parse_pdf(get_invoice_pdf(reload_invoice(invoice))).words
    assert issue_credit_note(invoice=invoice, reason="Erreur", send=False).seller["siren"] == SIRET[:9]
    store_missing_documents()
    set_finance_settings(iban=NEW_IBAN)
    assert (
        NEW_IBAN in parse_pdf(get_invoice_pdf(reload_invoice(invoice))).words
        and not invoice.issued_documents.exists()
    )


def test_upgrade_fixes_the_ways_to_pay_and_the_siret_that_version_1_0_read_at_each_download(hospital):
    invoice = make_invoice(organisation=hospital)
    former_keys = ("name", "legal", "address", "siren", "siret", "vat_number")
    Invoice.objects.update(seller={key: invoice.seller[key] for key in former_keys})
    set_finance_settings(siret=SIRET)
    import_module("association.finance.migrations.0007_freeze_invoices").freeze_invoices(apps, None)
    assert reload_invoice(invoice).seller == invoice.seller | {"siret": SIRET}


def test_corrected_references_make_a_new_file_and_keep_the_former(hospital):
    invoice = make_invoice(organisation=hospital, send=True)
    sent = get_invoice_pdf(invoice)
    for _ in range(2):
        correct(invoice, siret="73282932000082", order_number="EJ-42")
    former, current = invoice.issued_documents.all()
    assert former.read() == sent
    assert current.read() == get_invoice_pdf(invoice) and "EJ-42" in parse_pdf(current.read()).words
    assert "remplace la version 1" in parse_pdf(current.read()).words


def test_receipt_stays_as_it_was_given_and_a_cancellation_is_a_version_that_names_it(hospital):
    payment = pay(make_invoice(organisation=hospital))
    given = issue_receipt(payment=payment)
    set_finance_settings(iban=NEW_IBAN)
    assert issue_receipt(payment=Payment.objects.get()) == given
    cancel_payment(payment=payment, reason="Chèque impayé")
    words = " ".join(parse_pdf(issue_receipt(payment=Payment.objects.get())).words.split())
    assert "remplace la version 1" in words and "plus valable" in words
    assert payment.issued_documents.first().read() == given


def test_purge_deletes_the_file(hospital, django_capture_on_commit_callbacks):
    file = make_invoice(organisation=hospital, send=True).issued_documents.get().file
    with django_capture_on_commit_callbacks(execute=True):
        delete_invoices(Invoice.objects.all())
    assert not IssuedDocument.objects.exists() and not file.storage.exists(file.name)


@pytest.mark.postgresql
class FileRaces(TransactionTestCase):
    def test_worker_and_sender_store_one_file(self):
        for locks, first_outcome in ((without_locks, "IntegrityError"), (nullcontext, "done")):
            invoice = make_invoice()
            store = partial(store_invoice_pdf, invoice=invoice)
            with locks():
                outcomes = run_race(store, store, before=[(services, "ContentFile")])
            assert (outcomes, invoice.issued_documents.count()) == ([first_outcome, "done"], 1)
