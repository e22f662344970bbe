"""What the views of requests have in common: the kind in their URL decides who may open them."""

from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.core.exceptions import PermissionDenied
from django.http import Http404
from django.shortcuts import get_object_or_404

from cms.backoffice.views.base import AuthenticatedRequest
from cms.requests.kinds import RequestKind, find_kind

if TYPE_CHECKING:
    from django.views.generic import TemplateView as ViewBase
else:
    ViewBase = object


class CampaignMixin(ViewBase):
    request: AuthenticatedRequest
    changes_requests = False

    @cached_property
    def kind(self) -> RequestKind:
        kind = find_kind(self.kwargs["kind"])
        if kind is None:
            raise Http404
        if not kind.is_allowed(self.request.user, to_change=self.changes_requests):
            raise PermissionDenied
        return kind

    @cached_property
    def campaign(self) -> Any:
        return get_object_or_404(self.kind.get_campaigns(self.request.user), pk=self.get_campaign_key())

    def get_campaign_key(self) -> int:
        return self.kwargs["pk"]
