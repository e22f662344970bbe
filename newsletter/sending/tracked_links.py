"""Click counting: the links of an e-mail pass through /lettre/lien/<key>/, which counts and redirects.

A key stands for one destination in one campaign, and is the same for every recipient. Only stored
destinations are served. Clicks go through the buffer of the site's statistics, so the view writes nothing to
the database.
"""

import hashlib
import re
from collections.abc import Iterable
from html import unescape

from django.db.models import OuterRef, QuerySet, Subquery, Sum
from django.db.models.functions import Coalesce
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from cms.core.absolute_urls import absolute_url, update_local_links
from cms.core.rich_text import html_to_text
from cms.site.traffic.downloads import LINK_KIND_CODE, SCANNED_LINK_KIND_CODE
from cms.site.traffic.link_clicks import record_click
from cms.site.traffic.models import Downloads
from newsletter.issues.merge_tags import fill_merge_tags
from newsletter.sending.models import Campaign, TrackedLink

#: The personal links of the footer are still merge tags, and so do not match.
LINK_PATTERN = re.compile(r'(?P<start><a\s[^>]*?href=")(?P<url>https?://[^"]+)(?P<end>"[^>]*>)')


def store_links(campaign: Campaign) -> None:
    """Store each destination of a campaign's e-mail, with the first text that links to it.

    The links of a crisis alert are left alone: they must work even if the site is down.
    """
    if campaign.issue.newsletter.is_for_crises:
        return
    labels: dict[str, str] = {}
    for match in LINK_PATTERN.finditer(campaign.html):
        url = unescape(match["url"])
        content = campaign.html[match.end() :].partition("</a>")[0]
        labels[url] = labels.get(url) or fill_merge_tags(html_to_text(content), {})
    # The key is derived, not random, so that a campaign released again after a restore has the same links.
    TrackedLink.objects.bulk_create(
        TrackedLink(
            campaign=campaign,
            key=hashlib.sha256(f"{campaign.pk} {url}".encode()).hexdigest()[:16],
            url=url,
            label=label[:200],
        )
        for url, label in labels.items()
    )


def rewrite_links(campaign: Campaign) -> str:
    """Return the HTML of a campaign, with its stored links replaced by their counting URLs."""
    keys = dict(campaign.links.values_list("url", "key"))

    def rewrite(match: re.Match[str]) -> str:
        key = keys.get(unescape(match["url"]))
        url = absolute_url(reverse("newsletter_link", args=[key])) if key else match["url"]
        return f"{match['start']}{url}{match['end']}"

    return LINK_PATTERN.sub(rewrite, campaign.html)


def get_links_with_clicks(campaigns: Iterable[Campaign]) -> QuerySet:
    """Return the links of the campaigns, annotated with readers' `clicks` and robots' `scanner_clicks`."""
    return TrackedLink.objects.filter(campaign__in=campaigns).annotate(
        clicks=_sum_clicks(LINK_KIND_CODE), scanner_clicks=_sum_clicks(SCANNED_LINK_KIND_CODE)
    )


def _sum_clicks(kind: str) -> Coalesce:
    months = Downloads.objects.filter(kind=kind, object_id=OuterRef("pk"))
    total = months.values("object_id").annotate(total=Sum("count")).values("total")
    return Coalesce(Subquery(total), 0)


@require_safe
@never_cache
def follow_link(request: HttpRequest, key: str) -> HttpResponse:
    """Note a click, and redirect to the destination of the link."""
    link = get_object_or_404(TrackedLink, key=key)
    record_click(request, campaign_id=link.campaign_id, link_id=link.pk)
    return redirect(update_local_links(link.url))


urlpatterns = [path("<slug:key>/", follow_link, name="newsletter_link")]
