"""Tests of the ZIP that proves to a payer what it has paid for, and of who is in it."""

import io
import zipfile
from datetime import timedelta

import pytest
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from association.finance.links import InvoiceLink
from association.finance.models import Invoice
from association.finance.services.invoices import issue_credit_note
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.roles import Role
from tests import factories
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import get_emails_to
from tests.records import read_actions, read_held, read_thread
from tests.training.billing.helpers import create_employer, mark_attended, register_employees
from tests.training.registration.helpers import FEE, create_confirmed_order, create_professional
from training.billing.models import Fee
from training.billing.payer_proof import CANCELLED_FOLDER, PayerProof
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.registration.models import Certificate
from training.registration.services import attendance
from training.registration.services.guests import OrderLink
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


def issue_to_all(session, kind):
    payers = [payer for payer in get_session_payers(session) if payer.can_be_issued(kind)]
    return [issue(session=session, payer=payer.key, kind=kind, send=False) for payer in payers]


def close(session, absent=""):
    advance_clock(session.ends_at)
    for slot in session.slots.all():
        for row in attendance.get_expected_registrations(session):
            row.marks.create(slot=slot, present=row.person.last_name != absent)
        attendance.sign(slot=slot, signatory="Dr Anne Martin")
    attendance.close(session=session, user=factories.UserFactory())


def open_zip(response):
    return zipfile.ZipFile(io.BytesIO(response.content))


def test_order_gets_the_proof_of_the_seats_that_it_pays(session, client):
    order = create_confirmed_order(session, "Barault", "Costier", "Delmy", "Hugy", "Vidier", fee=FEE)
    Fee.objects.filter(registration__person__last_name="Vidier").update(billed_to="Autre clinique\nAlbi")
    create_confirmed_order(session, "Vidy", email="autre@chu.invalid", fee=FEE)
    Fee.objects.filter(registration__person__last_name="Delmy").update(
        payer="person", billed_to="1 rue\nAlbi"
    )
    Fee.objects.filter(registration__person__last_name="Hugy").update(price=0)
    issue_to_all(session, "agreement")
    assert not PayerProof.for_order(order).is_ready
    close(session, absent="Costier")
    issue_to_all(session, "invoice")
    assert "?justificatifs" in client.get(OrderLink(order).path).text
    archive = open_zip(client.post(f"{OrderLink(order).path}?justificatifs"))
    kinds = [name.split()[0] for name in archive.namelist()]
    assert kinds == ["Certificats/Anne", "Convention", "Facture", "Relevé"]
    text = parse_pdf(archive.read("Relevé des présences.pdf")).words
    names = ["Barault", "Costier", "Delmy", "Hugy", "Vidier", "Vidy"]
    assert [name for name in names if name in text] == names[:2]


def test_employer_outside_an_order_is_told_once_and_finds_cancelled_invoices_apart(
    session, immediate_notifications
):
    hospital, _ = create_employer()
    register_employees(hospital, session)
    Fee.objects.update(is_flat=True, billing_email="compta@chu.invalid")
    [old] = issue_to_all(session, "invoice")
    credit_note = issue_credit_note(invoice=old, reason="Erreur", send=False)
    [new] = issue_to_all(session, "invoice")
    close(session)
    attendance.close(session=session)
    assert sum("Vos justificatifs" in email.subject for email in get_emails_to("compta@chu.invalid")) == 1
    proof = PayerProof.for_organisations(Organisation.objects.filter(pk=hospital.pk))
    names = set(zipfile.ZipFile(io.BytesIO(proof.build_zip([session]))).namelist())
    assert {f"{CANCELLED_FOLDER}{old}.pdf", f"{CANCELLED_FOLDER}{credit_note}.pdf", f"{new}.pdf"} <= names


