"""The yearly report of invoices and credit notes for the accountant (« Ventes de formations »)."""

from __future__ import annotations

from django.db.models import QuerySet
from django.utils import timezone

from cms.backoffice import reports
from cms.core.french import euros
from training.billing.models import Paper
from training.billing.rules import Amount, BillingDocumentKind, sum_amounts

HEADINGS = [
    "Date", "Numéro", "Nature", "Facture d’origine", "Client", "N° SIRET", "Formation", "Hors taxes",
    "TVA", "Total", "Échéance", "Reste à payer",
]  # fmt: skip


def get_signed_amount(paper: Paper) -> Amount:
    """Return the amount that a document adds to sales, which is negative for a credit note."""
    sign = -1 if paper.kind == BillingDocumentKind.CREDIT else 1
    return Amount(sign * paper.net, sign * paper.vat)


class SalesReport(reports.Report):
    """The sales of the year given by ?annee=2026. Adding ?export=csv or ?export=xlsx downloads the table."""

    model = Paper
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
    def papers(self) -> QuerySet[Paper]:
        """Return the year's invoices and credit notes in the order in which they were issued."""
        rows = Paper.objects.sales().filter(book__year=self.year).with_balance()
        return rows.select_related("session__course", "corrects").order_by("issued_on", "pk")

    def table(self):
        rows = [
            [
                paper.issued_on,
                paper.full_number,
                paper.get_kind_display(),
                paper.corrects.full_number if paper.corrects else "",
                paper.payer_name,
                paper.siret,
                str(paper.session.course),
                get_signed_amount(paper).net,
                get_signed_amount(paper).vat,
                get_signed_amount(paper).total,
                paper.due_on or "",
                "" if paper.corrects else paper.balance.outstanding,
            ]
            for paper in self.papers
        ]
        return f"Ventes de formations {self.year}", HEADINGS, rows

    def get_context_data(self, **kwargs):
        papers = list(self.papers)
        total = sum_amounts(map(get_signed_amount, papers))
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "years": self.years,
            "papers": [(paper, euros(get_signed_amount(paper).total)) for paper in papers],
            "total": euros(total.total),
            "vat": euros(total.vat) if total.vat else "",
        }


reports.register(SalesReport, "ventes-de-formations", order=321)
