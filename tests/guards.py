"""Checks on every test request: no write in a GET, no N+1 query, no undefined template variable."""

import re
import sys
from collections import Counter
from contextlib import ExitStack
from copy import copy
from functools import cache
from pathlib import Path
from traceback import walk_stack

from django.conf import settings
from django.contrib.staticfiles import finders
from django.contrib.staticfiles.storage import StaticFilesStorage
from django.db import connections
from django.template.base import Node

WRITE = re.compile(r"\s*(INSERT|UPDATE|DELETE|REPLACE|MERGE|TRUNCATE)\b", re.IGNORECASE)

# Tables a GET may write to: the session, sign-in rate limits, the security log (which records exports), and
# what Wagtail and allauth maintain themselves (editing sessions, e-mail addresses and image renditions).
TABLES_WRITABLE_ON_GET = re.compile(
    r'"(django_session|django_cache|wagtailadmin_editingsession|wagtailusers_userprofile'
    r"|wagtailimages_rendition|wagtailcore_pagesubscription|account_emailaddress|mfa_authenticator"
    r"|wagtailcore_referenceindex|auth_user|security_securityevent|usersessions_usersession)\"",
)

# Wagtail creates the row of a setting when its form first opens.
SETTINGS_PATH = "/admin/settings/"
SETTING_CREATION = re.compile(r'INSERT INTO "\w+settings"')

# The OpenID Connect callback is a GET. Its state and nonce prove that this browser started the sign-in.
PATHS_THAT_WRITE_ON_GET = re.compile(r"/compte/oidc/[^/]+/login/callback/$")

# The same statement six times in one request is treated as an N+1 query.
N_PLUS_ONE_THRESHOLD = 6
# Exempt: rate limits; allauth, which queries each type of second factor on every check; and content types,
# which a process reads only once.
REPEATABLE_QUERIES = re.compile(
    '"django_cache"|^SELECT %s AS "a" FROM "mfa_authenticator"|^SELECT "django_content_type"'
)
# An indicator's detail page runs one query for each of seven years, whatever the number of rows.
QUERY_PER_YEAR_PATH = "/admin/indicator/inspect/"


class QueryGuard:
    """A database execute wrapper that checks the statements of one request."""

    def __init__(self, request):
        self.request = request
        self.seen = Counter()

    def __call__(self, execute, sql, params, many, context):
        if WRITE.match(sql) and not self.may_write(sql):
            raise AssertionError(f"GET {self.request.path} writes: {sql[:200]}")
        if sql.lstrip().upper().startswith("SELECT") and not REPEATABLE_QUERIES.search(sql):
            self.seen[sql] += 1
            if self.seen[sql] == N_PLUS_ONE_THRESHOLD and not (
                is_from_wagtail() or self.request.path.startswith(QUERY_PER_YEAR_PATH)
            ):
                raise AssertionError(f"GET {self.request.path} repeats a query per row: {sql[:300]}")
        return execute(sql, params, many, context)

    def may_write(self, sql):
        if self.request.path.startswith(SETTINGS_PATH) and SETTING_CREATION.match(sql):
            return True
        return TABLES_WRITABLE_ON_GET.search(sql) or is_security_alert_write()


#: Project code that wraps every request or statement but runs no query itself. It includes the back-office
#: base templates, which wrap Wagtail's own listings.
PASSED_THROUGH = (
    "venv/",  # .venv, and the one of `make test-next`
    "/tests/",
    "/middleware",
    "/accounts/adapter",
    "/accounts/provider_sessions",
    "/cms/backoffice/csp",
    "/cms/backoffice/site_history",
    "/cms/core/modules",
    "/cms/forms/renderer",
    "/cms/forms/uploads",
    "/cms/site/page_cache/database_writes",
    "/cms/site/pages/editing/page_chooser",
    "/cms/site/pages/scheduled_publishing",
    "/cms/patches/",
    "/templates/wagtailadmin/",
)


def is_security_alert_write():
    """Return whether the statement comes from a security alert, such as that of an oversized export."""
    return any(frame.f_code.co_name == "send_alert" for frame, _ in walk_stack(None))


def is_from_wagtail():
    """Return whether the statement comes from Wagtail's own templates or views, not the project's."""
    frame = sys._getframe(2)
    while frame:
        if is_ours(frame.f_code.co_filename):
            return False
        node = frame.f_locals.get("self")
        if isinstance(node, Node) and is_our_template(node) and is_ours(node.origin.name):
            return False
        frame = frame.f_back
    return True


def is_ours(path):
    return path.startswith(str(settings.BASE_DIR)) and not any(part in path for part in PASSED_THROUGH)


def is_our_template(node):
    origin = getattr(getattr(node, "origin", None), "name", "") or ""
    # cms/backoffice/templates holds copies of Wagtail's own, with a nonce.
    copied = "site-packages" in origin or "/cms/backoffice/templates/" in origin
    return origin.startswith(str(settings.BASE_DIR)) and not copied


class RequestGuardMiddleware:
    """Middleware that applies QueryGuard to GET and HEAD requests. The test settings list it first."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        if request.method not in ("GET", "HEAD") or PATHS_THAT_WRITE_ON_GET.match(request.path):
            return self.get_response(request)
        with ExitStack() as stack:
            guard = QueryGuard(request)
            # A thread of the live server has no connection yet when its first request arrives.
            for connection in connections.all():
                stack.enter_context(connection.execute_wrapper(guard))
            response = self.get_response(request)
        check_snapshot_is_shown(request, response)
        return response


def check_snapshot_is_shown(request, response):
    """Fail if a page shows a form that has a snapshot without it: that form would undo concurrent edits."""
    context = getattr(response, "context_data", None) or {}
    form = context.get("form")
    if not hasattr(form, "concurrent_edits") or 'name="form_snapshot"' in response.text:
        return
    if any(f'name="{field.html_name}"' in response.text for field in form.visible_fields()):
        raise AssertionError(f"{response.template_name} must include cms/forms/concurrent_edits.html")


class UndefinedVariable(str):
    """A `string_if_invalid` value that fails the test when a project template uses an undefined variable.

    Wagtail's and allauth's own templates rely on undefined variables being empty.
    """

    __slots__ = ()

    def __contains__(self, item):
        return item == "%s"

    def __bool__(self):
        """Be falsy for {% if %}, but truthy for Django's resolve(), so that it reports the variable."""
        return sys._getframe(1).f_code.co_name == "resolve"

    def __mod__(self, variable):
        frame = sys._getframe(1)
        while frame:
            node = frame.f_locals.get("self")
            if isinstance(node, Node) and getattr(node, "origin", None):
                if is_our_template(node):
                    name = Path(node.origin.name).relative_to(settings.BASE_DIR)
                    raise AssertionError(f"Undefined template variable « {variable} » in {name}")
                break
            frame = frame.f_back
        return self.filtered(sys._getframe(1).f_locals)

    @staticmethod
    def filtered(resolving):
        """Apply the filters to an empty string, as Django does by default for {{ missing|default:"x" }}."""
        expression = copy(resolving["self"])
        expression.is_var = False
        expression.var = ""
        return expression.resolve(resolving["context"])


class CheckedStaticFilesStorage(StaticFilesStorage):
    """A storage that raises an error for a missing static file, as the manifest does in production."""

    def url(self, name):
        if not is_static_file(name.partition("?")[0].partition("#")[0]):
            raise ValueError(f"Missing static file: {name}")
        return super().url(name)


@cache
def is_static_file(name):
    return not name or bool(finders.find(name))
