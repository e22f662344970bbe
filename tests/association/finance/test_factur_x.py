"""Tests of the invoice PDF and of the Factur-X data that it embeds."""

import io
from decimal import Decimal
from functools import cache
from pathlib import Path

import facturx
import pytest
from lxml import etree
from pypdf import PdfReader
from saxonche import PySaxonProcessor

from association.finance.card.models import Checkout
from association.finance.documents import render_invoice
from association.finance.factur_x import Variant
from association.finance.models import Payment
from association.finance.rules import Source, VatRegime
from association.finance.services.invoices import Customer, issue_credit_note
from tests.association.finance.factories import make_invoice, pay, set_finance_settings
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import OrganisationFactory, PersonFactory

pytestmark = pytest.mark.django_db

RULES_FOLDER = Path(facturx.__file__).parent / "xsd_and_schematron"
RULE_FILES = {
    "en16931": "facturx-en16931/FACTUR-X_EN16931.xslt",
    "extended": "facturx-extended/FACTUR-X_EXTENDED.xslt",
    "reform": "cii-schematron-fr-ctc/BR-FR-Flux2-Schematron-CII.xslt",
}
SVRL = "{http://purl.oclc.org/dsdl/svrl}"


@pytest.fixture(scope="module")
def find_broken_rules():
    """Compile the official EN 16931 and French rules, and return a function that lists what an XML breaks."""
    saxon = PySaxonProcessor(license=False)
    compiler = saxon.new_xslt30_processor()

    @cache
    def compile_rules(name):
        return compiler.compile_stylesheet(stylesheet_file=str(RULES_FOLDER / RULE_FILES[name]))

    def find(xml, names=("en16931", "reform")):
        rule_sets = map(compile_rules, names)
        node = saxon.parse_xml(xml_text=xml.decode())
        reports = [etree.fromstring(rules.transform_to_string(xdm_node=node).encode()) for rules in rule_sets]
        assert all(report.find(f"{SVRL}fired-rule") is not None for report in reports)
        return [
            " ".join(failure.findtext(f"{SVRL}text").split())
            for report in reports
            for failure in report.iter(f"{SVRL}failed-assert", f"{SVRL}successful-report")
        ]

    return find


def extract_xml(invoice, variant=Variant.PLATFORM):
    document = render_invoice(invoice, variant)
    return facturx.get_xml_from_pdf(document, check_xsd=False, check_schematron=False)[1]


def make_customer(kind):
    address = {"street": "1 rue Haute", "postcode": "81000", "city": "Albi"}
    match kind:
        case "company":
            return Customer.from_organisation(OrganisationFactory(siret="35600000000048", **address))
        case "public body":
            references = {"service_code": "DAF 2", "order_number": "EJ-12", "siret": "26810001300013"}
            hospital = OrganisationFactory(**references, **address)
            return Customer.from_organisation(hospital, dues_year=hospital.order_year)
        case "association without SIRET":
            return Customer.from_organisation(OrganisationFactory(billing_email="compta@asso.invalid"))
        case "person":
            return Customer("Mme Éva Durand", person=PersonFactory(), email="eva@exemple.invalid")
        case "funder":
            return Customer("OPCO Santé", "31 rue Basse\n92300 Levallois", email="factures@opco.invalid")


@pytest.mark.parametrize(
    ("source", "regime", "kind"),
    [
        (Source.DUES, VatRegime.OUT_OF_SCOPE, "public body"),
        (Source.DUES, VatRegime.OUT_OF_SCOPE, "association without SIRET"),
        (Source.TRAINING, VatRegime.EXEMPT, "public body"),
        (Source.TRAINING, VatRegime.EXEMPT, "funder"),
        (Source.TRAINING, VatRegime.NON_PROFIT, "company"),
        (Source.TRAINING, VatRegime.SMALL, "person"),
        (Source.TRAINING, VatRegime.FULL, "company"),
        (Source.OTHER, VatRegime.FULL, "funder"),
        (Source.OTHER, VatRegime.OUT_OF_SCOPE, "company"),
    ],
)
def test_invoice_and_credit_note_pass_the_european_and_french_rules(find_broken_rules, source, regime, kind):
    vat_number = "FR44732829320" if regime == VatRegime.FULL else ""
    means = {"iban": "", "how_to_pay": "Par chèque."} if kind == "person" else {}
    set_finance_settings(siret="73282932000074", vat_number=vat_number, **means)
    invoice = make_invoice(100, "100.05", customer=make_customer(kind), source=source, vat_regime=regime)
    for document in (
        invoice,
        issue_credit_note(invoice=invoice, amount=Decimal(30), reason="Remise", send=False),
    ):
        xml = extract_xml(document)
        assert facturx.xml_check_xsd(xml, "factur-x", "en16931")
        assert find_broken_rules(xml) == []
        assert b"SpecifiedTradeSettlementPaymentMeans" in xml


