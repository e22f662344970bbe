"""Back-office views for indicators: the live dashboard, the list and the detail page."""

from __future__ import annotations

from django.urls import reverse
from django.utils import timezone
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
from cms.core.french import french_date, french_time
from observatory.indicators import grid, rules
from observatory.indicators.backoffice import actions
from observatory.indicators.curves import get_curve, match_stated_change
from observatory.indicators.figures import IndicatorFigure, YearMeasurements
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
    return _with_notes(figure.text, figure.base, "provisoire" if figure.reading.provisional else "")


def _with_notes(text: str, *notes: str) -> str:
    joined = ", ".join(filter(None, notes))
    return f"{text} ({joined})" if text and joined else text


def render_source(figure: IndicatorFigure) -> str:
    url = figure.source_url
    reading = figure.reading
    text = ". ".join(filter(None, (reading.source, reading.coverage.text)))
    return link_permissions.link_if_allowed(url, text) if url and text else text


class IndicatorDashboardView(reports.ReportView):
    """The dashboard of the year in the `annee` query parameter. Its export can be imported again.

    It shows what the worker computed for that year, and draws the stored years. With `tableau`, it computes
    that year and the one before, to give the changes, and lists the validated versions.
    """

    model = Indicator
    page_title = "Tableau de bord"
    header_icon = "table"
    url_name = "observatory_dashboard"
    template_name = "observatory/indicators/backoffice/dashboard.html"

    @cached_property
    def content(self) -> EditionContent:
        return EditionContent(Edition.Kind.DASHBOARD, actions.get_requested_year(self.request))

    def get_export_table(self):
        return (
            f"Indicateurs {self.content.year}",
            [*grid.GRID_COLUMNS, *grid.VALUE_COLUMNS],
            grid.get_export_rows(self.content.figures),
        )

    def build_table_sections(self) -> list[TableSection]:
        """Return a table for each chapter of the report."""
        year = self.content.year
        headings = ["Indicateur", str(year), str(year - 1), "Évolution", "Cible", "Source"]
        figures = self.content.figures.all()
        sections = []
        for topic in Topic:
            rows = [self.build_table_row(figure) for figure in figures if figure.indicator.topic == topic]
            if rows:
                sections.append(TableSection(topic.label, headings, rows))
        return sections

    def build_table_row(self, figure):
        return [
            link(figure.indicator, f"{figure.indicator.get_backoffice_url()}?annee={figure.year}"),
            format_figure_value(figure),
            _with_notes(figure.before, figure.earlier.coverage.limit),
            _with_notes(figure.change, figure.compared),
            _with_notes(figure.target_text, figure.outcome),
            render_source(figure),
        ]

    def get_context_data(self, **kwargs):
        figures = self.content.figures.all()
        is_table = "tableau" in self.request.GET
        computed_at = None if is_table else self.content.figures.now.reuse_stored()
        targeted = sorted(
            (figure for figure in figures if figure.target),
            key=lambda figure: not figure.outcome.startswith("non"),
        )
        groups = {"Cibles": targeted} | {
            topic.label: [
                figure for figure in figures if figure.indicator.topic == topic and not figure.target
            ]
            for topic in Topic
        }
        versions = build_edition_sections(self.content, self.request.user) if is_table else []
        card_groups = []
        for heading, group in groups.items():
            if group:
                cards = [
                    (figure, get_curve(figure, figure.text))
                    for figure in group
                    if figure.text or figure.target
                ]
                unknown = [figure.indicator for figure in group if not (figure.text or figure.target)]
                card_groups.append((heading, cards, unknown))
        return super().get_context_data(**kwargs) | {
            "year": self.content.year,
            "years": range(today().year, today().year - YEARS_SHOWN, -1),
            "has_indicators": bool(figures),
            "is_table": is_table,
            "computed_at": french_time(computed_at),
            "time": french_time(timezone.now()),
            "sections": self.build_table_sections() if is_table else [],
            "versions": [section for section in versions if section.rows],
            "groups": card_groups,
            "targets": len(targeted),
            "is_provisional": any(figure.outcome.endswith("provisoire") for figure in targeted),
            "reached": sum(1 for figure in targeted if figure.outcome.startswith("atteinte")),
        }


reports.register(IndicatorDashboardView, "tableau-de-bord")


class CurveSection(TableSection):
    """Section whose rows are curves."""

    template_name = "observatory/indicators/backoffice/curve.html"


