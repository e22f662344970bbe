"""Back-office views of the coverage report (« Besoins de la région ») and the register of needs."""

from django import forms
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from care.coverage import documents
from care.coverage.maps import build_coverage_map
from care.coverage.measures import FAR_KM, NEAR_KM, RegionalCoverage
from care.coverage.services import (
    NO_OPEN_NEEDS_MESSAGE,
    answer_need,
    check_can_forward,
    forward_need_to_inca,
    get_requester_email,
    send_needs,
)
from care.models import RegionalNeed, ValidationBatch
from care.tones import get_need_tone
from cms.backoffice import reports
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link, link_to_record
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.views.inspection import TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count


class CoverageReport(reports.ReportView):
    model = RegionalNeed
    page_title = "Besoins de la région"
    header_icon = "site"
    url_name = "care_coverage"
    template_name = "care/coverage/backoffice/coverage.html"

    @cached_property
    def coverage(self):
        return RegionalCoverage()

    def get_export_table(self):
        coverage = self.coverage
        rows = [
            [
                measure.label,
                department.name,
                measure.counts[department.code],
                coverage.population[department.code],
            ]
            + [measure.population_beyond[limit][department.code] for limit in (NEAR_KM, FAR_KM)]
            for measure in coverage.measures
            for department in coverage.departments
        ]
        distance_headings = [f"À plus de {limit} km, ou non desservis" for limit in (NEAR_KM, FAR_KM)]
        return self.page_title, ["Soin", "Département", "Offres", "Habitants", *distance_headings], rows

    def findings(self):
        needs_by_title = {need.title: need for need in documents.open_needs()}
        add_url = reverse("regionalneed:add")
        findings = []
        for measure in self.coverage.measures:
            finding = self.coverage.finding(measure)
            if not finding:
                continue
            if measure.label in needs_by_title:
                need_link = link_to_record(needs_by_title[measure.label], "Voir le besoin")
            else:
                need_link = link("Ajouter aux besoins", f"{add_url}?manque={measure.code}")
            findings.append((measure, finding, need_link))
        return findings

    def get_mapped_measure(self):
        """Return the care chosen with `?soin=`, else the worst covered of those that the region offers."""
        return max(
            self.coverage.measures,
            key=lambda measure: (
                measure.code == self.request.GET.get("soin"),
                bool(measure.places),
                sum(measure.population_beyond[FAR_KM].values()),
            ),
        )

    def get_context_data(self, **kwargs):
        grid = self.coverage.grid()
        grid_rows = [[cell or "–" for cell in row] for row in grid.rows]
        distances = self.coverage.distances()
        return super().get_context_data(**kwargs) | {
            "measures": self.coverage.measures,
            "map": build_coverage_map(self.coverage, self.get_mapped_measure()),
            "findings": self.findings(),
            "distances": TableSection(
                "Part des habitants loin de chaque soin", distances.headings, distances.rows
            ),
            "grid": TableSection("Offres par département", grid.headings, grid_rows),
            "departments": self.coverage.departments,
            "method": documents.METHOD_DESCRIPTION,
        }


reports.register(CoverageReport, "region")


class CreateNeedView(RecordCreateView):
    def get_initial(self):
        """Prefill the form from the report's finding named in the query string (`?manque=fertilite`)."""
        if "manque" not in self.request.GET:
            return {}
        coverage = RegionalCoverage()
        for measure in coverage.measures:
            if measure.code == self.request.GET["manque"]:
                return {
                    "topic": RegionalNeed.Topic.CARE,
                    "title": measure.label,
                    "description": coverage.finding(measure),
                }
        return {}


class SendNeedsForm(forms.Form):
    to = forms.EmailField(label="Adresse e-mail de votre correspondant à l’autorité", max_length=254)
    cover_note = forms.CharField(
        label="Message", max_length=1000, required=False, widget=forms.Textarea({"rows": 3})
    )


class SendNeedsView(ActionView):
    label = "Envoyer à l’autorité"
    icon = "mail"
    permission_required = "change"
    form_class = SendNeedsForm
    template_name = "care/coverage/backoffice/send_needs.html"
    success_message = "l’e-mail à l’autorité de tutelle est en cours d’envoi."

    @cached_property
    def count(self):
        return documents.open_needs().count()

    def get_initial(self):
        return {"to": ValidationBatch.objects.exclude(address="").values_list("address", flat=True).first()}

    def get_consequences(self):
        if not self.count:
            return [NO_OPEN_NEEDS_MESSAGE]
        return [
            f"L’autorité de tutelle reçoit {format_count(self.count, 'besoin ouvert')}, en PDF et en "
            "tableur.",
            "Le PDF contient aussi le bilan par année, et la part des habitants loin de chaque soin.",
        ]

    def perform(self, data):
        send_needs(user=self.request.user, **data)


