"""Wagtail's edit views, extended to keep what somebody else saved since their form was displayed."""

from typing import Any

from django.db.models import Model, QuerySet
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.urls import resolve
from wagtail.contrib.settings import views as settings
from wagtail.contrib.settings.models import BaseGenericSetting
from wagtail.documents.views import documents
from wagtail.images.views import images

from cms.backoffice.views.base import ReturnToNextMixin
from cms.forms.views import ConcurrentEditsMixin


class WagtailEditMixin(ConcurrentEditsMixin):
    edits_record = True

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        """Answer under the URL name of the replaced view, which tabs and help links look for."""
        request.resolver_match = resolve(request.path.removeprefix("/admin"), urlconf="wagtail.admin.urls")
        super().setup(request, *args, **kwargs)


class SettingEditView(ReturnToNextMixin, WagtailEditMixin, settings.EditView):
    model: Any  # Wagtail sets it from the URL.

    def get_object(self, queryset: QuerySet | None = None) -> Model:
        """Open the only row of a generic setting, even from a link that was made before it existed."""
        is_generic = issubclass(self.model, BaseGenericSetting)
        if not is_generic:
            return super().get_object(queryset)
        self.site = None
        if self.request.method == "POST":
            return self.model.load()
        return self.model.objects.first() or self.model(pk=self.pk)


class FileEditMixin(WagtailEditMixin):
    def form_invalid(self: Any, form: BaseForm) -> HttpResponse:
        """Show the stored file. Wagtail would report the refused one as missing."""
        self.object = self.get_object()
        return super().form_invalid(form)


class DocumentEditView(FileEditMixin, documents.EditView):
    pass


class ImageEditView(FileEditMixin, images.EditView):
    pass
