"""Views of the page « Tout exporter »: request the archive, follow its progress and download it."""

from allauth.account.decorators import reauthentication_required
from django.http import Http404, JsonResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.decorators import method_decorator
from django.views.generic import TemplateView, View
from wagtail.admin import messages

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.private_files import stored_file_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import BusinessRuleError
from cms.ops.full_export import services
from cms.ops.full_export.models import EXPORT_RETENTION, FullExport


class OwnExportMixin(PermissionCheckedMixin):
    """A view mixin that requires the export permission and gives access only to the user's own export."""

    model = FullExport
    permission_required = "add"

    @property
    def export(self) -> FullExport | None:
        """The export that the user requested in the last 24 hours, if any."""
        recent = FullExport.objects.filter(requested_at__gt=timezone.now() - EXPORT_RETENTION)
        return recent.filter(requested_by=self.request.user).first()


class ExportView(OwnExportMixin, TopLevelPageMixin, TemplateView):
    template_name = "cms/ops/full_export/backoffice/export.html"
    page_title = "Tout exporter"
    header_icon = "download"

    def get_context_data(self, **kwargs):
        return super().get_context_data(export=self.export, **kwargs)

    def post(self, request, *args, **kwargs):
        try:
            services.request_export(user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return redirect("full_export")


class ProgressView(OwnExportMixin, View):
    def get(self, request):
        export = self.export or FullExport(size=0)
        progress = {"waiting": export.is_being_built, "done": export.parts_done, "total": export.parts_total}
        return JsonResponse(progress)


class DownloadView(OwnExportMixin, View):
    """The download of the archive. It requires reauthentication, in case a session was left unattended."""

    @method_decorator(reauthentication_required)
    def get(self, request):
        export = self.export
        if export is None or export.size is None:
            raise Http404
        name = f"Export complet {timezone.localtime(export.requested_at):%Y-%m-%d}.zip"
        return stored_file_response(export, name, "application/zip", **{"Cache-Control": "private, no-store"})
