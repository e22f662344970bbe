"""The submissions of a form in the back office: their list, their totals with charts, and their files."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from decimal import Decimal, InvalidOperation
from pathlib import PurePath
from statistics import mean
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import FileResponse, HttpRequest
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.contrib.forms.models import FormSubmission
from wagtail.contrib.forms.utils import get_forms_for_user
from wagtail.contrib.forms.views import SubmissionsListView

from cms.backoffice.uploaded_documents import document_response
from cms.site.pages.models.form_attachments import FormAttachment
from cms.site.pages.public_forms.answer_types import get_question_types, read_answer
from cms.site.pages.public_forms.form_fields import ScaleField


@dataclass(frozen=True)
class ChoiceTotal:
    """How many people gave an answer, and their share of those who answered the question."""

    label: str
    count: int
    percent: int


@dataclass(frozen=True)
class QuestionTotals:
    """The totals of one question.

    Attributes:
        count: The number of people who answered it.
        is_multiple: Several answers are allowed, so that their shares do not add up to 100.
        numbers: The answers of a numeric question.
        top_rating: The highest value of a scale.
    """

    question: str
    count: int
    choices: Sequence[ChoiceTotal]
    is_multiple: bool
    numbers: Sequence[Decimal]
    top_rating: str

    @property
    def statistics(self) -> dict[str, Decimal]:
        """The statistics of a numeric question, by French label. The sum of ratings has no meaning."""
        if not self.numbers:
            return {}
        extremes = {"Total": sum(self.numbers), "Minimum": min(self.numbers), "Maximum": max(self.numbers)}
        average = {"Moyenne": mean(self.numbers)}
        return average if self.choices else average | extremes


def count_answers(question: str, field: forms.Field, submissions: Sequence[Mapping]) -> QuestionTotals | None:
    """Count the answers to a question, or return None if it is a free text, a date or an address.

    A choice that nobody picked is listed, and so is one that was picked and has since been removed.
    """
    answers = [data[question] for data in submissions if data.get(question) not in (None, "", [])]
    counts: Counter[str] = Counter()
    if isinstance(field, forms.BooleanField):
        counts.update(Oui=0, Non=0)
        counts.update("Oui" if answer else "Non" for answer in answers)
    elif isinstance(field, forms.ChoiceField):
        counts.update({value: 0 for value, _ in field.choices if value})
        for answer in answers:
            counts.update(set(answer) if isinstance(answer, list) else [str(answer)])
    elif not isinstance(field, forms.DecimalField):
        return None
    numbers = []
    for answer in answers if isinstance(field, forms.DecimalField | ScaleField) else ():
        with suppress(InvalidOperation):  # The question may have been of another type.
            if (number := Decimal(str(answer))).is_finite():
                numbers.append(number)
    choices = [
        ChoiceTotal(label, count, round(100 * count / max(len(answers), 1)))
        for label, count in counts.items()
    ]
    is_multiple = isinstance(field, forms.MultipleChoiceField)
    top_rating = field.choices[-1][0] if isinstance(field, ScaleField) else ""
    return QuestionTotals(question, len(answers), choices, is_multiple, numbers, top_rating)


class SubmissionsView(SubmissionsListView):
    """Wagtail's list of submissions, with the totals of all those that match its date filter."""

    template_name = "cms/site/pages/backoffice/submissions.html"
    results_template_name = "cms/site/pages/backoffice/submissions_results.html"
    page_title = "Réponses"
    form_page: Any

    @cached_property
    def question_types(self) -> dict[str, str]:
        return get_question_types(self.form_page)

    def to_row_dict(self, item: FormSubmission) -> dict[str, object]:
        row = super().to_row_dict(item)
        return {name: read_answer(answer, self.question_types.get(name)) for name, answer in row.items()}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        if self.is_export:
            return context
        types = [self.question_types.get(heading["name"]) for heading in context["data_headings"]]
        for row in context["data_rows"]:
            row["fields"] = list(map(read_answer, row["fields"], types, strict=False))
        self.link_attachments(context["data_rows"], context["data_headings"])
        submissions = list(self.object_list.values_list("form_data", flat=True))
        fields = self.form_page.get_form().fields
        questions = self.form_page.get_questions()
        totals = [count_answers(question, fields[name], submissions) for name, question in questions.items()]
        totals = [question_totals for question_totals in totals if question_totals]
        return context | {"totals": totals, "is_survey": 2 * len(totals) >= len(questions)}

    def link_attachments(self, rows: list[dict[str, Any]], headings: list[dict[str, str]]) -> None:
        """Replace the name of each file, in the rows of the listing, with a link that downloads it."""
        cells_by_submission = {row["model_id"]: row["fields"] for row in rows}
        questions = [heading["name"] for heading in headings]
        for attachment in FormAttachment.objects.filter(submission__in=list(cells_by_submission)):
            cells = cells_by_submission[attachment.submission_id]
            link = format_html('<a href="{}">{}</a>', attachment.download_path, attachment.name)
            cells[questions.index(attachment.question)] = link


def download_attachment(request: HttpRequest, pk: int) -> FileResponse:
    """Download the file of a submission, for those who may read the submissions of its form."""
    attachment = get_object_or_404(FormAttachment.objects.select_related("submission"), pk=pk)
    if not get_forms_for_user(request.user).filter(pk=attachment.submission.page_id).exists():
        raise PermissionDenied
    return document_response(attachment.file, PurePath(attachment.name).stem)
