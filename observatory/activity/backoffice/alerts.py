"""Alerts to explain and pass on; the periods that serve as no reference."""

from django import forms
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin.ui.tables import Column

from cms.backoffice.columns import DayColumn
from cms.backoffice.display import link
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import Listing, Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from observatory.activity.rules import fortnights
from observatory.activity.series import Series
from observatory.activity.services.alerts import explain, raise_alerts
from observatory.forwarding.backoffice import ForwardView, forwardings_of
from observatory.models import Alert, ExcludedPeriod
from observatory.texts import text_field


class ExplainForm(forms.Form):
    cause = forms.ChoiceField(label="Cause", choices=Alert.Cause, widget=forms.RadioSelect)
    explanation = text_field("Ce que vous avez appris", 2000, help_text="Pour l’équipe. Rien sur un patient.")
    public_note = text_field(
        "Phrase pour le site", 300, required=False, rows=2,
        help_text="Publiée aussitôt sous la courbe, avec le lieu et la quinzaine. Vide\u00a0: le site n’en "
        "dit rien.",
    )  # fmt: skip


class ExplainView(TransitionView):
    slug, label, icon, main = "expliquer", "Expliquer", "edit", True
    button_label = "Enregistrer l’explication"
    form_class = ExplainForm
    service, subject = staticmethod(explain), "alert"
    outcome = ["L’alerte pourra ensuite être transmise à l’ARS ou à l’INCa. Rien ne leur part maintenant."]

    def get_initial(self):
        return {name: getattr(self.object, name) for name in ExplainForm.base_fields}


class ForwardAlertView(ForwardView):
    subject = "alert"

    @classmethod
    def possible(cls, alert):
        return bool(alert.cause)

    def proposed_text(self):
        alert = self.object
        return (
            f"Notre suivi des RCP montre une baisse d’activité ({alert.label}) {alert.period}\u00a0: "
            f"{alert.observed} dossiers présentés pour {alert.expected} attendus, soit {alert.gap}.\n\n"
            f"Après vérification\u00a0: {alert.get_cause_display().lower()}. {alert.public_note}"
        )


class AlertSheet(RecordInspectView):
    def get_notices(self):
        if self.object.cause:
            return []
        return [
            Notice("Personne n’en sait rien hors de l’équipe. Appelez les RCP concernées, puis expliquez.")
        ]

    def get_sections(self):
        return [*super().get_sections(), *forwardings_of(self.object), boards_of(self.object)]


def boards_of(alert):
    """Those that lost most files, as the counts stand now."""
    series, rows = Series(alert.fortnight), []
    if scope := series.scopes.get(alert.scope):
        now = series.of(scope, alert.fortnight)
        before = series.of(scope, fortnights.reference_of(alert.fortnight, series.excluded))
        for key in sorted(now.keys() & before.keys(), key=lambda key: now[key] - before[key])[:15]:
            board = series.boards[key]
            phone = board.professional_phone or board.phone or board.organisation.phone
            rows.append([str(board), now[key], before[key], phone.replace(" ", "\u00a0")])
    return Listing("Qui appeler", ["RCP", "Dossiers", "Référence", "Téléphone"], rows)


def curve_of(alert):
    query = {"perimetre": alert.scope, "jour": fortnights.first_day(alert.fortnight + 2)}
    return link("Voir la courbe", reverse("observatory_activity", query=query))


class AlertViewSet(RecordViewSet):
    model = Alert
    icon = "warning"
    menu_label = "Alertes"
    add_enabled = edit_enabled = False
    inspect_view_class = AlertSheet
    form_fields = ()
    list_filter = ("cause",)
    search_fields = ("label",)
    transitions = (ExplainView, ForwardAlertView)
    list_display = [
        "label",
        Column("period", label="Quinzaine", accessor=lambda alert: capfirst(alert.period)),
        Column("gap", label="Écart"),
        Column("cause", label="Cause", accessor=lambda alert: alert.get_cause_display() or "À expliquer"),
    ]
    export = [
        ("Où", "label"),
        ("Quinzaine", "period"),
        ("Dossiers comptés", "observed"),
        ("Dossiers attendus", "expected"),
        ("Cause", "get_cause_display"),
        ("Explication", "explanation"),
    ]
    sections = [
        ("Chiffres", ["observed", "expected", "raised_on", ("Évolution", curve_of)]),
        ("Explication", ["cause", "explanation", "public_note", "explained_on", "explained_by"]),
    ]


class ExcludedViewSet(RecordViewSet):
    model = ExcludedPeriod
    icon = "calendar"
    menu_label = "Périodes écartées"
    add_label = "Écarter une période"
    delete_enabled = True
    form_fields = ("reason", "first_on", "last_on")
    list_display = ["reason", DayColumn("first_on", label="Du"), DayColumn("last_on", label="Au")]
    sections = [("L’année suivante est comparée à l’année d’avant", ["reason", "first_on", "last_on"])]

    def saved(self, period, user):
        raise_alerts()
        return period


alerts, excluded_periods = AlertViewSet(), ExcludedViewSet()
