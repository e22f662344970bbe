"""The back-office screens: « Écrire », and the page of a message, a letter or a note."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.correspondence.involvements import get_note_actions
from association.correspondence.models import Correspondence
from association.correspondence.note_forms import CONFIDENTIAL_READERS
from association.correspondence.rules import clean_body
from association.correspondence.views import WriteMixin, file_response
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.display import link, status_tag
from cms.backoffice.mail.tones import get_message_tone
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import AuthenticatedRequest
from cms.backoffice.views.inspection import TableSection
from cms.mail.models import State


class WriteView(WriteMixin, ActionView):
    """The base view of « Écrire » in the back office. List it before ListActionView or TransitionView."""

    label = "Écrire"
    icon = "mail"
    template_name = "association/correspondence/backoffice/write.html"
    reject_stale_preview = False

    def get_reusable_messages(self) -> QuerySet[Correspondence]:
        return Correspondence.objects.sent().visible_to(self.writer)

    def get_success_url(self) -> str:
        return self.get_back_url()

    def report(self, text: str, message: Correspondence | None = None) -> None:
        messages.success(self.request, text, buttons=self.get_report_buttons(message) if message else [])

    def get_report_buttons(self, message: Correspondence) -> list[tuple]:
        if not self.writer.has_perm(message.read_permission):
            return []
        return [messages.button(message.get_backoffice_url(), "Suivre l’envoi")]


class CorrespondenceView(WagtailAdminTemplateMixin, TemplateView):
    """The page of a message, a letter or a note: its text, its files, and what became of each e-mail."""

    request: AuthenticatedRequest
    template_name = "association/correspondence/backoffice/detail.html"
    header_icon = "mail"

    @cached_property
    def correspondence(self) -> Correspondence:
        return get_object_or_404(Correspondence.objects.visible_to(self.request.user), pk=self.kwargs["pk"])

    def get_page_title(self) -> str:
        return self.correspondence.kind_label

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": "", "label": self.get_page_title()}]

    def build_emails_section(self) -> TableSection:
        """Build the table of the e-mails, with those that were not delivered first."""
        emails = self.correspondence.emails.only("address", "state", "reply").order_by("address")
        can_open = self.request.user.has_perm("outbox.view_message")
        rows = []
        for email in sorted(emails, key=lambda email: email.state == State.ACCEPTED):
            address = link(email.address, email.get_backoffice_url()) if can_open else email.address
            rows.append([address, status_tag(email.get_state_display(), get_message_tone(email))])
        return TableSection("E-mails", ["Destinataire", "Statut"], rows, "Aucun.")

    def build_records_section(self) -> TableSection:
        """Build the table of the records that show the message and that the user may open."""
        records: list[Person | Organisation] = []
        if self.request.user.has_perm("organisations.view_organisation"):
            records += self.correspondence.organisations.all()
        if self.request.user.has_perm("people.view_person"):
            records += self.correspondence.people.all()
        rows = [[link(str(record), record.get_backoffice_url())] for record in records]
        return TableSection("Fiches concernées", ["Nom"], rows, "Aucune.")

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        sections = []
        if not self.correspondence.is_filed:
            sections = [self.build_emails_section(), self.build_records_section()]
        return super().get_context_data(**kwargs) | {
            "correspondence": self.correspondence,
            "body": clean_body(self.correspondence.body),
            "files": self.correspondence.files,
            "record": self.correspondence.get_record() if self.correspondence.is_filed else None,
            "confidential_readers": CONFIDENTIAL_READERS,
            "note_actions": get_note_actions(self.correspondence, self.request.user),
            "sections": [section for section in sections if section.rows],
        }


class CorrespondenceFileView(CorrespondenceView):
    """The download of a file, for those who may read its message."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return file_response(get_object_or_404(self.correspondence.files, pk=kwargs["file"]))
