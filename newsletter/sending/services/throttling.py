"""Selection of the deliveries that may be sent now, within the rate limit of each mailbox provider.

The rate limits are database rows, locked while a batch is taken, so they hold across all sender processes and
machines.
"""

from __future__ import annotations

from datetime import timedelta

from django.db import transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Now
from django.utils import timezone

from newsletter.sending.models import Campaign, Delivery, Lane
from newsletter.sending.rules import apply_rate_limit, is_office_time, is_throttling_reply

State = Delivery.State
THROTTLE_PAUSE = timedelta(minutes=15)


def lock_next_deliveries(limit: int) -> list[int]:
    """Lock up to `limit` deliveries that may be sent now, and return their IDs. Requires a transaction."""
    due = Delivery.objects.filter(
        Q(not_before=None) | Q(not_before__lte=Now()), _get_sendable_filter(), state=State.QUEUED
    ).order_by("pk")
    rate_limits = list(Lane.objects.select_for_update().annotate(database_now=Now()).order_by("pk"))
    for rate_limit in rate_limits:
        if not rate_limit.names:
            limit = _get_capacity(rate_limit, limit)
    ids: list[int] = []
    limited_domains = []
    for rate_limit in rate_limits:
        if rate_limit.names:
            limited_domains += rate_limit.names
            waiting = due.filter(domain__in=rate_limit.names)
            ids += _consume_capacity(
                rate_limit, _lock_ids(waiting, _get_capacity(rate_limit, limit - len(ids)))
            )
    ids += _lock_ids(due.exclude(domain__in=limited_domains) if limited_domains else due, limit - len(ids))
    for rate_limit in rate_limits:
        if not rate_limit.names:
            _consume_capacity(rate_limit, ids)
    return ids


def _get_sendable_filter() -> Q:
    """Return a filter for the deliveries of campaigns that may send now, or only their first batch."""
    now = timezone.now()
    in_office_time = is_office_time(timezone.localtime(now))
    open_to_all: list[int] = []
    first_batch_only: list[int] = []
    rows = Campaign.objects.filter(state="sending").values_list("pk", "rest_at", "issue__letter__hours")
    for campaign, rest_at, hours in rows:
        if in_office_time or hours != "office":
            (open_to_all if rest_at and rest_at <= now else first_batch_only).append(campaign)
    return Q(campaign__in=open_to_all) | Q(campaign__in=first_batch_only, first=True)


def _lock_ids(rows: QuerySet[Delivery], limit: int) -> list[int]:
    if limit <= 0:
        return []
    return list(rows.select_for_update(skip_locked=True).values_list("pk", flat=True)[:limit])


def _get_capacity(rate_limit: Lane, requested: int) -> int:
    """Return how many of the requested e-mails a rate limit allows now."""
    if rate_limit.paused_until and rate_limit.paused_until > rate_limit.database_now:
        return 0
    return (
        apply_rate_limit(rate_limit.free_at, rate_limit.database_now, rate_limit.per_minute, requested)[0]
        if rate_limit.per_minute
        else requested
    )


def _consume_capacity(rate_limit: Lane, ids: list[int]) -> list[int]:
    """Count deliveries against a rate limit, and return their IDs unchanged."""
    if rate_limit.per_minute and ids:
        free_at = apply_rate_limit(
            rate_limit.free_at, rate_limit.database_now, rate_limit.per_minute, len(ids)
        )[1]
        Lane.objects.filter(pk=rate_limit.pk).update(free_at=free_at)
    return ids


@transaction.atomic
def slow_down(domain: str, code: int | None, reply: str) -> None:
    """Pause sending to a mailbox provider for a while, if its SMTP reply asks to slow down."""
    if not is_throttling_reply(code, reply) or not domain:
        return
    rate_limit = next(
        (
            rate_limit
            for rate_limit in Lane.objects.select_for_update().order_by("pk")
            if domain in rate_limit.names
        ),
        None,
    )
    rate_limit = (
        rate_limit or Lane.objects.get_or_create(domains=domain)[0]
    )  # Another sender may create it concurrently.
    rate_limit.paused_until, rate_limit.said = timezone.now() + THROTTLE_PAUSE, f"{code} {reply}"[:300]
    rate_limit.save()