class NeedsPdfView(PermissionCheckedMixin, View):
    model = None
    permission_required = "view"

    def get(self, request):
        pdf_file = documents.build_pdf(documents.open_needs())
        return generated_file_response(pdf_file.content, pdf_file.name)


class AnswerNeedForm(forms.Form):
    state = forms.ChoiceField(
        label="Statut", choices=RegionalNeed.State.choices[1:], widget=forms.RadioSelect
    )
    outcome = forms.CharField(label="Votre réponse", max_length=1000, widget=forms.Textarea({"rows": 4}))


class AnswerNeedView(TransitionView):
    slug = "repondre"
    label = "Répondre"
    icon = "comment"
    service = staticmethod(answer_need)
    service_argument = "need"
    form_class = AnswerNeedForm

    @classmethod
    def is_next_step(cls, need):
        return need.closed_on is None

    def get_consequences(self):
        if not self.object.organisation:
            return ["Ce besoin a été saisi par le réseau : aucun e-mail n’est envoyé."]
        email = get_requester_email(self.object)
        email_notice = (
            f"Un e-mail est envoyé à {email}."
            if email
            else "Le demandeur n’a pas d’adresse e-mail : il ne sera pas prévenu."
        )
        return ["Le membre voit le statut et votre réponse dans Mon espace.", email_notice]


class ForwardNeedForm(SendNeedsForm):
    to = forms.EmailField(label="Adresse e-mail de votre correspondant à l’INCa", max_length=254)


class ForwardNeedView(TransitionView):
    slug = "transmettre"
    label = "Transmettre à l’INCa"
    icon = "mail"
    service = staticmethod(forward_need_to_inca)
    service_argument = "need"
    form_class = ForwardNeedForm
    consequences = ["L’e-mail contient le besoin, ses précisions et le nom du membre demandeur."]
    guard = staticmethod(check_can_forward)


class RegionalNeedForm(WagtailAdminModelForm):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        # The topic cannot change after sending, because it determines to whom the need was sent.
        self.fields["topic"].disabled = bool(self.instance.sent_on)


class NeedIndexView(RecordIndexView):
    page_title = "Demandes et besoins"

    @property
    def header_buttons(self):
        may_send = self.user_has_permission("change") and documents.open_needs().exists()
        send = HeaderButton(
            SendNeedsView.label, url=reverse("regionalneed:send"), icon_name=SendNeedsView.icon
        )
        buttons = list(super().header_buttons)
        if may_send:
            buttons.append(send)
        return buttons


class NeedViewSet(RecordViewSet):
    model = RegionalNeed
    icon = "clipboard-list"
    add_label = "Ajouter un besoin"
    index_view_class = NeedIndexView
    add_view_class = CreateNeedView
    edit_handler = ObjectList(
        list(map(FieldPanel, ("topic", "title", "description", "organisation", "noted_on"))),
        base_form_class=RegionalNeedForm,
    )
    transitions = (AnswerNeedView, ForwardNeedView)
    list_filter = ("topic", "state")
    search_fields = ("title", "description", "organisation__search_text")
    select_related = ("organisation",)
    list_display = [
        "title",
        Column("get_topic_display", label="Sujet"),
        Column("organisation", label="Demandé par"),
        StatusColumn(
            "get_state_display",
            label="Statut",
            sort_key="state",
            tone=get_need_tone,
        ),
        AbsoluteDateColumn("sent_on", label="Transmis le", sort_key="sent_on", classname="bo-wide"),
    ]
    export = [
        ("Sujet", "get_topic_display"),
        ("Besoin", "title"),
        ("Précisions", "description"),
        ("Demandé par", "organisation"),
        ("Enregistré le", "noted_on"),
        ("Statut", "get_state_display"),
        ("Envoyé le", "sent_on"),
        ("Clos le", "closed_on"),
        ("Suite donnée", "outcome"),
    ]
    sections = [
        ("Besoin", ["topic", "description", "organisation", "requested_by", "noted_on"]),
        ("Suivi", ["state", "sent_on", "closed_on", "outcome"]),
    ]
    extra_views = (("envoyer/", SendNeedsView, "send"), ("document/", NeedsPdfView, "pdf"))


needs = NeedViewSet()
