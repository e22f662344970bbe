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

from newsletter.issues.models import Newsletter
from newsletter.sending.models import Campaign, Delivery, RateLimit
from newsletter.sending.rules import apply_rate_limit, is_office_time, is_throttling_reply

State = Delivery.State
THROTTLE_PAUSE = timedelta(minutes=15)


def lock_next_deliveries(limit: int) -> list[int]:
    """Lock up to `limit` deliveries that may be sent now, and return their IDs. Requires a transaction."""
    due = Delivery.objects.filter(
        Q(not_before=None) | Q(not_before__lte=Now()), _get_sendable_filter(), state=State.QUEUED
    ).order_by("pk")
    with_time = RateLimit.objects.annotate(database_now=Now())  # type: ignore[no-redef]
    rate_limits = list(with_time.select_for_update().order_by("pk"))
    for rate_limit in rate_limits:
        if not rate_limit.domain_list:
            limit = _get_capacity(rate_limit, limit)
    ids: list[int] = []
    limited_domains = []
    for rate_limit in rate_limits:
        if rate_limit.domain_list:
            limited_domains += rate_limit.domain_list
            waiting = due.filter(domain__in=rate_limit.domain_list)
            ids += _consume_capacity(
                rate_limit, _lock_ids(waiting, _get_capacity(rate_limit, limit - len(ids)))
            )
    ids += _lock_ids(due.exclude(domain__in=limited_domains) if limited_domains else due, limit - len(ids))
    for rate_limit in rate_limits:
        if not rate_limit.domain_list:
            _consume_capacity(rate_limit, ids)
    return ids


def _get_sendable_filter() -> Q:
    """Return a filter for the deliveries of campaigns that may send now, or only their first batch."""
    now = timezone.now()
    in_office_time = is_office_time(timezone.localtime(now))
    open_to_all: list[int] = []
    first_batch_only: list[int] = []
    rows = Campaign.objects.filter(state="sending").values_list(
        "pk", "remaining_start_at", "issue__newsletter__sending_hours"
    )
    for campaign, remaining_start_at, hours in rows:
        if in_office_time or hours != Newsletter.SendingHours.OFFICE:
            is_open_to_all = remaining_start_at is not None and remaining_start_at <= now
            if is_open_to_all:
                open_to_all.append(campaign)
            else:
                first_batch_only.append(campaign)
    return Q(campaign__in=open_to_all) | Q(campaign__in=first_batch_only, is_in_first_batch=True)


def _lock_ids(rows: QuerySet[Delivery], limit: int) -> list[int]:
    if limit <= 0:
        return []
    return list(rows.select_for_update(skip_locked=True).values_list("pk", flat=True)[:limit])


def _get_capacity(rate_limit: RateLimit, requested: int) -> int:
    """Return how many of the requested e-mails a rate limit allows now."""
    if rate_limit.is_paused_at(rate_limit.database_now):
        return 0
    if not rate_limit.per_minute:
        return requested
    now = rate_limit.database_now
    return apply_rate_limit(rate_limit.next_send_at, now, rate_limit.per_minute, requested).count


def _consume_capacity(rate_limit: RateLimit, ids: list[int]) -> list[int]:
    """Count deliveries against a rate limit, and return their IDs unchanged."""
    if rate_limit.per_minute and ids:
        allowance = apply_rate_limit(
            rate_limit.next_send_at, rate_limit.database_now, rate_limit.per_minute, len(ids)
        )
        RateLimit.objects.filter(pk=rate_limit.pk).update(next_send_at=allowance.next_send_at)
    return ids


@transaction.atomic
def slow_down(domain: str, code: int | None, reply: str) -> None:
    """Pause sending to a mailbox provider for a while, if its SMTP reply asks to slow down."""
    if not is_throttling_reply(code, reply) or not domain:
        return
    rate_limit = next(
        (
            rate_limit
            for rate_limit in RateLimit.objects.select_for_update().order_by("pk")
            if domain in rate_limit.domain_list
        ),
        None,
    )
    rate_limit = (
        rate_limit or RateLimit.objects.get_or_create(domains=domain)[0]
    )  # Another sender may create it concurrently.
    rate_limit.paused_until = timezone.now() + THROTTLE_PAUSE
    rate_limit.last_reply = f"{code} {reply}"[:300]
    rate_limit.save()
