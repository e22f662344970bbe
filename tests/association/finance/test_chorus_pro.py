"""Tests of the list of invoices to deposit on Chorus Pro."""

import io
import zipfile
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from lxml import html
from pypdf import PdfReader

from association.finance.backoffice.chorus_pro import DepositForm
from association.finance.models import Invoice
from association.finance.services.files import get_invoice_pdf
from association.organisations.models import Organisation, OrganisationType
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.finance.factories import make_invoice, reload_invoice, set_finance_settings
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hospital():
    return OrganisationFactory(sector="public", siret="73282932000074", requires_order_number=True)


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
    former = invoices[0].issued_documents.first()
    assert client.get(reverse("issued_document", args=[former.pk])).getvalue() == former.read()
    assert "Ancien PDF" in client.get(invoices[0].get_backoffice_url()).text
