"""Tests of the list of invoices to deposit on Chorus Pro."""

import io
import zipfile
from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from lxml import html
from pypdf import PdfReader

from association.finance.backoffice.chorus_pro import DepositForm
from association.finance.journal.closing import close_year
from association.finance.models import Invoice
from association.finance.rules import Source
from association.finance.services.chorus_pro import (
    correct_references,
    get_missing_references,
    record_deposit,
    record_rejection,
    update_customer,
)
from association.finance.services.files import get_invoice_pdf
from association.finance.services.invoices import Customer, issue_credit_note
from association.organisations.models import Organisation, OrganisationType
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, pay, reload_invoice, set_finance_settings
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hospital():
    return OrganisationFactory(sector="public", siret="73282932000074", requires_order_number=True)


def test_only_what_a_public_body_awaits_is_to_deposit(hospital):
    unpaid, paid, cancelled, deposited = (make_invoice(organisation=hospital) for _ in range(4))
    make_invoice(organisation=OrganisationFactory(sector="private"))
    make_invoice(organisation=hospital, imported=True)
    pay(paid)
    record_deposit(invoices=[deposited], deposited_on=today())
    issue_credit_note(invoice=cancelled, reason="Erreur")
    partial = issue_credit_note(invoice=unpaid, amount=Decimal(10), reason="Remise")
    full = issue_credit_note(invoice=deposited, reason="Erreur")
    assert set(Invoice.objects.to_deposit()) == {unpaid, partial, full}


def test_deposit_cannot_be_in_the_future(hospital):
    with pytest.raises(BusinessRuleError, match="date de dépôt"):
        record_deposit(
            invoices=[make_invoice(organisation=hospital)], deposited_on=today() + timedelta(days=1)
        )


def test_deposit_of_an_incomplete_invoice_is_questioned(hospital):
    set_finance_settings(siret="35600000000048")
    first, second = (make_invoice(organisation=hospital) for _ in range(2))
    data = {"invoices": [first.pk], "deposited_on": today()}
    assert f"{first.number} (n°" in str(DepositForm(data).errors)
    data[f"confirm_{first.number}"] = "on"
    assert DepositForm(data).is_valid()
    assert not DepositForm(data | {"invoices": [first.pk, second.pk]}).is_valid()


def test_invoice_is_completed_deposited_and_listed_again_after_a_rejection(hospital, staff_client):
    set_finance_settings(siret="35600000000048")
    invoice = make_invoice(organisation=hospital)
    client = staff_client(Role.ACCOUNTANT)
    list_url = reverse("invoice:chorus")
    form_url = reverse("invoice:references", args=[invoice.pk])
    assert "À compléter" in client.get(list_url).text
    references = {"siret": hospital.siret, "order_number": "EJ-42"}
    page = client.post(f"{form_url}?liste", references, follow=True).text
    assert "Engagement EJ-42" in page and "À compléter" not in page
    for _ in range(2):
        page = client.post(list_url, {"invoices": [invoice.pk], "deposited_on": today()}, follow=True).text
    assert "Aucun document à déposer" in page and reload_invoice(invoice).deposited_on == today()
    assert "Déposés, en attente de paiement" in page
    rejection = {"selected": [invoice.pk], "reason": "Engagement inconnu"}
    client.post(reverse("invoice:rejet_bulk"), rejection)
    assert "Engagement inconnu" in client.get(list_url).text
    assert "Rejet sur Chorus Pro" in client.get(invoice.get_backoffice_url()).text
    assert "Factures rejetées sur Chorus Pro" in client.get(reverse("wagtailadmin_home")).text
    client.post(form_url, references | {"order_number": "EJ-43", "deposited_on": today()})
    invoice = reload_invoice(invoice)
    assert (invoice.order_number, invoice.deposited_on, invoice.rejection_reason) == ("EJ-43", today(), "")
    client.post(form_url, references)
    assert invoice in Invoice.objects.to_deposit()


