"""Back-office screens for the activity of tumour boards."""

from __future__ import annotations

from datetime import timedelta
from itertools import count
from typing import TYPE_CHECKING

from django import forms
from django.contrib import messages
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst
from wagtail.admin.ui.tables import Column

from cms.backoffice import reports
from cms.backoffice.display import link
from cms.backoffice.fields import parse_plausible_date
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from observatory.activity import charts, rules, services
from observatory.activity.comparison_views import get_comparison_url
from observatory.activity.rules import format_figure
from observatory.activity.series import (
    REGION_SCOPE_KEY,
    FortnightlySeries,
    get_latest_submitted_fortnight,
)
from observatory.activity.services import explain_alert
from observatory.forwarding.backoffice import ForwardToAuthorityView, get_forwarding_sections
from observatory.models import Alert, Bulletin, Extract, ObservatoryPage
from observatory.texts import make_patient_free_text_field

if TYPE_CHECKING:
    from django.utils.safestring import SafeString


# Alerts.


class ExplainAlertForm(forms.Form):
    cause = forms.ChoiceField(label="Cause", choices=Alert.Cause, widget=forms.RadioSelect)
    explanation = make_patient_free_text_field(
        "Explication interne",
        2000,
        help_text="Visible uniquement par l’équipe. N’indiquez aucune information sur un patient.",
    )
    public_note = make_patient_free_text_field(
        "Explication publique", 300, required=False, rows=2,
        help_text="Facultative. Publiée immédiatement sous la courbe, avec le lieu et la quinzaine.",
    )  # fmt: skip


class ExplainAlertView(TransitionView):
    slug, label, icon, is_primary = "expliquer", "Expliquer", "edit", True
    button_label = "Enregistrer l’explication"
    form_class = ExplainAlertForm
    service, service_argument = staticmethod(explain_alert), "alert"
    consequences = [
        "L’alerte pourra ensuite être transmise à l’ARS ou à l’INCa. Rien n’est envoyé à cette étape."
    ]

    def get_initial(self):
        return {name: getattr(self.object, name) for name in ExplainAlertForm.base_fields}


class ForwardAlertView(ForwardToAuthorityView):
    service_argument = "alert"

    @classmethod
    def is_possible(cls, alert):
        return bool(alert.cause)

    def proposed_text(self) -> str:
        alert = self.object
        return (
            f"Notre suivi des RCP montre une baisse d’activité ({alert.label}) {alert.period} : "
            f"{alert.observed} dossiers présentés pour {alert.expected} attendus, soit {alert.gap}.\n\n"
            f"Après vérification : {alert.get_cause_display().lower()}. {alert.public_note}"
        )


class AlertDetailView(RecordInspectView):
    def get_notices(self):
        if self.object.cause:
            return []
        return [
            Notice(
                "Cette alerte est visible uniquement par l’équipe. Appelez les RCP concernées, puis "
                "saisissez l’explication."
            )
        ]

    def get_sections(self):
        return [
            *super().get_sections(),
            *get_forwarding_sections(self.object),
            build_boards_to_call_section(self.object),
        ]


def build_boards_to_call_section(alert: Alert) -> TableSection:
    """List 15 boards in an alert's scope, largest loss of cases first, according to the current counts."""
    series, rows = FortnightlySeries(alert.fortnight), []
    if scope := series.scopes.get(alert.scope):
        now = series.get_counts(scope, alert.fortnight)
        before = series.get_counts(scope, rules.get_reference_fortnight(alert.fortnight, series.excluded))
        for key in sorted(now.keys() & before.keys(), key=lambda key: now[key] - before[key])[:15]:
            board = series.boards[key]
            phone = board.professional_phone or board.phone or board.organisation.phone
            rows.append([str(board), now[key], before[key], phone.replace(" ", "\u00a0")])
    return TableSection("Contact", ["RCP", "Dossiers", "Référence", "Téléphone"], rows)


def render_chart_link(alert: Alert) -> str:
    return link("Voir la courbe", get_comparison_url(alert.scope, alert.fortnight - 5, alert.fortnight + 1))


class AlertViewSet(RecordViewSet):
    model = Alert
    icon = "warning"
    add_enabled = edit_enabled = False
    inspect_view_class = AlertDetailView
    form_fields = ()
    list_filter = ("cause",)
    search_fields = ("label",)
    transitions = (ExplainAlertView, ForwardAlertView)
    list_display = [
        "label",
        Column("period", label="Quinzaine", accessor=lambda alert: capfirst(alert.period)),
        Column("gap", label="Écart"),
        Column("cause", label="Cause", accessor=lambda alert: alert.get_cause_display() or "À expliquer"),
    ]
    export = [
        ("Lieu", "label"),
        ("Quinzaine", "period"),
        ("Dossiers comptés", "observed"),
        ("Dossiers attendus", "expected"),
        ("Cause", "get_cause_display"),
        ("Explication", "explanation"),
    ]
    sections = [
        ("Chiffres", ["observed", "expected", "raised_on", ("Évolution", render_chart_link)]),
        ("Explication", ["cause", "explanation", "public_note", "explained_on", "explained_by"]),
    ]


alerts = AlertViewSet()


# The activity dashboard (« Activité des RCP »).


def render_level_badge(assessment: rules.FortnightAssessment) -> SafeString:
    return format_html(
        '<span class="level level--{}">{}</span>', assessment.level.value, assessment.level.label
    )


