"""Back-office views of drugs."""

from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from cms.backoffice.display import Tone, status_tag
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.site.pages.sections.site_section_creation import get_add_page_url
from knowledge.models import Drug, DrugSheetPage


class DrugInspectView(RecordInspectView):
    def get_sections(self):
        return [*super().get_sections(), self.sheets()]

    def sheets(self):
        rows = [
            [
                format_html(
                    '<a href="{}">{}</a>', reverse("wagtailadmin_pages:edit", args=[sheet.pk]), sheet.title
                ),
                sheet.get_variant_display(),
                sheet.version,
                status_tag("En ligne", Tone.SUCCESS)
                if sheet.live
                else status_tag("Non publiée", Tone.NEUTRAL),
            ]
            for sheet in self.object.sheets.order_by("variant", "pk").defer_streamfields()
        ]
        url = get_add_page_url(DrugSheetPage, self.request.user)
        return TableSection(
            "Fiches",
            ["Page", "Public", "Version", "Statut"],
            rows,
            "Aucune fiche pour l’instant.",
            add_link=("Ajouter une fiche", url) if url else None,
        )


class DrugViewSet(RecordViewSet):
    model = Drug
    name = "drugs"
    icon = "clipboard-list"

    add_label = "Ajouter un médicament"
    inspect_view_class = DrugInspectView
    search_fields = ("search_text",)
    list_filter = ["route", "localisations"]
    list_display = [
        "name",
        Column("brand_names", label="Noms de marque"),
        Column("drug_class", label="Classe", sort_key="drug_class"),
        Column("get_route_display", label="Voie", sort_key="route"),
    ]
    panels = [
        "name",
        "brand_names",
        FieldRowPanel(["drug_class", "route"]),
        "cis_codes",
        FieldPanel("localisations", widget=SearchableCheckboxSelect),
    ]
    export = [
        ("DCI", "name"),
        ("Noms de marque", "brand_names"),
        ("Codes CIS", "cis_codes"),
        ("Classe", "drug_class"),
        ("Voie", "get_route_display"),
    ]
    sections = [
        ("Médicament", ["name", "brand_names", "drug_class", "route", "cis_codes", "localisations"]),
    ]


drugs = DrugViewSet()
