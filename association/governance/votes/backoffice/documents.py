"""Downloads for a decision: its extract and its result sheets."""

import json
from typing import Any

from django.db.models import QuerySet
from django.forms import Form
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.views.generic import View

from association.governance.models import Ballot, Resolution
from association.governance.votes.decision_documents import extract_pdf, render_result_sheet_pdf
from association.governance.votes.services.extracts import has_certified_extracts, issue_extract
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import TransitionView
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.refusals import shows_refusal_on_form


class DecisionDownloadView(PermissionCheckedMixin, View):
    model = Resolution
    any_permission_required = ["view", "change"]


class DecisionExtractView(TransitionView):
    """The draft of an extract or, once the minutes are signed, the page that issues the certified one."""

    model = Resolution
    label = "Délivrer un extrait"
    button_label = "Télécharger l’extrait (PDF)"
    permission_required = "view"
    consequences = [
        "L’extrait est certifié conforme. La fiche de la décision le conserve tel que vous le remettez.",
        "Si le procès-verbal a été corrigé ou approuvé depuis le dernier extrait, celui-ci le remplace.",
    ]

    def get_base_object_queryset(self) -> QuerySet[Resolution]:
        return Resolution.objects.decided().select_related("item__meeting__body", "item__meeting__rule_set")

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        if has_certified_extracts(self.object.item.meeting):
            return super().get(request, *args, **kwargs)
        return generated_file_response(extract_pdf(self.object), f"projet-d-extrait-{self.object.pk}.pdf")

    @shows_refusal_on_form
    def form_valid(self, form: Form) -> Any:
        return document_response(issue_extract(resolution=self.object).file, f"extrait-{self.object.pk}")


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
