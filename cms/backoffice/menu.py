"""Menu items of the back office."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse_lazy
from wagtail.admin.menu import MenuItem

from cms.core.modules import is_url_available


class PermissionMenuItem(MenuItem):
    """Menu item that links to a named URL and is shown only to users who have a permission."""

    def __init__(
        self, label: str, url_name: str, *, permission: str, name: str | None = None, **kwargs: Any
    ) -> None:
        super().__init__(label, reverse_lazy(url_name), name=name or url_name.replace("_", "-"), **kwargs)
        self.permission, self.url_name = permission, url_name

    def is_shown(self, request: HttpRequest) -> bool:
        return request.user.has_perm(self.permission) and is_url_available(self.url_name)
