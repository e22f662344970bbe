"""What a sales document says about the network."""

from association.finance.models import FinanceSettings, Invoice
from cms.site.pages.models import NetworkSettings


def describe_seller(settings: FinanceSettings) -> dict:
    """Return the details of the network that an invoice, a quote or an agreement stores."""
    network = NetworkSettings.current()
    return {
        "name": network.name,
        "legal": network.legal_line(),
        "address": network.address.splitlines(),
        "siren": network.siren,
        "siret": settings.siret,
        "vat_number": settings.vat_number,
    }


def describe_invoice_seller(settings: FinanceSettings) -> dict:
    """Return the `seller` of an invoice issued now: the network's details and the ways to pay it."""
    means = {"iban": settings.iban, "bic": settings.bic, "how_to_pay": settings.payment_instructions}
    return describe_seller(settings) | means


def awaits_seller(invoice: Invoice) -> bool:
    """Return whether an invoice was imported before the network had said who it is and how to pay it."""
    return invoice.is_imported and not all(invoice.seller[key] for key in ("siren", "address", "how_to_pay"))


def get_seller(invoice: Invoice) -> dict:
    """Return the `seller` to print on an invoice: its own or, if it awaits one, that of today."""
    return describe_invoice_seller(FinanceSettings.current()) if awaits_seller(invoice) else invoice.seller
