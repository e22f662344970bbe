"""Back-office viewsets of the ledger."""

from wagtail import hooks

from association.finance.backoffice import dashboard as dashboard
from association.finance.backoffice.invoices import invoice_viewset
from association.finance.backoffice.journal import JournalView
from association.finance.backoffice.payments import payment_viewset
from association.finance.bank.backoffice import bank_line_viewset
from cms.backoffice import reports

reports.register(JournalView, "journal")


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [invoice_viewset, payment_viewset, bank_line_viewset]
