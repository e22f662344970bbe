"""What the views of the back office have in common."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, cast

from django.db.models import Model
from django.http import HttpRequest, HttpResponseBase
from wagtail.admin.utils import get_valid_next_url_from_request

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.backoffice.viewsets import RecordViewSet


class AuthenticatedRequest(HttpRequest):
    """The type of a back-office request, whose user is always signed in."""

    user: User


if TYPE_CHECKING:

    class PermissionCheckedMixin:
        """The types of Wagtail's mixin. It has none, so mypy infers that its permissions are always None."""

        permission_required: str | None
        any_permission_required: Sequence[str] | None

        def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase: ...

        def user_has_permission(self, permission: str) -> bool: ...

        def user_has_any_permission(self, permissions: Sequence[str]) -> bool: ...

else:
    from wagtail.admin.views.generic import PermissionCheckedMixin as PermissionCheckedMixin


class ViewSetMixin:
    """Mixin for a view that a `RecordViewSet` builds, and to which it passes itself and its model.

    Wagtail has no annotations, so mypy infers that its views' `model` is always None. A class that combines
    one of them with this mixin needs to ignore the `misc` error.
    """

    viewset = cast("RecordViewSet", None)
    model: type[Model]
    request: AuthenticatedRequest


class ReturnToNextMixin:
    """Mixin for a Wagtail edit view that returns, once saved, to the page named by `?next=`."""

    def get_context_data(self: Any, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)  # type: ignore[misc]
        if get_valid_next_url_from_request(self.request):
            context["action_url"] = self.request.get_full_path()
        return context

    def get_success_url(self: Any) -> str:
        return get_valid_next_url_from_request(self.request) or super().get_success_url()  # type: ignore[misc]
