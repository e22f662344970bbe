"""Back-office views for trainers' CVs and diplomas: one list for auditors, and a section per trainer."""

from django.urls import reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import Column

from cms.backoffice.display import AbsoluteDateColumn, link_to_record
from cms.backoffice.filters import RelatedRecordsFilter
from cms.backoffice.uploaded_documents import FileForm, FileView, file_link
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.views.inspection import TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.backoffice.trainers_and_providers import TRAINER_PARTS, trainer_chooser
from training.catalogue.models import Trainer
from training.quality.models import TrainerDocument


class TrainerDocumentAddView(RecordCreateView):
    """The create view. `?intervenant=<pk>` preselects the trainer."""

    def get_initial_form_instance(self):
        trainer = Trainer.objects.filter(pk=parse_pk(self.request.GET.get("intervenant"))).first()
        return TrainerDocument(trainer=trainer) if trainer else super().get_initial_form_instance()


class TrainerDocumentFilterSet(WagtailFilterSet):
    trainer = RelatedRecordsFilter(
        label="Intervenant",
        queryset=lambda request: Trainer.objects.filter(documents__isnull=False).distinct(),
    )


class TrainerDocumentViewSet(RecordViewSet):
    model = TrainerDocument
    icon = "doc-full"
    add_label = "Ajouter un CV ou un diplôme"
    add_view_class = TrainerDocumentAddView
    delete_enabled = True
    filterset_class = TrainerDocumentFilterSet
    search_fields = ("title", "trainer__person__search_text")
    select_related = ("trainer__person",)
    ordering = ("trainer__person__search_text", "kind", "-dated_on")
    edit_handler = ObjectList(
        [
            FieldPanel("trainer", widget=trainer_chooser.widget_class),
            FieldRowPanel(["kind", "dated_on"]),
            "title",
            "file",
        ],
        base_form_class=FileForm,
    )
    extra_views = (("fichier/<int:pk>/", FileView, "file"),)
    list_display = [
        "title",
        Column("trainer", label="Intervenant", sort_key="trainer__person__search_text"),
        Column("get_kind_display", label="Nature", sort_key="kind"),
        AbsoluteDateColumn("dated_on", label="Date", sort_key="dated_on"),
    ]
    export = [
        ("Intervenant", "trainer"),
        ("Nature", "get_kind_display"),
        ("Intitulé", "title"),
        ("Date", "dated_on"),
    ]
    sections = [("Justificatif", ["trainer", "kind", "title", "dated_on", ("Fichier", file_link)])]


trainer_document_viewset = TrainerDocumentViewSet()


class TrainerDocumentsPart(DetailPart):
    """The section of a trainer's detail page that lists their documents, with a button to add one."""

    def get_action_buttons(self):
        if not self.user.has_perm("quality.add_trainerdocument"):
            return []
        url = reverse("trainerdocument:add", query={"intervenant": self.record.pk})
        return [{"url": url, "label": TrainerDocumentViewSet.add_label, "icon": "upload"}]

    def sections(self):
        if not self.user.has_perm("quality.view_trainerdocument"):
            return []
        rows = [
            [
                link_to_record(document, document.title),
                document.get_kind_display(),
                french_date(document.dated_on),
                file_link(document),
            ]
            for document in self.record.documents.all()
        ]
        return [
            TableSection(
                "CV et diplômes",
                ["Intitulé", "Nature", "Date", "Fichier"],
                rows,
                "Aucun document joint.",
                tab="CV et diplômes",
            )
        ]


TRAINER_PARTS.append(TrainerDocumentsPart)
