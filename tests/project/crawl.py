"""Request every URL as every visitor, and record the outcome, the secrets leaked and the tables written."""

import re
from contextlib import contextmanager, nullcontext
from copy import copy
from dataclasses import dataclass
from functools import cache
from io import BytesIO
from unittest.mock import patch
from zipfile import ZipFile, is_zipfile
from zlib import crc32

from django.db import connection
from django.http import QueryDict
from django.template.response import SimpleTemplateResponse
from django.views.generic.base import ContextMixin
from wagtail.admin.menu import admin_menu

from cms.backoffice.roles import Role
from tests.project.forbidden_data import (
    FORBIDDEN_READERS,
    URLS_ALLOWED_TO_SHOW_SECRETS,
    get_forbidden_secrets,
    get_forbidden_tables,
)
from tests.project.links import extract_admin_links, get_links_denied_by_table, is_link_denied
from tests.project.routes import get_routes, iter_page_routes
from tests.project.sample_urls import build_url, fill_page_subpath
from tests.project.upload_pages import UPLOAD_PAGES, UPLOAD_PAGES_CHECKED_ELSEWHERE
from tests.project.visitors import ALLOWED, DENIED, LOGIN, cache_authentication, classify_response

#: Generic POST data that most forms accept.
FORM = {"action": "x", "on": "2025-01-01", "decision": "x", "reason": "x", "confirm": "1"}
WRITE = re.compile(r'(?:INSERT INTO|UPDATE|DELETE FROM) "(\w+)"')


@dataclass(frozen=True)
class CrawlTarget:
    label: str
    url: str


def iter_crawl_targets():
    """Yield a crawl target for each URL pattern and each page route."""
    for route in get_routes():
        yield CrawlTarget(route.pattern, build_url(route))
    for label, subpath, page in iter_page_routes():
        yield CrawlTarget(label, page.url + fill_page_subpath(subpath, page))


def check_get(visitor, url, secrets, full_export=None):
    """GET a URL and return (outcome, leaked secrets, text of the page and of its exports).

    Args:
        full_export: A function that returns the superuser's export. No other contains more, so the visitor's
            are read only if it has one of the secrets.
    """
    with spy_on_parameters() as parameters, visitor.request("get", url) as response:
        text = get_response_text(response)
    is_exportable = secrets and response.status_code == 200 and "export" in parameters
    if is_exportable and (not full_export or any(secret in full_export() for secret in secrets)):
        text += "".join(get_export_text(visitor, url, kind) for kind in ("csv", "xlsx"))
    leaked = [
        secret for secret in secrets if secret in text and not url.startswith(URLS_ALLOWED_TO_SHOW_SECRETS)
    ]
    return classify_response(response, url), leaked, text


class RecordingQueryDict(QueryDict):
    """A query string that records the names that views look for."""

    names: set[str] = set()

    def __getitem__(self, name: str) -> str:
        self.names.add(name)
        return super().__getitem__(name)

    def __contains__(self, name: str) -> bool:
        self.names.add(name)
        return super().__contains__(name)


@contextmanager
def spy_on_parameters():
    """Collect the names that views look for in the query string, until the next call."""
    RecordingQueryDict.names.clear()
    with patch("django.core.handlers.wsgi.QueryDict", RecordingQueryDict):
        yield RecordingQueryDict.names


def get_export_text(visitor, url, kind):
    """Return the CSV or XLSX export of a URL, or "" if it responds with its page instead."""
    if "?" in url:
        return ""
    with skip_rendering(), visitor.request("get", f"{url}?export={kind}") as response:
        assert response.status_code < 500, f"The {kind} export of {url} fails."
        return get_response_text(response) if "Content-Disposition" in response else ""


def skip_rendering():
    """Run views without rendering their templates, for pages that were already checked."""
    return patch.object(SimpleTemplateResponse, "rendered_content", "")


def get_response_text(response):
    """Return the content and headers of a response as text, unzipping a workbook."""
    content = response.getvalue()
    if is_zipfile(BytesIO(content)):
        archive = ZipFile(BytesIO(content))
        content = b"".join(archive.read(name) for name in archive.namelist())
    return content.decode("utf-8", "replace") + str(response.headers)


def check_post(visitor, url, tables):
    """POST a form and return (outcome, writes to the given tables)."""
    with capture_writes(tables) as written, visitor.request("post", url, FORM) as response:
        response.getvalue()
    return classify_response(response, url), written


@contextmanager
def capture_writes(tables):
    """Collect the beginning of each SQL statement that changes one of these tables."""
    written = []

    def watch(execute, sql, params, many, context):
        result = execute(sql, params, many, context)
        write = WRITE.match(sql)
        # The row count is not yet known for a statement with a RETURNING clause.
        if write and write[1] in tables and (context["cursor"].rowcount or "RETURNING" in sql):
            written.append(write[0])
        return result

    with connection.execute_wrapper(watch):
        yield written


def get_jointly_denied_roles(visitors, url, label, table):
    """Return the roles that the table denies, provided an account holding all of them is denied.

    Permissions only add up, so one request checks all these roles.
    """
    expected = table.get((label, "GET"), {})
    denied = [
        visitor
        for visitor in visitors
        if visitor.name in Role.values and expected.get(visitor.name) == DENIED
    ]
    if len(denied) < 2:
        return []
    outcome, leaked, _ = check_get(
        visitors[-1].with_roles(visitor.name for visitor in denied), url, FORBIDDEN_READERS
    )
    return denied if outcome == DENIED and not leaked else []


class AccessGranted(BaseException):
    """A view has let its visitor in. Django's handler would turn an ordinary exception into a response."""


