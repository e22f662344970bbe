"""The back-office section « Registre »: the approved minutes of each body, and their export."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Model
from django.shortcuts import get_object_or_404
from django.urls import path, reverse
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.governance.models import Body, RegisterEntry
from association.governance.register import services
from association.governance.votes.result_wording import describe_last_result
from cms.backoffice import detail_buttons
from cms.backoffice.display import AbsoluteDateColumn, link_to_record
from cms.backoffice.filters import RelatedRecordsFilter
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.search import Number
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet

if TYPE_CHECKING:
    from association.people.models import User


class RegisterFilterSet(WagtailFilterSet):
    body = RelatedRecordsFilter(label="Instance", queryset=lambda request: Body.objects.all())

    class Meta:
        model = RegisterEntry
        fields = ["year"]


def _describe_signatures(entry: RegisterEntry) -> str:
    return ". ".join(signature.statement for signature in entry.meeting.get_online_signatures())


class EntryInspectView(RecordInspectView):
    @property
    def header_buttons(self):
        url = reverse("meeting:minutes", args=[self.object.meeting_id])
        return [HeaderButton("Télécharger le procès-verbal", url=url, icon_name="download")]

    def get_notices(self) -> list[Notice]:
        """Verify the body's whole register, because each seal depends on the previous entries."""
        failure = services.verify_register(self.object.body)
        if failure:
            return [
                Notice(f"Le registre a été modifié depuis son scellement : {failure.name}, {failure.reason}.")
            ]
        return [Notice("Le registre est intact, de la première inscription à la dernière.", "info")]

    def get_sections(self):
        row = self.object
        decisions = services.get_meeting_decisions(row.meeting).prefetch_related("ballots")
        cells = [
            [link_to_record(decision), describe_last_result(decision) or decision.get_state_display()]
            for decision in decisions
        ]
        return [
            self.build_fields_section(
                "Procès-verbal",
                [
                    "body",
                    ("Séance", lambda row: link_to_record(row.meeting)),
                    ("Approuvé le", lambda row: row.meeting.minutes_approved_on),
                    ("Signatures", _describe_signatures),
                    "entered_at",
                    "seal",
                ],
            ),
            TableSection("Décisions", ["Texte", "Résultat"], cells, "Aucune décision n’a été votée."),
        ]


class RegisterViewSet(RecordViewSet):
    """The read-only viewset of the register, whose entries are created when minutes are approved."""

    model = RegisterEntry
    name = "register"
    icon = "folder-open-inverse"
    add_enabled = False
    edit_enabled = False
    form_fields = []
    inspect_view_class = EntryInspectView
    filterset_class = RegisterFilterSet
    search_fields = ("meeting__title", "body__name")
    search_numbers = (Number(r"((?P<body__short_name__iexact>.+) )?(?P<year>\d{4})-(?P<number>\d{1,3})"),)
    ordering = ("body__order", "-year", "-number")
    select_related = ("body", "meeting")
    list_display = [
        "__str__",
        Column("meeting", label="Séance", accessor="meeting.title"),
        AbsoluteDateColumn(
            "on", label="Tenue le", accessor="meeting.starts_at", sort_key="meeting__starts_at"
        ),
        AbsoluteDateColumn(
            "approved", label="Approuvée le", accessor="meeting.minutes_approved_on", classname="bo-wide"
        ),
    ]
    export = [
        ("Numéro", str),
        ("Instance", "body.name"),
        ("Séance", "meeting.title"),
        ("Tenue le", "meeting.starts_at"),
        ("Approuvée le", "meeting.minutes_approved_on"),
        ("Sceau", "seal"),
    ]

    def get_urlpatterns(self):
        return [
            *super().get_urlpatterns(),
            path("copie/<int:pk>/", RegisterExportView.as_view(), name="copy_register"),
        ]


class RegisterExportView(PermissionCheckedMixin, View):
    """The download of a body's register as a ZIP file, which `verify_register` can check without the site."""

    model = RegisterEntry
    any_permission_required = ["view"]

    def get(self, request, pk):
        body = get_object_or_404(Body, pk=pk)
        return generated_file_response(
            services.export_register(body), f"registre-{body.slug}.zip", "application/zip"
        )


@detail_buttons.register
def get_register_export_buttons(record: Model, user: User) -> list[Button]:
    may_read = isinstance(record, Body) and user.has_perm("governance.view_registerentry")
    if not may_read or not record.register.exists():
        return []
    url = reverse("register:copy_register", args=[record.pk])
    return [Button("Copie du registre (ZIP)", url=url, icon_name="download", priority=40)]


register_viewset = RegisterViewSet()
