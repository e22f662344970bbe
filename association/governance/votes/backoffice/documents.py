"""Downloads for a decision: its extract and its result sheets."""

import json

from django.shortcuts import get_object_or_404
from django.views.generic import View

from association.governance.models import Ballot, Resolution
from association.governance.votes.decision_documents import extract_pdf, render_result_sheet_pdf
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.views.base import PermissionCheckedMixin


class DecisionDownloadView(PermissionCheckedMixin, View):
    model = Resolution
    any_permission_required = ["view", "change"]


class DecisionExtractView(DecisionDownloadView):
    def get(self, request, pk):
        rows = Resolution.objects.decided().select_related("item__meeting__body", "item__meeting__rule_set")
        return generated_file_response(extract_pdf(get_object_or_404(rows, pk=pk)), f"extrait-{pk}.pdf")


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