def is_let_in(visitor, url):
    """GET a URL, but stop when the view starts to gather what the page shows."""
    try:
        with patch.object(ContextMixin, "get_context_data", side_effect=AccessGranted), skip_rendering():
            return check_get(visitor, url, ())[0] == ALLOWED
    except AccessGranted:
        return True


def find_denied_links(visitor, text, url, table):
    """Return a fault for each link of a page that refuses its visitor."""
    links = get_links_denied_by_table(visitor, extract_admin_links(text, url), table)
    return [f"a link to {link}, which refuses them" for link in links if is_link_denied(visitor, link)]


def get_as_each_visitor(visitors, url, label, table):
    """GET a URL as each visitor. The page is rendered for those from whom something must be hidden.

    For the others, the network administrator and the superuser, only the gate is checked once somebody has
    rendered the page. Another test renders all their pages, on PostgreSQL.
    """
    expected = table.get((label, "GET"), {})
    full_export = cache(lambda: get_export_text(visitors[-1], url, "csv"))
    results = dict.fromkeys(get_jointly_denied_roles(visitors, url, label, table), (DENIED, []))
    for visitor in [candidate for candidate in visitors if candidate not in results]:
        secrets = get_forbidden_secrets(visitor.name)
        is_rendered = any(outcome == ALLOWED for outcome, _ in results.values())
        if is_rendered and not secrets and expected.get(visitor.name) == ALLOWED and is_let_in(visitor, url):
            results[visitor] = (ALLOWED, [])
            continue
        outcome, leaked, text = check_get(visitor, url, secrets, full_export)
        results[visitor] = (outcome, leaked + find_denied_links(visitor, text, url, table))
    return results


def post_as_each_visitor(visitors, url, label, table):
    """POST as each visitor. Among those denied the page the same way, only the most privileged one posts."""
    get_outcomes = table.get((label, "GET"), {})
    groups = {}
    for visitor in visitors:
        outcome = get_outcomes.get(visitor.name)
        groups.setdefault(outcome if outcome in (LOGIN, DENIED) else visitor, []).append(visitor)
    results = {}
    for group in groups.values():
        tables = set().union(*(get_forbidden_tables(visitor.name) for visitor in group))
        # The page with the form errors is rendered only once, for the last visitor.
        with nullcontext() if group[-1] is visitors[-1] else skip_rendering():
            results |= dict.fromkeys(group, check_post(group[-1], url, tables))
    return results


CRAWLERS_BY_METHOD = {"GET": get_as_each_visitor, "POST": post_as_each_visitor}


def get_role_independent_results(visitors, method, line, table):
    """Return the results for a public URL where permissions make no difference, or None.

    A role can do more than a plain account and less than a superuser. If those two get the same outcome, and
    the superuser reads no secret and writes nothing private, the same holds for every role. One role is still
    tried, to check its links.
    """
    if line.url.startswith(("/admin/", "/documents/")):
        return None
    anonymous, account, *roles, superuser = visitors
    disguised_superuser = copy(superuser)
    disguised_superuser.name = account.name
    ((outcome, problems),) = CRAWLERS_BY_METHOD[method](
        [disguised_superuser], line.url, line.label, table
    ).values()
    if problems:
        return None
    role = roles[crc32(line.label.encode()) % len(roles)]
    results = CRAWLERS_BY_METHOD[method]([anonymous, role, account], line.url, line.label, table)
    if not results[account][0] == results[role][0] == outcome:
        return None
    return dict.fromkeys(visitors, (outcome, [])) | results


@contextmanager
def render_menu_once():
    """Render the admin menu only once per user, because it is the same on every page."""
    render = admin_menu.render_component
    seen_user_ids = set()

    def once(request):
        if request.user.pk in seen_user_ids:
            return []
        seen_user_ids.add(request.user.pk)
        return render(request)

    with patch.object(admin_menu, "render_component", once):
        yield


@render_menu_once()
@cache_authentication()
def crawl(visitors, method, tried, table):
    """Request each target as each visitor.

    Args:
        table: The content of permissions.tsv, which says who is denied what.

    Returns:
        The outcomes, as {(label, method): {visitor: outcome}}, and the list of faults: forbidden reads,
        forbidden writes, and links to denied pages.
    """
    outcomes = {}
    faults = []
    for target in tried:
        results = get_role_independent_results(visitors, method, target, table) or CRAWLERS_BY_METHOD[method](
            visitors, target.url, target.label, table
        )
        outcomes[target.label, method] = {visitor.name: results[visitor][0] for visitor in visitors}
        faults += [
            f"{user.name} at {target.url}: {problem}"
            for user, (_, problems) in results.items()
            for problem in problems
        ]
    return outcomes, faults


def differences(results, table):
    return [
        f"{method} {label}: {role} meets {mark!r}, "
        f"the table says {table.get((label, method), {}).get(role)!r}"
        for (label, method), marks in results.items()
        for role, mark in marks.items()
        if table.get((label, method), {}).get(role) != mark
    ]


def find_screen_faults(target, visitor, response, table):
    """Return how the answer to a GET differs from the table, and its links that refuse the visitor."""
    text = get_response_text(response)
    outcome = classify_response(response, target.url)
    faults = differences({(target.label, "GET"): {visitor.name: outcome}}, table)
    if 'type="file"' in text and target.label not in UPLOAD_PAGES | UPLOAD_PAGES_CHECKED_ELSEWHERE:
        faults.append(f"{target.label}: add this page to tests/project/upload_pages.py")
    return faults + [
        f"{target.url}: {fault}" for fault in find_denied_links(visitor, text, target.url, table)
    ]
