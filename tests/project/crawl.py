"""Every address tried by every visitor: what they meet, what it tells them, what it lets them write."""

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
from tests.project.addresses import address, inside_page
from tests.project.links import closed_by_the_table, links_of, refuses
from tests.project.private import MET_ON_PURPOSE, UNREAD, unread_by, unwritten_by
from tests.project.routes import page_routes, routes
from tests.project.visitors import DENIED, LOGIN, mark, recognised_once

#: What most forms would take.
FORM = {"action": "x", "on": "2025-01-01", "decision": "x", "reason": "x", "confirm": "1"}
WRITE = re.compile(r'(?:INSERT INTO|UPDATE|DELETE FROM) "(\w+)"')


@dataclass(frozen=True)
class Line:
    label: str
    url: str


def lines():
    for route in routes():
        yield Line(route.pattern, address(route))
    for label, inside, page in page_routes():
        yield Line(label, page.url + inside_page(inside, page))


def reading(visitor, url, secrets, kinds=("csv", "xlsx")):
    """What the visitor meets, which of the secrets they are told, and the text: the page, then spreadsheets
    of these kinds.
    """
    with visitor.asks("get", url) as response:
        text = body(response)
    if secrets and response.status_code == 200:
        text += "".join(spreadsheet(visitor, url, kind) for kind in kinds)
    told = [secret for secret in secrets if secret in text and not url.startswith(MET_ON_PURPOSE)]
    return mark(response, url), told, text


def spreadsheet(visitor, url, kind):
    """What the address gives as a CSV or as a workbook; nothing where it answers with its page."""
    if "?" in url:
        return ""
    with without_page(), visitor.asks("get", f"{url}?export={kind}") as response:
        return body(response) if "Content-Disposition" in response else ""


def without_page():
    """The view answers, and its page, read already, is not drawn again."""
    return patch.object(SimpleTemplateResponse, "rendered_content", "")


def body(response):
    """Everything the answer carries, an unzipped spreadsheet included."""
    content = response.getvalue()
    if is_zipfile(BytesIO(content)):
        archive = ZipFile(BytesIO(content))
        content = b"".join(archive.read(name) for name in archive.namelist())
    return content.decode("utf-8", "replace") + str(response.headers)


def writing(visitor, url, tables):
    """What the visitor meets as they send a form, and what it writes to these tables."""
    with writes_to(tables) as written, visitor.asks("post", url, FORM) as response:
        response.getvalue()
    return mark(response, url), written


@contextmanager
def writes_to(tables):
    """The beginnings of the statements that change these tables during the block."""
    written = []

    def watch(execute, sql, params, many, context):
        result = execute(sql, params, many, context)
        write = WRITE.match(sql)
        # How many rows it changed is not known yet where it returns some.
        if write and write[1] in tables and (context["cursor"].rowcount or "RETURNING" in sql):
            written.append(write[0])
        return result

    with connection.execute_wrapper(watch):
        yield written


def refused_together(visitors, url, label, table):
    """The roles that the table refuses, if one account that holds them all is refused: rights only add up."""
    expected = table.get((label, "GET"), {})
    refused = [each for each in visitors if each.name in Role.values and expected.get(each.name) == DENIED]
    if len(refused) < 2:
        return []
    met, told, _ = reading(visitors[-1].colleague(each.name for each in refused), url, UNREAD, kinds=())
    return refused if met == DENIED and not told else []


def read_by_each(visitors, url, label, table):
    """The superuser, who is the last of them, reads first."""
    whole_list = spreadsheet(visitors[-1], url, "csv")
    answers, all_links = {}, set()
    refused = refused_together(visitors, url, label, table)
    for visitor in reversed([each for each in visitors if each not in refused]):
        secrets = unread_by(visitor.name)
        # Nobody's spreadsheet has more in it than the superuser's.
        kinds = ("csv", "xlsx") if any(secret in whole_list for secret in secrets) else ()
        # Who may read everything would read the same page again, unless a link of it refuses them.
        reads_again = answers and not secrets
        reads_again = reads_again and not closed_by_the_table(visitor, all_links, table)
        with without_page() if reads_again else nullcontext():
            met, told, text = reading(visitor, url, secrets, kinds)
        links = links_of(text, url)
        all_links = all_links or links
        closed = [link for link in closed_by_the_table(visitor, links, table) if refuses(visitor, link)]
        answers[visitor] = met, told + [f"a link to {link}, which refuses them" for link in closed]
    return answers | {visitor: (DENIED, []) for visitor in refused}


def sent_by_each(visitors, url, label, table):
    """Of those who are refused the page alike, the last, who may do most, sends the form for all."""
    pages, alike = table.get((label, "GET"), {}), {}
    for visitor in visitors:
        met = pages.get(visitor.name)
        alike.setdefault(met if met in (LOGIN, DENIED) else visitor, []).append(visitor)
    answers = {}
    for group in alike.values():
        tables = set().union(*(unwritten_by(visitor.name) for visitor in group))
        # The page that says what is wrong in the form is drawn once, for the last of them.
        with nullcontext() if group[-1] is visitors[-1] else without_page():
            answers |= dict.fromkeys(group, writing(group[-1], url, tables))
    return answers


TRIES = {"GET": read_by_each, "POST": sent_by_each}


def alike_for_all(visitors, method, line, table):
    """The answers at an address of the site where rights change nothing, or None.

    A role may do more than an account, and less than a superuser. Where these two meet the same, and the
    superuser is told no secret and writes nothing private, so it is for every role: one of them tries, for
    its links.
    """
    if line.url.startswith(("/admin/", "/documents/")):
        return None
    anonymous, account, *roles, superuser = visitors
    as_a_stranger = copy(superuser)
    as_a_stranger.name = account.name
    ((met, wrong),) = TRIES[method]([as_a_stranger], line.url, line.label, table).values()
    if wrong:
        return None
    role = roles[crc32(line.label.encode()) % len(roles)]
    answers = TRIES[method]([anonymous, role, account], line.url, line.label, table)
    if not answers[account][0] == answers[role][0] == met:
        return None
    return dict.fromkeys(visitors, (met, [])) | answers


@contextmanager
def menu_made_once():
    """The menu stands on every page of the back office, the same: one page of each reader shows it."""
    make, readers = admin_menu.render_component, set()

    def once(request):
        if request.user.pk in readers:
            return []
        readers.add(request.user.pk)
        return make(request)

    with patch.object(admin_menu, "render_component", once):
        yield


@menu_made_once()
@recognised_once()
def crawl(visitors, method, tried, table):
    """(address, method) → visitor → what they meet; and the faults: what they read or write and must not,
    and the links that lead them to a refusal.

    table: permissions.tsv, which tells who is refused what.
    """
    marks, faults = {}, []
    for line in tried:
        answers = alike_for_all(visitors, method, line, table) or TRIES[method](
            visitors, line.url, line.label, table
        )
        marks[line.label, method] = {visitor.name: answers[visitor][0] for visitor in visitors}
        faults += [
            f"{who.name} at {line.url}: {what}" for who, (_, wrong) in answers.items() for what in wrong
        ]
    return marks, faults
