"""The screen of one campaign, and the list of those that await answers."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, Max, Q
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from cms.backoffice.bars import SummaryBar
from cms.backoffice.views.base import AuthenticatedRequest
from cms.requests.backoffice.base import CampaignMixin
from cms.requests.backoffice.section import RequestsSection, build_bar
from cms.requests.kinds import RequestKind, get_kinds
from cms.requests.models import Status


class CampaignView(CampaignMixin, WagtailAdminTemplateMixin, TemplateView):
    template_name = "cms/requests/backoffice/campaign.html"
    page_title = "Suivi des réponses"
    header_icon = "tasks"

    def get_page_subtitle(self) -> str:
        return str(self.campaign)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        index = {"url": reverse("requests:index"), "label": OpenCampaignsView.page_title}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        query = self.request.GET
        section = RequestsSection(
            self.kind,
            self.campaign,
            self.request.user,
            status=query["statut"] if query.get("statut") in Status.values else "",
            words=query.get("q", ""),
            page_number=query.get("p", "1"),
        )
        return super().get_context_data(**kwargs) | {"section": section}


@dataclass(frozen=True)
class OpenCampaign:
    kind: RequestKind
    campaign: Any
    deadline: date | None
    bar: SummaryBar

    @property
    def url(self) -> str:
        return self.kind.get_campaign_url(self.campaign)


class OpenCampaignsView(WagtailAdminTemplateMixin, TemplateView):
    """Every campaign that awaits an answer, of the kinds that the user may see, most urgent first."""

    request: AuthenticatedRequest
    template_name = "cms/requests/backoffice/open_campaigns.html"
    page_title = "Demandes en cours"
    header_icon = "tasks"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        kinds = [kind for kind in get_kinds() if kind.is_allowed(self.request.user)]
        campaigns = [campaign for kind in kinds for campaign in self.list_campaigns(kind)]
        campaigns.sort(key=lambda campaign: campaign.deadline or date.max)
        return super().get_context_data(**kwargs) | {"campaigns": campaigns}

    def list_campaigns(self, kind: RequestKind) -> list[OpenCampaign]:
        field = kind.campaign_field or "pk"
        asked = kind.get_rows().filter(kind.get_awaited_filter()).exclude(sent_at=None, next_email_on=None)
        campaigns = kind.get_campaigns(self.request.user).filter(pk__in=asked.values(field)).in_bulk()
        if not campaigns:
            return []
        rows = kind.add_status(kind.get_rows().filter(Q((f"{field}__in", campaigns)))).order_by()
        totals = rows.values_list(field, "request_status").annotate(Count("pk"), last=Max("request_deadline"))
        counts: dict[int, dict[str, int]] = {key: {} for key in campaigns}
        deadlines = {}
        for key, status, count, deadline in totals:
            counts[key][status] = count
            if status == Status.AWAITED:
                deadlines[key] = deadline
        return [
            OpenCampaign(kind, campaign, deadlines.get(key), build_bar(kind, campaign, counts[key]))
            for key, campaign in campaigns.items()
        ]
