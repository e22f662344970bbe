"""What a sales document says about the network."""

from association.finance.models import FinanceSettings, Invoice
from cms.site.pages.models import NetworkSettings


def get_network(settings: FinanceSettings) -> NetworkSettings:
    """Return the identity of the network, not to be saved. A missing SIREN is the start of its SIRET."""
    network = NetworkSettings.objects.first() or NetworkSettings()  # current() also loads pages and images.
    network.siren = network.siren or (settings.siret or "")[:9]
    return network


def describe_seller(settings: FinanceSettings) -> dict:
    """Return the details of the network that an invoice, a quote or an agreement stores."""
    network = get_network(settings)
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


def get_seller(invoice: Invoice) -> dict:
    """Return the `seller` to print on an invoice: its own or, if it was imported, that of today."""
    return describe_invoice_seller(FinanceSettings.current()) if invoice.is_imported else invoice.seller