@pytest.mark.parametrize(
    ("regime", "price", "paid", "mode", "due"),
    [
        (VatRegime.EXEMPT, "105.00", "105.00", "S2", "0.00"),
        (VatRegime.EXEMPT, "105.00", "80.00", "S1", "25.00"),
        (VatRegime.FULL, "100.05", "100.05", "S1", "0.00"),  # No net amount gives this total.
    ],
)
def test_invoice_prepaid_by_card_passes_the_rules(find_broken_rules, regime, price, paid, mode, due):
    set_finance_settings(siret="73282932000074", vat_number="FR44732829320")
    invoice = make_invoice(price, customer=make_customer("public body"), vat_regime=regime)
    pay(invoice, amount=paid)
    checkout = Checkout.objects.create(intent_id=1, target_model="billing.fee", target_id=1, amount=paid)
    Payment.objects.update(checkout=checkout)
    value = read_xml(render_invoice(invoice))
    assert (value("TotalPrepaidAmount"), value("DuePayableAmount")) == (paid, due)
    assert value("BusinessProcessSpecifiedDocumentContextParameter/*") == mode
    assert bool(value("IBANID")) == (due != "0.00")
    assert find_broken_rules(extract_xml(invoice)) == []


def test_credit_note_on_an_imported_call_cites_no_invented_number():
    set_finance_settings()
    call = make_invoice(100, source=Source.DUES, imported=True)
    credit_note = issue_credit_note(invoice=call, reason="Remise", send=False)
    document = PdfReader(io.BytesIO(render_invoice(credit_note)))
    assert list(document.attachments) == []
    text = document.pages[0].extract_text()
    assert call.subject in text
    assert call.number not in text


def test_rules_reject_an_unreachable_buyer_and_a_wrong_total(find_broken_rules):
    set_finance_settings()
    xml = extract_xml(make_invoice(100)).replace(b"DuePayableAmount>100", b"DuePayableAmount>101")
    broken = " ".join(find_broken_rules(xml))
    assert "BR-FR-12" in broken and "BR-CO-16" in broken


def read_xml(document):
    """Validate the embedded XML against its schema, and return a function that reads an XPath."""
    assert document.count(b"%PDF-") == 1
    _, xml = facturx.get_xml_from_pdf(document, check_xsd=False, check_schematron=False)
    assert facturx.xml_check_xsd(xml, "factur-x")
    root = etree.fromstring(xml)
    return lambda path: root.xpath(f"string(//ram:{path})", namespaces=root.nsmap)


def test_dues_call_is_a_tagged_pdf_a_3_with_the_references_of_the_buyer():
    set_finance_settings(siret="35600000000048", vat_number="FR39356000000")
    hospital = OrganisationFactory(
        siret="73282932000074", postcode="81000", city="Albi", service_code="DAF", order_number="EJ-12"
    )
    customer = Customer.from_organisation(hospital, dues_year=hospital.order_year)
    document = render_invoice(make_invoice(500, customer=customer, source=Source.DUES))
    value = read_xml(document)
    reader = PdfReader(io.BytesIO(document))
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
    assert "/OutputIntents" in reader.root_object and parse_pdf(document).tagged
    assert all(text in parse_pdf(document).words for text in (hospital.siret, "DAF", "EJ-12", "IBAN"))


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
    assert invoice.number in parse_pdf(document).words


def make_hospital_call():
    set_finance_settings(siret="73282932000074", vat_number="FR44732829320")
    references = {"siret": "26810001300013", "service_code": "DAF_2", "order_number": "EJ-12"}
    customer = Customer("Centre hospitalier", "1 rue Haute\n81000 Albi", **references)
    return make_invoice(900, customer=customer, source=Source.DUES)


def test_portal_gets_its_own_billing_mode_and_sirets(find_broken_rules):
    invoice = make_hospital_call()
    credit_note = issue_credit_note(invoice=invoice, amount=Decimal(30), reason="Remise", send=False)
    for document, type_code in ((invoice, "380"), (credit_note, "381")):
        value = read_xml(render_invoice(document, Variant.CHORUS_PRO))
        legal_id = "ram:SpecifiedLegalOrganization/ram:ID[@schemeID='0009']"
        assert value("GuidelineSpecifiedDocumentContextParameter/*") == "urn:cen.eu:en16931:2017"
        assert value("BusinessProcessSpecifiedDocumentContextParameter/*") == "A1"
        assert value(f"SellerTradeParty/{legal_id}") == "73282932000074"
        assert value(f"BuyerTradeParty/{legal_id}") == "26810001300013"
        assert (value("BuyerReference"), value("BuyerOrderReferencedDocument/*")) == ("DAF_2", "EJ-12")
        assert value("TypeCode") == type_code
        assert value("SpecifiedTradeSettlementPaymentMeans/ram:TypeCode") == "30"
        assert find_broken_rules(extract_xml(document, Variant.CHORUS_PRO), ["en16931"]) == []


@pytest.mark.slow
def test_platform_gets_the_service_code_beside_the_siret(find_broken_rules):
    invoice = make_hospital_call()
    for document in (invoice, issue_credit_note(invoice=invoice, reason="Erreur", send=False)):
        value = read_xml(render_invoice(document))
        assert value("BuyerTradeParty/ram:GlobalID[@schemeID='0224']") == "DAF_2"
        assert value("BuyerTradeParty/ram:GlobalID[@schemeID='0009']") == "26810001300013"
        assert value("BuyerTradeParty/ram:SpecifiedLegalOrganization/ram:ID") == "268100013"
        assert find_broken_rules(extract_xml(document), ["extended", "reform"]) == []


def test_plain_pdf_has_the_same_words_and_no_data():
    invoice = make_hospital_call()
    plain = render_invoice(invoice, Variant.PLAIN)
    assert b"factur-x" not in plain.lower() and not PdfReader(io.BytesIO(plain)).attachments
    assert b"pdfaid:part" not in plain
    assert parse_pdf(plain).words == parse_pdf(render_invoice(invoice)).words
