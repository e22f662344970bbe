"""The back-office report that counts publications by type and year (« Bilan des publications »)."""

from __future__ import annotations

from django.db.models import Count, F, QuerySet
from django.db.models.functions import Coalesce, ExtractYear, TruncDate

from cms.backoffice import reports
from cms.backoffice.views.inspection import TableSection
from cms.site.pages.models import EventPage, NewsPage
from knowledge.models import DrugSheetPage, GuidelinePage, GuidelineVersion, Resource
from newsletter.issues.models import IssuePage
from steering.models import PublicationSchedule


def get_publication_sources() -> dict[str, tuple[QuerySet, str | Coalesce]]:
    """Return, by row heading, the records to count and the column or expression that dates them."""
    return {
        "Actualités": (NewsPage.objects.live(), "published_on"),
        "Événements annoncés": (EventPage.objects.live(), "first_published_at"),
        "Newsletters": (IssuePage.objects.live(), "first_published_at"),
        **{
            f"{family.label}s, versions validées": (
                GuidelineVersion.objects.filter(page__family=family),
                "validated_on",
            )
            for family in GuidelinePage.Family
        },
        "Fiches médicament": (
            DrugSheetPage.objects.live(),
            Coalesce(F("issued_on"), TruncDate("first_published_at")),
        ),
        "Documents": (
            Resource.objects.in_library(),
            Coalesce(F("published_on"), TruncDate("document__created_at")),
        ),
    }


class YearlyCountsReport(reports.ReportView):
    model = PublicationSchedule
    page_title = "Bilan des publications"
    header_icon = "date"
    url_name = "steering_counts"
    template_name = "backoffice/steering/counts.html"

    def get_export_table(self):
        counts = {
            heading: dict(
                rows.annotate(year=ExtractYear(day)).order_by().values_list("year").annotate(Count("pk"))
            )
            for heading, (rows, day) in get_publication_sources().items()
        }
        years = sorted({year for by_year in counts.values() for year in by_year if year}, reverse=True)
        rows = [[heading, *(by_year.get(year, 0) for year in years)] for heading, by_year in counts.items()]
        return self.page_title, ["Type de contenu", *map(str, years)], rows

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "section": TableSection("Année par année", *self.get_export_table()[1:])
        }


reports.register(YearlyCountsReport, "ce-qui-a-paru")
