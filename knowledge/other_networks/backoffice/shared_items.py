"""Back-office views that list and import other networks' publications (« Des autres réseaux »)."""

from __future__ import annotations

from typing import TYPE_CHECKING

import django_filters
from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton
from wagtail.rich_text import RichText

from cms.backoffice import dashboard
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.link_permissions import can_open_url, get_current_user
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count
from knowledge.other_networks import services
from knowledge.other_networks.models import OtherNetwork, SharedItem

if TYPE_CHECKING:
    from association.people.models import User


MAX_PANEL_ROWS = 5


def format_item_status(item: SharedItem) -> str:
    if item.page_id:
        return "Repris"
    return "Vu" if item.is_seen else "Nouveau"


def draft_link(item: SharedItem) -> str:
    """Return the title of the page created from an item, linked to its editor if the user can edit it."""
    if item.page is None:
        return ""
    url = AdminURLFinder(get_current_user()).get_edit_url(item.page)
    return format_html('<a href="{}">{}</a>', url, item.page) if url else str(item.page)


class SharedItemFilterSet(WagtailFilterSet):
    new = checkbox_filter("Nouveautés seulement", "only_new")
    kind = django_filters.MultipleChoiceFilter(
        label="Nature", choices=SharedItem.Kind.choices, widget=CHECKBOXES
    )
    network = django_filters.ModelChoiceFilter(label="Réseau", queryset=OtherNetwork.objects.all())

    class Meta:
        model = SharedItem
        fields: list[str] = []

    def only_new(self, items, name, value):
        return items.filter(is_seen=False) if value else items


class SharedItemIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        """Offer to add a network if there is none, or else to mark the new items as seen."""
        if not OtherNetwork.objects.exists():
            label = "Suivre un réseau"
            url = reverse("othernetwork:add")
            icon = "plus"
        elif SharedItem.objects.filter(is_seen=False).exists():
            label = MarkSeenView.label
            url = reverse("shareditem:seen")
            icon = MarkSeenView.icon
        else:
            return []
        return [HeaderButton(label, url=url, icon_name=icon)] if can_open_url(url) else []


class MarkSeenView(ActionView):
    permission_required = "change"
    label = "Tout marquer comme vu"
    success_message = "Toutes les nouveautés sont marquées comme vues."

    def get_consequences(self):
        new = SharedItem.objects.filter(is_seen=False).count()
        return [
            f"{format_count(new, 'nouveauté')} à retirer de la page d’accueil.",
            "Les publications restent dans la liste et peuvent toujours être reprises.",
        ]

    def perform(self, data):
        services.mark_seen()


class ImportAsDraftView(TransitionView):
    slug = "reprendre"
    label = "Reprendre dans un brouillon"
    icon = "edit"
    is_primary = True
    guard = staticmethod(services.check_can_import)
    success_message = "le brouillon est prêt, relisez-le avant de le publier."

    def get_consequences(self):
        item = self.object
        page_type = "Un référentiel" if item.kind == SharedItem.Kind.GUIDELINE else "Une actualité"
        sentences = [
            f"{page_type} en brouillon reprendra cette publication, avec sa source et un lien vers "
            f"« {item.network} »."
        ]
        if item.text and item.licence:
            sentences.append("Le texte est copié, sans les images, les tableaux ni les fichiers.")
        elif item.kind != SharedItem.Kind.DOCUMENT:
            sentences.append(
                "Seul le résumé est copié. Pour le texte complet, demandez l’accord de ce réseau."
            )
        return sentences

    def perform(self, data):
        return services.import_as_draft(item=self.object, user=self.request.user)

    def get_detail_url(self, record):
        """Return the URL of the draft's editor once the item has been imported."""
        if record.page_id:
            return reverse("wagtailadmin_pages:edit", args=[record.page_id])
        return super().get_detail_url(record)


class SharedItemInspectView(RecordInspectView):
    def get_summary(self):
        return f"{self.object.get_kind_display()} · {self.object.network}"

    def get_notices(self):
        return [Notice(self.object.warning)] if self.object.warning else []


class SharedItemViewSet(RecordViewSet):
    model = SharedItem
    icon = "download"
    add_enabled = False
    edit_enabled = False
    form_fields = ["is_seen"]
    index_view_class = SharedItemIndexView
    inspect_view_class = SharedItemInspectView
    filterset_class = SharedItemFilterSet
    search_fields = ("title", "summary", "network__name")
    select_related = ("network", "page")
    transitions = (ImportAsDraftView,)
    extra_views = (("tout-vu/", MarkSeenView, "seen"),)
    list_display = [
        "title",
        Column("network", label="Réseau", sort_key="network__name"),
        Column("get_kind_display", label="Nature", sort_key="kind"),
        AbsoluteDateColumn("published_on", label="Publié le", sort_key="published_on"),
        StatusColumn(
            "state",
            label="Statut",
            accessor=format_item_status,
            tone=tone_by("is_seen", info=[False]),
        ),
    ]
    export = [
        ("Titre", "title"),
        ("Réseau", "network"),
        ("Nature", "get_kind_display"),
        ("Publié le", "published_on"),
        ("Adresse", "url"),
        ("Statut", format_item_status),
    ]
    sections = [
        (
            "Publication",
            [
                "network",
                "published_on",
                ("Page d’origine", "url"),
                "credit",
                "licence",
                ("Repris dans", draft_link),
            ],
        ),
        ("Contenu", ["summary", ("Texte", lambda item: RichText(item.text) if item.text else "")]),
    ]


shared_item_viewset = SharedItemViewSet()


@dashboard.register(permission="knowledge.change_shareditem", priority=dashboard.Priority.LOW)
def from_other_networks(user: User) -> dashboard.DashboardPanel:
    """Return the dashboard panel of other networks' publications that are not marked as seen."""
    new = SharedItem.objects.filter(is_seen=False)
    lines = []
    for item in new.select_related("network")[:MAX_PANEL_ROWS]:
        label = f"{item.network} : {item}"
        if item.warning:
            label += f". {item.warning}"
        lines.append((label, reverse("shareditem:inspect", args=[item.pk])))
    url = reverse("shareditem:index", query={"new": "yes"})
    return dashboard.DashboardPanel("Nouveautés des autres réseaux", new.count(), url, lines)