def test_statement_stays_as_it_was_given_until_a_presence_is_corrected(session):
    hospital, _ = create_employer()
    [seat] = register_employees(hospital, session)
    close(session)
    [invoice] = issue_to_all(session, "invoice")

    def download():
        archive = PayerProof.for_invoice(invoice).build_zip([session])
        return zipfile.ZipFile(io.BytesIO(archive)).read("Relevé des présences.pdf")

    given = download()
    Person.objects.update(last_name="Autre")
    advance_clock(session.ends_at + timedelta(days=40))
    assert download() == given
    seat.certificates.update(revoked_at=session.ends_at)
    assert "remplace la version 1" in parse_pdf(download()).words
    assert session.issued_documents.first().read() == given


def test_person_who_still_waits_gets_no_quote_once_the_session_has_started(session):
    register_employees(create_employer()[0], session)
    session.registrations.update(state="waiting", seat=None)
    assert Fee.objects.get().can_be_listed_on("quote")
    advance_clock(session.starts_at)
    assert not Fee.objects.get().can_be_listed_on("quote")
    assert session.registrations.get().state_for_participant == "Aucune place ne s’est libérée"


def test_closing_leaves_the_certificates_and_their_emails_to_the_worker(session):
    register(session=session, person=create_professional())
    close(session)
    assert not Certificate.objects.get().issued_documents.exists()
    assert DBTaskResult.objects.filter(task_path__endswith="send_thanks_later").count() == 1


def test_employer_and_invoice_prove_only_the_seats_that_they_are_charged(session):
    hospital, _ = create_employer()
    paid, credited = register_employees(hospital, session, 2)
    own_fee = {"payer": "person", "billed_to": "3 rue Privée\n81000 Albi"}
    own = register(session=session, person=create_professional(3), organisation=hospital, fee=own_fee)[0]
    mark_attended(paid, credited, own)
    proof = PayerProof.for_organisations(Organisation.objects.filter(pk=hospital.pk))
    assert not proof.is_ready
    issue_to_all(session, "invoice")
    invoice = Invoice.objects.get(organisation=hospital)
    line = credited.invoiced_seats.get().line
    issue_credit_note(invoice=invoice, reason="Erreur", line_amounts={line.pk: line.total}, send=False)
    for scope in (proof, PayerProof.for_invoice(invoice)):
        assert (list(scope.seats), scope.invoices.count()) == ([paid], 2)
    assert not PayerProof.for_invoice(Invoice.objects.get(person=own.person)).is_ready


def test_representative_downloads_a_session_or_a_year_and_the_invoice_its_seats(
    session, client, staff_client
):
    hospital, director = create_employer()
    register_employees(hospital, session)
    close(session)
    [invoice] = issue_to_all(session, "invoice")
    assert len(open_zip(client.post(f"{InvoiceLink(invoice).path}?justificatifs")).namelist()) == 3
    url = reverse("espace_payer_proof")
    year = session.slots.first().day.year
    client.force_login(director.user)
    assert f"{url}?annee={year}" in client.get(reverse("espace_billing_documents")).text
    assert len(open_zip(client.post(f"{url}?annee={year}")).namelist()) == 3
    assert client.post(f"{url}?annee={year - 1}").status_code == 404
    client.force_login(create_professional(2).user)
    assert client.post(f"{url}?session={session.pk}").status_code == 404
    staff_url = reverse("billingdocument:proof", args=[hospital.pk])
    assert f"{staff_url}?annee={year}" in staff_client(Role.TRAINING_MANAGER).get(staff_url).text


def test_record_holds_an_agreement_until_the_session_then_leads_to_the_proofs(session, create_staff_user):
    manager = create_staff_user(Role.TRAINING_MANAGER)
    hospital, _ = create_employer()
    register_employees(hospital, session)
    [agreement] = issue_to_all(session, "agreement")
    assert agreement.number in read_held(hospital, manager, "billing_document")[0]
    assert read_actions(hospital, manager, "paid_seat") == {}
    close(session)
    issue_to_all(session, "invoice")
    assert read_held(hospital, manager, "billing_document") == []
    assert agreement.number in read_thread(hospital, manager, "billing_document")[0]
    assert list(read_actions(hospital, manager, "paid_seat")) == ["Justificatifs de formation"]
    assert read_actions(hospital, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), "paid_seat") == {}
