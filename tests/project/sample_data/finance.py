"""Test objects for the URLs of the ledger."""

from datetime import timedelta
from decimal import Decimal

from association.finance.links import InvoiceLink, InvoiceReturnLink
from association.finance.models import BankLine, Invoice, Payment
from association.finance.services.chorus_pro import record_deposit
from association.finance.services.files import store_invoice_pdf
from association.finance.services.invoices import Customer, write_off
from association.finance.services.payments import record_forced_refund
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import today
from tests.association.finance.factories import make_invoice, pay


def populate(canary):
    """Create, for a member, overdue, written-off, deposited and overpaid invoices; and bank lines."""
    customer = Customer(f"{canary} client", organisation=Organisation.objects.members().first())
    make_invoice(customer=customer, subject="En retard", on=today() - timedelta(days=90))
    write_off(invoice=make_invoice(customer=customer, subject="Perdue"), reason="Liquidation")
    record_deposit(invoices=[make_invoice(customer=customer, subject="Déposée")], deposited_on=today())
    pay(make_invoice(customer=customer), amount=150, reference="Trop-perçu")
    store_invoice_pdf(invoice=Invoice.objects.get(subject="En retard"))
    refunded = pay(make_invoice(customer=customer, subject="Remboursée"))
    record_forced_refund(payment=refunded, amount=Decimal(40), on=today())
    for is_ignored in (False, True):
        BankLine.objects.create(booked_on=today(), amount=100, label=f"VIR {canary}", is_ignored=is_ignored)


def get_late_invoice_pk():
    return Invoice.objects.get(subject="En retard").pk


def get_payment_pk():
    return Payment.objects.get(reference="Trop-perçu").pk


URL_PARAMETERS = {
    ("/admin/bankline/reopen/", "pk"): lambda: BankLine.objects.get(is_ignored=True).pk,
    ("/admin/documents-emis/", "pk"): lambda: (
        Invoice.objects.get(subject="En retard").issued_documents.get().pk
    ),
    ("/admin/invoice/", "pk"): get_late_invoice_pk,
    ("/admin/invoice/compte/organisation/", "pk"): lambda: Organisation.objects.members().first().pk,
    ("/admin/invoice/compte/personne/", "pk"): lambda: Person.objects.first().pk,
    ("/admin/invoice/client/", "pk"): lambda: Organisation.objects.members().first().pk,
    ("/admin/customer_chooser/", "pk"): lambda: Organisation.objects.members().first().pk,
    ("/admin/invoice/rejet/", "pk"): lambda: Invoice.objects.get(subject="Déposée").pk,
    ("/admin/invoice/remboursement/", "pk"): lambda: Invoice.objects.get(subject="Remboursée").pk,
    ("/admin/invoice/retablir/", "pk"): lambda: Invoice.objects.get(subject="Perdue").pk,
    ("/admin/payment/", "pk"): get_payment_pk,
    ("/paiement/facture/", "token"): lambda: InvoiceLink(Invoice.objects.get(subject="En retard")).token,
    ("/paiement/retour/", "token"): lambda: InvoiceReturnLink(Invoice.objects.get(subject="En retard")).token,
    ("/espace/factures/", "pk"): get_late_invoice_pk,
    ("/espace/factures/recus/", "pk"): get_payment_pk,
}
