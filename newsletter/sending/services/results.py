"""Campaign results: deliveries, bounces, opt-outs and views on the site.

The e-mails have no open tracking. Views come from the site's ordinary traffic statistics.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from django.db.models import Count, Q, Sum
from django.utils import timezone

from cms.mail.bounce_reports import BounceKind
from cms.site.traffic.downloads import DOCUMENT_KIND_CODE
from cms.site.traffic.models import Downloads, PageVisits
from newsletter.audiences.models import SubscriptionPreference
from newsletter.sending.models import Bounce, Campaign, Delivery

if TYPE_CHECKING:
    from newsletter.issues.models import IssuePage


State = Delivery.State


@dataclass(frozen=True)
class CampaignResults:
    """The totals of one campaign.

    Attributes:
        bounced: Bounces, not counting complaints.
        opt_outs: Opt-outs from the newsletter, or from all of them, between this campaign and the next.
        page_views: Views of the issue's page on the site.
        downloads: Downloads of the issue's documents, from the month of sending onwards.
    """

    sent: int = 0
    refused: int = 0
    uncertain: int = 0
    bounced: int = 0
    complaints: int = 0
    opt_outs: int = 0
    page_views: int = 0
    downloads: int = 0

    @property
    def delivered(self) -> int:
        return self.sent - self.bounced


def get_campaign_results(campaigns: Iterable[Campaign]) -> dict[int, CampaignResults]:
    """Return the results by campaign ID, in a number of queries that does not depend on their number."""
    campaigns = list(campaigns)
    states: dict[int, Counter[str]] = defaultdict(Counter)
    rows = Delivery.objects.filter(campaign__in=campaigns).order_by()
    for campaign_id, state, number in rows.values_list("campaign", "state").annotate(Count("pk")):
        states[campaign_id][state] = number
    bounces: dict[int, Counter[str]] = defaultdict(Counter)
    bounce_rows = Bounce.objects.filter(delivery__campaign__in=campaigns).order_by()
    for campaign_id, kind, number in bounce_rows.values_list("delivery__campaign", "kind").annotate(
        Count("delivery", distinct=True)
    ):
        bounces[campaign_id][kind] = number
    opt_outs, reads, downloads = (
        _count_opt_outs(campaigns),
        _count_page_views(campaigns),
        _count_downloads(campaigns),
    )
    return {
        item.pk: CampaignResults(
            sent=states[item.pk][State.ACCEPTED],
            refused=states[item.pk][State.REJECTED],
            uncertain=states[item.pk][State.UNCERTAIN],
            bounced=sum(number for kind, number in bounces[item.pk].items() if kind != BounceKind.COMPLAINT),
            complaints=bounces[item.pk][BounceKind.COMPLAINT],
            opt_outs=opt_outs[item.pk],
            page_views=reads.get(item.issue_id, 0),
            downloads=downloads[item.pk],
        )
        for item in campaigns
    }


def _count_opt_outs(campaigns: list[Campaign]) -> Counter[int | None]:
    """Count the opt-outs by campaign ID.

    An opt-out from one newsletter counts for its latest campaign at that time. An opt-out from all of them
    counts for the last campaign that the person received.
    """
    newsletters = {item.issue.newsletter_id for item in campaigns}
    start_times = defaultdict(list)
    rows = Campaign.objects.started().filter(issue__newsletter__in=newsletters)
    for newsletter, scheduled_at, approved_at, campaign_id in rows.values_list(
        "issue__newsletter", "scheduled_at", "approved_at", "pk"
    ):
        start_times[newsletter].append((scheduled_at or approved_at, campaign_id))
    columns = ("person", "contact", "at")
    opt_outs = {
        (_get_last_campaign_before(at, start_times[newsletter]), person, contact)
        for newsletter, person, contact, at in SubscriptionPreference.objects.filter(
            newsletter__in=start_times, is_subscribed=False
        ).values_list("newsletter", *columns)
    }
    # The subscription form also records a general opt-out, for a suppressed address that subscribes again.
    general_opt_outs = SubscriptionPreference.objects.filter(newsletter=None, is_subscribed=False).exclude(
        source=SubscriptionPreference.Source.FORM
    )
    opted_out = Q(person__in=general_opt_outs.values("person")) | Q(
        contact__in=general_opt_outs.values("contact")
    )
    received = defaultdict(list)
    for person, contact, at, campaign in Delivery.objects.filter(opted_out, state=State.ACCEPTED).values_list(
        "person", "contact", "settled_at", "campaign"
    ):
        received[person, contact].append((at, campaign))
    opt_outs |= {
        (_get_last_campaign_before(at, received[person, contact]), person, contact)
        for person, contact, at in general_opt_outs.values_list(*columns)
    }
    return Counter(campaign for campaign, _, _ in opt_outs)


def _get_last_campaign_before(
    moment: datetime, campaigns: Iterable[tuple[datetime | None, int]]
) -> int | None:
    """Return the ID from the last (time, campaign ID) pair at or before a moment, or None."""
    return max(
        ((at, campaign_id) for at, campaign_id in campaigns if at and at <= moment), default=(None, None)
    )[1]


def _count_page_views(campaigns: list[Campaign]) -> dict[int, int]:
    rows = PageVisits.objects.filter(page__in=[campaign.issue_id for campaign in campaigns]).order_by()
    return dict(rows.values_list("page").annotate(Sum("count")))


def _get_document_ids(issue: IssuePage) -> set[int]:
    """Return the IDs of an issue's documents from the raw body, to avoid the queries that load its blocks."""
    blocks = [block["value"] for block in issue.body.raw_data if block["type"] == "documents"]
    items = [item for block in blocks for item in block["documents"]]
    return {item["value"] if isinstance(item, dict) else item for item in items} - {None}


def _count_downloads(campaigns: list[Campaign]) -> Counter[int]:
    """Count, by campaign ID, the downloads of its documents from the month of sending onwards."""
    documents = {
        campaign.pk: _get_document_ids(campaign.issue) for campaign in campaigns if campaign.began_at
    }
    totals: Counter[int] = Counter()
    all_ids = set().union(*documents.values())
    if not all_ids:
        return totals
    rows = Downloads.objects.filter(kind=DOCUMENT_KIND_CODE, object_id__in=all_ids)
    monthly_counts = list(rows.values_list("object_id", "month", "count"))
    for campaign in campaigns:
        if document_ids := documents.get(campaign.pk):
            since = timezone.localdate(campaign.began_at).replace(day=1)
            totals[campaign.pk] = sum(
                number
                for document_id, month, number in monthly_counts
                if document_id in document_ids and month >= since
            )
    return totals
