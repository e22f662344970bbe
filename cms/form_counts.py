"""Bounds the forms that one account, or one personal link, sends in a day, whatever they do.

Each may write a row or a message, which pages then read: sent in a loop, they would fill the memory. Each
process counts by itself, so that no form costs a query more; the staff are not counted.
"""

import re
import time

from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.core.cache.backends.locmem import LocMemCache

from cms.pages.rate_limits import DAY, too_many_requests

#: Whoever stole a session must not keep its owner from closing it, or from voting; a visit is only counted.
NEVER_REFUSED = (
    "/compte/sessions/", "/compte/logout/", "/compte/password/change/", "/compte/reauthenticate/",
    "/compte/second-facteur/reauthenticate/", "/espace/instances/voter/", "/mesure/",
)  # fmt: skip


class FormCountMiddleware:
    def __init__(self, get_response):
        self.get_response = get_response
        self.counts = LocMemCache(f"forms {id(self)}", {"TIMEOUT": DAY, "OPTIONS": {"MAX_ENTRIES": 50_000}})

    def __call__(self, request):
        request.senders = ()
        response = self.get_response(request)
        # What is refused is not counted: links made up would push the true ones out of the memory.
        for sender in request.senders if response.status_code < 400 else ():
            self.counts.set(sender, self.counts.get(sender, 0) + 1)
        return response

    def process_view(self, request, view, args, kwargs):
        if request.method in ("GET", "HEAD") or request.path.startswith(NEVER_REFUSED):
            return None
        # The session says whose it is, without a query.
        senders = [request.session.get(SESSION_KEY), _spelt_one_way(kwargs.get("token", ""))]
        request.senders = [f"{time.time() // DAY}:{hash(one)}" for one in senders if one]
        too_many = any(self.counts.get(one, 0) >= settings.FORMS_A_DAY for one in request.senders)
        if too_many and not request.user.has_perm("wagtailadmin.access_admin"):
            return too_many_requests(request)
        return None


def _spelt_one_way(token):
    """Its first letters: base64 is read in spite of spaces, and of what follows its end."""
    return re.sub("[^A-Za-z0-9]", "", token)[:60]
