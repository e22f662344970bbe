"""« Factures et reçus » in Mon espace, for a person and for the organisations they represent."""

from django.db.models import prefetch_related_objects
from django.shortcuts import get_object_or_404
from django.urls import path
from django.views.generic import TemplateView, View

from association.finance.card import helloasso
from association.finance.credits import sum_credit
from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice, Payment
from association.finance.receipt_download import get_receipt_response
from association.finance.services.files import get_invoice_pdf
from association.people.espace.pages import PersonalAreaMixin
from cms.backoffice.private_files import generated_file_response
from cms.core.french import euros


class InvoiceListView(PersonalAreaMixin, TemplateView):
    title = "Factures et reçus"
    template_name = "association/finance/espace/invoices.html"
    needs_person = True

    def get_context_data(self, **kwargs):
        invoices = Invoice.objects.visible_to(self.request.user).with_balance()
        payments = Payment.objects.visible_to(self.request.user).filter(cancelled_on=None).with_credit()
        prefetch_related_objects([self.person], "emails")  # Each link to pay reads them.
        unpaid = []
        for invoice in invoices:
            if invoice.outstanding:
                card_url = InvoiceLink(invoice, self.person).path if helloasso.is_configured() else ""
                unpaid.append((invoice, euros(invoice.outstanding), card_url))
        return super().get_context_data(**kwargs) | {
            "unpaid": unpaid,
            "credit": sum_credit(payments),
            "others": [(invoice, euros(invoice.total)) for invoice in invoices if not invoice.outstanding],
            "payments": [(payment, euros(payment.amount), euros(payment.credit)) for payment in payments],
            "how_to_pay": FinanceSettings.current().payment_instructions,
        }


class InvoiceDownloadView(PersonalAreaMixin, View):
    needs_person = True

    def get(self, request, pk):
        invoice = get_object_or_404(Invoice.objects.visible_to(request.user).with_balance(), pk=pk)
        return generated_file_response(get_invoice_pdf(invoice), invoice.pdf_name)


class ReceiptDownloadView(PersonalAreaMixin, View):
    needs_person = True

    def post(self, request, pk):
        return get_receipt_response(get_object_or_404(Payment.objects.visible_to(request.user), pk=pk))


urlpatterns = [
    path("", InvoiceListView.as_view(), name="espace_invoices"),
    path("<int:pk>/", InvoiceDownloadView.as_view(), name="espace_invoice"),
    path("recus/<int:pk>/", ReceiptDownloadView.as_view(), name="espace_receipt"),
]
