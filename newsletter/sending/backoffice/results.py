"""Report of campaign results (« Résultats »): deliveries, bounces, opt-outs and clicks."""

from dataclasses import dataclass

from django.http import HttpResponseBadRequest
from django.views.generic import TemplateView

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.query_filters import get_chosen
from cms.documents import exports
from cms.mail.tracking import describe_relay_tracking
from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign
from newsletter.sending.services.results import CampaignResults, get_campaign_results

MAX_LISTED_CAMPAIGNS = 24
COLUMN_HEADINGS = [
    "Newsletter", "Numéro", "Objet", "Date d’envoi", "Délivrés", "Refusés", "Rebonds", "Plaintes",
    "À vérifier", "Désabonnements", "Clics", "Clics automatiques écartés",
]  # fmt: skip


@dataclass(frozen=True)
class ChartPoint:
    """The value of one issue in the chart."""

    label: str
    count: int


class ResultsReport(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """Report view. `?lettre=<pk>` selects a newsletter, and `?export=csv` or `xlsx` downloads the table."""

    model = Campaign
    permission_required = "view"
    page_title = "Résultats des newsletters"
    header_icon = "view"
    url_name = "newsletter_results"
    template_name = "newsletter/sending/backoffice/results.html"

    def setup(self, request, *args, **kwargs):
        super().setup(request, *args, **kwargs)
        self.newsletters = list(
            Newsletter.objects.filter(issues__campaigns__in=Campaign.objects.started()).distinct()
        )
        self.newsletter = get_chosen(
            "Newsletter", request.GET.get("lettre"), self.newsletters, lambda row: str(row.pk)
        )

    def rows(self, limit: int | None = None) -> list[tuple[Campaign, CampaignResults]]:
        """Return the started campaigns with their results, newest first."""
        campaigns = (
            Campaign.objects.started().readable_by(self.request.user).select_related("issue__newsletter")
        )
        if self.newsletter:
            campaigns = campaigns.filter(issue__newsletter=self.newsletter)
        campaigns = list(campaigns.defer("html", "text").order_by("-approved_at", "-pk")[:limit])
        results = get_campaign_results(campaigns)
        return [(campaign, results[campaign.pk]) for campaign in campaigns]

    def get(self, request, *args, **kwargs):
        file_format = request.GET.get("export", "")
        if not file_format:
            return super().get(request, *args, **kwargs)
        if file_format not in ("csv", "xlsx"):
            return HttpResponseBadRequest("Ce format n’existe pas.", content_type="text/plain; charset=utf-8")
        lines = [
            [
                campaign.issue.newsletter.name,
                campaign.issue.number,
                campaign.subject,
                campaign.began_at,
                *_get_export_values(results),
            ]
            for campaign, results in self.rows()
        ]
        return exports.spreadsheet_response(file_format, self.page_title, COLUMN_HEADINGS, lines)

    def get_context_data(self, **kwargs):
        rows = self.rows(MAX_LISTED_CAMPAIGNS)
        points = (
            [
                ChartPoint(_format_chart_label(campaign), results.delivered)
                for campaign, results in reversed(rows)
            ]
            if self.newsletter
            else []
        )
        return super().get_context_data(**kwargs) | {
            "newsletters": self.newsletters,
            "newsletter": self.newsletter,
            "rows": rows,
            "chart_points": points[-12:],
            "relay_tracking": describe_relay_tracking(),
        }


def _get_export_values(results: CampaignResults) -> list[int]:
    return [
        results.delivered, results.refused, results.bounced, results.complaints, results.uncertain,
        results.opt_outs, results.clicks, results.scanner_clicks,
    ]  # fmt: skip


def _format_chart_label(campaign: Campaign) -> str:
    return f"N° {campaign.issue.number}"
