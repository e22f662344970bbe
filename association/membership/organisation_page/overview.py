"""What « Mon organisation » and the page of a personal link share: invoices, order number, statement."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import prefetch_related_objects
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property

from association.finance.customer_accounts import Account
from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice
from association.finance.services.chorus_pro import get_corrected_since_rejection
from association.membership.organisation_page import services
from association.membership.organisation_page.forms import InvoiceReferencesForm, OrderNumberForm
from association.membership.year_statement import statements
from association.membership.year_statement.documents import get_filename
from association.membership.year_statement.services import get_reader_statement, issue_statement
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.private_files import generated_file_response
from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module, is_enabled
from cms.forms.concurrent_edits import merge_edits

if TYPE_CHECKING:
    from django.views.generic import TemplateView as ViewBase
else:
    ViewBase = object

MAX_SETTLED_INVOICES_SHOWN = 30


class OverviewMixin(ViewBase):
    """Give a page about an organisation its invoices and yearly statement, and take its order number."""

    #: The Organisation, the Person or the address that reads, and their Access. Each may be a property.
    organisation: Any
    reader: Any
    access: Any

    @cached_property
    def shows_invoices(self) -> bool:
        return self.access.sees_invoices and is_enabled(Module.BILLING)

    @cached_property
    def takes_order_number(self) -> bool:
        return self.shows_invoices and self.organisation.memberships.open().exists()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = {"access": self.access, "account": None, "statement": None}
        if self.shows_invoices:
            context["account"] = self.get_account()
        # The form of corrections takes the whole page. A yearly confirmation is not about the statement.
        is_folded = kwargs.get("awaited_confirmation") and "annee" not in self.request.GET
        is_shown = self.access.sees_training and not kwargs.get("correcting") and not is_folded
        if is_shown and self.statement_years:
            statement = self.get_statement()
            context["statement"] = statement
            context["years"] = self.statement_years
            context["statement_url"] = f"{self.request.path}?releve&annee={statement.year.number}"
        context["order_form"] = self.get_order_form() if self.takes_order_number else None
        context["expects_order_number"] = self.expects_order_number()
        context |= kwargs
        if context["order_form"]:
            context |= self.get_invoice_forms_context(context["order_form"], kwargs.get("refused_form"))
        return super().get_context_data(**context)

    @cached_property
    def statement_years(self) -> list[int]:
        return statements.get_years(self.organisation)

    def get_statement(self) -> statements.Statement:
        year = statements.choose_year(self.request.GET.get("annee"), self.statement_years)
        return get_reader_statement(self.organisation, year, self.reader, self.access)

    def download_statement(self) -> HttpResponse:
        if not self.access.sees_year:
            raise PermissionDenied
        if not self.statement_years:
            messages.error(self.request, "Ce relevé n’est pas disponible. Contactez le réseau.")
            return redirect(self.request.path)
        statement = self.get_statement()
        document = issue_statement(statement=statement)
        return generated_file_response(document.read(), get_filename(statement.year.number))

    def get_account(self) -> dict[str, object]:
        """Return what is owed, and each invoice with the path of its own page."""
        if isinstance(self.reader, Person):
            prefetch_related_objects([self.reader], "emails")  # Each of their links reads them.
        account = Account.of_ledger().for_organisation(self.organisation)
        unpaid = account.unpaid
        others = account.invoices.exclude(pk__in=[invoice.pk for invoice in unpaid])[
            :MAX_SETTLED_INVOICES_SHOWN
        ]
        absorbed = Account.of_ledger().get_absorbed_accounts(self.organisation)
        owes = unpaid or any(part.unpaid for part in absorbed.values())
        return {
            "owed": account.owed,
            "credit": account.credit,
            "unpaid": [(invoice, InvoiceLink(invoice, self.reader).path) for invoice in unpaid],
            "absorbed": [
                (body, part, [(invoice, InvoiceLink(invoice, self.reader).path) for invoice in part.unpaid])
                for body, part in absorbed.items()
            ],
            "corrected": get_corrected_since_rejection(unpaid),
            "others": [(invoice, InvoiceLink(invoice, self.reader).path) for invoice in others],
            "how_to_pay": FinanceSettings.current().payment_instructions if owes else "",
        }

    def expects_order_number(self) -> bool:
        """Return whether the form of the order number is shown unfolded."""
        organisation = self.organisation
        is_public = organisation.sector == Organisation.Sector.PUBLIC
        is_asked = "year" in self.request.POST or "cotisation" in self.request.GET
        return is_public or organisation.requires_order_number or is_asked

    def get_order_form(self, data: Any = None) -> OrderNumberForm:
        asked_year = (data or {}).get("year") or self.request.GET.get("cotisation", "")
        return OrderNumberForm(data, organisation=self.organisation, asked_year=asked_year)

    def get_invoice_forms_context(
        self, order_form: OrderNumberForm, refused_form: InvoiceReferencesForm | None
    ) -> dict[str, object]:
        """Return a form for each invoice that can take references, except the call of `order_form`."""
        invoices = services.get_invoices_open_to_references(self.organisation)
        invoices = [invoice for invoice in invoices if invoice != order_form.call]
        lacking = services.get_invoices_lacking_references(invoices)
        forms = {row: InvoiceReferencesForm(invoice=row, is_awaited=row in lacking) for row in invoices}
        if refused_form:
            forms[refused_form.invoice] = refused_form
        return {"invoice_forms": list(forms.values()), "awaits_references": bool(lacking)}

    def save_invoice_references(self) -> HttpResponse:
        """Save the form of one invoice and redirect, or show the page again with its errors."""
        number = normalize_line(self.request.POST["invoice"])
        invoice = get_object_or_404(Invoice, organisation=self.organisation, number=number)
        form = InvoiceReferencesForm(self.request.POST, invoice=invoice, is_awaited=True)
        merge_edits(form, record=None)
        if not form.is_valid():
            return self.render_to_response(self.get_context_data(refused_form=form))
        try:
            services.give_references(organisation=self.organisation, invoice=invoice, **form.cleaned_data)
        except BusinessRuleError as error:
            messages.error(self.request, str(error))
        else:
            messages.success(self.request, f"Merci. Les références du document {number} sont enregistrées.")
        return redirect(self.request.path)

    def save_order_number(self) -> HttpResponse:
        """Save the form of the order number and redirect, or show the page again with its errors."""
        if "invoice" in self.request.POST:
            return self.save_invoice_references()
        form = self.get_order_form(self.request.POST)
        merge_edits(form, record=None)
        if form.is_valid():
            try:
                call = services.give_order_number(organisation=self.organisation, **form.cleaned_data)
            except BusinessRuleError as error:
                form.add_error(None, str(error))
            else:
                self.report_order_number(call, form.cleaned_data)
                return redirect(f"{self.request.path}?cotisation={form.cleaned_data['year']}")
        return self.render_to_response(self.get_context_data(order_form=form))

    def report_order_number(self, call: Invoice | None, data: dict[str, Any]) -> None:
        if not data["order_number"]:
            messages.success(self.request, "Merci. Votre réponse est enregistrée.")
        elif call is None:
            text = f"Merci. Ces références figureront sur l’appel de cotisation {data['year']}."
            messages.success(self.request, text)
        elif call.is_imported:
            messages.success(self.request, "Merci. Ces références sont transmises au réseau.")
        elif (call.order_number, call.service_code) == (data["order_number"], data["service_code"]):
            messages.success(self.request, f"Merci. L’appel {call.number} porte désormais ces références.")
        else:
            messages.warning(
                self.request,
                f"Ces références sont enregistrées, mais l’appel {call.number} est déjà déposé ou "
                "comptabilisé : il ne change pas. Le réseau en est prévenu.",
            )
