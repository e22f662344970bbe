"""Tests of billing, from quote to paid invoice, and of corrections by credit note."""

import csv
import io
from datetime import timedelta
from decimal import Decimal

import pytest
from django.db.models import Sum
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.sender import drain
from cms.site.pages.models import NetworkSettings
from tests import factories
from tests.association.membership.dues import set_dues_settings
from tests.cms.mail.reading import mailed
from tests.queries import count_page_queries
from tests.training.billing.selling import employer, mark_attended, register_employees
from tests.training.registration.writing import professional
from training.billing.documents import render_billing_pdf
from training.billing.models import BillingDocument, Fee, InvoicePayment
from training.billing.services.fees import correct_fee, fees_to_invoice
from training.billing.services.issuing import accept_document, issue, issue_all, issue_credit_note
from training.billing.services.payers import get_session_payers
from training.billing.services.payments import cancel_payment, record_payment
from training.billing.services.sending import send_again
from training.catalogue.models import CourseSession
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


def make(session, kind):
    """Issue a billing document of the given kind for the session's only payer."""
    [payer] = get_session_payers(session)
    return issue(session=session, payer=payer.key, kind=kind)


@pytest.fixture
def invoice(session):
    """An invoice for two people whose employer pays."""
    organisation, _ = employer()
    mark_attended(*register_employees(organisation, session, 2))
    return make(session, "invoice")


def test_quote_to_payment_workflow_through_views(staff_client, session):
    organisation, _ = employer()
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
    assert "Facturer les places suivies" in client.get(session.get_backoffice_url()).text
    assert "1 facture" in establish("invoice")
    quote, agreement, invoice = BillingDocument.objects.order_by("pk")
    assert [document.full_number[0] for document in (quote, agreement, invoice)] == ["D", "C", "F"]
    assert [document.attachments.get().name for document in mailed("direction@exemple.invalid")] == [
        f"{document.full_number}.pdf" for document in (quote, agreement, invoice)
    ]
    payment_url = reverse("billingdocument:payer", args=[invoice.pk])
    half_payment = {"amount": "180", "received_on": factories.today().isoformat(), "means": "transfer"}
    for _ in range(2):  # Each half is submitted twice, as by a double click.
        form = half_payment | {"owed": client.get(payment_url).context["form"]["owed"].value()}
        assert client.post(payment_url, form).status_code == 302
        page_text = client.post(payment_url, form, follow=True).text
        assert "peut-être déjà enregistré" in page_text or "n’est pas possible" in page_text
    session_html = client.get(reverse("registration:session", args=[session.pk])).text
    assert "180,00 €, facture payée" in session_html
    assert client.get(reverse("billingdocument:pdf", args=[invoice.pk])).content.startswith(b"%PDF")


def test_person_is_quoted_only_once_unless_fee_changes(session):
    organisation, _ = employer()
    first = register_employees(organisation, session)
    make(session, "quote")
    with pytest.raises(BusinessRuleError, match="figurent déjà sur"):
        make(session, "quote")
    [late] = register_employees(organisation, session, first=2)
    assert [line.registration for line in make(session, "quote").lines.all()] == [late]
    correct_fee(fee=first[0].fee, price=Decimal(90))
    assert make(session, "quote").total == 90


def test_only_attendees_are_invoiced_and_only_once(session):
    organisation, _ = employer()
    first, _ = register_employees(organisation, session, 2)
    with pytest.raises(BusinessRuleError):
        make(session, "invoice")
    mark_attended(first)
    assert make(session, "invoice").total == 180
    with pytest.raises(BusinessRuleError):
        make(session, "invoice")
    with pytest.raises(BusinessRuleError, match="déjà facturée"):
        correct_fee(fee=first.fee, price=Decimal(0))


def test_numbering_has_no_gap_after_refused_operations(session):
    self_paid = {"payer": "person", "billed_to": "1 rue X\n31000 Toulouse"}
    for number in range(1, 4):
        register(session=session, person=professional(number), fee=self_paid)
    keys = [session_payer.key for session_payer in get_session_payers(session)]
    result = issue_all(session=session, payers=[keys[0], "nobody", *keys[1:]], kind="quote")
    assert result.startswith("3 devis. Le payeur a été modifié")
    assert sorted(BillingDocument.objects.values_list("number", flat=True)) == [1, 2, 3]


