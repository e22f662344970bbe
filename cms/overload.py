"""When requests queue, those of the address that fills the queue are answered at once that the site is busy.

nginx bounds the requests that a visitor waits for, not what they cost: some pages take a fifth of a second,
and gunicorn makes them even for a visitor who has hung up.
"""

import time
from collections import deque

from django.http import HttpResponse

from cms.pages.rate_limits import network_of

#: Seconds in the queue beyond which the site is busy; and beyond which nobody waits any more.
BUSY_AFTER, GIVEN_UP_AFTER = 2, 70
#: An address fills the queue where it sent more than a third of so many requests, the last ones.
REMEMBERED = 60
BUSY = "Le site est très demandé. Rechargez la page dans un instant."


class OverloadMiddleware:
    """Forms are never turned away: a whole assembly may vote from one address."""

    def __init__(self, get_response):
        self.get_response = get_response
        self.visitors = deque(maxlen=REMEMBERED)

    def __call__(self, request):
        since = request.headers.get("X-Request-Start", "").replace(".", "", 1)  # by nginx, to the millisecond
        if not (since.isascii() and since.isdecimal() and len(since) < 20) or request.method == "POST":
            return self.get_response(request)
        visitor = network_of(request.headers.get("X-Forwarded-For", ""))
        waited = time.time() - int(since) / 1000
        self.visitors.append(visitor)
        fills = self.visitors.copy().count(visitor) > REMEMBERED / 3
        if waited > (BUSY_AFTER if fills else GIVEN_UP_AFTER):
            return HttpResponse(BUSY, "text/plain; charset=utf-8", status=503, headers={"Retry-After": "5"})
        return self.get_response(request)
