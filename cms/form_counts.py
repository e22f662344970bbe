"""Bounds the forms that one account, or one personal link, sends in a day, whatever they do.

Each may write a row or a message, which pages then read: sent in a loop, they would fill the memory. Each
process counts by itself, and adds to the count that all share by batches, so that few forms cost a query
more. The staff are not counted.
"""

import re
import threading
import time
from uuid import uuid4

from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.core.cache.backends.locmem import LocMemCache
from django.urls import reverse

from cms.heavy_requests import letters_in
from cms.pages.rate_limits import DAY, is_over_limit_for, too_many_requests

#: Whoever stole a session must not keep its owner from closing it, removing a key or a card, or voting;
#: a visit is only counted.
NEVER_REFUSED = (
    "/compte/sessions/", "/compte/logout/", "/compte/password/change/", "/compte/reauthenticate/",
    "/compte/second-facteur/reauthenticate/", "/compte/second-facteur/webauthn/reauthenticate/",
    "/compte/email/", "/compte/second-facteur/totp/activate/", "/compte/second-facteur/webauthn/keys/",
    "/compte/second-facteur/totp/deactivate/", "/compte/password/set/",
    "/compte/tiers/", "/espace/instances/voter/", "/mesure/",
)  # fmt: skip
#: Forms that a process counts by itself; characters for which a form counts once more.
BATCH, LONG_FORM = 25, 2_000


class FormCountMiddleware:
    def __init__(self, get_response):
        self.get_response = get_response
        # Caches of one name share their contents: this name is nobody else's, now or later.
        self.counts = LocMemCache(f"forms {uuid4()}", {"TIMEOUT": DAY, "OPTIONS": {"MAX_ENTRIES": 50_000}})
        self.counting = threading.Lock()

    def __call__(self, request):
        request.senders = ()
        response = self.get_response(request)
        # What is refused is not counted: links made up would push the true ones out of the memory.
        if request.senders and not _is_refusal(response):
            for sender in request.senders:
                self.count(request, sender)
        return response

    def process_view(self, request, view, args, kwargs):
        if request.method in ("GET", "HEAD", "OPTIONS") or request.path.startswith(NEVER_REFUSED):
            return None
        # The session says whose it is, without a query.
        senders = {
            "account": request.session.get(SESSION_KEY),
            "link": _spelt_one_way(kwargs.get("token", "")),
        }
        request.senders = [f"{time.time() // DAY}:{kind}:{one}" for kind, one in senders.items() if one]
        is_over = any(self.counts.get(f"over:{one}") for one in request.senders)
        return too_many_requests(request) if is_over else None

    def count(self, request, sender):
        with self.counting:
            batches, rest = divmod(self.counts.get(sender, 0) + 1 + letters_in(request) // LONG_FORM, BATCH)
            self.counts.set(sender, rest)
        if batches and not request.user.has_perm("wagtailadmin.access_admin"):
            limit = settings.FORMS_A_DAY // BATCH - 1  # the batch that is over it has been taken
            if is_over_limit_for(sender, "forms", limit=limit, seconds=DAY, weight=batches):
                self.counts.set(f"over:{sender}", True)


def _is_refusal(response):
    return response.status_code >= 400 or response.get("Location", "").startswith(reverse("account_login"))


def _spelt_one_way(token):
    """Its first letters: base64 is read in spite of spaces, and of what follows its end."""
    return re.sub("[^A-Za-z0-9]", "", token)[:60]
