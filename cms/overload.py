"""When requests queue, those of the address that keeps the site at work are answered at once that it is busy.

nginx bounds the requests that a visitor waits for, not what they cost: some pages take a fifth of a second,
and gunicorn makes them even for a visitor who has hung up.
"""

import time
from collections import deque
from functools import partial

from django.conf import settings
from django.http import HttpResponse

from cms import cookie_names
from cms.thread_shares import ThreadShares
from cms.visitor_networks import WIDEST_PREFIX, network_of

#: Seconds in the queue beyond which the site is busy; and beyond which nobody waits any more.
BUSY_AFTER, GIVEN_UP_AFTER = 2, 70
#: An address keeps a process at work where it took so many seconds of its threads, in the last twenty.
SHARE, LATELY = 5, 20
#: More requests than nginx lets an address send in that time.
REMEMBERED = 5_000
#: A whole assembly votes from one address, by forms of so many bytes at most.
VOTES, LONGEST_VOTE = ("/espace/instances/voter/", "/vote/"), 4_000
#: The cookie of a telephone that was shown the vote of a meeting it sits in, and the seconds it lasts.
VOTER, VOTER_FOR = "voter", 3 * 3600
#: What nginx asks before it takes a form of the back office.
ASKED_BY_NGINX = "/peut-envoyer/"
BUSY = "Le site est très demandé. Rechargez la page dans un instant."


class OverloadMiddleware:
    def __init__(self, get_response):
        self.get_response = get_response
        self.work = deque(maxlen=REMEMBERED)  # (visitor, when it ended, seconds it took)
        self.shares = ThreadShares(settings.WEB_THREADS)

    def __call__(self, request):
        since = request.headers.get("X-Request-Start", "").replace(".", "", 1)  # by nginx, to the millisecond
        if not (since.isascii() and since.isdecimal() and len(since) < 20) or is_asked_by_nginx(request):
            return self.get_response(request)
        # Staff work from one address, at times that of a whole assembly: their forms count apart.
        by_staff = request.method == "POST" and "X-Sent-By-Staff" in request.headers  # nginx has asked
        visitor = f"staff {visitor_of(request)}" if by_staff else voter_of(request) or visitor_of(request)
        waited = 0 if by_staff else time.time() - int(since) / 1000
        if waited > GIVEN_UP_AFTER or (waited > BUSY_AFTER and self.seconds_taken(visitor) > SHARE):
            return busy_response()
        if not (taken := self.shares.take(visitor)):
            return busy_response()
        begun = time.time()
        try:
            response = self.get_response(request)
        finally:
            self.shares.give_back(taken)
        self.count(visitor, begun)
        if response.streaming:  # sending a file takes a thread too
            response._resource_closers.append(partial(self.count, visitor, time.time()))
        return response

    def count(self, visitor, begun):
        self.work.append((visitor, time.time(), time.time() - begun))

    def seconds_taken(self, visitor):
        since = time.time() - LATELY
        return sum(took for who, ended, took in self.work.copy() if who == visitor and ended > since)


def visitor_of(request):
    """The address that nginx gives, or its network of IPv6."""
    return network_of(request.headers.get("X-Forwarded-For", ""), WIDEST_PREFIX)


def busy_response():
    return HttpResponse(BUSY, "text/plain; charset=utf-8", status=503, headers={"Retry-After": "5"})


def is_asked_by_nginx(request):
    return request.method != "POST" and request.path == ASKED_BY_NGINX


def voter_of(request):
    """Who sends this vote, or asks what is being voted, by `let_vote`; None for any other request."""
    is_short = int(request.headers.get("Content-Length") or 0) <= LONGEST_VOTE
    if request.path in VOTES and is_short:
        return request.get_signed_cookie(cookie_names.of_host(VOTER), None, max_age=VOTER_FOR)
    return None


def let_vote(response, number):
    """Count the votes of the telephone that gets this response apart from the work of its address.

    number: the voter's line of the roll. Whoever copies the cookie shares that voter's seconds.
    """
    response.set_signed_cookie(
        cookie_names.of_host(VOTER), str(number), max_age=VOTER_FOR, **cookie_names.safe_options()
    )
