"""Tests of the invoice PDF and of the Factur-X data that it embeds."""

import io
from decimal import Decimal

import facturx
import pytest
from lxml import etree
from pypdf import PdfReader

from association.finance.documents import render_invoice
from association.finance.rules import Source, VatRegime
from association.finance.services.invoices import issue_credit_note
from tests.association.finance.factories import make_invoice, set_finance_settings
from tests.cms.documents.reading import read
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def read_xml(document):
    """Validate the embedded XML against the EN 16931 schema, and return a function that reads an XPath."""
    assert document.count(b"%PDF-") == 1
    _, xml = facturx.get_xml_from_pdf(document, check_xsd=False, check_schematron=False)
    assert facturx.xml_check_xsd(xml, "factur-x", "en16931")
    root = etree.fromstring(xml)
    return lambda path: root.xpath(f"string(//ram:{path})", namespaces=root.nsmap)


def test_dues_call_is_a_tagged_pdf_a_3_with_the_references_of_the_buyer():
    set_finance_settings(siret="35600000000048", vat_number="FR39356000000")
    hospital = OrganisationFactory(
        siret="73282932000074", postcode="81000", city="Albi", service_code="DAF", order_number="EJ-12"
    )
    document = render_invoice(make_invoice(500, organisation=hospital, source=Source.DUES))
    value, reader = read_xml(document), PdfReader(io.BytesIO(document))
    assert (value("BuyerReference"), value("BuyerOrderReferencedDocument/*")) == ("DAF", "EJ-12")
    assert value("BuyerTradeParty/ram:GlobalID") == hospital.siret
    assert value("SellerTradeParty/ram:GlobalID") == "35600000000048"
    assert (
        value("BuyerTradeParty//ram:PostcodeCode"),
        value("CategoryCode"),
        value("SpecifiedTaxRegistration"),
    ) == (
        "81000",
        "O",
        "",
    )
    assert (reader.xmp_metadata.pdfaid_part, value("IBANID")[:4]) == ("3", "FR76")
    assert "/OutputIntents" in reader.root_object and read(document).tagged
    assert all(text in read(document).words for text in (hospital.siret, "DAF", "EJ-12", "IBAN"))


@pytest.mark.parametrize("regime", VatRegime)
def test_totals_follow_the_standard_in_every_vat_regime(regime):
    invoice = make_invoice(*[100] * 11, "100.05", vat_regime=regime, subject="R&D <1>\x0b")
    value = read_xml(render_invoice(invoice))
    net, vat, rounding, due = (
        Decimal(value(f"{name}Amount") or 0)
        for name in ("TaxBasisTotal", "TaxTotal", "Rounding", "DuePayable")
    )
    assert abs(vat - net * Decimal(value("RateApplicablePercent") or 0) / 100) <= Decimal("0.005")
    assert net + vat + rounding == due == Decimal("1200.05")


def test_credit_note_names_its_invoice():
    invoice = make_invoice(100)
    document = render_invoice(issue_credit_note(invoice=invoice, amount=Decimal(30), reason="Remise"))
    value = read_xml(document)
    assert (value("TypeCode"), value("DuePayableAmount")) == ("381", "30.00")
    assert value("InvoiceReferencedDocument/*") == invoice.number
    assert invoice.number in read(document).words
