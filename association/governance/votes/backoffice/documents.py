"""Downloads for a decision: its extract and its result sheets."""

import json

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.generic import View
from wagtail.admin import messages

from association.governance.models import Ballot, Resolution
from association.governance.votes.decision_documents import extract_pdf, render_result_sheet_pdf
from association.governance.votes.services.extracts import has_certified_extracts, issue_extract
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import BusinessRuleError


class DecisionDownloadView(PermissionCheckedMixin, View):
    model = Resolution
    any_permission_required = ["view", "change"]


class DecisionExtractView(DecisionDownloadView):
    """A GET gives the draft of an extract. Once the minutes are signed, a POST issues the certified one."""

    def get(self, request: HttpRequest, pk: int) -> HttpResponseBase:
        resolution = _get_decision_or_404(pk)
        if has_certified_extracts(resolution.item.meeting):
            return redirect("resolution:inspect", pk)
        return generated_file_response(extract_pdf(resolution), f"projet-d-extrait-{pk}.pdf")

    def post(self, request: HttpRequest, pk: int) -> HttpResponseBase:
        try:
            document = issue_extract(resolution=_get_decision_or_404(pk))
        except BusinessRuleError as error:
            messages.warning(request, str(error))
            return redirect("resolution:inspect", pk)
        return document_response(document.file, f"extrait-{pk}")


def _get_decision_or_404(pk: int) -> Resolution:
    rows = Resolution.objects.decided().select_related("item__meeting__body", "item__meeting__rule_set")
    return get_object_or_404(rows, pk=pk)


class ResultSheetPdfView(DecisionDownloadView):
    def get(self, request, pk):
        return generated_file_response(
            render_result_sheet_pdf(get_result_sheet_or_404(pk)), f"resultat-{pk}.pdf"
        )


class ResultSheetJsonView(DecisionDownloadView):
    def get(self, request, pk):
        content = json.dumps(get_result_sheet_or_404(pk), ensure_ascii=False, indent=1)
        return generated_file_response(content, f"resultat-{pk}.json", "application/json")


def get_result_sheet_or_404(pk: int) -> dict:
    """Return the result sheet of a finished ballot, plus `redone`: why it was held again, if it was."""
    ballot = get_object_or_404(Ballot, pk=pk, state__in=[Ballot.State.CLOSED, Ballot.State.REDONE])
    return ballot.result_sheet | {"redone": ballot.void_reason}
