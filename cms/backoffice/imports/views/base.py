"""Mixins for the import views: permissions, lookup of the format or import, and breadcrumbs."""

from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.generic import View
from wagtail.admin import messages
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.core.errors import BusinessRuleError
from cms.imports.formats import REMOVED_FORMAT_MESSAGE, find_format, get_allowed_formats
from cms.imports.models import ImportBatch
from cms.imports.preview_edits import record_preview_edit


class ImportsMixin:
    """A mixin that requires permission to use at least one import format."""

    def dispatch(self, request, *args, **kwargs):
        self.formats = get_allowed_formats(request.user)
        if not self.formats:
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)


class FormatMixin:
    """A mixin that sets `self.format` from the URL, and requires permission to use that format."""

    def dispatch(self, request, *args, **kwargs):
        self.format = find_format(kwargs.pop("format"))
        if self.format is None:
            raise Http404
        if not self.format.can_import(request.user):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)


class BatchMixin(FormatMixin):
    """A mixin that sets `self.batch` from the URL, and requires permission to use its format."""

    def dispatch(self, request, *args, **kwargs):
        users = ("created_by", "confirmed_by", "undone_by")
        self.batch = get_object_or_404(ImportBatch.objects.select_related(*users), pk=kwargs.pop("pk"))
        if find_format(self.batch.format) is None:
            messages.warning(request, REMOVED_FORMAT_MESSAGE)
            return redirect("imports:index")
        kwargs["format"] = self.batch.format
        return super().dispatch(request, *args, **kwargs)

    def redirect_to_batch(self, **query) -> HttpResponse:
        """Redirect to the page of the import, keeping the query string of the request."""
        url = reverse("imports:batch", args=[self.batch.pk])
        return redirect(f"{url}?{self.request.GET.urlencode()}" if self.request.GET else url)


class RecordPreviewEditMixin(View):
    """A mixin that records each POST to a preview as an edit in the audit log.

    List it after BatchMixin, which loads the import and checks the permission first.
    """

    def dispatch(self, request, *args, **kwargs):
        is_editable = self.batch.status in (ImportBatch.Status.READY, ImportBatch.Status.MAPPING)
        if not is_editable or request.method != "POST":
            return super().dispatch(request, *args, **kwargs)
        with transaction.atomic():  # The new edit count must not be visible before the edited rows.
            record_preview_edit(batch=self.batch, user=request.user)
            return super().dispatch(request, *args, **kwargs)


class BatchActionView(BatchMixin, View):
    """The base class for a POST-only action on an import, which redirects to its page with a message."""

    http_method_names = ["post"]

    def perform(self, request: HttpRequest) -> str | None:
        """Perform the action, and return the success message, if any."""
        raise NotImplementedError

    def post(self, request, *args, **kwargs):
        try:
            message = self.perform(request, *args, **kwargs)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            if message:
                messages.success(request, message)
        return self.redirect_to_batch()


class ImportPageMixin(WagtailAdminTemplateMixin):
    """A mixin that provides the header icon and the breadcrumbs of an import page."""

    header_icon = "download"

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        """Return the breadcrumb items that follow « Imports »."""
        return []

    def get_breadcrumbs_items(self):
        index = {"url": reverse("imports:index"), "label": "Imports"}
        return [*self.breadcrumbs_items, index, *self.get_extra_breadcrumbs()]