def test_line_is_credited_once_and_can_be_invoiced_again(invoice):
    line = invoice.lines.first()
    credit_note = issue_credit_note(document=invoice, lines=[line], reason="Prix des adhérents")
    with pytest.raises(BusinessRuleError):
        issue_credit_note(document=invoice, lines=[line], reason="Encore")
    assert (credit_note.total, read(invoice).balance.outstanding) == (180, 180)
    correct_fee(fee=line.registration.fee, price=Decimal(100))
    assert make(invoice.session, "invoice").total == 100
    assert read(invoice).total == 360


def test_credited_person_is_not_auto_invoiced_and_documents_are_shown(invoice, staff_client):
    client, session = staff_client(Role.TRAINING_MANAGER), invoice.session
    url = reverse("billingdocument:session", args=[session.pk])
    credit_note = issue_credit_note(document=invoice, lines=list(invoice.lines.all()), reason="Offert")
    page = client.get(url)
    assert page.context["form"]["kind"].value() == "agreement", "the forgotten agreement comes next"
    assert invoice.full_number in page.text and credit_note.full_number in page.text
    assert not fees_to_invoice().exists()
    make(session, "agreement")
    assert not client.get(url).context["form"]["payers"].value()
    correct_fee(fee=session.registrations.first().fee, price=Decimal(90))
    assert fees_to_invoice().count() == 1


def test_payment_cannot_exceed_balance_and_cancelling_it_reopens_invoice(invoice):
    def pay(amount):
        return record_payment(document=invoice, amount=Decimal(amount), received_on=factories.today())

    first = pay(300)
    with pytest.raises(BusinessRuleError, match="60,00"):
        pay(61)
    pay(60)
    assert read(invoice).status_display == "Payée"
    cancel_payment(payment=first, reason="Chèque sans provision")
    assert read(invoice).status_display == "Payée en partie"
    assert InvoicePayment.objects.count() == 2


def test_documents_sum_their_lines_and_are_all_in_accounting_export(invoice, staff_client):
    issue_credit_note(document=invoice, lines=[invoice.lines.first()], reason="Erreur")
    for document in BillingDocument.objects.all():
        assert document.lines.aggregate(sum=Sum("total"))["sum"] == document.total
        assert render_billing_pdf(document).startswith(b"%PDF")
    url = reverse("training_sales") + f"?annee={factories.today().year}"
    client = staff_client(Role.TRAINING_MANAGER)
    assert "180,00" in client.get(url).text
    csv_text = client.get(f"{url}&export=csv").content.decode("utf-8-sig")
    rows = list(csv.DictReader(io.StringIO(csv_text), delimiter=";"))
    assert [row["Total"] for row in rows] == ["360,00", "-180,00"]


def test_agreement_pdf_renders_for_self_payer_and_for_fund(session):
    register(session=session, person=professional(1), fee={"payer": "person", "billed_to": "1 rue X\nAlbi"})
    fund = {"payer": "fund", "fund": "OPCO Exemple\n75000 Paris", "billed_to": "Clinique\nAlbi"}
    register(session=session, person=professional(2), fee=fund)
    for payer in get_session_payers(session):
        document = issue(session=session, payer=payer.key, kind="agreement")
        assert render_billing_pdf(document).startswith(b"%PDF")


def test_quote_is_refused_when_network_has_no_siren(session):
    register_employees(employer()[0], session)
    NetworkSettings.objects.update(siren="")
    with pytest.raises(BusinessRuleError, match="SIREN"):
        make(session, "quote")


def test_invoice_without_payment_instructions_is_issued_after_a_warning(staff_client, session):
    mark_attended(*register_employees(employer()[0], session))
    client, url = staff_client(Role.TRAINING_MANAGER), reverse("billingdocument:session", args=[session.pk])
    warning = "Les factures n’indiqueront pas les modalités de paiement"
    assert warning not in client.get(url).text
    set_dues_settings(how_to_pay="")
    assert warning in client.get(url).text
    assert render_billing_pdf(make(session, "invoice")).startswith(b"%PDF")
    assert warning not in client.get(url).text


