"""Permission checks for back-office links, so that users only see links that they can follow."""

from __future__ import annotations

from types import SimpleNamespace
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from django.db.models import Model
from django.urls import resolve
from django.utils.html import format_html
from wagtail.permissions import policy_registry

from cms.backoffice.csp import current_request
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.modules import get_view_modules, is_enabled

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser, AnonymousUser


#: Any one of these permissions gives access to the detail page of a record.
READ_PERMISSIONS = ("add", "change", "view")


def get_current_user() -> AbstractUser | AnonymousUser | None:
    """Return the user of the current request, or None outside a request."""
    return getattr(current_request.get(), "user", None)


def can_view_model(model: type[Model]) -> bool:
    """Return whether the current user can open the detail pages of a model (True outside a request)."""
    user = get_current_user()
    return user is None or policy_registry.get_by_type(model).user_has_any_permission(user, READ_PERMISSIONS)


def can_open_url(url: str) -> bool:
    """Return whether the current user has the permissions that the view at a URL declares.

    The result is True outside a request, and for a view that does not use `PermissionCheckedMixin`. It is
    always False for a view whose module is off.
    """
    user = get_current_user()
    view = resolve(urlsplit(url).path).func
    if not is_enabled(*get_view_modules(view)):
        return False
    view_instance = getattr(view, "view_class", None)
    if user is None or view_instance is None or not issubclass(view_instance, PermissionCheckedMixin):
        return True
    view_instance = view_instance(**view.view_initkwargs)
    view_instance.request = SimpleNamespace(user=user)
    permission = view_instance.permission_required
    any_permissions = view_instance.any_permission_required
    return (permission is None or view_instance.user_has_permission(permission)) and (
        any_permissions is None or view_instance.user_has_any_permission(any_permissions)
    )


def link_if_allowed(url: str, label: str) -> str:
    """Return an HTML link, or only its label if the current user cannot open the URL."""
    return format_html('<a href="{}">{}</a>', url, label) if can_open_url(url) else label
