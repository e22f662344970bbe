"""Back-office views for data disclosures (« Transmissions de données »)."""

from django import forms
from wagtail.admin.panels import FieldPanel
from wagtail.admin.ui.tables import Column

from cms.backoffice.viewsets import RecordViewSet
from steering.models import Disclosure


class DisclosureViewSet(RecordViewSet):
    model = Disclosure
    icon = "upload"
    add_label = "Ajouter une transmission"
    list_filter = ("level",)
    select_related = ("agreement", "project")
    search_fields = ("recipient", "data_description", "purpose")
    panels = [
        "on", "recipient", "data_description", "purpose", FieldPanel("level", widget=forms.RadioSelect),
        "basis", "agreement",
        "project",
    ]  # fmt: skip
    list_display = [
        "__str__",
        Column("data_description", label="Données concernées"),
        Column("get_level_display", label="Niveau de détail", classname="bo-wide"),
    ]
    export = [
        ("Transmises le", "on"),
        ("À qui", "recipient"),
        ("Données concernées", "data_description"),
        ("Finalité", "purpose"),
        ("Niveau de détail", "get_level_display"),
        ("Base légale", "basis"),
        ("Convention", "agreement"),
        ("Étude", "project"),
    ]
    sections = [
        (
            "Transmission",
            ["data_description", "purpose", "level", "basis", ("Convention", "agreement"), "project"],
        )
    ]


disclosure_viewset = DisclosureViewSet()
