"""The data of an invoice as the Factur-X standard embeds them in its PDF.

The keys "BT-…" and "BG-…" are the standard's business terms and groups, which the factur-x library takes.
"BR-FR-…" are the French rules of the standard AFNOR XP Z12-012.

The variant for the portal of Chorus Pro follows the source of two programs whose files it accepts:
invoicerr-app/invoicerr, and Odoo's `chorus_old_xml_syntax` in akretion/fr-einvoicing. The library ships no
Schematron of the portal's own rules, and no file of ours has been deposited (docs/outside-services.md).
"""

import re
from collections.abc import Mapping, Sequence
from enum import StrEnum
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from association.finance.models import Allocation, Invoice, InvoiceLine
from association.finance.recipients import get_invoice_recipient
from association.finance.rules import VAT_RATES, VatRegime
from association.organisations.models import Organisation
from association.organisations.rules.sectors import PUBLIC_SIREN_PREFIXES
from cms.documents.pdf import to_template_value

#: The VAT category (UNTDID 5305) and the exemption code of each regime.
VAT_CODES: dict[str, tuple[str, str | None]] = {
    VatRegime.FULL: ("S", None),
    VatRegime.EXEMPT: ("E", "VATEX-FR-CGI261-4"),
    VatRegime.NON_PROFIT: ("E", "VATEX-FR-CGI261-7"),
    VatRegime.SMALL: ("E", "VATEX-FR-FRANCHISE"),
    VatRegime.OUT_OF_SCOPE: ("O", "VATEX-EU-O"),
}
INVOICE_TYPE = "380"
CREDIT_NOTE_TYPE = "381"
ONE_UNIT = "C62"
#: The means of payment (UNTDID 4461). Chorus Pro rejects an invoice that has none.
CREDIT_TRANSFER = "30"
BANK_CARD = "48"
OTHER_MEANS = "1"
#: The billing modes of services that are still to pay, and already paid (BR-FR-08).
SERVICES_MODE = "S1"
PAID_SERVICES_MODE = "S2"
#: The same two modes on the portal of Chorus Pro, which rejects those of the reform.
PORTAL_MODES = {SERVICES_MODE: "A1", PAID_SERVICES_MODE: "A2"}
SIREN_SCHEME = "0002"
SIRET_SCHEME = "0009"
ROUTING_SCHEME = "0224"
DIRECTORY_SCHEME = "0225"
EMAIL_SCHEME = "EM"
TOWN_PATTERN = re.compile(r"(?P<postcode>\d{5})\s+(?P<city>.+)")
#: A platform rejects an invoice whose routing code has any other character (BR-FR-24).
ROUTING_CODE_PATTERN = re.compile(r"[A-Za-z0-9+\-_.]+")


class Variant(StrEnum):
    """The data that the PDF of an invoice embeds. Its pages are the same in each."""

    #: The rules of the reform, for approved platforms. This is the file that is stored and e-mailed.
    PLATFORM = "platform"
    #: The older syntax that the portal of Chorus Pro takes.
    CHORUS_PRO = "chorus"
    #: No data. The portal reads the page, and the depositor checks what it has read.
    PLAIN = "plain"


def embed_invoice_data(
    document: bytes,
    invoice: Invoice,
    lines: Sequence[InvoiceLine],
    terms: Mapping[str, str],
    prepayments: Sequence[Allocation],
    variant: Variant,
) -> bytes:
    """Return a PDF/A-3 document with the invoice attached as XML.

    Args:
        terms: The payment terms, by subject code.
        prepayments: What was already paid when the invoice was issued.
    """
    import facturx  # The library is slow to import, and most processes never render an invoice.

    data = _describe_invoice(invoice, terms) | _describe_amounts(invoice, lines)
    if prepayments:
        data |= _describe_prepayments(invoice, prepayments)
    profile = "en16931"
    if variant == Variant.CHORUS_PRO:
        data |= _describe_for_portal(invoice, data)
    elif invoice.siret and ROUTING_CODE_PATTERN.fullmatch(invoice.service_code):
        data |= _describe_routing(invoice, data)
        profile = "extended"  # Only this one allows a buyer two identifiers.
    # The tests check the schema and the Schematron rules. The library would send the invoice to a server.
    xml = facturx.generate_cii_xml(to_template_value(data), profile, check_xsd=False, check_schematron=False)
    metadata = {"title": str(invoice), "author": invoice.seller["name"], "subject": invoice.subject}
    # The library's generate_from_binary() returns the original PDF followed by the new one.
    with TemporaryDirectory() as folder:
        path = Path(folder, "invoice.pdf")
        path.write_bytes(document)
        facturx.generate_from_file(
            str(path), xml, "factur-x", profile, check_xsd=False, pdf_metadata=to_template_value(metadata)
        )
        return path.read_bytes()


