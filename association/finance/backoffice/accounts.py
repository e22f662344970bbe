"""The statement of a customer's account, which is reached from an invoice or from the customer's record."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import Http404, HttpResponse

from association.finance.customer_accounts import Account, describe_account
from association.finance.models import CustomerRecord, WriteOff
from association.finance.services.invoices import Customer
from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.backoffice.display import link_to_record
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.core.french import ZERO_EUROS, euros


def build_account_section(customer: CustomerRecord | Customer, user: User) -> TableSection:
    """Build a customer's statement, latest first, with the balance after each row."""
    account = Account.for_finance_staff(user).for_customer(customer)
    invoices = account.invoices
    entries = [(row.issued_on, row, row.subject, row.sign(row.total)) for row in invoices.reverse()]
    payments = account.payments.reverse()
    entries += [(row.received_on, row, row.get_means_display(), -row.signed_amount) for row in payments]
    entries += [
        (row.cancelled_on, row, f"Annulation : {row.cancellation_reason}", row.signed_amount)
        for row in payments
        if row.cancelled_on
    ]
    write_offs = WriteOff.objects.filter(invoice__in=invoices).select_related("invoice")
    entries += [(row.written_off_on, row.invoice, "Passage en perte", -row.amount) for row in write_offs]
    entries += [
        (row.reversed_on, row.invoice, "Annulation de la perte", row.amount)
        for row in write_offs
        if row.reversed_on
    ]
    rows = []
    balance = ZERO_EUROS
    for day, record, label, amount in sorted(entries, key=lambda entry: entry[0]):
        balance += amount
        rows.append([f"{day:%d/%m/%Y}", link_to_record(record), label, euros(amount), euros(balance)])
    headings = ["Date", "Document", "Objet", "Montant", "Solde"]
    title = f"Compte client : {describe_account(account)}"
    return TableSection(title, headings, rows[::-1], "Aucune opération.")


class AccountView(RecordInspectView):
    """The account of an invoice's customer, who may have no record of their own."""

    template_name = "cms/backoffice/record.html"
    header_more_buttons = ()

    def get_header_title(self):
        return self.object.customer_name

    def get_action_buttons(self):
        return []

    def get_sections(self):
        return [build_account_section(self.object, self.request.user)]


class RecordAccountView(AccountView):
    """The account of a customer on file, for a user who may also open its record."""

    customer_model: Any

    def get_object(self, queryset: QuerySet | None = None) -> Any:
        return self.customer_model.objects.filter(pk=self.pk).first()

    def dispatch(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        if not can_view_model(self.customer_model):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.object is None:
            raise Http404
        return super().get(request, *args, **kwargs)

    def get_header_title(self) -> str:
        return str(self.object)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        record = {"url": self.object.get_backoffice_url(), "label": str(self.object)}
        return [self.breadcrumbs_items[0], record, {"url": "", "label": "Relevé de compte"}]

    def get_sections(self) -> list[Any]:
        customer = Customer("", **{self.object._meta.model_name: self.object})
        return [build_account_section(customer, self.request.user)]


class OrganisationAccountView(RecordAccountView):
    customer_model = Organisation


class PersonAccountView(RecordAccountView):
    customer_model = Person


def link_to_customer(record: CustomerRecord) -> str:
    customer = record.organisation or record.person
    return link_to_record(customer, record.customer_name) if customer else record.customer_name
