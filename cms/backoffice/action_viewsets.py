"""The base viewset of records that have no list and no page of their own, but only actions."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.db.models import Model, QuerySet
from django.http import HttpRequest
from django.urls import URLPattern, path
from django.views import View
from wagtail.admin.viewsets.base import ViewSet

from cms.backoffice.transitions import TransitionView


class ActionViewSet(ViewSet):
    """Base viewset for the actions on records that another screen displays.

    The views return to the record's `get_backoffice_url()`, unless they override `get_detail_url()`.

    Attributes:
        index_url_name: The screen to which the breadcrumbs lead.
        index_label: Its name, if it is not the plural of the model.
        extra_views: Additional views: (URL route, view class, URL name).
    """

    name: str  # type: ignore[assignment]
    model: type[Model]
    index_url_name: str
    index_label = ""
    transitions: Sequence[type[TransitionView]] = ()
    extra_views: Sequence[tuple[str, type[View], str]] = ()

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        return self.model._default_manager.all()

    def get_common_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        index = {"index_url_name": self.index_url_name, "index_label": self.index_label}
        return {"viewset": self, "model": self.model} | index | kwargs

    def get_urlpatterns(self) -> list[URLPattern]:
        views = [
            *((f"{view.slug}/<int:pk>/", view, view.slug) for view in self.transitions),
            *self.extra_views,
        ]
        return [path(route, self.construct_view(view), name=name) for route, view, name in views]
