"""Back-office screens for the activity of tumour boards."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin.ui.tables import Column

from cms.backoffice.display import StatusColumn, link, tone_by
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import BusinessRuleError
from observatory.activity import rules, services
from observatory.activity.series import (
    FortnightlySeries,
)
from observatory.activity.services import explain_alert
from observatory.activity.views import get_comparison_url
from observatory.forwarding.backoffice import ForwardToAuthorityView, get_forwarding_sections
from observatory.models import Alert, ObservatoryPage
from observatory.texts import make_patient_free_text_field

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
    slug = "expliquer"
    label = "Expliquer"
    icon = "edit"
    button_label = "Enregistrer l’explication"
    form_class = ExplainAlertForm
    service = staticmethod(explain_alert)
    service_argument = "alert"
    consequences = [
        "L’alerte pourra ensuite être transmise à l’ARS ou à l’INCa. Rien n’est envoyé à cette étape."
    ]
    edits_record = True

    @classmethod
    def is_next_step(cls, alert):
        return not alert.cause

    def get_initial(self):
        return {name: getattr(self.object, name) for name in ExplainAlertForm.base_fields}


class ForwardAlertView(ForwardToAuthorityView):
    service_argument = "alert"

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
    series = FortnightlySeries(alert.fortnight)
    rows = []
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
    list_filter = ("cause",)
    search_fields = ("label",)
    transitions = (ExplainAlertView, ForwardAlertView)
    list_display = [
        "label",
        Column("period", label="Quinzaine", accessor=lambda alert: capfirst(alert.period)),
        Column("gap", label="Écart"),
        StatusColumn(
            "cause",
            label="Cause",
            accessor=lambda alert: alert.get_cause_display() or "À expliquer",
            tone=tone_by("cause", warning=[""]),
        ),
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


# Bulletins.


class PublishBulletinView(ActionView):
    """The action that publishes a bulletin ahead of schedule, or one that corrects the last."""

    label = "Publier les chiffres"
    icon = "globe"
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