class ActivityDashboardView(reports.ReportView):
    """The activity dashboard: the region's latest fortnight, its assessment, a chart and recent fortnights.

    The query parameter `jour` (any day, such as 2020-04-20) selects an earlier fortnight.
    """

    model = Extract
    page_title = "Activité des RCP"
    header_icon = "crosshairs"
    url_name = "observatory_activity"
    template_name = "backoffice/observatory/activity.html"

    @cached_property
    def series(self) -> FortnightlySeries:
        ended = rules.get_last_ended_fortnight(today())
        day = parse_plausible_date(self.request.GET.get("jour", ""))
        last = min(rules.get_fortnight(day), ended) if day else get_latest_submitted_fortnight(ended)
        return FortnightlySeries(ended if last is None else last)

    def get_export_table(self):
        series = self.series
        headings = [
            "Périmètre",
            "Du",
            "Au",
            "RCP",
            "Dossiers",
            "Mêmes RCP",
            "Mêmes RCP, référence",
        ]
        rows = [
            [
                scope.label,
                rules.first_day(comparison.fortnight),
                rules.last_day(comparison.fortnight),
                len(comparison.boards),
            ]
            + [
                comparison.total,
                comparison.common_total,
                comparison.common_total_before,
                assessment.gap and round(assessment.gap.expected),
                assessment.level.label,
            ]
            for scope in series.scopes.values()
            for assessment in series.get_assessments(scope)
            if (comparison := assessment.comparison).boards
        ]
        return f"{self.page_title} {today():%Y-%m-%d}", [*headings, "Attendu", "État de l’activité"], rows

    def build_recent_section(self) -> TableSection:
        """Build the table of the recent fortnights, each with the 3Cs and cancer sites that are falling."""
        series = self.series
        region, *parts = series.scopes.values()
        rows = [
            [
                link(
                    capfirst(rules.format_fortnight(number)), get_comparison_url(region.key, number, number)
                ),
                render_level_badge(assessment),
                format_figure(assessment.comparison.total) if assessment.comparison.boards else "–",
                str(series.get_evolution(assessment.comparison) or "–"),
                format_html_join(
                    ", ",
                    '<a href="{}">{}</a>',
                    (
                        (get_comparison_url(part.key, number - 5, number), part.label)
                        for part in parts
                        if series.get_assessments(part)[series.last - number].level
                        in (rules.AlertLevel.WATCH, rules.AlertLevel.ALERT)
                    ),
                ),
            ]
            for number, assessment in zip(count(series.last, -1), series.get_assessments(region))
        ]
        headings = ["Quinzaine", "État de l’activité", "Dossiers", "Sur un an", "En baisse"]
        return TableSection("Les dernières quinzaines, à périmètre constant", headings, rows)

    def get_context_data(self, **kwargs):
        series, context = self.series, super().get_context_data(**kwargs)
        if not (region := series.scopes[REGION_SCOPE_KEY]).boards:
            return context | {
                "verdict": None,
                "has_counts": Extract.objects.filter(withdrawn_on=None).exists(),
            }
        assessment, due = series.get_assessments(region)[0], services.get_due_fortnight()
        bulletin = Bulletin.objects.first()
        days = timedelta(days=series.settings.publishing_days)
        return context | {
            "verdict": assessment,
            "level": render_level_badge(assessment),
            "period": rules.format_fortnight(series.last),
            "day": rules.first_day(series.last).isoformat(),
            "headline": series.headline(assessment.comparison),
            "remarks": [*series.remarks(assessment.comparison), rules.describe_assessment(assessment)],
            "curves": charts.build_three_year_chart(series.totals(region), series.last),
            "provisional": max(series.last - series.settled_until, 0),
            "section": self.build_recent_section(),
            "alerts": Alert.objects.filter(cause=""),
            "late": services.list_submitter_names(services.get_late_boards(due)),
            "due": rules.format_fortnight(due),
            "bulletin": bulletin,
            "moved": bulletin and services.describe_change_since(bulletin),
            "next_on": bulletin and rules.last_day(bulletin.fortnight + 1) + days,
            "offline": ObservatoryPage.OFFLINE,
            "site": ObservatoryPage.address(),
        }


reports.register(ActivityDashboardView, "activite-des-rcp")


class PublishBulletinView(ActionView):
    """The action that publishes a bulletin ahead of schedule, or one that corrects the last."""

    label, icon = "Publier les chiffres", "globe"
    permission_required = "add"
    success_message = "le bulletin est publié."

    def get_back_url(self):
        return reverse("observatory_activity")

    def dispatch(self, request, *args, **kwargs):
        if self.user_has_permission(self.permission_required):
            try:
                self.bulletin = services.build_next_bulletin()
            except BusinessRuleError as error:
                messages.warning(request, str(error))
                return redirect(self.get_back_url())
        return super().dispatch(request, *args, **kwargs)

    def get_consequences(self):
        headline = self.bulletin.headline
        consequences = [
            f"Texte publié pour la quinzaine {headline['period']} : {headline['sentence']}",
            "Les bulletins précédents restent consultables, sans modification.",
        ]
        return consequences if ObservatoryPage.address() else [*consequences, ObservatoryPage.OFFLINE]

    def perform(self, data):
        services.publish_bulletin(user=self.request.user)
