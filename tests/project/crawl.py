"""Request every URL as every visitor, and record the outcome, the secrets leaked and the tables written."""

import re
from contextlib import contextmanager, nullcontext
from copy import copy
from dataclasses import dataclass
from io import BytesIO
from unittest.mock import patch
from zipfile import ZipFile, is_zipfile
from zlib import crc32

from django.db import connection
from django.template.response import SimpleTemplateResponse
from wagtail.admin.menu import admin_menu

from cms.backoffice.roles import Role
from tests.project.addresses import address, fill_page_subpath
from tests.project.links import extract_admin_links, get_links_denied_by_table, is_link_denied
from tests.project.private import (
    FORBIDDEN_READERS,
    URLS_ALLOWED_TO_SHOW_SECRETS,
    get_forbidden_secrets,
    get_forbidden_tables,
)
from tests.project.routes import page_routes, routes
from tests.project.visitors import DENIED, LOGIN, cache_authentication, classify_response

#: Generic POST data that most forms accept.
FORM = {"action": "x", "on": "2025-01-01", "decision": "x", "reason": "x", "confirm": "1"}
WRITE = re.compile(r'(?:INSERT INTO|UPDATE|DELETE FROM) "(\w+)"')


@dataclass(frozen=True)
class CrawlTarget:
    label: str
    url: str


def iter_crawl_targets():
    """Yield a crawl target for each URL pattern and each page route."""
    for route in routes():
        yield CrawlTarget(route.pattern, address(route))
    for label, subpath, page in page_routes():
        yield CrawlTarget(label, page.url + fill_page_subpath(subpath, page))


def check_get(visitor, url, secrets, kinds=("csv", "xlsx")):
    """GET a URL and return (outcome, leaked secrets, text of the page and of its exports in `kinds`)."""
    with visitor.request("get", url) as response:
        text = body(response)
    if secrets and response.status_code == 200:
        text += "".join(spreadsheet(visitor, url, kind) for kind in kinds)
    leaked = [
        secret for secret in secrets if secret in text and not url.startswith(URLS_ALLOWED_TO_SHOW_SECRETS)
    ]
    return classify_response(response, url), leaked, text


def spreadsheet(visitor, url, kind):
    """Return the CSV or XLSX export of a URL, or "" if it responds with its page instead."""
    if "?" in url:
        return ""
    with skip_rendering(), visitor.request("get", f"{url}?export={kind}") as response:
        return body(response) if "Content-Disposition" in response else ""


def skip_rendering():
    """Run views without rendering their templates, for pages that were already checked."""
    return patch.object(SimpleTemplateResponse, "rendered_content", "")


def body(response):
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
        visitors[-1].with_roles(visitor.name for visitor in denied), url, FORBIDDEN_READERS, kinds=()
    )
    return denied if outcome == DENIED and not leaked else []


def get_as_each_visitor(visitors, url, label, table):
    """GET a URL as each visitor, starting with the superuser, who is last in the list."""
    full_export = spreadsheet(visitors[-1], url, "csv")
    results, all_links = {}, set()
    denied = get_jointly_denied_roles(visitors, url, label, table)
    for visitor in reversed([candidate for candidate in visitors if candidate not in denied]):
        secrets = get_forbidden_secrets(visitor.name)
        # No export contains more than the superuser's.
        kinds = ("csv", "xlsx") if any(secret in full_export for secret in secrets) else ()
        # A visitor allowed to read everything would get the same page, so it is rendered again only if one of
        # its links is denied to them.
        can_skip_rendering = results and not secrets
        can_skip_rendering = can_skip_rendering and not get_links_denied_by_table(visitor, all_links, table)
        with skip_rendering() if can_skip_rendering else nullcontext():
            outcome, leaked, text = check_get(visitor, url, secrets, kinds)
        links = extract_admin_links(text, url)
        all_links = all_links or links
        denied_links = [
            link for link in get_links_denied_by_table(visitor, links, table) if is_link_denied(visitor, link)
        ]
        results[visitor] = (
            outcome,
            leaked + [f"a link to {link}, which refuses them" for link in denied_links],
        )
    return results | {visitor: (DENIED, []) for visitor in denied}


def post_as_each_visitor(visitors, url, label, table):
    """POST as each visitor. Among those denied the page the same way, only the most privileged one posts."""
    get_outcomes, groups = table.get((label, "GET"), {}), {}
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
    render, seen_user_ids = admin_menu.render_component, set()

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
    outcomes, faults = {}, []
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
