"""Downloads of a meeting: convocation, minutes, documents of its agenda."""

from django.http import Http404
from django.shortcuts import get_object_or_404
from django.utils.text import slugify
from django.views.generic import View

from association.governance.meetings.document_kinds import CONVOCATION, MINUTES
from association.governance.meetings.minutes_document import render_minutes_docx, render_minutes_pdf
from association.governance.meetings.rules.meetings import MeetingState
from association.governance.meetings.services.minutes import check_minutes_unsigned
from association.governance.models import AgendaDocument, Meeting
from cms.backoffice.private_files import NO_STORE_HEADERS, generated_file_response, stored_file_response
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import get_refusal
from cms.core.primary_keys import parse_pk
from cms.documents.services import read_document
from cms.documents.word import DOCX_CONTENT_TYPE


class BaseMeetingFileView(PermissionCheckedMixin, View):
    model = Meeting
    any_permission_required = ["view", "change"]


class ConvocationDownloadView(BaseMeetingFileView):
    """The last convocation that was sent or, for a draft, its preview."""

    def get(self, request, pk):
        meeting = get_object_or_404(Meeting.objects.select_related("body", "rule_set", "first_call"), pk=pk)
        return generated_file_response(read_document(CONVOCATION, meeting), f"convocation-{pk}.pdf")


class MinutesDownloadView(BaseMeetingFileView):
    """The minutes of a closed meeting, or a draft preview if they are not generated yet.

    `?remplace=` is the ID of a signed file that was replaced.
    """

    def get(self, request, pk):
        rows = Meeting.objects.filter(state__in=MeetingState.held()).select_related("body", "rule_set")
        meeting = get_object_or_404(rows, pk=pk)
        if "remplace" in request.GET:
            former = get_object_or_404(meeting.replaced_minutes, pk=parse_pk(request.GET["remplace"]))
            document = get_object_or_404(meeting.issued_documents, kind=MINUTES.code, version=former.version)
            return document_response(document.file, f"proces-verbal-{pk}-version-{former.version}-remplace")
        file = meeting.minutes
        if not file:
            return generated_file_response(
                render_minutes_pdf(meeting, draft=True), f"projet-de-proces-verbal-{pk}.pdf"
            )
        return stored_file_response(file, f"proces-verbal-{pk}.pdf", "application/pdf", **NO_STORE_HEADERS)


class MinutesDocxView(BaseMeetingFileView):
    """The minutes as a Word file for manual correction. The signed upload then replaces the generated PDF."""

    def get(self, request, pk):
        meeting = get_object_or_404(Meeting.objects.select_related("body", "rule_set"), pk=pk)
        if get_refusal(check_minutes_unsigned, meeting):
            raise Http404  # Signed or approved minutes are their stored file, and are never written again.
        return generated_file_response(
            render_minutes_docx(meeting), f"proces-verbal-{pk}.docx", DOCX_CONTENT_TYPE
        )


class MeetingDocumentDownloadView(BaseMeetingFileView):
    def get(self, request, pk):
        document = get_object_or_404(AgendaDocument, pk=pk)
        return document_response(document.file, slugify(document.title) or "document")
