"""Back-office views for site statistics: the traffic report and the historical figures."""

from collections.abc import Callable
from datetime import date
from itertools import dropwhile

from dateutil.relativedelta import relativedelta
from django import forms
from django.http import HttpResponseBadRequest
from django.urls import reverse
from django.utils.formats import number_format
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldRowPanel
from wagtail.admin.ui.tables import Column

from cms.backoffice import overview
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.documents import exports
from cms.site.traffic import figures
from cms.site.traffic.models import HistoricalFigure, PageVisits
from cms.site.traffic.yearly_figures import get_yearly_series

# Historical figures, entered by hand or imported.


def format_figure_value(figure: HistoricalFigure) -> str:
    return number_format(figure.value, force_grouping=True)


class HistoricalFigureViewSet(RecordViewSet):
    model = HistoricalFigure
    name = "historical_figures"
    url_prefix = "chiffres-anterieurs"
    icon = "history"
    add_label = "Saisir un chiffre antérieur"
    delete_enabled = True
    ordering = ("measure", "-year", "-month")
    search_fields = ("source",)
    list_filter = ["measure", "year"]
    list_display = [
        "__str__",
        Column("year", label="Année", accessor=lambda figure: str(figure.year), sort_key="year"),
        Column("value", label="Valeur", accessor=format_figure_value, sort_key="value"),
        Column("source", label="Source", sort_key="source"),
    ]
    panels = ["measure", FieldRowPanel(["year", "month"]), "value", "source"]
    export = [
        ("Mesure", "get_measure_display"),
        ("Année", "year"),
        ("Mois", "get_month_display"),
        ("Valeur", "value"),
        ("Source", "source"),
    ]
    sections = [("Chiffre", ["measure", ("Période", lambda figure: figure.period), "value", "source"])]


historical_figure_viewset = HistoricalFigureViewSet()


# The « Fréquentation » report: visits, visitors and downloads over the years.

EXPORT_FORMATS = {"csv": "CSV", "xlsx": "Excel"}
MAX_ROWS_SHOWN = 20
INVALID_PARAMETER_MESSAGE = "Une des valeurs demandées n’existe pas."


class PeriodForm(forms.Form):
    """The form that selects the months covered by the report."""

    periode = forms.ChoiceField(label="Période", required=False)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, auto_id="rapport-%s", **kwargs)
        self.periods = {
            "": figures.get_recent_period(12, "Les douze derniers mois"),
            "3-mois": figures.get_recent_period(3, "Les trois derniers mois"),
            "mois": figures.get_recent_period(1, "Ce mois-ci"),
        } | {str(year): figures.get_year_period(year) for year in figures.get_years_with_monthly_data()}
        self.fields["periode"].choices = [(key, period.label) for key, period in self.periods.items()]

    @property
    def period(self) -> figures.MonthRange:
        return self.periods[self.cleaned_data["periode"]]


class TrafficReport(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """The traffic report. Each of its tables can be exported as a spreadsheet with the same figures."""

    model = PageVisits
    permission_required = "view"
    page_title = "Fréquentation"
    header_icon = "view"
    template_name = "cms/site/traffic/backoffice/report.html"

    @cached_property
    def form(self):
        return PeriodForm(self.request.GET)

    def get(self, request, *args, **kwargs):
        export_format = request.GET.get("export", "")
        if not export_format:
            return super().get(request, *args, **kwargs)
        build_table = self.tables().get(request.GET.get("tableau", ""))
        if export_format not in EXPORT_FORMATS or build_table is None or not self.form.is_valid():
            return HttpResponseBadRequest(INVALID_PARAMETER_MESSAGE, content_type="text/plain; charset=utf-8")
        name, headings, rows = build_table()
        return exports.spreadsheet_response(export_format, f"{self.page_title} - {name}", headings, rows)

    def tables(self) -> dict[str, Callable[[], tuple[str, list[str], list[list]]]]:
        """Map each exportable table's key to a method that returns (file name, headings, rows)."""
        return {
            "pages": self.pages_table,
            "documents": self.downloads_table,
            "mois": self.months_table,
            "annees": self.years_table,
        }

    def make_absolute_url(self, url):
        return self.request.build_absolute_uri(url) if url else ""

    def pages_table(self):
        rows = [
            [line.title, self.make_absolute_url(line.url), line.count]
            for line in figures.get_most_visited(self.form.period, self.request)
        ]
        return f"pages - {self.form.period.label}", ["Page", "Adresse", "Visites"], rows

    def downloads_table(self):
        rows = [
            [line.kind, line.title, self.make_absolute_url(line.url), line.count]
            for line in figures.get_most_downloaded(self.form.period)
        ]
        return (
            f"téléchargements - {self.form.period.label}",
            ["Nature", "Titre", "Adresse", "Téléchargements"],
            rows,
        )

    def months_table(self):
        rows = [
            [month.first, month.visits, month.downloads, month.visitors, ", ".join(month.sources)]
            for month in figures.get_monthly_totals(self.form.period)
        ]
        headings = ["Mois", "Visites", "Téléchargements", "Visiteurs différents (estimation)"]
        headings.append("Source des chiffres saisis ou importés")
        return f"mois - {self.form.period.label}", headings, rows

    def years_table(self):
        rows = [
            [series.label, year.label, year.count, year.since_previous, year.since_first, year.source]
            for series in get_yearly_series()
            for year in series.years
        ]
        headings = ["Mesure", "Année", "Valeur", "Évolution sur un an (%)"]
        return "années", [*headings, "Évolution depuis la première année (%)", "Source"], rows

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs) | {"form": self.form, "valid": self.form.is_valid()}
        if not context["valid"]:
            return context
        period = self.form.period
        months = figures.get_monthly_totals(period)
        pages = figures.get_most_visited(period, self.request)
        downloads = figures.get_most_downloaded(period)
        months_with_visitors = [month for month in months[:-1] if month.visitors]
        return context | {
            "period": period,
            "months": months,
            "visits_drawn": figures.get_visit_bars(months),
            "visitors_drawn": figures.get_visitor_bars(months),
            "typed_sources": figures.get_entered_sources(months),
            "pages": pages[:MAX_ROWS_SHOWN],
            "pages_left": len(pages[MAX_ROWS_SHOWN:]),
            "visits": sum(month.visits for month in months),
            "downloads": downloads[:MAX_ROWS_SHOWN],
            "downloads_left": len(downloads[MAX_ROWS_SHOWN:]),
            "downloaded": sum(month.downloads for month in months),
            "visitors": months_with_visitors[-1] if months_with_visitors else None,
            "series": get_yearly_series(),
            "formats": EXPORT_FORMATS,
            "chosen": self.form.cleaned_data["periode"],
            "may_type": self.request.user.has_perm("traffic.add_historicalfigure"),
        }


@overview.register_figure(permission="traffic.view_pagevisits", order=60)
def count_visits(today: date) -> overview.Figure:
    """Compare the last full month with the same month a year earlier."""
    end = today.replace(day=1)
    month = end - relativedelta(months=1)
    months = figures.get_monthly_totals(figures.MonthRange("", month - overview.ONE_YEAR, end))
    visits = [totals.visits for totals in months]
    # The months before the first count are unknown, not empty.
    curve = list(dropwhile(lambda count: count == 0, visits))
    period = f"en {french_date(month, 'F Y')}"
    url = reverse("traffic_report")
    return overview.Figure("Visites du site", period, visits[-1], visits[0], url, curve=curve)
