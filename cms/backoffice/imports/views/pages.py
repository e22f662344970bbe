"""The import pages: history, upload, progress and preview, row correction, and undo."""

from django.core.paginator import Paginator
from django.db.models import Q
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.imports.views.base import (
    BatchMixin,
    FormatMixin,
    ImportPageMixin,
    ImportsMixin,
    RecordPreviewEditMixin,
)
from cms.core.errors import BusinessRuleError
from cms.core.french import format_thousands
from cms.imports.cell_forms import RowCorrectionForm
from cms.imports.file_validation import MAX_ROWS
from cms.imports.formats import ImportFormat, all_formats, find_format, get_allowed_formats
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.preview import Preview
from cms.imports.preview_edits import count_edits_by_others, get_preview_editor_names
from cms.imports.summaries import describe_import_result
from cms.imports.tasks import start_undo
from cms.imports.undo import ImportUndoBlockedError
from cms.imports.uploads import correct_row, receive_file


class HistoryView(ImportsMixin, TopLevelPageMixin, ImportPageMixin, TemplateView):
    """The list of past imports in the formats that the user can use, with links to start a new one.

    An import whose format was removed is listed for its author.
    """

    page_title = "Imports"
    template_name = "cms/backoffice/imports/index.html"

    def get_context_data(self, **kwargs):
        is_removed = ~Q(format__in=[import_format.name for import_format in all_formats()])
        batches = ImportBatch.objects.filter(
            Q(format__in=[import_format.name for import_format in self.formats])
            | (is_removed & Q(created_by=self.request.user))
        ).select_related("created_by")
        page = Paginator(batches, 30).get_page(self.request.GET.get("p"))
        imports = [
            {
                "batch": batch,
                "format": (import_format := find_format(batch.format)),
                "done": describe_import_result(import_format or ImportFormat(), batch),
            }
            for batch in page
        ]
        return super().get_context_data(**kwargs) | {
            "formats": self.formats,
            "page": page,
            "imports": imports,
        }


class UploadView(FormatMixin, ImportPageMixin, TemplateView):
    page_title = "Nouvel import"
    template_name = "cms/backoffice/imports/upload.html"

    def get_extra_breadcrumbs(self):
        return [{"url": "", "label": self.format.label}]

    def post(self, request, *args, **kwargs):
        form = self.format.upload_form_class(request.POST, request.FILES)
        if form.is_valid():
            try:
                batch = receive_file(
                    import_format=self.format,
                    file=form.cleaned_data["file"],
                    user=request.user,
                    options=form.options(),
                )
            except BusinessRuleError as error:
                form.add_error("file", str(error))
            else:
                return redirect("imports:batch", batch.pk)
        return self.render_to_response(self.get_context_data(form=form))

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "format": self.format,
            "form": kwargs.get("form") or self.format.upload_form_class(),
            "columns": self.format.get_listed_columns(),
            "other_formats": [
                other
                for other in get_allowed_formats(self.request.user)
                if other.model is self.format.model and other is not self.format
            ],
            "max_rows": format_thousands(MAX_ROWS),
        }


class BatchView(BatchMixin, ImportPageMixin, TemplateView):
    """The page of one import, which shows its progress, its preview or its result."""

    def get_page_title(self):
        return self.format.label

    def get_page_subtitle(self):
        return self.batch.file_name

    def get_template_names(self):
        return [f"cms/backoffice/imports/{'progress' if self.batch.is_processing else 'batch'}.html"]

    def get_extra_breadcrumbs(self):
        return [{"url": "", "label": self.batch.file_name}]

    def get(self, request, *args, **kwargs):
        if self.batch.status == ImportBatch.Status.MAPPING:
            return redirect("imports:columns", self.batch.pk)
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs):
        others_edits = count_edits_by_others(self.batch, self.request.user)  # Count before loading the rows.
        preview = Preview(self.batch, self.request.GET.get("etat", ""), self.request.GET.get("p"))
        in_preview = self.batch.status == ImportBatch.Status.READY
        return super().get_context_data(**kwargs) | {
            "batch": self.batch,
            "format": self.format,
            "preview": preview,
            "page": None if self.batch.is_processing else preview.page,
            "in_preview": in_preview,
            "can_create_columns": bool(self.format.get_new_column_label(self.request.user)),
            "others_edits": others_edits,
            "editors": get_preview_editor_names(self.batch) if others_edits else [],
            "confirmed": self.batch.status == ImportBatch.Status.CONFIRMED,
            "query": self.request.GET.urlencode(),
        }