def _describe_invoice(invoice: Invoice, terms: Mapping[str, str]) -> dict:
    seller = invoice.seller
    original = invoice.corrected_invoice
    seller_party = _describe_party([seller["name"], *seller["address"]], seller["siret"], seller["siren"])
    seller_party |= _describe_electronic_address(seller["siren"], DIRECTORY_SCHEME)
    if invoice.vat_regime != VatRegime.OUT_OF_SCOPE:  # Rule BR-O-02 forbids a VAT number outside the scope.
        seller_party["vat_identifier"] = seller["vat_number"].replace(" ", "")
        seller_party["tax_identifier"] = "" if seller["vat_number"] else seller["siren"]
    buyer_party = _describe_party(invoice.customer_lines, invoice.siret, invoice.siret[:9])
    buyer_party |= _describe_electronic_address(*_get_buyer_address(invoice))
    preceding = [original] if original else invoice.get_own_replaced_invoices()
    preceding_invoices = [{"BT-25": old.number, "BT-26": old.issued_on} for old in preceding]
    notes = [("AAI", invoice.subject), ("AAI", invoice.notes), ("AAI", invoice.reason), *terms.items()]
    data = {
        "BT-1": invoice.number,
        "BT-2": invoice.issued_on,
        "BT-3": CREDIT_NOTE_TYPE if original else INVOICE_TYPE,
        "BT-5": "EUR",
        "BT-9": invoice.due_on or invoice.issued_on,
        "BT-10": invoice.service_code,
        "BT-13": invoice.order_number,
        "BT-23": SERVICES_MODE,
        "BT-81": OTHER_MEANS,
        "BT-82": seller["how_to_pay"],
        "BT-83": invoice.number,
        "BG-1": [{"BT-21": code, "BT-22": text} for code, text in notes if text],
        "BG-3": preceding_invoices,
        "BG-4": seller_party,
        "BG-7": buyer_party,
        "BG-13": {"name": invoice.customer_name, "country_code": "FR"},  # The schema requires a delivery.
    }
    if seller["iban"]:
        data |= {"BT-81": CREDIT_TRANSFER, "BT-84": seller["iban"].replace(" ", ""), "BT-86": seller["bic"]}
    return data


def _describe_for_portal(invoice: Invoice, data: Mapping[str, Any]) -> dict:
    """Return the terms that the portal wants otherwise: its own billing mode, and each party by its SIRET."""
    scheme = {"legal_identifier_schemeid": SIRET_SCHEME}
    return {
        "BT-23": PORTAL_MODES[data["BT-23"]],
        "BG-4": data["BG-4"] | scheme | {"legal_identifier": invoice.seller["siret"]},
        "BG-7": data["BG-7"] | scheme | {"legal_identifier": invoice.siret},
    }


def _describe_routing(invoice: Invoice, data: Mapping[str, Any]) -> dict:
    """Return the terms that give a platform the service code: in BT-46, beside the SIRET (BR-FR-CPRO-11)."""
    identifiers = {SIRET_SCHEME: invoice.siret, ROUTING_SCHEME: invoice.service_code}
    # The extended profile wants each line to repeat the exemption from VAT (BR-FXEXT-O-08rev).
    [vat] = data["BG-23"]
    exemption = {"EXT-FR-FE-178": vat["BT-120"], "EXT-FR-FE-179": vat["BT-121"]}
    return {
        "BG-7": data["BG-7"] | {"identifiers": identifiers},
        "BG-25": [line | exemption for line in data["BG-25"]],
    }


