"""Back-office views for data disclosures (« Données transmises »)."""

from django import forms
from wagtail.admin.panels import FieldPanel
from wagtail.admin.ui.tables import Column

from cms.backoffice.viewsets import RecordViewSet
from steering.models import Disclosure


class DisclosureViewSet(RecordViewSet):
    model = Disclosure
    icon = "upload"
    add_label = "Noter une transmission"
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
        Column("data_description", label="Quelles données"),
        Column("get_level_display", label="Détail", classname="bo-wide"),
    ]
    export = [
        ("Transmises le", "on"),
        ("À qui", "recipient"),
        ("Quelles données", "data_description"),
        ("Pour quoi faire", "purpose"),
        ("Détail", "get_level_display"),
        ("À quel titre", "basis"),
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
