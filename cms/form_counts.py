"""Bounds the forms that one account, or one personal link, sends in a day, whatever they do.

Each may write a row or a message, which pages then read: sent in a loop, they would fill the memory. Each
process counts by itself, and adds to the count that all share by the ten, so that few forms cost a query
more. The staff are not counted.
"""

import re
import time

from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.core.cache.backends.locmem import LocMemCache

from cms.heavy_requests import letters_in
from cms.pages.rate_limits import DAY, is_over_limit_for, too_many_requests

#: Whoever stole a session must not keep its owner from closing it, or from voting; a visit is only counted.
NEVER_REFUSED = (
    "/compte/sessions/", "/compte/logout/", "/compte/password/change/", "/compte/reauthenticate/",
    "/compte/second-facteur/reauthenticate/", "/espace/instances/voter/", "/mesure/",
)  # fmt: skip
#: Forms that a process counts by itself; characters for which a form counts once more.
BATCH, LONG_FORM = 10, 2_000
#: In the place of a count: the sender has reached the limit.
OVER = -1


class FormCountMiddleware:
    def __init__(self, get_response):
        self.get_response = get_response
        self.counts = LocMemCache(f"forms {id(self)}", {"TIMEOUT": DAY, "OPTIONS": {"MAX_ENTRIES": 50_000}})

    def __call__(self, request):
        request.senders = ()
        response = self.get_response(request)
        # What is refused is not counted: links made up would push the true ones out of the memory.
        for sender in request.senders if response.status_code < 400 else ():
            self.count(request, sender)
        return response

    def process_view(self, request, view, args, kwargs):
        if request.method in ("GET", "HEAD") or request.path.startswith(NEVER_REFUSED):
            return None
        # The session says whose it is, without a query.
        senders = [request.session.get(SESSION_KEY), _spelt_one_way(kwargs.get("token", ""))]
        request.senders = [f"{time.time() // DAY}:{one}" for one in senders if one]
        is_over = any(self.counts.get(one) == OVER for one in request.senders)
        return too_many_requests(request) if is_over else None

    def count(self, request, sender):
        batches, rest = divmod(self.counts.get(sender, 0) + 1 + letters_in(request) // LONG_FORM, BATCH)
        if batches and not request.user.has_perm("wagtailadmin.access_admin"):
            limit = settings.FORMS_A_DAY // BATCH - 1  # the batch that is over it has been taken
            if is_over_limit_for(sender, "forms", limit=limit, seconds=DAY, weight=batches):
                rest = OVER
        self.counts.set(sender, rest)


def _spelt_one_way(token):
    """Its first letters: base64 is read in spite of spaces, and of what follows its end."""
    return re.sub("[^A-Za-z0-9]", "", token)[:60]