class CorrectRowView(BatchMixin, RecordPreviewEditMixin, ImportPageMixin, TemplateView):
    """The form that corrects the cells of one row, which is then analysed again."""

    template_name = "cms/backoffice/imports/correct.html"

    def get_page_title(self):
        return f"Corriger la ligne {self.row.line}"

    def dispatch(self, request, *args, line, **kwargs):
        self.line = line
        return super().dispatch(request, *args, **kwargs)

    @property
    def row(self) -> ImportRow:
        if not hasattr(self, "_row"):
            self._row = get_object_or_404(self.batch.rows, line=self.line)
        return self._row

    def get_extra_breadcrumbs(self):
        return [
            {"url": reverse("imports:batch", args=[self.batch.pk]), "label": self.batch.file_name},
            {"url": "", "label": f"Ligne {self.row.line}"},
        ]

    def get(self, request, *args, **kwargs):
        if self.batch.status != ImportBatch.Status.READY:
            messages.error(request, "Cet aperçu n’est plus modifiable.")
            return self.redirect_to_batch()
        return super().get(request, *args, **kwargs)

    def post(self, request, *args, **kwargs):
        form = RowCorrectionForm(self.format, self.row, self.batch.headings, request.POST)
        if not form.is_valid():
            return self.render_to_response(self.get_context_data(form=form))
        try:
            row = correct_row(batch=self.batch, line=self.row.line, cells=form.cells())
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return self.redirect_to_batch()
        if row.state == ImportRow.State.REFUSED:
            self._row = row
            messages.warning(request, f"La ligne {row.line} a été vérifiée, mais reste refusée.")
            return self.render_to_response(self.get_context_data())
        messages.success(request, f"La ligne {row.line} est corrigée : {row.get_state_display().lower()}.")
        return self.redirect_to_batch()

    def get_context_data(self, **kwargs):
        form = kwargs.get("form") or RowCorrectionForm(self.format, self.row, self.batch.headings)
        row_messages = [
            message
            for message in self.row.messages
            if not any(message in field.row_messages for field in form.fields.values())
        ]
        return super().get_context_data(**kwargs) | {
            "batch": self.batch,
            "format": self.format,
            "row": self.row,
            "form": form,
            "general": row_messages,
            "query": self.request.GET.urlencode(),
        }


class UndoView(BatchMixin, ImportPageMixin, TemplateView):
    """The page that asks for confirmation and undoes an import, or lists the reasons why it cannot."""

    template_name = "cms/backoffice/imports/undo.html"
    page_title = "Annuler cet import"

    def get_extra_breadcrumbs(self):
        return [
            {"url": reverse("imports:batch", args=[self.batch.pk]), "label": self.batch.file_name},
            {"url": "", "label": "Annuler"},
        ]

    def get(self, request, *args, **kwargs):
        if self.batch.status != ImportBatch.Status.CONFIRMED:
            messages.error(request, "Seul un import confirmé peut être annulé.")
            return self.redirect_to_batch()
        return super().get(request, *args, **kwargs)

    def post(self, request, *args, **kwargs):
        try:
            batch = start_undo(batch=self.batch, user=request.user)
        except ImportUndoBlockedError as blocked:
            context = self.get_context_data(error_message=str(blocked), reasons=blocked.reasons)
            return self.render_to_response(context)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            if not batch.is_processing:
                message = "L’import est annulé : les données précédentes sont restaurées."
                messages.success(request, f"{message} {self.format.undo_note}".rstrip())
        return self.redirect_to_batch()

    def get_context_data(self, **kwargs):
        reasons = kwargs.get("reasons", [])
        return super().get_context_data(**kwargs) | {
            "batch": self.batch,
            "format": self.format,
            "done": describe_import_result(self.format, self.batch),
            "error_message": kwargs.get("error_message", ""),
            "reasons": reasons[:50],
            "more": max(0, len(reasons) - 50),
        }
