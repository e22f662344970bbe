"""E-mail alerts about bursts of failed sign-ins or of exports, sent at most once an hour per cause."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.contrib.auth import get_user_model
from django.core.cache import cache
from django.db.models import Q, QuerySet, Sum

from cms.mail import services as outbox
from cms.security.ip_networks import IPV6_SITE_PREFIX_LENGTH, get_ip_network
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


Kind = SecurityEvent.Kind

ONE_HOUR = timedelta(hours=1)
ONE_DAY = timedelta(days=1)
FAILURE_KINDS = (Kind.ACCESS_REFUSED, Kind.LOCKED_OUT, Kind.FACTOR_REFUSED)
#: The numbers of failures in an hour that can no longer be explained by a forgotten password.
ACCOUNT_FAILURE_THRESHOLD = 10
IP_FAILURE_THRESHOLD = 100
#: This many staff accounts with a failure in an hour suggests password spraying from many IP addresses.
STAFF_ACCOUNT_THRESHOLD = 6
#: How many recent failures are checked for belonging to the same IPv6 network.
MAX_COMPARED_EVENTS = 300
#: An export alert needs this many people in a day, and more than this multiple of the largest volume that was
#: already reported.
EXPORT_THRESHOLD = 200
BASELINE_FACTOR = 2
BASELINE_PERIOD = timedelta(days=90)
#: Exporting this many people in a day always raises an alert.
ALWAYS_ALERT_THRESHOLD = 2000


def alert_if_burst(event: SecurityEvent) -> None:
    """Send an alert if this event, together with recent ones, reaches a threshold."""
    if event.kind in FAILURE_KINDS:
        alert_if_many_failures(event)
    elif event.person_count:
        alert_if_many_exports(event)


def alert_if_many_failures(event: SecurityEvent) -> None:
    recent = SecurityEvent.objects.filter(kind__in=FAILURE_KINDS, created_at__gt=event.created_at - ONE_HOUR)
    # Anybody can sign up with any e-mail address, so an unverified account has nothing to protect.
    if event.user and event.user.emailaddress_set.filter(verified=True).exists():
        account_count = recent.filter(user=event.user).count()
        if account_count >= ACCOUNT_FAILURE_THRESHOLD:
            send_alert("refusals", event, f"account:{event.user_id}", {"number": account_count})
    if event.ip:
        network_count = count_from_network(recent, event.ip)
        if network_count >= IP_FAILURE_THRESHOLD:
            network = get_ip_network(event.ip, IPV6_SITE_PREFIX_LENGTH)
            send_alert("attack", event, f"ip:{network}", {"number": network_count}, notify_user=False)
    if event.user and event.user.was_staff:
        staff_count = recent.filter(user__was_staff=True).order_by().values("user").distinct().count()
        if staff_count >= STAFF_ACCOUNT_THRESHOLD:
            send_alert("staff_refused", event, "staff", {"number": staff_count}, notify_user=False)


def count_from_network(events: QuerySet[SecurityEvent], ip: str) -> int:
    """Count the events from an IPv4 address, or the latest events from the network of an IPv6 address."""
    if ":" not in ip:
        return events.filter(ip=ip).count()
    latest = (
        events.exclude(ip=None).order_by("-created_at").values_list("ip", flat=True)[:MAX_COMPARED_EVENTS]
    )
    networks = [get_ip_network(other_ip or "", IPV6_SITE_PREFIX_LENGTH) for other_ip in latest]
    return networks.count(get_ip_network(ip, IPV6_SITE_PREFIX_LENGTH))


def alert_if_many_exports(event: SecurityEvent) -> None:
    exports = SecurityEvent.objects.filter(kind=Kind.EXPORTED, user=event.user).order_by()
    last_day = exports.filter(created_at__gt=event.created_at - ONE_DAY)
    people = last_day.aggregate(people=Sum("person_count"))["people"]
    if people < EXPORT_THRESHOLD:
        return
    earlier = exports.filter(
        created_at__lte=event.created_at - ONE_DAY, created_at__gt=event.created_at - BASELINE_PERIOD
    )
    # Only reported volumes raise the baseline. Otherwise a user could export slightly more each day
    # unnoticed.
    reported = earlier.filter(details__has_key="told").values_list("details__told", flat=True)
    if people > BASELINE_FACTOR * max(reported, default=0) or people >= ALWAYS_ALERT_THRESHOLD:
        magnitude = (people // EXPORT_THRESHOLD).bit_length()  # Each doubling alerts again within the hour.
        throttle_key = f"exports:{event.user_id}:{magnitude}"
        was_sent = send_alert("exports", event, throttle_key, {"number": people}, notify_user=False)
        if was_sent:
            exports.filter(pk=event.pk).update(details=event.details | {"told": people})


def send_alert(
    template: str, event: SecurityEvent, throttle_key: str, context: dict, *, notify_user: bool = True
) -> bool:
    """E-mail the administrators, at most once an hour per key, and return whether the alert was sent.

    Args:
        notify_user: Also e-mail the owner of the account that the event concerns.
    """
    if not cache.add(f"security-alert:{throttle_key}", True, ONE_HOUR.total_seconds()):
        return False
    emails = set(get_alert_recipients().values_list("email", flat=True))
    if notify_user and event.user:
        emails.add(event.user.email)
    for email in sorted(emails):
        is_own_account = notify_user and event.user is not None and email == event.user.email
        outbox.queue_email(
            kind="backoffice.security_alert",
            to=email,
            template=f"cms/security/emails/{template}.html",
            context={**context, "event": event, "is_own_account": is_own_account},
        )
    return True


def get_alert_recipients() -> QuerySet[AbstractUser]:
    """Return the active users who may read the security log."""
    can_view_log = Q(groups__permissions__codename="view_securityevent") | Q(is_superuser=True)
    return get_user_model().objects.filter(can_view_log, is_active=True).distinct()
