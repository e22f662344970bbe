"""The report of new and total drug sheets per year and audience (« Fiches médicament par année »)."""

from collections import Counter
from datetime import date

from django.db.models import F
from django.db.models.functions import Coalesce, TruncDate
from django.utils import timezone
from django.views.generic import TemplateView

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.documents import exports
from knowledge.models import Drug, DrugSheetPage

COLUMN_HEADINGS = [
    "Année",
    "Nouvelles fiches patients",
    "Nouvelles fiches professionnels",
    "Nouvelles fiches",
    "Fiches patients en fin d’année",
    "Fiches professionnels en fin d’année",
    "Fiches en fin d’année",
]


def count_drug_sheets_by_year(today: date) -> list[list[int]]:
    """Return one table row per year, from the year of the first sheet to this year, latest first.

    Only live sheets count. Each counts in the year of `issued_on` if it first appeared elsewhere, or else of
    its first publication here. Years without a new sheet also have a row.
    """
    issued = Coalesce(F("issued_on"), TruncDate("first_published_at"))
    sheets = DrugSheetPage.objects.live().annotate(issued=issued).filter(issued__isnull=False)
    new = Counter((day.year, variant) for day, variant in sheets.values_list("issued", "variant"))
    first = min((year for year, _ in new), default=today.year)
    last = max([today.year, *(year for year, _ in new)])
    rows = []
    patients = 0
    professionals = 0
    for year in range(first, last + 1):
        for_patients = new[year, "patients"]
        for_professionals = new[year, "professionals"]
        patients = patients + for_patients
        professionals = professionals + for_professionals
        rows.append(
            [
                year, for_patients, for_professionals, for_patients + for_professionals,
                patients, professionals, patients + professionals,
            ]
        )  # fmt: skip
    return rows[::-1]


class DrugSheetsByYearReport(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    model = Drug
    any_permission_required = ["view", "change"]
    page_title = "Fiches médicament par année"
    header_icon = "clipboard-list"
    url_name = "knowledge_drug_sheets_by_year"
    template_name = "knowledge/drugs/backoffice/drug_sheets_by_year.html"

    def get(self, request, *args, **kwargs):
        kind = request.GET.get("export")
        if kind in ("csv", "xlsx"):
            return exports.spreadsheet_response(
                kind, self.page_title, COLUMN_HEADINGS, count_drug_sheets_by_year(timezone.localdate())
            )
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs):
        rows = count_drug_sheets_by_year(timezone.localdate())
        return super().get_context_data(**kwargs) | {
            "headings": COLUMN_HEADINGS,
            "rows": rows,
            "latest": rows[0],
            "overdue": DrugSheetPage.objects.live().filter(review_due__lt=timezone.localdate()).count(),
        }
