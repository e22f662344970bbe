"""The clients that request the URLs of the sample data, and the responses they get."""

import pickle
from contextlib import contextmanager
from copy import copy, deepcopy
from functools import cache
from http.cookies import SimpleCookie
from unittest.mock import patch

from django.conf import settings
from django.contrib.auth.backends import ModelBackend
from django.contrib.sessions.backends.db import SessionStore
from django.db import transaction
from django.test import Client

from association.people.services import staff
from cms.backoffice.roles import Role
from cms.core import shared_cache
from tests.factories import UserFactory

# The values used in permissions.tsv.
ALLOWED = "+"
LOGIN = "login"
DENIED = "no"
METHOD = "-"
MISSING = "404"
ERROR = "ERROR"


class Visitor:
    """A test client for one role. `name` is its column in permissions.tsv."""

    def __init__(self, name, user=None):
        self.name = name
        self.colleagues = {}
        self.client = Client(raise_request_exception=False)
        if user:
            self.client.force_login(user)
        self.session = self.client.cookies.output(header="", sep=";")

    def with_roles(self, roles):
        """Return a visitor who has all these roles, created on first use."""
        roles = tuple(roles)
        if roles not in self.colleagues:
            user = UserFactory()
            for role in roles:
                staff.grant_role(user=user, role=Role(role), by=None)
            self.colleagues[roles] = Visitor(" + ".join(roles), user)
        return self.colleagues[roles]

    @contextmanager
    def request(self, method, url, data=None):
        """Send a request and yield the response. Its database writes are rolled back when the block exits."""
        self.client.cookies = SimpleCookie(self.session)
        with transaction.atomic():
            yield getattr(self.client, method)(url, data)
            transaction.set_rollback(True)


@contextmanager
def cache_authentication():
    """Load each visitor's session, account and permissions at the first request only, and never save them.

    Each request is rolled back, so they never change. Loading them took half of the crawl time.
    """
    find_user = ModelBackend.get_user
    load = SessionStore.load
    save = SessionStore.save
    sessions = {}

    @cache
    def user_with_rights(pk):
        user = find_user(ModelBackend(), pk)
        user.get_all_permissions()  # The user object caches its permissions.
        return user

    def save_once(store, must_create=False):
        if store.session_key not in sessions:  # This session was created by a sign-in during the crawl.
            save(store, must_create)

    def session(store):
        if store.session_key not in sessions:
            sessions[store.session_key] = load(store)
        return deepcopy(sessions[store.session_key])

    with (
        patch.object(SessionStore, "load", session),
        patch.object(SessionStore, "save", save_once),
        patch.object(ModelBackend, "get_user", lambda backend, pk: copy(user_with_rights(pk))),
        patch.object(staff, "get_expired_role_groups", cache(staff.get_expired_role_groups)),
    ):
        yield


@contextmanager
def share_cached_values():
    """Keep the values of `shared_cache` between GET requests, as a real site does.

    The real cache is off while a test has uncommitted rows. This one never expires: the rows must not change.
    """
    values = {}

    def get_value(key, compute, copy):
        if key not in values:
            values[key] = pickle.dumps(compute()) if copy else compute()
        return pickle.loads(values[key]) if copy else values[key]

    with patch.object(shared_cache, "_backends", [get_value]):
        yield


def classify_response(response, url):
    """Return the permissions.tsv value that describes a response."""
    code = response.status_code
    if code in (301, 302, 303, 307):
        target = response["Location"]
        if target.startswith(settings.LOGIN_URL):
            return LOGIN
        return DENIED if target == "/admin/" and url.startswith("/admin/") else ALLOWED
    if code >= 500 and code != 503:  # The health page returns 503 to report that the services are down.
        return ERROR
    return {403: DENIED, 404: MISSING, 405: METHOD}.get(code, ALLOWED)
