"""The « Liens publics » list, and the actions that create and withdraw a link."""

from typing import Any

import django_filters
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.permissions import policy_registry

from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.base import AuthenticatedRequest
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.site.pages.files import services
from cms.site.pages.files.references import File
from cms.site.pages.models import PublicLink

LINK_CONSEQUENCES = (
    "Toute personne qui a l’adresse de ce fichier pourra l’ouvrir, jusqu’à ce que vous retiriez le lien.",
    "Le lien ne le fait pas apparaître dans la recherche du site.",
)


def get_edit_url(file: File) -> str:
    return reverse(f"{file._meta.app_label}:edit", args=[file.pk])


class CreateDocumentLinkView(TransitionView):
    slug = "document"
    label = "Obtenir un lien public"
    consequences = LINK_CONSEQUENCES
    success_message = "lien public activé."
    service = staticmethod(services.create_public_link)
    service_argument = "file"
    guard = staticmethod(services.check_can_be_public)
    file_model: type[File] = Document

    def get_base_object_queryset(self) -> QuerySet:
        return self.file_model.objects.all()

    def user_has_permission(self, permission: str) -> bool:
        policy = policy_registry.get_by_type(self.file_model)
        can_change_file = policy.user_has_permission_for_instance(self.request.user, "change", self.object)
        return can_change_file and super().user_has_permission(permission)

    def get_detail_url(self, record: Any) -> str:
        return get_edit_url(record)


class CreateImageLinkView(CreateDocumentLinkView):
    slug = "image"
    file_model = Image


class WithdrawLinkView(TransitionView):
    request: AuthenticatedRequest
    slug = "retirer"
    label = "Retirer le lien public"
    icon = "lock"
    allows_bulk = True
    is_destructive = True
    consequences = (
        "Son adresse ne fonctionnera plus pour les visiteurs, sauf si un contenu public l’utilise.",
        "Le fichier n’est pas supprimé.",
    )
    success_message = "lien public retiré."

    def perform(self, data: dict[str, Any]) -> None:
        services.withdraw_public_link(link=self.object, user=self.request.user)

    def get_back_url(self) -> str:
        return AdminURLFinder(self.request.user).get_edit_url(self.object.file) or reverse(
            self.index_url_name
        )


class PublicLinkFilterSet(WagtailFilterSet):
    source = django_filters.ChoiceFilter(label="Origine", choices=PublicLink.Origin.choices)

    class Meta:
        model = PublicLink
        fields = ["source"]


class PublicLinkInspectView(RecordInspectView):
    def get_notices(self) -> list[Notice]:
        if refusal := CreateDocumentLinkView.get_refusal(self.object.file):
            return [Notice(f"Ce lien ne fonctionne pas pour les visiteurs. {refusal}")]
        return []


def format_url(link: PublicLink) -> str:
    return format_html('<a href="{0}">{0}</a>', link.url)


def format_file(link: PublicLink) -> str:
    return format_html('<a href="{}">{}</a>', get_edit_url(link.file), link.file)


class PublicLinkViewSet(RecordViewSet):
    model = PublicLink
    icon = "link"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = PublicLinkInspectView
    filterset_class = PublicLinkFilterSet
    select_related = ("document", "image")
    ordering = ("-pk",)
    search_fields = ("document__title", "image__title")
    search_order = None
    transitions = (WithdrawLinkView,)
    extra_views = (
        ("document/<int:pk>/", CreateDocumentLinkView, "document"),
        ("image/<int:pk>/", CreateImageLinkView, "image"),
    )
    list_display = [
        "__str__",
        Column("filename", label="Fichier", accessor="file.filename"),
        AbsoluteDateColumn("added_on", label="Fichier ajouté le", accessor="file.created_at"),
        Column("get_source_display", label="Origine", sort_key="source"),
    ]
    export = [("Titre", "file.title"), ("Fichier", "file.filename"), ("Origine", "get_source_display")]
    sections = [("Lien public", [("Adresse", format_url), ("Fichier", format_file)])]


public_links = PublicLinkViewSet("public_links")
