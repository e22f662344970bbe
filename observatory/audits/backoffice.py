"""Back-office views for practice audits."""

from django import forms
from django.urls import reverse
from wagtail.admin.panels import FieldRowPanel, InlinePanel

from cms.backoffice.display import AbsoluteDateColumn, Tone, status_tag
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count
from knowledge.models import GuidelinePage
from observatory.audits.services import start_audit
from observatory.lessons.backoffice import build_lessons_section
from observatory.models import PracticeAudit


class StartAuditForm(forms.Form):
    title = forms.CharField(label="Nom de l’audit", max_length=160)
    guideline = forms.ModelChoiceField(
        GuidelinePage.objects.live().order_by("title"), label="Référentiel", required=False
    )


class StartAuditView(ActionView):
    label = "Créer un audit"
    permission_required = "add"
    form_class = StartAuditForm
    consequences = [
        "Chaque indicateur de suivi du référentiel devient une mesure. Vous pourrez en ajouter, puis "
        "saisir les résultats."
    ]

    def perform(self, data):
        return start_audit(user=self.request.user, **data)

    def get_detail_url(self, record):
        return reverse("practiceaudit:edit", args=[record.pk])


class AuditDetailView(RecordInspectView):
    def get_notices(self):
        missed = sum(measure.is_missed for measure in self.object.measures.all())
        if missed and not self.object.lessons.exists():
            return [Notice(f"{format_count(missed, 'critère')} sous la cible, sans action prévue.")]
        return []

    def get_sections(self):
        rows = [
            [
                measure.criterion,
                measure.result,
                measure.target,
                status_tag("Sous la cible", Tone.DANGER) if measure.is_missed else "",
            ]
            for measure in self.object.measures.all()
        ]
        results = TableSection("Résultats", ["Critère", "Résultat", "Cible", "Écart"], rows)
        return [results, build_lessons_section(self.object, "audit"), *super().get_sections()]


class AuditViewSet(RecordViewSet):
    model = PracticeAudit
    icon = "tasks"
    add_label = StartAuditView.label
    add_view_class = StartAuditView
    inspect_view_class = AuditDetailView
    select_related = ("guideline",)
    search_fields = ("title",)
    panels = [
        "title",
        "method",
        InlinePanel(
            "measures",
            heading="Mesures",
            label="Mesure",
            panels=["criterion", FieldRowPanel(["target", "sample", "compliant_count"])],
        ),
        "ended_on",
    ]
    list_display = ["title", AbsoluteDateColumn("ended_on", label="Terminé le", sort_key="ended_on")]
    export = [
        ("Titre", "title"),
        ("Référentiel", "guideline"),
        ("Méthode", "method"),
        ("Terminé le", "ended_on"),
    ]
    sections = [("Audit", ["guideline", "method", "ended_on"])]


audits = AuditViewSet()
