"""Progress of a campaign: counts by state, sending rate and estimated time remaining."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Count, Min
from django.utils import timezone

from newsletter.sending.models import Campaign, Delivery

State = Delivery.State
RATE_WINDOW = timedelta(minutes=2)


@dataclass(frozen=True)
class CampaignProgress:
    """A snapshot of the progress of a campaign.

    Attributes:
        counts: The number of deliveries in each state.
        rate: Deliveries completed per minute.
        time_left: The estimated time remaining, or None if it is unknown.
    """

    counts: dict
    rate: int
    time_left: timedelta | None

    @property
    def total(self) -> int:
        return sum(number for state, number in self.counts.items() if state != State.EXCLUDED)

    @property
    def done(self) -> int:
        return self.total - sum(self.counts.get(state, 0) for state in State.in_progress())

    @property
    def minutes_left(self) -> int | None:
        return max(1, round(self.time_left.total_seconds() / 60)) if self.time_left else None

    @property
    def percent(self) -> int:
        return 100 * self.done // self.total if self.total else 0


def get_campaign_progress(campaign: Campaign, now: datetime | None = None) -> CampaignProgress:
    """Return the progress of a campaign, in two queries.

    The rate covers only the last minutes, so that pauses, nights and the delay after the first batch do not
    distort it.
    """
    now = now or timezone.now()
    rows = campaign.deliveries.order_by().values_list("state").annotate(Count("pk"))
    counts = {State(state): number for state, number in rows}
    recent = campaign.deliveries.filter(settled_at__gt=now - RATE_WINDOW).exclude(state=State.EXCLUDED)
    stats = recent.aggregate(first=Min("settled_at"), number=Count("pk"))
    if stats["number"] < 2 or campaign.state != "sending" or campaign.is_in_first_batch:
        return CampaignProgress(counts, 0, None)
    rate = stats["number"] / max((now - stats["first"]).total_seconds() / 60, 1 / 60)
    waiting = sum(counts.get(state, 0) for state in State.in_progress())
    return CampaignProgress(counts, round(rate), timedelta(minutes=waiting / rate))