def _describe_prepayments(invoice: Invoice, prepayments: Sequence[Allocation]) -> dict:
    """Return the terms that earlier payments change.

    The paid mode wants the prepaid amount to equal BT-112 (BR-FR-CO-09), so it allows no rounding.
    """
    amount = sum(share.amount for share in prepayments)
    data: dict = {"BT-113": amount, "BT-115": invoice.total - amount}
    if amount == invoice.total:
        if all(share.payment.checkout_id for share in prepayments):
            data |= {"BT-81": BANK_CARD, "BT-82": "Carte bancaire", "BT-84": None, "BT-86": None}
        if not invoice.rounding:
            paid_on = max(share.payment.received_on for share in prepayments)
            data |= {"BT-23": PAID_SERVICES_MODE, "BT-9": paid_on}
    return data


def _get_buyer_address(invoice: Invoice) -> tuple[str, str]:
    """Return the electronic address of the buyer and its scheme (BR-FR-12), or "" if none is known.

    The national directory lists a company under its SIREN, and a public body under each of its SIRET.
    """
    if not invoice.siret:
        recipient = get_invoice_recipient(invoice)
        email = recipient.address if recipient else ""
        return email, EMAIL_SCHEME
    if invoice.organisation:
        is_public = invoice.organisation.sector == Organisation.Sector.PUBLIC
    else:
        is_public = invoice.siret.startswith(PUBLIC_SIREN_PREFIXES)
    siren = invoice.siret[:9]
    identifier = f"{siren}_{invoice.siret}" if is_public else siren
    return identifier, DIRECTORY_SCHEME


def _describe_electronic_address(address: str, scheme: str) -> dict:
    return {"einvoicing_addr": address, "einvoicing_addr_schemeid": scheme}


def _describe_party(lines: Sequence[str], siret: str, siren: str) -> dict:
    """Describe the seller or the buyer, given its name followed by its postal address."""
    name, *address = [line.strip() for line in lines if line.strip()]
    town = TOWN_PATTERN.fullmatch(address[-1]) if address else None
    street = address[:-1] if town else address
    postcode_and_city = town.groupdict() if town else {}
    return postcode_and_city | {
        "name": name,
        "identifiers": {SIRET_SCHEME: siret} if siret else {},
        "legal_identifier": siren,
        "legal_identifier_schemeid": SIREN_SCHEME,
        "addr_l1": ", ".join(street[:1]),
        "addr_l2": ", ".join(street[1:]),
        "country_code": "FR",
    }


def _describe_amounts(invoice: Invoice, lines: Sequence[InvoiceLine]) -> dict:
    category, exemption = VAT_CODES[invoice.vat_regime]
    rate = None if invoice.vat_regime == VatRegime.OUT_OF_SCOPE else VAT_RATES[invoice.vat_regime] * 100
    return {
        "BT-106": invoice.net,
        "BT-109": invoice.net,
        "BT-110": invoice.vat,
        "BT-112": invoice.net + invoice.vat,
        "BT-114": invoice.rounding or None,
        "BT-115": invoice.total,
        "BG-23": [
            {
                "BT-116": invoice.net,
                "BT-117": invoice.vat,
                "BT-118": category,
                "BT-119": rate,
                "BT-120": invoice.vat_notice,
                "BT-121": exemption,
            }
        ],
        "BG-25": [
            {
                "BT-126": str(rank),
                "BT-129": "1",
                "BT-130": ONE_UNIT,
                "BT-131": line.net,
                "BT-146": line.net,
                "BT-151": category,
                "BT-152": rate,
                "BT-153": line.label,
                "BT-154": line.description,
            }
            for rank, line in enumerate(lines, 1)
        ],
    }
