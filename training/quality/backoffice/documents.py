"""Back-office views for welcome documents and for Qualiopi evidence added by hand."""

from django import forms
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column

from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.uploaded_documents import FileForm, FileView, file_link
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.primary_keys import parse_pk
from training.quality.models import AddedProof, WelcomeDocument
from training.quality.national_reference import get_indicators


class WelcomeDocumentAddView(RecordCreateView):
    """The create view. The Qualiopi overview preselects the missing kind with `?nature=<kind>`."""

    def get_initial_form_instance(self):
        kind = self.request.GET.get("nature")
        if kind in WelcomeDocument.Kind:
            return WelcomeDocument(kind=kind)
        return super().get_initial_form_instance()


class WelcomeDocumentViewSet(RecordViewSet):
    model = WelcomeDocument
    icon = "doc-full"
    add_label = "Ajouter un document d’accueil"
    add_view_class = WelcomeDocumentAddView
    search_fields = ("title",)
    ordering = ("-in_use", "title")
    edit_handler = ObjectList(["kind", "title", "file", "in_use"], base_form_class=FileForm)
    extra_views = (("fichier/<int:pk>/", FileView, "file"),)
    list_display = [
        "title",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        BooleanColumn("in_use", label="Joint aux convocations", sort_key="in_use"),
    ]
    export = [("Titre", "title"), ("Nature", "get_kind_display"), ("Joint aux convocations", "in_use")]
    sections = [("Document", ["kind", "title", ("Fichier", file_link), "in_use"])]


class ProofForm(FileForm):
    """The evidence form, where the indicator is chosen by name rather than typed as a number."""

    indicator = forms.TypedChoiceField(
        label="Indicateur",
        coerce=int,
        choices=lambda: [(number, str(indicator)) for number, indicator in get_indicators().items()],
    )


class ProofAddView(RecordCreateView):
    """The create view. The Qualiopi overview preselects the indicator with `?indicateur=<number>`."""

    def get_initial_form_instance(self):
        number = parse_pk(self.request.GET.get("indicateur"))
        if number in get_indicators():
            return AddedProof(indicator=number)
        return super().get_initial_form_instance()


class ProofViewSet(RecordViewSet):
    model = AddedProof
    icon = "thumbtack"
    add_label = "Ajouter une preuve"
    add_view_class = ProofAddView
    delete_enabled = True
    search_fields = ("title", "note")
    ordering = ("indicator", "-added_on")
    edit_handler = ObjectList(
        [
            "indicator",
            "title",
            "note",
            FieldPanel("link"),
            FieldPanel("file"),
            FieldRowPanel(["added_on", "review_on"]),
        ],
        base_form_class=ProofForm,
    )
    extra_views = (("fichier/<int:pk>/", FileView, "file"),)
    list_display = [
        "title",
        Column("indicator_details", label="Indicateur", sort_key="indicator"),
        AbsoluteDateColumn("added_on", label="Ajoutée le", sort_key="added_on"),
        AbsoluteDateColumn("review_on", label="À revoir le", sort_key="review_on"),
    ]
    export = [
        ("Indicateur", "indicator_details"),
        ("Preuve", "title"),
        ("Description", "note"),
        ("Page", "link"),
        ("Ajoutée le", "added_on"),
        ("À revoir le", "review_on"),
    ]
    sections = [
        (
            "Preuve",
            [
                ("Indicateur", "indicator_details"),
                "note",
                "link",
                ("Fichier", file_link),
                "added_on",
                "review_on",
            ],
        )
    ]


welcome_document_viewset = WelcomeDocumentViewSet()
proofs = ProofViewSet()
