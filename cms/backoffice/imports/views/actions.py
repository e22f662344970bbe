"""POST-only actions on an import: include or exclude rows, answer questions, confirm, abandon."""

import re

from django.db import transaction
from django.http import HttpRequest

from cms.backoffice.imports.views.base import BatchActionView, RecordPreviewEditMixin
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.imports.answers import answer_row_questions
from cms.imports.confirmation import confirm
from cms.imports.summaries import describe_import_result
from cms.imports.uploads import abandon, analyse_again, set_included, set_out_of_scope_rows_included

ANSWER_TARGET = re.compile(r"reponse-(\d{1,9})-(\d{1,3})")


def _parse_included(request: HttpRequest) -> bool:
    if request.POST.get("retenir") not in ("oui", "non"):
        raise BusinessRuleError("Indiquez si la ligne doit être importée : oui ou non.")
    return request.POST["retenir"] == "oui"


class IncludeRowView(BatchActionView, RecordPreviewEditMixin):
    """The action of the « Écarter » and « Reprendre » buttons, which exclude or include one row."""

    def perform(self, request: HttpRequest, line: int) -> None:
        set_included(batch=self.batch, line=line, included=_parse_included(request))


class IncludeOutOfScopeRowsView(BatchActionView, RecordPreviewEditMixin):
    """The action that excludes or includes all the rows that may be out of the network's scope."""

    def perform(self, request: HttpRequest) -> str:
        included = _parse_included(request)
        number = set_out_of_scope_rows_included(batch=self.batch, included=included)
        return f"{format_count(number, 'ligne reprise' if included else 'ligne ignorée')}."


class AnswerView(BatchActionView, RecordPreviewEditMixin):
    """The action that submits answers. Each field is named after the lines and messages that it answers."""

    def perform(self, request: HttpRequest) -> str:
        answers = {
            (int(line), int(index)): cell
            for name, cell in request.POST.items()
            if cell
            for line, index in ANSWER_TARGET.findall(name)
        }
        if not answers:
            raise BusinessRuleError("Choisissez au moins une réponse.")
        number = answer_row_questions(batch=self.batch, answers=answers)
        return f"{format_count(number, 'ligne précisée')}."


class AnalyseAgainView(BatchActionView, RecordPreviewEditMixin):
    def perform(self, request: HttpRequest) -> str:
        analyse_again(batch=self.batch)
        return "Le fichier a été analysé de nouveau. Vos réponses et vos corrections sont conservées."


class ConfirmView(BatchActionView):
    def perform(self, request: HttpRequest) -> str:
        batch = confirm(
            batch=self.batch,
            user=request.user,
            seen_edit_count=request.POST.get("vu", "0"),
            is_question_accepted="answered" in request.POST,
        )
        return (
            "Import terminé : "
            f"{describe_import_result(self.format, batch) or 'aucune création ni modification'}."
        )

    def redirect_to_batch(self):
        self.request.GET = self.request.GET.copy()
        self.request.GET.clear()
        return super().redirect_to_batch()


class AbandonView(BatchActionView):
    def perform(self, request: HttpRequest) -> str:
        with transaction.atomic():
            abandon(batch=self.batch)
            audit.record(self.batch, "backoffice.abandon_import", user=request.user)
        return "L’import est abandonné : rien n’a été importé."
