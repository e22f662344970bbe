"""The back-office screens: « Écrire », the page of a message, and its line in the recipients' records."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.correspondence.letters import get_letter_permission
from association.correspondence.models import Correspondence
from association.correspondence.rules import clean_body
from association.correspondence.views import WriteMixin, file_response
from association.organisations.backoffice import sections as organisation_sections
from association.organisations.models import Organisation
from association.people.backoffice import sections as person_sections
from association.people.models import Person, User
from cms.backoffice.display import link, status_tag
from cms.backoffice.mail.sections import get_message_tone
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import AuthenticatedRequest
from cms.backoffice.views.inspection import SUMMARY_TAB, CollapsedTableSection, TableSection
from cms.core.french import french_date
from cms.mail.models import State

SECTION_HEADINGS = ["Objet", "Date", "Type", "Par", "Action"]
#: A record shows this many messages and letters, and folds the older ones.
RECENT_COUNT = 5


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
        buttons = []
        if message and self.writer.has_perm(message.read_permission):
            buttons.append(messages.button(message.get_backoffice_url(), "Suivre l’envoi"))
        messages.success(self.request, text, buttons=buttons)


class CorrespondenceView(WagtailAdminTemplateMixin, TemplateView):
    """The page of a message or a letter: its text, its files, and what became of each e-mail."""

    request: AuthenticatedRequest
    template_name = "association/correspondence/backoffice/detail.html"
    header_icon = "mail"

    @cached_property
    def correspondence(self) -> Correspondence:
        return get_object_or_404(Correspondence.objects.visible_to(self.request.user), pk=self.kwargs["pk"])

    def get_page_title(self) -> str:
        return self.correspondence.get_kind_display()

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
        sections = [self.build_emails_section(), self.build_records_section()]
        return super().get_context_data(**kwargs) | {
            "correspondence": self.correspondence,
            "body": clean_body(self.correspondence.body),
            "files": self.correspondence.files,
            "sections": [section for section in sections if section.rows],
        }


class CorrespondenceFileView(CorrespondenceView):
    """The download of a file, for those who may read its message."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return file_response(get_object_or_404(self.correspondence.files, pk=kwargs["file"]))


@person_sections.register_section
@organisation_sections.register_section(tab=SUMMARY_TAB)
def build_correspondence_section(record: Person | Organisation, user: User) -> TableSection | None:
    """Build the section of a record's latest messages and letters that the user may read."""
    rows = _build_rows(record, _get_readable(record, user)[:RECENT_COUNT])
    empty = "Aucun message ni courrier."
    section = TableSection("Correspondance", SECTION_HEADINGS, rows, empty, tab=SUMMARY_TAB)
    if user.has_perm(get_letter_permission(record)):
        url = reverse(f"{record._meta.model_name}:file_letter", args=[record.pk])
        section.add_link = ("Classer un courrier reçu", url)
        if isinstance(record, Organisation):
            section.other_link = ("Écrire", reverse("organisation:write_record", args=[record.pk]))
    return section if rows or section.add_link else None


@person_sections.register_section
@organisation_sections.register_section(tab=SUMMARY_TAB)
def build_older_correspondence_section(record: Person | Organisation, user: User) -> TableSection | None:
    """Build the folded section of the older messages and letters, if there are any."""
    rows = _build_rows(record, _get_readable(record, user)[RECENT_COUNT:])
    if not rows:
        return None
    return CollapsedTableSection("Correspondance plus ancienne", SECTION_HEADINGS, rows, tab=SUMMARY_TAB)


def _get_readable(record: Person | Organisation, user: User) -> QuerySet[Correspondence]:
    relation = "people" if isinstance(record, Person) else "organisations"
    rows = Correspondence.objects.filter(**{relation: record})
    return rows.visible_to(user).select_related("author").defer("body", "pending_keys")


def _build_rows(record: Person | Organisation, rows: QuerySet[Correspondence]) -> list[list[str]]:
    return [
        [
            link(row.subject, row.get_backoffice_url()),
            french_date(row.dated_on),
            row.get_kind_display(),
            row.author_label,
            _link_to_deletion(record, row),
        ]
        for row in rows
    ]


def _link_to_deletion(record: Person | Organisation, row: Correspondence) -> str:
    """Return the link that deletes a letter, or "" for a message that was sent."""
    if row.kind != Correspondence.Kind.RECEIVED:
        return ""
    url = reverse(f"{record._meta.model_name}:delete_letter", args=[record.pk, row.pk])
    return format_html('<a href="{}" aria-label="Supprimer « {} »">Supprimer</a>', url, row.subject)
