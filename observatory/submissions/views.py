"""The submission page: a form while the submission is open, then its values next to the median."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.records.names import normalize_for_search
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.documents import exports
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS, ReaderBusyError
from cms.imports.file_validation import check_file
from cms.imports.reading import read_table
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests
from observatory.indicators import value_fields
from observatory.submissions import services
from observatory.submissions.forms import (
    LINE_FIELDS,
    SubmissionForm,
    fill_from_previous_year,
    get_line_field_name,
)
from observatory.submissions.lines import NO_VALUE_REASONS, SubmissionLine, get_submission_lines
from observatory.submissions.services import SubmissionLink
from observatory.uploads.upload import FILE_FIELD_NAME, MAX_UPLOAD_BYTES

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile


PREFILLED_MESSAGE = "Relisez ces chiffres, puis envoyez-les : rien n’est encore enregistré."


class BaseSubmissionFormView(TemplateView):
    """The base view of the submission form. Subclasses provide the Submission as `self.submission`."""

    template_name = "observatory/link/submission.html"

    @cached_property
    def lines(self):
        return get_submission_lines(self.submission)

    def get(self, request, **kwargs):
        if "tableur" in request.GET:
            name = f"donnees-{self.submission.collection.year}"
            return exports.spreadsheet_response("xlsx", name, COLUMN_HEADINGS, get_workbook_rows(self.lines))
        return self.show(
            SubmissionForm(submission=self.submission, lines=self.lines) if self.submission.is_open else None
        )

    def show(self, form: SubmissionForm | None, message: str = "") -> HttpResponse:
        return self.render_to_response(
            {
                "submission": self.submission,
                "lines": self.lines,
                "form": form,
                "message": message,
                "is_late": self.submission.submitted_on is None
                and self.submission.collection.due_on < today(),
                "has_earlier": any(line.earlier for line in self.lines),
            }
        )

    def post(self, request, **kwargs):
        if is_rate_limited(request, "observatory_submission", key=str(self.submission.pk)):
            return too_many_requests(request)
        action = request.POST.get("acte")
        if action == "reprendre":
            services.reopen_submission(submission=self.submission)
            return redirect(request.path)
        if not self.submission.is_open:
            messages.warning(request, services.SUBMISSION_CLOSED_MESSAGE)
            return redirect(request.path)
        if action in ("an-passe", "tableur"):
            return self.fill(request, action)
        form = SubmissionForm(
            request.POST, submission=self.submission, lines=self.lines, is_submitting=action == "envoyer"
        )
        if not form.is_valid():
            return self.show(form)
        arguments = {name: form.cleaned_data[name] for name in ("comment", "revision")}
        try:
            services.save_submission(
                submission=self.submission, cells=form.cells(), is_submitting=form.is_submitting, **arguments
            )
        except BusinessRuleError as error:
            form.data = form.data.copy()
            form.data["revision"] = self.submission.revision
            return self.show(form, str(error))
        if not form.is_submitting:
            messages.success(
                request,
                "Le brouillon est enregistré, mais pas encore envoyé. Vous le retrouverez avec le même lien.",
            )
        return redirect(request.path)

    def fill(self, request: HttpRequest, action: str) -> HttpResponse:
        """Prefill the form from the previous year or from an uploaded workbook, without saving."""
        data, message = request.POST, PREFILLED_MESSAGE
        try:
            data = (
                fill_from_previous_year(data, self.lines)
                if action == "an-passe"
                else fill_from_workbook(data, self.lines, request.FILES.get(FILE_FIELD_NAME))
            )
        except BusinessRuleError as error:
            message = str(error)
        return self.show(SubmissionForm(data, submission=self.submission, lines=self.lines), message)


class SubmissionLinkView(PersonalLinkMixin, BaseSubmissionFormView):
    link_class = SubmissionLink
    target_name = "submission"
    invalid_link_template = "observatory/link/expired.html"
    invalid_link_status = 410


# Export of a submission as a workbook, and import back into the form. The uploaded file is read in memory,
# and only the expected cells are used.

INPUT_HEADINGS = ("Nombre ou moyenne", "Sur combien", "Non concerné ou non disponible", "Explication")
COLUMN_HEADINGS = ["Code", "Indicateur", "Donnée attendue", "Année précédente", *INPUT_HEADINGS]
#: The limits are low because a submission has one row per indicator and is parsed during the request.
MAX_ROWS, MAX_TEXT_LENGTH = 500, 500_000


def get_workbook_rows(lines: list[SubmissionLine]) -> list[list]:
    rows = []
    for line in lines:
        field_labels = " ; sur : ".join(
            field.label for field in value_fields.make_value_fields(line.indicator, line.year) if field
        )
        numbers = [
            None if number is None else number.quantize(value_fields.ONE_HUNDREDTH) for number in line.typed
        ]
        rows.append(
            [
                line.indicator.code,
                line.indicator.label,
                field_labels,
                line.before,
                *numbers,
                dict(NO_VALUE_REASONS).get(line.reason, ""),
                line.reason_text,
            ]
        )
    return rows


def fill_from_workbook(data: QueryDict, lines: list[SubmissionLine], file: UploadedFile | None) -> QueryDict:
    """Return a copy of the POST data with the values of an uploaded workbook.

    Raises:
        BusinessRuleError: The file is missing, too large, or not the workbook exported from this page.
    """
    if file is None or file.size > MAX_UPLOAD_BYTES:
        raise BusinessRuleError("Choisissez le tableur téléchargé sur cette page, une fois rempli.")
    content = file.read()
    kind = check_file(file.name, content, PUBLIC_UPLOAD_LIMITS).kind
    try:
        table = read_table(
            kind, content, limits=PUBLIC_UPLOAD_LIMITS, max_lines=MAX_ROWS, max_text=MAX_TEXT_LENGTH
        )
        rows = {row.cells.get("Code"): row.cells for row in table.lines}
    except ReaderBusyError:
        raise
    except BusinessRuleError:  # The error is not shown, because its message may quote the file.
        rows = {}
    data, reasons = data.copy(), {normalize_for_search(label): code for code, label in NO_VALUE_REASONS}
    matches = [
        (line, row) for line in lines if set(INPUT_HEADINGS) <= set(row := rows.get(line.indicator.code, ()))
    ]
    if not matches:
        raise BusinessRuleError(
            "Ce fichier n’est pas le tableur téléchargé sur cette page. Il n’a pas été importé."
        )
    for line, row in matches:
        cells = {prefix: row[heading] for prefix, heading in zip(LINE_FIELDS, INPUT_HEADINGS, strict=True)}
        # A mark such as a cross means that there is no figure, but gives no reason. The last reason is
        # preselected, and the user can change it in the form.
        reason = (
            reasons.get(normalize_for_search(cells["reason"]), NO_VALUE_REASONS[-1][0])
            if cells["reason"]
            else ""
        )
        for prefix, text in (cells | {"reason": reason}).items():
            data[get_line_field_name(line, prefix)] = text
    return data
