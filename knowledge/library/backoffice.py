"""Back-office screens for the resource library."""

from __future__ import annotations

import mimetypes
from typing import TYPE_CHECKING

import django_filters
from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.template.defaultfilters import filesizeformat
from django.urls import reverse
from django.utils.html import format_html
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column, DateColumn
from wagtail.documents import get_document_model
from wagtail.documents.wagtail_hooks import check_view_restrictions

from cms.backoffice.display import link_to_record
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.private_files import stored_file_response
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from knowledge.library.resource_form import ResourceForm, get_unlisted_warning
from knowledge.library.services import restore_version
from knowledge.models import DocumentVersion, Resource

if TYPE_CHECKING:
    from wagtail.documents.models import AbstractDocument


# Views for the earlier files of documents, which only staff can download or restore.


def replaced_documents(request: HttpRequest) -> QuerySet:
    """Return the documents whose file has been replaced at least once."""
    replaced = DocumentVersion.objects.order_by().values("document")
    return get_document_model().objects.filter(pk__in=replaced).order_by("title")


class VersionFilterSet(WagtailFilterSet):
    document = django_filters.ModelChoiceFilter(
        label="Document", queryset=replaced_documents, empty_label="Tous"
    )

    class Meta:
        model = DocumentVersion
        fields = ["document"]


class RestoreVersionView(TransitionView):
    slug = "remettre"
    label = "Restaurer"
    icon = "redirect"
    permission_required = "restore"
    success_message = "cette version est restaurée."

    def get_consequences(self):
        return [
            f"L’adresse {self.object.document.url} donnera le fichier de la version {self.object.number}.",
            "Le fichier actuel est conservé dans l’historique des versions.",
        ]

    def perform(self, data):
        restore_version(version=self.object, user=self.request.user)
        return self.object


def version_download_link(version: DocumentVersion) -> str:
    url = reverse("knowledge_version_file", args=[version.pk])
    return format_html('<a href="{}">{}</a>', url, version.filename)


class VersionViewSet(RecordViewSet):
    model = DocumentVersion
    name = "document_versions"
    icon = "history"

    add_enabled = False
    edit_enabled = False
    form_fields = []
    filterset_class = VersionFilterSet
    select_related = ("document", "replaced_by")
    search_fields = ("document__title", "filename", "note")
    transitions = (RestoreVersionView,)
    list_display = [
        Column("document", label="Document"),
        Column("number", label="Version"),
        Column("filename", label="Fichier"),
        DateColumn("replaced_at", label="Remplacé", sort_key="replaced_at"),
        Column("note", label="Motif"),
    ]
    export = [
        ("Document", "document.title"),
        ("Version", "number"),
        ("Fichier", "filename"),
        ("Taille en octets", "size"),
        ("Remplacé le", "replaced_at"),
        ("Motif", "note"),
    ]
    sections = [
        (
            "Version",
            [
                "document",
                "number",
                ("Fichier", version_download_link),
                ("Taille", lambda version: filesizeformat(version.size)),
                "replaced_at",
                "replaced_by",
                "note",
            ],
        )
    ]


document_version_viewset = VersionViewSet()


def get_versions_section(document: AbstractDocument) -> TableSection:
    """Return the detail page section that lists a document's earlier files."""
    rows = [
        [
            link_to_record(version, f"Version {version.number}"),
            version.filename,
            version.replaced_at,
            version.note,
        ]
        for version in document.versions.select_related("document")
    ]
    return TableSection(
        "Fichiers remplacés", ["Version", "Fichier", "Remplacé le", "Motif"], rows, "Aucun fichier remplacé."
    )


class VersionFileView(PermissionCheckedMixin, View):
    model = DocumentVersion
    permission_required = "view"

    def get(self, request, pk):
        version = DocumentVersion.objects.select_related("document__collection").filter(pk=pk).first()
        if version is None:
            raise Http404
        # An earlier file has the same access restrictions as the current document.
        denial = check_view_restrictions(version.document, request)
        if denial is not None:
            return denial
        content_type = mimetypes.guess_type(version.filename)[0] or "application/octet-stream"
        return stored_file_response(
            version.file, version.filename, content_type, **{"Cache-Control": "private, no-store"}
        )


# Views for the library's resources.


def document_download_link(resource: Resource) -> str:
    document = resource.document
    if not document:
        return format_html('<a href="{0}">{0}</a>', resource.url)
    return format_html('<a href="{}">{}</a>', document.url, document.filename)


def document_edit_link(resource: Resource) -> str:
    if not resource.document_id:
        return ""
    url = reverse("wagtaildocs:edit", args=[resource.document_id])
    return format_html('<a href="{}">Collection et étiquettes du document</a>', url)


class ResourceInspectView(RecordInspectView):
    def get_notices(self):
        document = self.object.document
        if document and not get_unrestricted_documents().filter(pk=document.pk).exists():
            return [
                Notice(
                    "Ce document est dans une collection réservée : il n’apparaît pas dans la bibliothèque."
                )
            ]
        return [Notice(get_unlisted_warning(document))] if document and not self.object.in_library else []

    def get_sections(self):
        versions = [get_versions_section(self.object.document)] if self.object.document else []
        return [*super().get_sections(), *versions]


class ResourceViewSet(RecordViewSet):
    model = Resource
    name = "resources"
    icon = "doc-full"

    add_label = "Ajouter une ressource"
    inspect_view_class = ResourceInspectView
    select_related = ("document",)
    search_fields = ("document__title", "link_title", "publisher", "co_publishers", "description")
    list_filter = ["kind", "audience", "in_library", "themes"]
    list_display = [
        "__str__",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        Column("get_audience_display", label="Public", sort_key="audience"),
        Column("publisher", label="Éditeur", sort_key="publisher"),
        BooleanColumn("in_library", label="Bibliothèque", sort_key="in_library"),
    ]
    edit_handler = ObjectList(
        [
            MultiFieldPanel(
                [FieldPanel(name) for name in ("title", "file", "existing", "url", "note")],
                heading="Document",
            ),
            FieldRowPanel([FieldPanel("kind"), FieldPanel("audience")]),
            FieldRowPanel([FieldPanel("publisher"), FieldPanel("co_publishers")]),
            FieldRowPanel([FieldPanel("licence"), FieldPanel("published_on")]),
            FieldPanel("description"),
            FieldPanel("themes", widget=SearchableCheckboxSelect),
            FieldPanel("in_library"),
        ],
        base_form_class=ResourceForm,
    )
    export = [
        ("Titre", str),
        ("Nature", "get_kind_display"),
        ("Public", "get_audience_display"),
        ("Éditeur", "publisher"),
        ("Coéditeurs", "co_publishers"),
        ("Licence", "licence"),
        ("Date de publication", "published_on"),
        ("Dans la bibliothèque", "in_library"),
        ("Lien", "url"),
    ]
    sections = [
        ("Document", [("Fichier ou lien", document_download_link), ("Médiathèque", document_edit_link)]),
        (
            "Notice",
            ["kind", "audience", "publisher", "co_publishers", "licence", "published_on", "description",
             "themes", "in_library"],
        ),
    ]  # fmt: skip


resource_viewset = ResourceViewSet()
