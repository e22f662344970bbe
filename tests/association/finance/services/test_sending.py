"""Tests of who is e-mailed an invoice, and of what the e-mail says."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from association.finance.links import InvoiceLink
from association.finance.services.invoices import Customer, issue_credit_note
from association.finance.services.sending import (
    queue_invoice_email,
    readdress_invoice,
    resend_invoice,
    send_invoice_later,
    store_and_send_invoice,
)
from association.organisations.services.contacts import add_contact
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import IBAN, make_invoice, pay, reload_invoice, set_finance_settings
from tests.association.finance.rows import create_credit_note, create_invoice, create_payment
from tests.association.row_factories import create_member
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
ADDRESS = "factures@opco.invalid"


def send(*invoices, template="invoice"):
    return queue_invoice_email(list(map(reload_invoice, invoices)), kind="invoice", template=template)


def test_invoice_is_sent_again_to_a_corrected_address_that_it_keeps():
    invoice = create_invoice(email="faux@opco.invalid")
    with record_effects() as effects:
        resend_invoice(invoice=invoice, email=ADDRESS)
    assert (effects.actions, effects.emails) == (["finance.resend"], [("finance.invoice", ADDRESS)])
    assert effects.entries[0].values == {"email": ["faux@opco.invalid", ADDRESS]}
    assert effects.messages[0].attachments.count() == 1
    with pytest.raises(BusinessRuleError, match="Aucune adresse"):
        resend_invoice(invoice=invoice)
    invoice.refresh_from_db()
    assert invoice.email == ADDRESS


def test_other_billing_contacts_are_in_copy_and_only_a_debt_links_to_the_page_of_the_organisation():
    hospital = create_member(billing_email="compta@ch.invalid")
    add_contact(organisation=hospital, role="billing", email="daf@ch.invalid")
    add_contact(organisation=hospital, role="correspondent", email="secretariat@ch.invalid")
    invoice = create_invoice(organisation=hospital)
    with record_effects() as effects:
        unpaid = send(invoice)
    assert effects.emails == [("finance.invoice", "compta@ch.invalid"), ("membership.copy", "daf@ch.invalid")]
    create_payment(invoice)
    page = reverse("organisation_page_request")
    assert [page in message.text for message in (unpaid, send(invoice))] == [True, False]


def test_worker_sends_once_and_stores_the_file_even_without_an_address():
    addressed = create_invoice(email=ADDRESS)
    postal = create_invoice()
    with record_effects() as effects:
        for invoice in (addressed, addressed, postal):
            store_and_send_invoice.call(invoice.pk)
    assert (effects.emails, postal.issued_documents.count()) == ([("finance.invoice", ADDRESS)], 1)


def test_grouped_email_attaches_no_imported_call_and_is_answered_to_an_address_that_all_share():
    own = create_invoice(email=ADDRESS, reply_to="formation@reseau.invalid")
    imported = create_invoice(email=ADDRESS, number="H2020-0001")
    grouped = send(own, imported, template="grouped_reminder")
    assert (grouped.attachments.count(), "joints" in grouped.text) == (1, True)
    assert own.reply_to not in str(grouped.reply_to)
    assert own.reply_to in str(send(own).reply_to)


@pytest.mark.parametrize(("printed", "is_announced"), [("Par chèque", True), ("", False)])
def test_email_says_when_the_ways_to_pay_are_not_those_of_the_document(printed, is_announced):
    set_finance_settings()
    text = send(create_invoice(email=ADDRESS, seller={"how_to_pay": printed})).text
    assert (IBAN in text, "remplacent" in text) == (True, is_announced)


def test_email_greets_a_person_by_name_and_announces_no_way_to_pay_if_there_is_none():
    person = create_person(email="eva@exemple.invalid", last_name="Durand")
    text = send(create_invoice(person=person, seller={"how_to_pay": "Par chèque"})).text
    assert ("Durand" in text, "remplacent" in text) == (True, False)


def test_worker_lets_a_large_call_finish_before_it_sends():
    send_invoice_later(create_invoice())
    assert DBTaskResult.objects.get(task_path__endswith="send_invoice").run_after > timezone.now()


@pytest.mark.parametrize(("credited", "is_owed"), [(30, True), (100, False)])
def test_credit_note_says_what_is_left_to_pay(credited, is_owed):
    text = send(create_credit_note(create_invoice(), credited, email=ADDRESS)).text
    assert ("il reste" in text, "70,00" in text, "vous doit" in text) == (is_owed, is_owed, False)


def test_credit_note_says_what_the_network_owes_back():
    invoice = make_invoice(100)
    pay(invoice, amount=90)
    note = issue_credit_note(invoice=invoice, amount=Decimal(30), reason="Absence", send=False)
    with record_effects() as effects:
        resend_invoice(invoice=note, email=ADDRESS)
    assert "vous doit 20,00" in " ".join(effects.messages[0].text.split())


@pytest.mark.parametrize(
    ("credited", "is_paid", "has_left", "email_count"),
    [(100, False, False, 0), (30, False, False, 2), (100, True, False, 2), (100, False, True, 2)],
)
def test_invoice_cancelled_before_it_leaves_stays_with_its_credit_note(
    credited, is_paid, has_left, email_count
):
    invoice = make_invoice(customer=Customer("OPCO", email=ADDRESS), send=True, in_background=True)
    if is_paid:
        pay(invoice)
    with record_effects() as effects:
        if has_left:
            store_and_send_invoice.call(invoice.pk)
        issue_credit_note(invoice=invoice, amount=Decimal(credited), reason="Erreur")
        store_and_send_invoice.call(invoice.pk)
    assert effects.emails == [("finance.invoice", ADDRESS)] * email_count
    assert any("ne le payez pas" in " ".join(row.text.split()) for row in effects.messages) == is_paid


def test_link_that_names_no_reader_expires_unless_the_invoice_has_its_own_address():
    hospital = create_member(billing_email="compta@ch.invalid")
    invoice = create_invoice(organisation=hospital)
    addressed = create_invoice(organisation=hospital, email=ADDRESS)
    links = [InvoiceLink(invoice), InvoiceLink(invoice, "compta@ch.invalid"), InvoiceLink(addressed)]
    advance_clock(timedelta(days=89))
    assert all(InvoiceLink.load(link.token) for link in links)
    advance_clock(timedelta(days=2))
    assert [InvoiceLink.load(link.token) is not None for link in links] == [False, True, True]


def test_link_of_each_contact_ends_with_their_role():
    hospital = create_member(billing_email="compta@ch.invalid")
    add_contact(organisation=hospital, role="billing", email="daf@ch.invalid")
    with record_effects() as effects:
        send(create_invoice(organisation=hospital))
        send(create_invoice(organisation=hospital, email=ADDRESS))
    tokens = [re.search(r"/paiement/facture/(\S+)/", message.text)[1] for message in effects.messages]
    assert [InvoiceLink.load(token).recipient for token in tokens] == [
        "compta@ch.invalid",
        "daf@ch.invalid",
        None,
    ]
    hospital.contacts.filter(email="daf@ch.invalid").update(role="training")
    assert [InvoiceLink.load(token) is not None for token in tokens] == [True, False, True]


def test_link_sent_to_a_mistyped_address_ends_when_the_invoice_of_a_person_is_readdressed():
    invoice = create_invoice(person=factories.create_person(email="anne@chu.invalid"), email=ADDRESS)
    token = InvoiceLink(invoice).token
    assert InvoiceLink.load(token)
    readdress_invoice(invoice=invoice, email="comptable@cabinet.invalid")
    assert InvoiceLink.load(token) is None
