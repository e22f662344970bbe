"""What the screens of life events have in common."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.forms import Media
from django.shortcuts import get_object_or_404
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.life_events import access
from association.life_events.models import LifeEvent
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.views.base import AuthenticatedRequest


class RecordScreen(WagtailAdminTemplateMixin, TemplateView):
    """A screen about a person or an organisation. Somebody who only has a task may not open the record."""

    request: AuthenticatedRequest
    record: Any

    @property
    def record_url(self) -> str:
        return self.record.get_backoffice_url() if can_view_model(type(self.record)) else ""

    def get_page_subtitle(self) -> str:
        return str(self.record)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        record = [{"url": self.record_url, "label": str(self.record)}] if self.record_url else []
        return [*self.breadcrumbs_items, *record, {"url": "", "label": self.get_page_title()}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**{"media": Media(), **kwargs})

    def get_managed_event(self) -> LifeEvent:
        """Return the event of the URL, if the user may correct it and take it back."""
        event = get_object_or_404(LifeEvent, pk=self.kwargs["pk"])
        if not access.can_manage(event, self.request.user):
            raise PermissionDenied
        return event
