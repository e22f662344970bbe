"""Back-office views for a session's attendance sheet and certificates, and its to-do list."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.views.generic import View

from cms.backoffice.private_files import generated_file_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.modules import is_available
from cms.mail.counts import describe_email_count
from training.billing.services.fees import fees_to_invoice
from training.catalogue.event_access import filter_allowed
from training.registration.backoffice.session_views import CourseSessionActionView, CourseSessionMixin
from training.registration.documents import attendance_pdf
from training.registration.models import Registration
from training.registration.public.certificates import certificate_pdf_response
from training.registration.rules.signed_documents import SignedDocumentKind
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import (
    get_session_trainers,
    get_trainers_without_link,
    send_attendance_sheet_links,
)

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession, SessionSlot


class SendAttendanceSheetView(CourseSessionActionView):
    label = "Envoyer la feuille de présence"
    icon = "mail"

    def get_consequences(self):
        unreachable = [
            person for person in get_session_trainers(self.session) if person.preferred_email is None
        ]
        return [
            "Chaque intervenant reçoit un lien personnel, qui ouvre la liste des inscrits sur son téléphone.",
            "Il est valable jusqu’à une semaine après la session, tant que la personne y intervient.",
            *(
                f"{person} n’a pas d’adresse e-mail : faites signer la feuille imprimée."
                for person in unreachable
            ),
        ]

    def perform(self, data):
        count = send_attendance_sheet_links(session=self.session)
        self.success_message = f"{describe_email_count(count).lower()}."
        self.success_counts_emails = True
        return self.session


class SessionDownloadView(CourseSessionMixin, PermissionCheckedMixin, View):
    """The base view for a file generated from a session.

    A subclass defines build_file(), which returns (file name, content type, content).
    """

    model = Registration

    def get(self, request, pk):
        name, content_type, content = self.build_file()
        return generated_file_response(content, name, content_type)


class AttendanceSheetPdfView(SessionDownloadView):
    def build_file(self):
        return f"emargement-{self.session.pk}.pdf", "application/pdf", attendance_pdf(self.session)


class CertificateDownloadView(PermissionCheckedMixin, View):
    """The download of a registration's valid certificate."""

    model = Registration
    permission_required = "view"

    def get(self, request, pk):
        registration = get_object_or_404(filter_allowed(Registration.objects.all(), request.user), pk=pk)
        return certificate_pdf_response(get_object_or_404(registration.certificates, revoked_at=None))


#: How long before a session staff are reminded to send the attendance sheet to its trainers.
SHEET_REMINDER_LEAD_TIME = timedelta(days=7)


@dataclass(frozen=True)
class SessionTask:
    """Something left to do for a session. The URL takes the session's ID as its argument."""

    label: str
    url_name: str


def is_signed_sheet_missing(session: CourseSession, slots: Iterable[SessionSlot]) -> bool:
    """Return whether attendance was transcribed from a paper sheet that has not been uploaded."""
    copied = any(slot.signature.copied_by for slot in slots if hasattr(slot, "signature"))
    return copied and not session.signed_documents.filter(kind=SignedDocumentKind.ATTENDANCE).exists()


def get_pending_session_tasks(session: CourseSession) -> list[SessionTask]:
    """Return the remaining tasks for a session."""
    if session.starts_at is None or session.cancelled_on or session.course.is_for_general_public:
        return []
    now = timezone.now()
    has_participants = attendance.get_expected_registrations(session).exists()
    if now <= session.ends_at:
        soon = has_participants and session.starts_at - SHEET_REMINDER_LEAD_TIME < now
        if not (soon and session.course.is_training and get_trainers_without_link(session)):
            return []
        return [SessionTask("Envoyer la feuille de présence aux intervenants", "registration:send_sheet")]
    has_unnamed_seats = session.external_seats_taken > 0 or not has_participants
    needs_names = has_unnamed_seats and session.course.is_training and session.course.provider.is_network
    tasks = []
    if needs_names:
        tasks.append(SessionTask("Saisir les noms des participants", "registration:walk_in"))
    if has_participants:
        tasks += get_pending_closing_tasks(session)
    return tasks


def get_pending_closing_tasks(session: CourseSession) -> list[SessionTask]:
    """Return the remaining tasks for a past session with named participants."""
    tasks = []
    if attendance.get_expected_registrations(session).filter(state="confirmed").exists():
        tasks.append(SessionTask("Clôturer les présences et délivrer les certificats", "registration:roll"))
    if is_signed_sheet_missing(session, session.slots.select_related("signature")):
        tasks.append(SessionTask("Joindre la feuille de présence signée", "registration:add_document"))
    if is_available(fees_to_invoice) and fees_to_invoice(session).exists():
        tasks.append(SessionTask("Facturer les places", "billingdocument:session"))
    return tasks
