"""What the views of `RecordViewSet` have in common."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from django.db.models import Model
from django.http import HttpRequest

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.backoffice.viewsets import RecordViewSet


class AuthenticatedRequest(HttpRequest):
    """The type of a back-office request, whose user is always signed in."""

    user: User


class ViewSetMixin:
    """Mixin for a view that a `RecordViewSet` builds, and to which it passes itself and its model.

    Wagtail has no annotations, so mypy infers that its views' `model` is always None. A class that combines
    one of them with this mixin needs to ignore the `misc` error.
    """

    viewset = cast("RecordViewSet", None)
    model: type[Model]
    request: AuthenticatedRequest