def test_only_employer_can_view_and_accept_its_documents(client, session):
    organisation, representative = employer()
    register_employees(organisation, session)
    quote, agreement = make(session, "quote"), make(session, "agreement")
    with pytest.raises(BusinessRuleError, match="plus valable"):
        accept_document(document=quote, by="Claude Petit", on=quote.due_on + timedelta(days=1))
    url = reverse("espace_billing_document", args=[agreement.pk])
    client.force_login(professional(7).user)
    assert client.get(url).status_code == 404
    client.force_login(representative.user)
    assert "Devis et factures" in client.get(reverse("espace_dues")).text
    page = client.get(reverse("espace_billing_documents")).text
    assert agreement.full_number in page
    assert client.get(url).content.startswith(b"%PDF")
    accepted_html = client.post(
        reverse("espace_billing_document_accept", args=[agreement.pk]), follow=True
    ).text
    assert "accord reçu" in accepted_html
    assert "Donner notre accord" not in accepted_html


def test_query_count_is_independent_of_number_of_payers(staff_client, session):
    client = staff_client(Role.TRAINING_MANAGER)
    self_paid = {"payer": "person", "billed_to": "1 rue X\n31000 Toulouse"}
    register(session=session, person=professional(1), fee=self_paid)
    baseline = count_page_queries(client, reverse("billingdocument:session", args=[session.pk]))
    for number in range(2, 11):
        register(session=session, person=professional(number), fee=self_paid)
    assert count_page_queries(client, reverse("billingdocument:session", args=[session.pk])) == baseline <= 30


def read(document):
    return BillingDocument.objects.with_balance().get(pk=document.pk)


def test_stranger_using_hospital_siret_is_billed_separately_from_its_staff(session):
    """Anyone can type the hospital's SIRET, and the billing e-mail address is then their own."""
    hospital, _ = employer()
    staff = register_employees(hospital, session, 2)
    stranger = professional(7, last_name="Abadie")
    payer_data = {"payer": "employer", "siret": hospital.siret, "billing_email": "ailleurs@exemple.invalid"}
    register(session=session, person=stranger, fee=payer_data)
    people = {
        payer.email: [fee.registration.person for fee in payer.fees] for payer in get_session_payers(session)
    }
    assert people == {
        "ailleurs@exemple.invalid": [stranger],
        "": [registration.person for registration in staff],
    }


def test_same_siret_with_different_billing_emails_gives_separate_payers(session):
    hospital, _ = employer()
    for index, email in enumerate(("compta@ch-exemple.invalid", "compta.ch@exemple.invalid")):
        payer_data = {"payer": "employer", "siret": hospital.siret, "billing_email": email}
        register(session=session, person=professional(index + 1), fee=payer_data)
    assert [len(payer.fees) for payer in get_session_payers(session)] == [1, 1]


def test_typed_hospital_name_and_number_are_not_grouped_with_its_staff(session):
    hospital, _ = employer()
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
    register(session=session, person=professional(7, last_name="Aaa"), fee=payer_data)
    payers_by_organisation = {payer.organisation: payer for payer in get_session_payers(session)}
    assert {organisation: len(payer.fees) for organisation, payer in payers_by_organisation.items()} == {
        hospital: 2,
        None: 1,
    }
    result = issue_all(session=session, payers=[payers_by_organisation[None].key], kind="quote")
    assert f"faute d’adresse e-mail : {BillingDocument.objects.get().full_number}." in result


def test_acceptance_recorded_by_staff_is_labelled_and_payer_notified(staff_client, session):
    organisation, representative = employer()
    register_employees(organisation, session)
    document, manager = make(session, "agreement"), staff_client(Role.TRAINING_MANAGER)
    url = f"/admin/billingdocument/accord/{document.pk}/"
    assert (
        "La date de l’accord doit être comprise entre"
        in manager.post(url, {"by": "M. Petit", "on": "01/01/2020"}, follow=True).text
    )
    manager.post(url, {"by": "M. Petit", "on": f"{document.issued_on:%d/%m/%Y}"})
    document.refresh_from_db()
    assert document.agreed_by == "M. Petit (enregistré par le réseau)"
    assert mailed(representative.preferred_email)[-1].subject.startswith("Votre accord est enregistré")


def test_bounced_invoice_is_flagged_until_it_is_sent_again(staff_client, invoice):
    client = staff_client(Role.TRAINING_MANAGER)
    pages = (reverse("billingdocument:index"), reverse("billingdocument:inspect", args=[invoice.pk]))
    drain(message_queue)
    message_queue.record_bounce(mailed("direction@exemple.invalid")[-1].pk, BounceKind.FULL)
    assert all("Non distribué" in client.get(url).text for url in pages)
    send_again(document=invoice)
    assert not any("Non distribué" in client.get(url).text for url in pages)