def test_missing_siret_is_asked_on_the_customer_so_that_it_is_typed_once(staff_client):
    customer = OrganisationFactory(sector="public", siret=None)
    make_invoice(organisation=customer)
    page = staff_client(Role.ACCOUNTANT).get(reverse("invoice:chorus")).text
    assert reverse("invoice:customer", args=[customer.pk]) in page


@pytest.mark.parametrize(
    ("length", "missing"), [(50, []), (51, ["n° d’engagement de 50 caractères au plus"])]
)
def test_order_number_longer_than_chorus_pro_takes_keeps_an_invoice_out_of_a_batch(hospital, length, missing):
    set_finance_settings(siret="73282932000074")
    invoice = make_invoice(organisation=hospital)
    invoice.order_number = "7" * length
    assert get_missing_references(invoice) == missing


def test_rejection_lasts_until_the_next_deposit_or_a_credit_note(hospital):
    again, cancelled, accepted, paid = invoices = [make_invoice(organisation=hospital) for _ in range(4)]
    with pytest.raises(BusinessRuleError, match="pas noté comme déposé"):
        record_rejection(invoice=again, reason="Doublon")
    record_deposit(invoices=invoices, deposited_on=today())
    pay(paid)
    with pytest.raises(BusinessRuleError, match="déjà payé"):
        record_rejection(invoice=paid, reason="Doublon")
    for invoice in (again, cancelled):
        record_rejection(invoice=invoice, reason="Service inconnu")
    assert set(Invoice.objects.rejected()) == {again, cancelled}
    record_deposit(invoices=[again], deposited_on=today())
    issue_credit_note(invoice=cancelled, reason="Rejet", send=False)
    assert not Invoice.objects.to_deposit() and not Invoice.objects.rejected()
    assert set(Invoice.objects.deposited()) == {again, accepted}


def test_deposited_credit_note_is_followed_for_two_months(hospital):
    long_ago = today() - timedelta(days=61)
    invoice = make_invoice(organisation=hospital, on=long_ago)
    old, recent = (
        issue_credit_note(invoice=invoice, amount=Decimal(50), reason="Remise", on=long_ago, send=False)
        for _ in range(2)
    )
    record_deposit(invoices=[invoice, old], deposited_on=long_ago)
    record_deposit(invoices=[recent], deposited_on=long_ago + timedelta(days=1))
    assert list(Invoice.objects.deposited()) == [recent]
    record_rejection(invoice=recent, reason="Service inconnu")
    assert list(Invoice.objects.rejected()) == [recent]


def test_buyer_gives_one_reference_and_the_rest_stays(hospital):
    invoice = make_invoice(organisation=hospital)
    record_deposit(invoices=[invoice], deposited_on=today())
    correct_references(invoice=invoice, order_number="EJ-42")
    invoice = reload_invoice(invoice)
    assert (invoice.order_number, invoice.siret, invoice.deposited_on) == ("EJ-42", hospital.siret, today())


@pytest.mark.parametrize(
    ("siret", "type_code", "sector"),
    [
        ("26810001300013", "clinique", "public"),
        (None, "ch", "public"),
        (None, "clcc", "non_profit"),
        ("73282932000074", "ch", "unknown"),
        ("73282932000074", "had", "unknown"),
    ],
)
def test_sector_is_deduced_only_where_it_is_settled(siret, type_code, sector):
    organisation = OrganisationFactory(siret=siret, type=OrganisationType.objects.get(code=type_code))
    assert organisation.sector == sector
    Organisation.objects.update(sector="unknown")
    import_module("association.organisations.migrations.0004_deduce_sectors").deduce_sectors(apps, None)
    assert Organisation.objects.get(pk=organisation.pk).sector == sector


