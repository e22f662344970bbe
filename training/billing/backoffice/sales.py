"""The yearly report of invoices and credit notes for the accountant (« Ventes de formations »)."""

from __future__ import annotations

from django.db.models import QuerySet
from django.utils import timezone

from cms.backoffice import reports
from cms.core.french import euros
from training.billing.models import BillingDocument
from training.billing.rules import BillingDocumentKind, TaxedAmount, sum_amounts

COLUMN_HEADINGS = [
    "Date", "Numéro", "Nature", "Facture d’origine", "Client", "N° SIRET", "Formation", "Hors taxes",
    "TVA", "Total", "Échéance", "Reste à payer",
]  # fmt: skip


def get_signed_amount(document: BillingDocument) -> TaxedAmount:
    """Return the amount that a document adds to sales, which is negative for a credit note."""
    sign = -1 if document.kind == BillingDocumentKind.CREDIT else 1
    return TaxedAmount(sign * document.net, sign * document.vat)


class SalesReport(reports.ReportView):
    """The sales of the year given by ?annee=2026. Adding ?export=csv or ?export=xlsx downloads the table."""

    model = BillingDocument
    page_title = "Ventes de formations"
    header_icon = "tag"
    url_name = "training_sales"
    template_name = "backoffice/billing/sales.html"

    @property
    def years(self) -> range:
        current_year = timezone.localdate().year
        return range(current_year, current_year - 5, -1)

    @property
    def year(self) -> int:
        requested = self.request.GET.get("annee", "")
        return next((year for year in self.years if str(year) == requested), self.years[0])

    @property
    def documents(self) -> QuerySet[BillingDocument]:
        """Return the year's invoices and credit notes in the order in which they were issued."""
        rows = BillingDocument.objects.sales().filter(sequence__year=self.year).with_balance()
        return rows.select_related("session__course", "corrected_invoice").order_by("issued_on", "pk")

    def get_export_table(self):
        rows = [
            [
                document.issued_on,
                document.full_number,
                document.get_kind_display(),
                document.corrected_invoice.full_number if document.corrected_invoice else "",
                document.payer_name,
                document.siret,
                str(document.session.course),
                get_signed_amount(document).net,
                get_signed_amount(document).vat,
                get_signed_amount(document).total,
                document.due_on or "",
                "" if document.corrected_invoice else document.balance.outstanding,
            ]
            for document in self.documents
        ]
        return f"Ventes de formations {self.year}", COLUMN_HEADINGS, rows

    def get_context_data(self, **kwargs):
        documents = list(self.documents)
        total = sum_amounts(map(get_signed_amount, documents))
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "years": self.years,
            "documents": [(document, euros(get_signed_amount(document).total)) for document in documents],
            "total": euros(total.total),
            "vat": euros(total.vat) if total.vat else "",
        }


reports.register(SalesReport, "ventes-de-formations")
