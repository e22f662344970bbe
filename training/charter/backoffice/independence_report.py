"""The report on the share of industry funding, by course and by year, against the board's thresholds."""

from cms.backoffice import reports
from training.charter import register
from training.charter.models import FundingCharter, IndependenceThresholds

COLUMN_HEADINGS = [
    "Année", "Formation", "Budget", "Entreprises", "Part (%)", "Principal financeur",
    "Part du principal financeur (%)",
]  # fmt: skip


def _largest_share_first(row: tuple) -> tuple:
    dossier, meter, _level = row
    return -meter.share, dossier.title


class IndependenceReport(reports.ReportView):
    """The « Indépendance » report. ?annee=2026 selects the year; ?export=csv or xlsx exports the table."""

    model = FundingCharter
    page_title = "Indépendance des formations"
    header_icon = "decimal"
    url_name = "training_independence"
    template_name = "training/charter/backoffice/meter.html"

    def dispatch(self, request, *args, **kwargs):
        self.dossiers = register.latest_versions(register.get_dossiers())
        self.years = sorted({dossier.year for dossier in self.dossiers}, reverse=True)
        requested_year = request.GET.get("annee", "")
        self.year = next(
            (year for year in self.years if str(year) == requested_year),
            self.years[0] if self.years else None,
        )
        self.year_dossiers = [dossier for dossier in self.dossiers if dossier.year == self.year]
        return super().dispatch(request, *args, **kwargs)

    def get_export_table(self):
        rows = [self._row(dossier) for dossier in self.year_dossiers]
        return f"Indépendance des formations {self.year or ''}", COLUMN_HEADINGS, rows

    def _row(self, dossier):
        meter = register.measure_dossiers([dossier])
        return [
            dossier.year, dossier.title, meter.budget, meter.industry, meter.share, meter.largest or "",
            meter.largest_share,
        ]  # fmt: skip

    def get_context_data(self, **kwargs):
        limits = IndependenceThresholds.objects.in_force()
        rows = []
        for dossier in self.year_dossiers:
            meter = register.measure_dossiers([dossier])
            rows.append((dossier, meter, limits.course_limit.level(meter.share)))
        year_meter = register.measure_dossiers(
            [dossier for dossier in self.year_dossiers if dossier.is_network_course]
        )
        by_year = []
        for year in self.years:
            dossiers = [
                dossier for dossier in self.dossiers if dossier.is_network_course and dossier.year == year
            ]
            by_year.append((year, register.measure_dossiers(dossiers)))
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "years": self.years,
            "limits": limits,
            "whole": year_meter,
            "whole_level": limits.year_limit.level(year_meter.share),
            "payer_level": limits.payer_limit.level(year_meter.largest_share),
            "rows": sorted(rows, key=_largest_share_first),
            "by_year": by_year,
        }


reports.register(IndependenceReport, "independance-formation")
