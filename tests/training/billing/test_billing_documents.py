"""Tests of billing, from quote to paid invoice, and of corrections by credit note."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.documents import render_invoice
from association.finance.models import Invoice
from association.finance.rules import VatRegime
from association.finance.services.invoices import issue_credit_note
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.sender import drain
from tests import factories
from tests.association.finance.factories import pay, set_finance_settings
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import get_emails_to
from tests.queries import count_page_queries
from tests.training.billing.helpers import create_employer, mark_attended, register_employees
from tests.training.registration.helpers import create_professional
from training.billing.documents import render_billing_pdf
from training.billing.espace import certificates_for
from training.billing.models import BillingDocument, Fee
from training.billing.services.fees import correct_fee, fees_to_invoice
from training.billing.services.issuing import accept_document, issue, issue_all
from training.billing.services.payers import get_session_payers
from training.billing.services.sending import send_again
from training.catalogue.models import Course, CourseSession
from training.registration.models import Certificate, Registration
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


def issue_document(session, kind):
    """Issue a billing document of the given kind for the session's only payer."""
    [payer] = get_session_payers(session)
    return issue(session=session, payer=payer.key, kind=kind)


@pytest.fixture
def invoice(session):
    """An invoice for two people whose employer pays."""
    organisation, _ = create_employer()
    mark_attended(*register_employees(organisation, session, 2))
    return issue_document(session, "invoice")


def test_quote_to_payment_workflow_through_views(staff_client, session):
    organisation, _ = create_employer()
    registrations = register_employees(organisation, session, 2)
    client = staff_client(Role.TRAINING_MANAGER)
    url = reverse("billingdocument:session", args=[session.pk])

    def establish(kind):
        [payer] = get_session_payers(session)
        return client.post(url, {"payers": [payer.key], "kind": kind}, follow=True).text

    assert "1 devis" in establish("quote")
    assert "1 convention" in establish("agreement")
    mark_attended(*registrations)
    ended_at = factories.now() - timedelta(days=1)
    CourseSession.objects.update(starts_at=ended_at - timedelta(hours=8), ends_at=ended_at)
    assert "Facturer les places" in client.get(session.get_backoffice_url()).text
    assert "1 facture" in establish("invoice")
    (quote, agreement) = BillingDocument.objects.order_by("pk")
    invoice = Invoice.objects.get()
    assert [document.number[0] for document in (quote, agreement, invoice)] == ["D", "C", "F"]
    assert [document.attachments.get().name for document in get_emails_to("direction@exemple.invalid")] == [
        f"{document.number}.pdf" for document in (quote, agreement, invoice)
    ]
    assert session.get_backoffice_url() in client.get(invoice.get_backoffice_url()).text
    pay(invoice)
    session_html = client.get(reverse("registration:index", query={"session": session.pk})).text
    assert "180,00 €, facture payée" in session_html
    assert client.get(reverse("billingdocument:pdf", args=[quote.pk])).content.startswith(b"%PDF")


def test_person_is_quoted_only_once_unless_fee_changes(session):
    organisation, _ = create_employer()
    first = register_employees(organisation, session)
    issue_document(session, "quote")
    with pytest.raises(BusinessRuleError, match="figurent déjà sur"):
        issue_document(session, "quote")
    [late] = register_employees(organisation, session, first=2)
    assert [line.registration for line in issue_document(session, "quote").lines.all()] == [late]
    correct_fee(fee=first[0].fee, price=Decimal(90))
    assert issue_document(session, "quote").total == 90


def test_credited_person_is_not_auto_invoiced_and_documents_are_shown(invoice, session, staff_client):
    client = staff_client(Role.TRAINING_MANAGER)
    url = reverse("billingdocument:session", args=[session.pk])
    credit_note = issue_credit_note(invoice=invoice, reason="Offert")
    page = client.get(url)
    assert page.context["form"]["kind"].value() == "agreement", "the forgotten agreement comes next"
    assert invoice.number in page.text and credit_note.number in page.text
    assert not fees_to_invoice().exists()
    issue_document(session, "agreement")
    assert not client.get(url).context["form"]["payers"].value()
    correct_fee(fee=session.registrations.first().fee, price=Decimal(90))
    assert fees_to_invoice().count() == 1


def test_event_has_no_agreement_and_does_not_claim_the_exemption_of_training(session):
    mark_attended(*register_employees(create_employer()[0], session))
    session.course.kind = Course.Kind.EVENT
    assert not get_session_payers(session)[0].can_be_issued("agreement")
    with pytest.raises(BusinessRuleError, match="pas de convention"):
        issue_document(session, "agreement")
    invoice = issue_document(session, "invoice")
    assert invoice.vat_regime == VatRegime.SMALL
    assert "formation" not in parse_pdf(render_invoice(invoice)).words.replace(invoice.subject, "")


def test_self_payer_is_mailed_a_contract(session):
    register(
        session=session, person=create_professional(1), fee={"payer": "person", "billed_to": "1 rue X\nAlbi"}
    )
    [payer] = get_session_payers(session)
    assert "contrat" in issue_all(session=session, payers=[payer.key], kind="agreement")
    email = get_emails_to("pro1@exemple.invalid")[-1]
    assert email.subject.startswith("Contrat ")
    assert "convention" not in email.text.lower()