def test_accountant_answers_for_an_unknown_sector_completes_and_downloads_together(staff_client):
    set_finance_settings()
    organisation = OrganisationFactory(type=None)
    client = staff_client(Role.ACCOUNTANT)
    invoices = [make_invoice(organisation=organisation) for _ in range(2)]
    url = reverse("invoice:chorus")
    assert "Le secteur de 1 client est inconnu" in client.get(url).text
    page = client.post(reverse("invoice:sectors"), {f"sector_{organisation.pk}": "public"}, follow=True).text
    assert "est inconnu" not in page and "SIRET du réseau, n° SIRET" in page.replace("\u00a0", " ")
    details = {"sector": "public", "siret": "26810001300013", "billing_email": "compta@ch.invalid"}
    client.post(reverse("invoice:customer", args=[organisation.pk]), details)
    assert reload_invoice(invoices[0]).siret == details["siret"]
    batch = {"download": "", "invoices": [invoice.pk for invoice in invoices]}
    assert "Chorus Pro rejetterait ce lot" in client.post(url, batch).text
    set_finance_settings(siret="73282932000074")
    assert "Compléter les documents" in client.get(url).text
    assert "ompléter" not in client.post(url, {"complete": ""}, follow=True).text
    [snapshot] = html.fromstring(client.get(url).content).xpath("//input[@name='form_snapshot']/@value")
    batch |= {"form_snapshot": snapshot, "deposited_on": today()}
    stored = list(map(get_invoice_pdf, invoices))
    archive = zipfile.ZipFile(io.BytesIO(client.post(url, batch).content))
    assert archive.namelist() == [f"{invoice.number}.pdf" for invoice in invoices]
    first = io.BytesIO(archive.read(archive.namelist()[0]))
    assert b">A1<" in PdfReader(first).attachments["factur-x.xml"][0]
    plain = client.get(reverse("invoice:pdf", args=[invoices[0].pk]), {"variant": "plain"}).content
    assert not PdfReader(io.BytesIO(plain)).attachments
    assert list(map(get_invoice_pdf, invoices)) == stored and Invoice.objects.to_deposit().count() == 2
    former = invoices[0].files.first()
    response = client.get(reverse("invoice:pdf", args=[invoices[0].pk]), {"version": former.pk})
    assert response.content == former.read()
    assert "Ancien PDF" in client.get(invoices[0].get_backoffice_url()).text


def test_public_body_without_a_record_is_known_by_its_siret():
    public, _ = (
        make_invoice(customer=Customer("Client", siret=siret))
        for siret in ("26310012500016", "73282932000074")
    )
    assert list(Invoice.objects.to_deposit()) == [public]


def test_editing_a_customer_spares_closed_years_and_the_invoices_of_a_merged_entity(hospital):
    closed = make_invoice(organisation=hospital, on=today() - timedelta(400))
    close_year(year=closed.issued_on.year)
    merged = [
        make_invoice(organisation=OrganisationFactory(siret=siret)) for siret in ("35600000000048", None)
    ]
    Invoice.objects.update(organisation=hospital)
    current = make_invoice(organisation=hospital)
    update_customer(organisation=hospital, values={"service_code": "DAF"})
    assert [reload_invoice(row).service_code for row in (closed, *merged, current)] == ["", "", "", "DAF"]


def test_credit_note_on_an_imported_call_is_deposited_alone_as_a_plain_pdf(staff_client, hospital):
    set_finance_settings(siret="73282932000074")
    hospital.requires_order_number = False
    hospital.save()
    call = make_invoice(organisation=hospital, source=Source.DUES, imported=True)
    record_deposit(invoices=[call], deposited_on=today())
    credit_note = issue_credit_note(invoice=call, reason="Remise", send=False)
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("invoice:chorus")
    page = client.get(url)
    assert [(row["invoice"], row["ticked"]) for row in page.context["rows"]] == [(credit_note, False)]
    assert "variant=plain" in page.text
    assert "variant=chorus" not in page.text
    refusal = client.post(url, {"download": "", "invoices": [credit_note.pk]})
    assert f"Décochez {credit_note.number}" in refusal.text
