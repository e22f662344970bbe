"""The breadcrumbs of a back-office page that has no list above it."""

from typing import Any

from wagtail.admin.views.generic import WagtailAdminTemplateMixin


class TopLevelPageMixin(WagtailAdminTemplateMixin):
    """A back-office page whose breadcrumbs are the home page, then its own `page_title`."""

    request: Any  # HttpRequest or AuthenticatedRequest, as the view declares.

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": self.request.path, "label": self.page_title}]
