"""Back-office views for indicators: the live dashboard, the list and the detail page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from association.organisations.models import Organisation
from cms.backoffice import link_permissions, reports
from cms.backoffice.display import link
from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.backoffice.views.inspection import CollapsedTableSection, Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date
from observatory.indicators import inca_grid, rules, value_fields
from observatory.indicators.backoffice import actions
from observatory.indicators.figures import IndicatorFigure, YearlyFigures, YearMeasurements
from observatory.indicators.models import Topic
from observatory.indicators.sources import INDICATOR_SOURCES
from observatory.lessons.backoffice import build_lessons_section
from observatory.models import Edition, Indicator, Submission
from observatory.reports.backoffice.editions import build_edition_sections
from observatory.reports.content import EditionContent

YEARS_SHOWN = 6


def format_figure_value(figure: IndicatorFigure) -> str:
    """Format a figure with its terms and provisional status, or return « Inconnu »."""
    if figure.number is None:
        return "Inconnu"
    return _with_notes(figure.text, figure.terms, "provisoire" if figure.reading.provisional else "")


def _with_notes(text: str, *notes: str) -> str:
    return f"{text} ({joined})" if text and (joined := ", ".join(filter(None, notes))) else text


def render_source(figure: IndicatorFigure) -> str:
    url, reading = figure.source_url, figure.reading
    text = ". ".join(filter(None, (reading.source, reading.coverage.text)))
    return link_permissions.link_if_allowed(url, text) if url and text else text


def format_target(figure: IndicatorFigure) -> str:
    return ", ".join(filter(None, (figure.target_text, figure.outcome)))


class IndicatorDashboardView(reports.ReportView):
    """The dashboard of the year in the `annee` query parameter. Its export is the INCa grid."""

    model = Indicator
    page_title = "Tableau de bord"
    header_icon = "table"
    url_name = "observatory_dashboard"
    template_name = "observatory/indicators/backoffice/dashboard.html"

    @cached_property
    def content(self) -> EditionContent:
        return EditionContent(Edition.Kind.DASHBOARD, actions.get_requested_year(self.request))

    @property
    def figures(self) -> YearlyFigures:
        return self.content.figures

    def get_export_table(self):
        return (
            f"Grille des indicateurs {self.figures.year}",
            [*inca_grid.GRID_COLUMNS, *inca_grid.VALUE_COLUMNS],
            inca_grid.get_export_rows(self.figures),
        )

    def get_context_data(self, **kwargs):
        year, figures = self.figures.year, self.figures.all()
        sections = [
            TableSection(
                topic.label, ["Indicateur", str(year), str(year - 1), "Évolution", "Cible", "Source"], rows
            )
            for topic in Topic
            if (
                rows := [
                    [
                        link(figure.indicator, f"{figure.indicator.get_backoffice_url()}?annee={year}"),
                        format_figure_value(figure),
                    ]
                    + [
                        _with_notes(figure.before, figure.earlier.coverage.limit),
                        _with_notes(figure.change, figure.compared),
                    ]
                    + [format_target(figure), render_source(figure)]
                    for figure in figures
                    if figure.indicator.topic == topic
                ]
            )
        ]
        outcomes = [figure.outcome for figure in figures if figure.target]
        return super().get_context_data(**kwargs) | {
            "year": year,
            "years": range(today().year, today().year - YEARS_SHOWN, -1),
            "sections": sections,
            "targets": len(outcomes),
            "reached": sum(outcome.startswith("atteinte") for outcome in outcomes),
            "versions": [
                section for section in build_edition_sections(self.content, self.request.user) if section.rows
            ],
        }


reports.register(IndicatorDashboardView, "tableau-de-bord")


@dataclass
class ChartSection:
    heading: str
    rows: list
    template_name = "observatory/indicators/backoffice/curve.html"


def build_chart_section(figures: Sequence[IndicatorFigure]) -> ChartSection:
    """Build a chart with one line per run of comparable years. A series break starts a new line."""
    starts = [figure.year for index, figure in enumerate(figures) if not index or figure.has_series_break]
    names = [f"Depuis {year}" for year in starts] if len(starts) > 1 else ["Valeur"]
    rows = [
        [str(figure.year)]
        + [
            value_fields.format_plain_number(rules.round_value(figure.number, figure.indicator.unit))
            if figure.number is not None and start == max(year for year in starts if year <= figure.year)
            else ""
            for start in starts
        ]
        for figure in figures
    ]
    return ChartSection(
        "Rupture de série : la définition a changé" if len(starts) > 1 else "Évolution",
        [["Année", *names], *rows],
    )


class IndicatorDetailView(RecordInspectView):
    template_name = "observatory/indicators/backoffice/indicator_detail.html"

    @cached_property
    def readings(self) -> dict[int, YearMeasurements]:
        last = actions.get_requested_year(self.request)
        return {year: YearMeasurements(year) for year in range(last - YEARS_SHOWN, last + 1)}

    @cached_property
    def figures(self) -> list[IndicatorFigure]:
        indicator, years = self.object, self.readings
        return [IndicatorFigure(indicator, years[year], years[year - 1]) for year in list(years)[1:]]

    def get_summary(self):
        last = self.figures[-1]
        return ". ".join(
            filter(
                None,
                (
                    f"{last.year} : {format_figure_value(last)}",
                    _with_notes(last.change, last.compared),
                    last.reading.coverage.text,
                ),
            )
        )

    def get_notices(self):
        return (
            [] if self.object.definitions.all() else [Notice("Cet indicateur n’a pas encore de définition.")]
        )

    def by_organisation(self) -> list[CollapsedTableSection]:
        year, unit = self.figures[-1].year, self.object.unit
        now, before = (self.readings[period].by_organisation(self.object) for period in (year, year - 1))

        def shown(reading):
            if reading is None:
                return ""
            return _with_notes(
                rules.format_indicator_value(reading.value.number(unit), unit), reading.coverage.limit
            )

        rows = [
            [str(organisation), shown(now.get(organisation.pk)), shown(before.get(organisation.pk))]
            for organisation in Organisation.objects.filter(pk__in={*now, *before})
        ]
        gaps = [self.readings[period].get_unallocated(self.object) for period in (year, year - 1)]
        if rows and any(gaps):
            rows.append(
                ["Écart avec le total régional", *(rules.format_indicator_value(gap, unit) for gap in gaps)]
            )
        return (
            [
                CollapsedTableSection(
                    f"Par structure ({len(rows)})", ["Structure", str(year), str(year - 1)], rows
                )
            ]
            if rows
            else []
        )

    def get_sections(self):
        indicator, unit = self.object, self.object.unit
        years = [
            [
                str(item.year),
                format_figure_value(item),
                _with_notes(item.change, item.compared),
                render_source(item),
            ]
            for item in reversed(self.figures)
        ]
        definitions = [
            [
                item.version,
                str(item.from_year) if item.version > 1 else "L’origine",
                f"{item}. {item.details}",
            ]
            + [
                item.source + (f" ({item.partnership})" if item.partnership else ""),
                item.adoption_meeting or item.adopted_by,
            ]
            for item in indicator.definitions.select_related(
                "adoption_meeting__group", "partnership__organisation"
            )
        ]
        target_url = reverse("indicator:cible", args=[indicator.pk])
        targets = [
            [
                link(item.year, f"{target_url}?annee={item.year}"),
                rules.format_indicator_value(item.number, unit),
                item.adoption_meeting or "",
            ]
            + [french_date(item.ars_on), french_date(item.inca_on)]
            for item in indicator.targets.select_related("adoption_meeting__group")
        ]
        lines = [
            [
                str(item.year) if not item.quarter else f"{item.year}, {item.get_quarter_display()}",
                item.organisation or "Région",
            ]
            + [
                rules.format_indicator_value(item.value and item.value.number(unit), unit),
                "Corrigé" if hasattr(item, "correction") else item.get_status_display(),
            ]
            + [f"{item.source}. {item.comment}", f"{french_date(item.recorded_at)} {item.recorded_by or ''}"]
            for item in indicator.values.select_related("organisation", "recorded_by", "correction").order_by(
                "-pk"
            )[:300]
        ]
        return [
            *(
                [build_chart_section(self.figures)]
                if any(item.number is not None for item in self.figures)
                else []
            ),
            TableSection("Historique", ["Année", "Valeur", "Évolution", "Source"], years, tab="Valeurs"),
            *self.by_organisation(),
            TableSection("Cibles", ["Année", "Cible", "Adoptée", "ARS", "INCa"], targets, "Aucune."),
            TableSection(
                "Définitions", ["Version", "Depuis", "Définition", "Source", "Adoptée par"], definitions
            ),
            build_lessons_section(indicator, "indicator"),
            *(
                [
                    CollapsedTableSection(
                        "Valeurs saisies",
                        ["Période", "Lieu", "Valeur", "Statut", "Source", "Saisie"],
                        lines,
                        tab="Valeurs",
                    )
                ]
                if lines
                else []
            ),
            self.build_fields_section(
                "Réglages", ["code", "unit", "topic", "domain", "requested_from", "public", "in_grid"]
            ),
        ]


class IndicatorIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        missing = self.user_has_permission("add") and Indicator.objects.filter(
            code__in=INDICATOR_SOURCES
        ).count() < len(INDICATOR_SOURCES)
        install = HeaderButton(
            actions.InstallDefaultsView.label, url=reverse("indicator:install"), icon_name="download"
        )
        return [*super().header_buttons, *([install] if missing else [])]


class AddIndicatorView(RecordCreateView):
    def get_success_url(self):
        return reverse("indicator:definir", args=[self.object.pk])


class EditIndicatorView(RecordEditView):
    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["code"].disabled = True
        is_asked = any(
            self.object.pk in indicator_ids
            for indicator_ids in Submission.objects.values_list("indicator_ids", flat=True)
        )
        form.fields["unit"].disabled = (
            is_asked or self.object.code in INDICATOR_SOURCES or self.object.values.exists()
        )
        return form


class IndicatorViewSet(RecordViewSet):
    model = Indicator
    icon = "decimal"
    add_label = "Ajouter un indicateur"
    index_view_class, inspect_view_class = IndicatorIndexView, IndicatorDetailView
    add_view_class, edit_view_class = AddIndicatorView, EditIndicatorView
    inspect_template_name = IndicatorDetailView.template_name
    list_per_page = 100
    form_fields = (
        "code", "label", "unit", "topic", "domain", "requested_from", "lower_is_better", "counts_patients",
        "headline", "in_grid", "public", "in_use",
    )  # fmt: skip
    list_filter = ("topic", "domain", "requested_from", "in_use")
    search_fields = ("label", "code")
    transitions = (actions.RecordValueView, actions.SetTargetView, actions.AddDefinitionView)
    list_display = [
        "label",
        Column("code", label="Code"),
        Column(
            "origin",
            label="Origine",
            accessor=lambda indicator: (
                "Calcul automatique"
                if indicator.code in INDICATOR_SOURCES
                else "Collecte"
                if indicator.requested_from
                else "Saisie manuelle"
            ),
        ),
    ]
    export = [
        ("Indicateur", "label"),
        ("Code", "code"),
        ("Unité", "get_unit_display"),
        ("Chapitre du rapport", "get_topic_display"),
        ("Public", "public"),
        ("Suivi", "in_use"),
    ]
    extra_views = (
        ("usuels/", actions.InstallDefaultsView, "install"),
        ("grille/", actions.ImportGridView, "grid"),
    )

    def get_queryset(self, request):
        return Indicator.objects.prefetch_related("definitions", "targets")


indicators = IndicatorViewSet()
