"""The view in which the user chooses the worksheet of a file, and maps its columns to those of the format."""

from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages

from cms.backoffice.imports.views.base import BatchMixin, ImportPageMixin
from cms.core.errors import BusinessRuleError
from cms.imports.cell_forms import ColumnMappingForm
from cms.imports.uploads import choose_sheet, save_column_mapping


class ColumnMappingView(BatchMixin, ImportPageMixin, TemplateView):
    template_name = "cms/backoffice/imports/columns.html"
    page_title = "Correspondance des colonnes"

    def get_extra_breadcrumbs(self):
        return [
            {"url": reverse("imports:batch", args=[self.batch.pk]), "label": self.batch.file_name},
            {"url": "", "label": "Colonnes"},
        ]

    def get(self, request, *args, **kwargs):
        if not self.batch.can_map_columns:
            messages.error(request, "Les colonnes de ce fichier ne sont plus modifiables.")
            return self.redirect_to_batch()
        return super().get(request, *args, **kwargs)

    def post(self, request, *args, **kwargs):
        if not self.batch.can_map_columns:
            return self.get(request)
        if "sheet" in request.POST:
            try:
                choose_sheet(batch=self.batch, name=request.POST["sheet"], user=request.user)
            except BusinessRuleError as error:
                messages.error(request, str(error))
            return self.redirect_to_batch()
        form = ColumnMappingForm(self.format, self.batch, request.POST, user=request.user)
        if form.is_valid():
            mapping = form.get_mapping()
            try:
                save_column_mapping(
                    batch=self.batch, columns=mapping.columns, filled=mapping.filled, user=request.user
                )
            except BusinessRuleError as error:
                form.add_error(None, str(error))
            else:
                return self.redirect_to_batch()
        return self.render_to_response(self.get_context_data(form=form))

    def get_context_data(self, **kwargs):
        form = kwargs.get("form") or ColumnMappingForm(self.format, self.batch, user=self.request.user)
        return super().get_context_data(**kwargs) | {"batch": self.batch, "format": self.format, "form": form}
