"""Back-office views of printed leaflets (« Dépliants imprimés »), which show the outdated ones."""

from django import forms
from django.urls import reverse
from wagtail.admin.ui.tables import Column

from care.models import CareService, LeafletPrint
from care.sharing import leaflets
from care.sharing.services import changed_lines, record_print
from cms.backoffice.display import AbsoluteDateColumn, link, link_to_record
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet


class PrintLeafletForm(forms.Form):
    name = forms.ChoiceField(label="Dépliant", choices=lambda: leaflets.get_leaflet_titles().items())
    distribution_note = forms.CharField(
        label="Nombre d’exemplaires et lieux de diffusion", max_length=200, required=False
    )


class RecordPrintView(ActionView):
    label, button_label = "Ajouter un tirage", "Enregistrer le tirage"
    permission_required = "add"
    form_class = PrintLeafletForm
    consequences = (
        "Le contenu actuel du dépliant est enregistré.",
        "Il est comparé chaque jour à l’annuaire. Toute différence est signalée sur la page d’accueil.",
    )

    def perform(self, data):
        return record_print(**data)


class RecordReprintView(TransitionView):
    slug, label, icon, is_primary = "reimprime", "Ajouter un nouveau tirage", "doc-full", True
    consequences = RecordPrintView.consequences

    def perform(self, data):
        return record_print(name=self.object.name, distribution_note=self.object.distribution_note)


class PrintDetailView(RecordInspectView):
    def get_sections(self):
        lines = changed_lines(self.object)
        service_ids = [int(key[1:]) for key, _ in lines if key[1:].isdecimal()]
        services = {
            service.reference: service
            for service in CareService.objects.select_related("organisation").filter(pk__in=service_ids)
        }
        rows = [[link_to_record(services[key]) if key in services else key, status] for key, status in lines]
        return [
            *super().get_sections(),
            TableSection("Modifications depuis l’impression", ["Ligne", "Statut"], rows, "Rien."),
        ]


class PrintViewSet(RecordViewSet):
    model = LeafletPrint
    icon = "doc-full"
    add_label = RecordPrintView.label
    add_view_class, inspect_view_class = RecordPrintView, PrintDetailView
    edit_enabled, delete_enabled = False, True
    list_display = [
        "title",
        AbsoluteDateColumn("printed_on", label="Imprimé le", sort_key="printed_on"),
        Column("changes", label="Modifications depuis l’impression"),
    ]
    export = [
        ("Titre", "title"),
        ("Imprimé le", "printed_on"),
        ("Diffusion", "distribution_note"),
        ("Modifications depuis l’impression", "changes"),
    ]
    sections = [
        (
            "Tirage",
            [
                "printed_on",
                "distribution_note",
                (
                    "Version actuelle",
                    lambda leaflet_print: link(
                        "Télécharger le PDF", reverse("care_leaflet", args=[leaflet_print.name])
                    ),
                ),
            ],
        )
    ]
    transitions = (RecordReprintView,)


leaflet_prints = PrintViewSet()
