"""The page « État du site », which also lists what to request from the server administrator."""

from __future__ import annotations

from django.utils import timezone
from django.views.generic import TemplateView

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.distribution import get_product_version
from cms.mail.identity import get_current_identity
from cms.ops.jobs.health import run_health_checks
from cms.ops.jobs.models import PeriodicJob
from cms.ops.monitoring.site_state import get_state_lines, get_update_note, is_public


def get_page_title() -> str:
    return "État du site" if is_public() else "Mettre le site en ligne"


class LaunchChecklistView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    model = PeriodicJob
    permission_required = "view"
    template_name = "cms/backoffice/launch_checklist.html"
    header_icon = "site"

    def setup(self, request, *args, **kwargs):
        super().setup(request, *args, **kwargs)
        self.page_title = get_page_title()

    def get_context_data(self, **kwargs):
        lines = get_state_lines(run_health_checks()["checks"])
        return super().get_context_data(
            lines=lines,
            unmet=[line for line in lines if not line.is_ok],
            is_public=is_public(),
            update_note=get_update_note(),
            network_name=get_current_identity().name,
            now=timezone.now(),
            version=get_product_version(),
            **kwargs,
        )