class IndicatorDetailView(RecordInspectView):
    template_name = "observatory/indicators/backoffice/indicator_detail.html"

    @cached_property
    def readings(self) -> dict[int, YearMeasurements]:
        last = actions.get_requested_year(self.request)
        return {year: YearMeasurements(year) for year in range(last - YEARS_SHOWN, last + 1)}

    @cached_property
    def figures(self) -> list[IndicatorFigure]:
        indicator = self.object
        years = self.readings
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
        if not self.object.definitions.all():
            return [Notice("Cet indicateur n’a pas encore de définition.")]
        last = self.figures[-1]
        return [Notice(last.explain_missing())] if last.number is None else []

    def by_organisation(self) -> list[CollapsedTableSection]:
        year = self.figures[-1].year
        unit = self.object.unit
        now = self.readings[year].by_organisation(self.object)
        before = self.readings[year - 1].by_organisation(self.object)

        def shown(reading):
            if reading is None:
                return ""
            return _with_notes(rules.format_value(reading.value, unit), reading.coverage.limit)

        rows = [
            [str(organisation), shown(now.get(organisation.pk)), shown(before.get(organisation.pk))]
            for organisation in Organisation.objects.filter(pk__in={*now, *before})
        ]
        gaps = [self.readings[period].get_unallocated(self.object) for period in (year, year - 1)]
        if not rows:
            return []
        if any(gaps):
            cells = [rules.format_indicator_value(gap, unit) for gap in gaps]
            rows.append(["Écart avec le total régional", *cells])
        headings = ["Structure", str(year), str(year - 1)]
        return [CollapsedTableSection(f"Par structure ({len(rows)})", headings, rows)]

    def get_sections(self):
        indicator = self.object
        unit = self.object.unit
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
                f"{item.source} ({item.partnership})" if item.partnership else item.source,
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
                french_date(item.ars_on),
                french_date(item.inca_on),
            ]
            for item in indicator.targets.select_related("adoption_meeting__group")
        ]
        recorded = indicator.values.select_related("organisation", "recorded_by", "correction")
        lines = [self.build_value_row(value) for value in recorded.order_by("-pk")[:300]]
        curve = get_curve(self.figures[-1], *(item.text for item in reversed(self.figures)))
        curve = match_stated_change(curve, self.figures[-1])
        sections = []
        if len(curve["points"]) > 1:
            sections.append(CurveSection("Évolution", [], [curve]))
        sections += [
            TableSection("Historique", ["Année", "Valeur", "Évolution", "Source"], years, tab="Valeurs"),
            *self.by_organisation(),
            TableSection("Cibles", ["Année", "Cible", "Adoptée", "ARS", "INCa"], targets, "Aucune."),
            TableSection(
                "Définitions", ["Version", "Depuis", "Définition", "Source", "Adoptée par"], definitions
            ),
            build_lessons_section(indicator, "indicator"),
        ]
        if lines:
            headings = ["Période", "Lieu", "Valeur", "Statut", "Source", "Saisie"]
            sections.append(CollapsedTableSection("Valeurs saisies", headings, lines, tab="Valeurs"))
        settings_fields = ["code", "unit", "topic", "domain", "requested_from", "public", "in_grid"]
        sections.append(self.build_fields_section("Réglages", settings_fields))
        return sections

    def build_value_row(self, line):
        period = f"{line.year}, {line.get_quarter_display()}" if line.quarter else str(line.year)
        status = "Corrigé" if hasattr(line, "correction") else line.get_status_display()
        return [
            period,
            line.organisation or "Région",
            rules.format_value(line.value, self.object.unit),
            status,
            f"{line.source}. {line.comment}",
            f"{french_date(line.recorded_at)} {line.recorded_by or ''}",
        ]


class IndicatorIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        installed = Indicator.objects.filter(code__in=INDICATOR_SOURCES)
        if self.user_has_permission("add") and installed.count() < len(INDICATOR_SOURCES):
            url = reverse("indicator:install")
            buttons.append(HeaderButton(actions.InstallDefaultsView.label, url=url, icon_name="download"))
        return buttons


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


def describe_origin(indicator: Indicator) -> str:
    if indicator.code in INDICATOR_SOURCES:
        return "Calcul automatique"
    return "Collecte" if indicator.requested_from else "Saisie manuelle"


class IndicatorViewSet(RecordViewSet):
    model = Indicator
    icon = "decimal"
    add_label = "Ajouter un indicateur"
    index_view_class = IndicatorIndexView
    inspect_view_class = IndicatorDetailView
    add_view_class = AddIndicatorView
    edit_view_class = EditIndicatorView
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
        Column("origin", label="Origine", accessor=describe_origin),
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