def test_agreement_pdf_renders_for_self_payer_and_for_fund(session):
    register(
        session=session, person=create_professional(1), fee={"payer": "person", "billed_to": "1 rue X\nAlbi"}
    )
    fund = {"payer": "fund", "fund": "OPCO Exemple\n75000 Paris", "billed_to": "Clinique\nAlbi"}
    register(session=session, person=create_professional(2), fee=fund)
    for payer in get_session_payers(session):
        document = issue(session=session, payer=payer.key, kind="agreement")
        assert session.course.provider.signatory in parse_pdf(render_billing_pdf(document)).words


def test_invoice_without_payment_instructions_is_refused_after_a_warning(staff_client, session):
    mark_attended(*register_employees(create_employer()[0], session))
    client = staff_client(Role.TRAINING_MANAGER)
    url = reverse("billingdocument:session", args=[session.pk])
    warning = "Une facture doit dire comment payer"
    assert warning not in client.get(url).text
    set_finance_settings(iban="")
    assert warning in client.get(url).text
    with pytest.raises(BusinessRuleError, match="comment payer"):
        issue_document(session, "invoice")


def test_only_employer_can_view_and_accept_its_documents(client, session):
    organisation, representative = create_employer()
    register_employees(organisation, session)
    quote = issue_document(session, "quote")
    agreement = issue_document(session, "agreement")
    with pytest.raises(BusinessRuleError, match="plus valable"):
        accept_document(document=quote, by="Claude Petit", on=quote.due_on + timedelta(days=1))
    url = reverse("espace_billing_document", args=[agreement.pk])
    client.force_login(create_professional(7).user)
    assert client.get(url).status_code == 404
    client.force_login(representative.user)
    assert "Conventions et justificatifs" in client.get(reverse("espace_organisation"), follow=True).text
    page = client.get(reverse("espace_billing_documents")).text
    assert agreement.number in page
    assert client.get(url).content.startswith(b"%PDF")
    accepted_html = client.post(
        reverse("espace_billing_document_accept", args=[agreement.pk]), follow=True
    ).text
    assert "accord reçu" in accepted_html
    assert "Donner notre accord" not in accepted_html


def test_employer_sees_only_valid_certificates_of_trainees_invoiced_to_it(session):
    organisation, representative = create_employer()
    invoiced, revoked, erased, credited, not_invoiced = register_employees(organisation, session, 5)
    mark_attended(credited)
    issue_credit_note(invoice=issue_document(session, "invoice"), reason="Erreur")
    Registration.objects.filter(pk=credited.pk).update(state="absent")
    mark_attended(invoiced, revoked, erased)
    issue_document(session, "invoice")
    certificates = [
        Certificate.objects.create(
            registration=row, code=row.pk, content={}, revoked_at=factories.now() if row == revoked else None
        )
        for row in (invoiced, revoked, erased, credited, not_invoiced)
    ]
    Registration.objects.filter(pk=erased.pk).update(person=None)
    assert list(certificates_for(representative.user)) == certificates[:1]
    assert not certificates_for(factories.create_representative(create_professional(7)).person.user)


def test_query_count_is_independent_of_number_of_payers(staff_client, session):
    client = staff_client(Role.TRAINING_MANAGER)
    self_paid = {"payer": "person", "billed_to": "1 rue X\n31000 Toulouse"}
    register(session=session, person=create_professional(1), fee=self_paid)
    baseline = count_page_queries(client, reverse("billingdocument:session", args=[session.pk]))
    for number in range(2, 4):
        register(session=session, person=create_professional(number), fee=self_paid)
    assert count_page_queries(client, reverse("billingdocument:session", args=[session.pk])) == baseline <= 30


def test_typed_hospital_name_and_number_are_not_grouped_with_its_staff(session):
    hospital, _ = create_employer()
    register_employees(hospital, session, 2)
    [hospital_payer] = get_session_payers(session)
    hospital.siret = None
    hospital.save()
    Fee.objects.update(siret="", order_number="")
    payer_data = {
        "payer": "employer",
        "billed_to": "\n".join(hospital_payer.lines),
        "order_number": str(hospital.pk),
    }
    register(session=session, person=create_professional(7, last_name="Aaa"), fee=payer_data)
    payers_by_organisation = {payer.organisation: payer for payer in get_session_payers(session)}
    assert {organisation: len(payer.fees) for organisation, payer in payers_by_organisation.items()} == {
        hospital: 2,
        None: 1,
    }
    result = issue_all(session=session, payers=[payers_by_organisation[None].key], kind="quote")
    assert f"faute d’adresse e-mail : {BillingDocument.objects.get().number}." in result


def test_bounced_quote_is_flagged_until_it_is_sent_again(staff_client, session):
    register_employees(create_employer()[0], session)
    quote = issue_document(session, "quote")
    client = staff_client(Role.TRAINING_MANAGER)
    pages = (reverse("billingdocument:index"), reverse("billingdocument:inspect", args=[quote.pk]))
    drain(message_queue)
    message_queue.record_bounce(get_emails_to("direction@exemple.invalid")[-1].pk, BounceKind.FULL)
    assert all("Non distribué" in client.get(url).text for url in pages)
    send_again(document=quote)
    assert not any("Non distribué" in client.get(url).text for url in pages)
