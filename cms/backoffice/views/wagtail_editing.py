"""Wagtail's edit views, extended to keep what somebody else saved since their form was displayed."""

from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse
from wagtail.contrib.settings import views as settings
from wagtail.documents.views import documents
from wagtail.images.views import images

from cms.forms.views import ConcurrentEditsMixin


class SettingEditView(ConcurrentEditsMixin, settings.EditView):
    edits_record = True


class FileEditMixin(ConcurrentEditsMixin):
    edits_record = True

    def form_invalid(self: Any, form: BaseForm) -> HttpResponse:
        """Show the stored file. Wagtail would report the refused one as missing."""
        self.object = self.get_object()
        return super().form_invalid(form)


class DocumentEditView(FileEditMixin, documents.EditView):
    pass


class ImageEditView(FileEditMixin, images.EditView):
    pass
