"""Applies the rate limits of `cms/settings/rate_limits.py`, with allauth's rate limiter."""

from allauth.account.adapter import get_adapter
from allauth.core import ratelimit
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import salted_hmac

from cms.security.ip_networks import IPV6_SITE_PREFIX_LENGTH, get_ip_network


def is_rate_limited(
    request: HttpRequest | None, action: str, *, key: str | None = None, dry_run: bool = False
) -> bool:
    """Count a request, whatever its method, and return whether it exceeds the limit of the action.

    Args:
        request: Only needed for a limit by `user`.
        action: A name in `ACCOUNT_RATE_LIMITS`.
        key: What a limit by `key` counts: a personal link, an account, or `get_ip_key(request)`.
        dry_run: Check the limit without counting this request.
    """
    try:
        ratelimit.consume_or_429(
            request, action=action, key=key, dry_run=dry_run, limit_get=True, raise_exception=True
        )
    except ratelimit.RateLimited:
        return True
    return False


def get_ip_key(request: HttpRequest) -> str:
    """Return a keyed hash of the client's IP address, or IPv6 network, to keep it out of the cache."""
    network = get_ip_network(get_adapter().get_client_ip(request), IPV6_SITE_PREFIX_LENGTH)
    return salted_hmac("cms.security.rate_limits", network, algorithm="sha256").hexdigest()


def too_many_requests(request: HttpRequest) -> HttpResponse:
    """Render `429.html`, as allauth's own views do."""
    return ratelimit.respond_429(request)
