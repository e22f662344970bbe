"""Download views (template, export, rejected rows, original file) and the JSON progress endpoint."""

from django.http import FileResponse, Http404, JsonResponse
from django.utils import timezone
from django.views.generic import View

from cms.backoffice.filters import AS_OF_DATE_PARAM, get_as_of_date
from cms.backoffice.imports.views.base import BatchMixin, FormatMixin
from cms.backoffice.private_files import NO_STORE_HEADERS, generated_file_response
from cms.imports import spreadsheets
from cms.security.export_counts import find_name_columns, get_export_counter


class TemplateFileView(FormatMixin, View):
    def get(self, request, kind):
        if self.format.is_streamed:
            raise Http404  # The publisher defines this format, and nobody fills it in by hand.
        content = spreadsheets.build_template_file(self.format, kind)
        return generated_file_response(
            content, f"modele-{self.format.name}.{kind}", spreadsheets.CONTENT_TYPES[kind]
        )


class ExportView(FormatMixin, View):
    """The export of the records in the columns of the format. Importing it unchanged modifies nothing.

    For a format with `can_export_as_of_date`, `?on=` exports the records as they were on that day.
    """

    def get(self, request, kind):
        if not self.format.is_exportable:
            raise Http404
        day = get_as_of_date(request) if self.format.can_export_as_of_date else None
        if request.GET.get(AS_OF_DATE_PARAM) and day is None:
            raise Http404
        exported = self.format.export_rows(day) if day else self.format.export_rows()
        date_suffix = f"au-{day:%Y-%m-%d}" if day else f"{timezone.localdate():%Y-%m-%d}"
        name = f"{self.format.name}-{date_suffix}.{kind}"
        return generated_file_response(
            spreadsheets.write_spreadsheet(kind, *exported), name, spreadsheets.CONTENT_TYPES[kind]
        )


class RejectedRowsView(BatchMixin, View):
    def get(self, request, kind):
        content = spreadsheets.build_rejected_rows_file(self.batch, kind)
        return generated_file_response(
            content, f"lignes-refusees-{self.batch.pk}.{kind}", spreadsheets.CONTENT_TYPES[kind]
        )


class OriginalFileView(BatchMixin, View):
    def get(self, request):
        if not self.batch.file:
            raise Http404
        counter = get_export_counter()
        for cells in self.batch.rows.values_list("raw", flat=True).iterator():
            counter.add(list(cells.values()), find_name_columns(cells))
        counter.add_opaque_rows(max(self.batch.rows_total - counter.rows, 0))
        if self.format.is_streamed:
            file = self.batch.file.open("rb")
            name = self.batch.file_name
            return FileResponse(file, as_attachment=True, filename=name, headers=NO_STORE_HEADERS)
        with self.batch.file.open("rb") as file:
            return generated_file_response(file.read(), self.batch.file_name, "application/octet-stream")


class ProgressView(BatchMixin, View):
    def get(self, request):
        return JsonResponse(
            {
                "waiting": self.batch.is_processing,
                "done": self.batch.rows_done,
                "total": 0 if self.batch.status == self.batch.Status.UNDOING else self.batch.rows_total,
            }
        )
