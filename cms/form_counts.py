"""Bounds the forms that one account, or one personal link, sends in a day, whatever they do.

Each may write a row or a message, which pages then read: sent in a loop, they would fill the memory. Each
process counts by itself, so that no form costs a query more; the staff are not counted. Accounts and
links are free to get: long forms are counted by IP address too.
"""

import re
import time

from allauth.account.adapter import get_adapter
from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.core.cache.backends.locmem import LocMemCache

from cms.heavy_requests import length_of
from cms.pages.rate_limits import DAY, too_many_requests
from cms.visitor_networks import network_of

#: Whoever stole a session must not keep its owner from closing it, or from voting; a visit is only counted.
NEVER_REFUSED = (
    "/compte/sessions/", "/compte/logout/", "/compte/password/change/", "/compte/reauthenticate/",
    "/compte/second-facteur/reauthenticate/", "/espace/instances/voter/", "/mesure/",
)  # fmt: skip

#: Bytes from which a form is long, and how many short ones it counts for at its address.
LONG_FORM, LONG_COUNTS_FOR = 8_000, 4


class FormCountMiddleware:
    def __init__(self, get_response):
        self.get_response = get_response
        self.counts = LocMemCache(f"forms {id(self)}", {"TIMEOUT": DAY, "OPTIONS": {"MAX_ENTRIES": 50_000}})

    def __call__(self, request):
        request.senders = {}
        response = self.get_response(request)
        # What is refused is not counted: links made up would push the true ones out of the memory.
        for sender, weight in request.senders.items() if response.status_code < 400 else ():
            self.counts.set(sender, self.counts.get(sender, 0) + weight)
        return response

    def process_view(self, request, view, args, kwargs):
        if request.method in ("GET", "HEAD") or request.path.startswith(NEVER_REFUSED):
            return None
        # The session says whose it is, without a query.
        senders = {request.session.get(SESSION_KEY): 1, _spelt_one_way(kwargs.get("token", "")): 1}
        if length_of(request) > LONG_FORM and not request.path.startswith("/admin/"):
            senders[network_of(get_adapter().get_client_ip(request))] = LONG_COUNTS_FOR
        request.senders = {
            f"{time.time() // DAY}:{hash(one)}": weight for one, weight in senders.items() if one
        }
        too_many = any(self.counts.get(one, 0) >= settings.FORMS_A_DAY for one in request.senders)
        if too_many and not request.user.has_perm("wagtailadmin.access_admin"):
            return too_many_requests(request)
        return None


def _spelt_one_way(token):
    """Its first letters: base64 is read in spite of spaces, and of what follows its end."""
    return re.sub("[^A-Za-z0-9]", "", token)[:60]
