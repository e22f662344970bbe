"""Limits how often one visitor may do something, counted in the cache."""

import time

from allauth.account.adapter import get_adapter
from django.core.cache import cache
from django.shortcuts import render
from django.utils.crypto import salted_hmac

from cms.visitor_networks import WIDEST_PREFIX, network_of

HOUR = 3600
DAY = 24 * HOUR
MINUTE = 60


def is_over_limit(request, what, *, limit, seconds, weight=1):
    """Count this request; whether its visitor is over the limit of the period (seconds).

    weight: how many it counts for, at least one.
    """
    visitor = network_of(get_adapter().get_client_ip(request), WIDEST_PREFIX)
    return is_over_limit_for(visitor, what, limit=limit, seconds=seconds, weight=weight)


def account_is_over_limit(request, what, **limits):
    """The same for the account that is signed in, from whatever address."""
    return is_over_limit_for(str(request.user.pk), what, **limits)


def is_over_limit_for(who, what, *, limit, seconds, weight=1):
    """The same for somebody identified otherwise than by address. who: a text.

    Periods follow one another on the clock, the same for all. Each request allowed takes so many of the
    numbered places of the period: a place is taken once, whoever asks at the same moment (incr() of a cache
    in the database is a read then a write, and forgets when the period ends). The cache never holds the
    address itself.
    """
    print_of = salted_hmac(f"cms.pages.{what}", who).hexdigest()
    period = int(time.time() // seconds)
    # A full cache drops its first keys: these, rather than allauth's counts of wrong passwords.
    places = [f"0:visitor:{print_of}:{period}:{number}" for number in range(limit)]
    taken = cache.get_many(places)
    for place in places:
        if place not in taken and cache.add(place, 1, timeout=seconds):
            weight -= 1
            if not weight:
                return False
    return True


def too_many_requests(request):
    """The response to a visitor over a limit (429)."""
    return render(request, "pages/too_many.html", status=429)
