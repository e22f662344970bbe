"""Filters for the visits that are not counted: those of staff, and floods from one IP address."""

import secrets
import time

from allauth.account.adapter import get_adapter
from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest

from cms.security.ip_networks import get_ip_network

#: The limit is per IP address and per process. It is high because a hospital may have hundreds of people
#: behind one address.
MAX_VISITS_PER_MINUTE = 600
#: Addresses are hashed into this many counters. The hash changes every minute, so a collision does not last.
COUNTER_BUCKETS = 65_536


def is_staff(request: HttpRequest) -> bool:
    """Return whether a back-office user is signed in. It runs no query for a visitor without a session."""
    user = request.user
    return user.is_authenticated and user.has_perm("wagtailadmin.access_admin")


def get_visitor_ip(request: HttpRequest) -> str:
    """Return the client's IP address according to the trusted proxies, or "" if it is unknown."""
    try:
        return get_adapter().get_client_ip(request)
    except PermissionDenied, ImproperlyConfigured:
        return ""


class VisitRateLimiter:
    """An in-memory rate limiter that counts the visits of each IP address in the current minute.

    IPv6 visitors are counted by network, because they can change address freely within it.
    """

    def __init__(self, limit: int = MAX_VISITS_PER_MINUTE) -> None:
        self.limit = limit
        self._reset(0)

    def _reset(self, minute: int) -> None:
        self.minute = minute
        self.secret = secrets.randbits(64)
        self.counts = {}

    def is_exceeded_by(self, ip_address: str) -> bool:
        """Count a visit and return whether it exceeds the limit."""
        minute = int(time.monotonic() // 60)
        if minute != self.minute:
            self._reset(minute)
        key = hash((self.secret, get_ip_network(ip_address))) % COUNTER_BUCKETS
        self.counts[key] = self.counts.get(key, 0) + 1
        return self.counts[key] > self.limit
