"""Back-office views to list and answer visitors' error reports (« Erreurs signalées »)."""

from django import forms
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column

from care.entries.services.error_reports import answer_report, check_unanswered
from care.models import ErrorReport
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.filters import checkbox_filter
from cms.backoffice.transitions import TransitionView
from cms.backoffice.viewsets import RecordViewSet


class AnswerErrorReportForm(forms.Form):
    answer = forms.CharField(label="Suite donnée", max_length=1000, widget=forms.Textarea({"rows": 4}))


class AnswerErrorReportView(TransitionView):
    slug = "repondre"
    label = "Traiter le signalement"
    icon = "mail"
    is_primary = True
    permission_required = "answer"
    form_class = AnswerErrorReportForm
    service = staticmethod(answer_report)
    service_argument = "report"
    guard = staticmethod(check_unanswered)

    def get_consequences(self):
        if self.object.email:
            return ["La personne reçoit votre texte par e-mail, puis son adresse e-mail est effacée."]
        return ["La personne n’a pas laissé d’adresse e-mail : votre réponse est seulement enregistrée."]


class ReportFilterSet(WagtailFilterSet):
    waiting = checkbox_filter("À traiter seulement", "filter_waiting")

    def filter_waiting(self, reports, name, value):
        return reports.filter(answered_on=None) if value else reports


class ErrorReportViewSet(RecordViewSet):
    model = ErrorReport
    icon = "warning"
    add_enabled = False
    edit_enabled = False
    filterset_class = ReportFilterSet
    select_related = ("organisation", "entry__organisation")
    list_display = [
        "__str__",
        Column("get_topic_display", label="Type d’erreur"),
        AbsoluteDateColumn("received_on", label="Reçu le", sort_key="received_on"),
        AbsoluteDateColumn("answered_on", label="Traité le", sort_key="answered_on"),
    ]
    export = [
        ("Signalement", str),
        ("Type d’erreur", "get_topic_display"),
        ("Message", "message"),
        ("Reçu le", "received_on"),
        ("Traité le", "answered_on"),
        ("Réponse", "answer"),
    ]
    sections = [
        (
            "Signalement",
            [
                (
                    "Fiche à corriger",
                    lambda report: report.entry.specific if report.entry else report.organisation,
                ),
                "received_on",
                "topic",
                "message",
            ],
        ),
        ("Traitement", ["answered_on", "answered_by", "answer"]),
    ]
    transitions = (AnswerErrorReportView,)


error_reports = ErrorReportViewSet()
