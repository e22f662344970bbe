"""Back-office views for the list of followed networks (« Réseaux suivis »)."""

from django.conf import settings
from django.utils import timezone
from wagtail.admin.ui.tables import Column

from cms.backoffice.display import AbsoluteDateColumn, link_to_record
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from knowledge.other_networks.models import OtherNetwork

MAX_LISTED_ITEMS = 20
FETCHING_DISABLED_NOTICE = (
    "La lecture des autres sites est désactivée. Demandez à votre hébergeur d’activer le réglage "
    "CHECK_EXTERNAL_LINKS."
)


class NetworkInspectView(RecordInspectView):
    def get_notices(self):
        if not settings.CHECK_EXTERNAL_LINKS:
            return [Notice(FETCHING_DISABLED_NOTICE)]
        if self.object.last_error:
            return [Notice(self.object.last_error)]
        if not self.object.read_at:
            return [Notice("Ses publications seront disponibles dans une dizaine de minutes.", tone="info")]
        return []

    def get_sections(self):
        rows = [
            [link_to_record(item), item.get_kind_display(), french_date(item.published_on)]
            for item in self.object.items.all()[:MAX_LISTED_ITEMS]
        ]
        headings = ["Titre", "Nature", "Publié le"]
        return [*super().get_sections(), TableSection("Ses dernières publications", headings, rows)]


class OtherNetworkViewSet(RecordViewSet):
    model = OtherNetwork
    icon = "site"
    add_label = "Suivre un réseau"
    inspect_view_class = NetworkInspectView
    delete_enabled = True
    search_fields = ("name", "url")
    panels = ["name", "url"]
    list_display = [
        "name",
        Column("url", label="Adresse"),
        AbsoluteDateColumn("read_at", label="Dernière lecture", sort_key="read_at"),
        Column("last_error", label="Résultat"),
    ]
    export = [
        ("Réseau", "name"),
        ("Adresse", "url"),
        ("Dernière lecture", "read_at"),
        ("Résultat", "last_error"),
    ]
    sections = [("Réseau", ["url", "read_at"])]

    def after_save(self, record, user):
        """Schedule the site to be fetched on the worker's next run."""
        record.due_at = timezone.now()
        record.save(update_fields=["due_at"])
        return record


other_network_viewset = OtherNetworkViewSet()
