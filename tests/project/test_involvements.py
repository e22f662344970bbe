"""Tests that a record shows a role nothing that the role's own screens refuse, for every declared kind."""

import re
from collections import defaultdict
from contextlib import contextmanager
from functools import cache
from html import unescape
from operator import attrgetter
from urllib.parse import urlsplit

import pytest
from django.db import connection
from django.template.response import SimpleTemplateResponse
from django.test.utils import CaptureQueriesContext

from association.involvements.registry import Reading, Topic, get_all_involvements
from association.involvements.story import Story
from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail
from association.people.services.staff import grant_role
from cms.backoffice.csp import current_request
from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.project.forbidden_data import get_forbidden_secrets
from tests.project.routes import get_route_pattern, get_routes
from tests.project.sample_data import involvements as involvement_data
from tests.project.test_permissions import read_table
from tests.project.visitors import (
    ALLOWED,
    DENIED,
    Visitor,
    cache_authentication,
    classify_response,
    share_cached_values,
)
from tests.shared_fixtures import shared_fixture

PERSON = "/admin/person/inspect/<int:pk>/"
ORGANISATION = "/admin/organisation/inspect/<int:pk>/"
RECORD_SCREENS = {Person: PERSON, Organisation: ORGANISATION}


def detail(name, key):
    """Return a detail page, with the attribute of a row that gives the key in its address."""
    return {f"/admin/{name}/inspect/<int:pk>/": key}


def pages(*patterns):
    """Return screens that are the same for every row, so that permissions.tsv says who opens them."""
    return dict.fromkeys(patterns)


#: The screens that show the facts of a kind. By default, it is the detail page of its model.
SCREENS = {
    "acknowledgement": detail("acknowledgementround", "round_id"),
    "approval": detail("meeting", "meeting_id"),
    "board_activity": detail("extract", "extract_id"),
    "candidacy": detail("resolution", "resolution_id"),
    "closed_entry": pages("/admin/tumorboard/", "/admin/careservice/", "/admin/associatedsite/"),
    "college": detail("membership", "membership_id"),
    "consent": pages(PERSON),
    "consultation": detail("meeting", "meeting_id"),
    "contact": pages(ORGANISATION),
    "contact_address": pages(ORGANISATION),
    "contact_details": pages(PERSON),
    "convocation": detail("meeting", "meeting_id"),
    "date_poll": {"/admin/body/sondage/<int:pk>/": "body_id"},
    "edition_delivery": pages("/admin/report/"),
    "group_action": detail("group", "group_id"),
    "group_invitation": detail("groupmeeting", "meeting_id"),
    "group_meeting": detail("groupmeeting", "meeting_id"),
    "guideline_author": detail("referentiels", "page.lifecycle.pk"),
    "guideline_review": detail("referentiels", "page.lifecycle.pk"),
    "indicator_value": detail("indicator", "indicator_id"),
    "interest_declaration": pages("/admin/declarations/"),
    "licence": pages(ORGANISATION),
    "membership_event": detail("membership", "membership_id"),
    "newsletter": detail("campaign", "campaign_id"),
    "organisation_change": pages("/admin/organisation/edit/<int:pk>/", "/admin/organisation/new/"),
    "paid_seat": detail("invoice", "line.invoice_id"),
    "partner_opinion": pages("/admin/reports/avis-partenaires/"),
    "partnership": pages(ORGANISATION),
    "person_change": pages("/admin/person/edit/<int:pk>/"),
    "post": pages(PERSON),
    "programme_interest": detail("fundingcharter", "charter_id"),
    "project_partner": detail("project", "project_id"),
    "project_step": detail("project", "project_id"),
    "proxy": detail("meeting", "giver.meeting_id"),
    "public_profile": pages(PERSON),
    "representative": pages("/admin/membership/"),
    "sent_convocation": detail("meeting", "meeting_id"),
    "sent_group_invitation": detail("groupmeeting", "meeting_id"),
    "sentinel_answer": detail("cycle", "cycle_id"),
    "signature": detail("membership", "membership_id"),
    "signing_link": pages("/admin/membership/signing-link/"),
    "site": pages(ORGANISATION),
    "submission": detail("collection", "collection_id"),
    "switchboard": pages(ORGANISATION),
    "trial": detail("trial", "trial_id"),
    "year_statement": pages("/admin/reports/annee-des-adherents/"),
    # The list of members gives the dates of these two, without any name.
    "meeting": pages("/admin/membership/") | detail("meeting", "meeting_id"),
    "training": pages("/admin/membership/") | detail("registration", "registration_id"),
    # Each row of these four has its own readers, which the tests of their apps check.
    "email": pages(PERSON, ORGANISATION),
    "life_event": pages(PERSON, ORGANISATION),
    "message": pages(PERSON, ORGANISATION),
    "note": pages(PERSON, ORGANISATION),
}
ROLES = [role.value for role in Role]
#: The roles of each colleague. Whoever manages events needs another role to open a record.
COLLEAGUES = [*([role] for role in ROLES), [Role.COMMUNICATION_OFFICER.value, Role.DIRECTORY_MANAGER.value]]


@pytest.fixture(scope="module")
def table():
    return read_table()


def can_open(table, role, screen):
    return table[screen, "GET"][role] == ALLOWED


@cache
def get_detail_screens():
    return {route.model: {route.pattern: "pk"} for route in get_routes() if route.name.endswith(":inspect")}


def get_screens(kind):
    return SCREENS.get(kind.code) or get_detail_screens()[kind.model]


@pytest.mark.parametrize("role", ROLES)
def test_role_reads_no_kind_whose_screens_it_cannot_open(role, table, create_staff_user):
    user = create_staff_user(Role(role))
    readings = [
        Reading(model(pk=1), user) for model, url in RECORD_SCREENS.items() if can_open(table, role, url)
    ]
    leaks = set()
    for kind in get_all_involvements():
        is_read = any(kind.get_paths(reading) and kind.is_readable(reading) for reading in readings)
        if is_read and not any(can_open(table, role, screen) for screen in get_screens(kind)):
            leaks.add(kind.code)
    assert leaks == set()


@shared_fixture
def kinds_by_record(sample_data):
    """Return {record: the codes of its kinds}. Reading every kind on every record takes a minute."""
    involvement_data.populate()
    codes = defaultdict(set)
    owners = dict(PersonEmail.objects.trusted().values_list("address", "person"))
    for model, side in ((Person, "person"), (Organisation, "organisation")):
        records = model.objects.in_bulk()
        for kind in get_all_involvements():
            keys = {min(records)}  # Without a row, a kind may still have a line or an action.
            for path in getattr(kind, side):
                # A path leads to the key of a record, or to an address of a person.
                keys |= {owners.get(value, value) for value in kind.get_rows().values_list(path, flat=True)}
            for key in records.keys() & {int(key) for key in keys if str(key).isdigit()}:
                codes[records[key]].add(kind.code)
    return dict(codes)


class Colleague:
    """A member of staff who reads records, and tries the screens behind them."""

    def __init__(self, roles, table):
        self.roles = roles
        self.table = table
        self.user = UserFactory()
        for role in roles:
            grant_role(user=self.user, role=Role(role), by=None)
        self.visitor = Visitor(" + ".join(roles), self.user)
        self.secrets = set.intersection(*(set(get_forbidden_secrets(role)) for role in roles))
        self.can_open_url = cache(self._can_open_url)

    def can_open(self, screen):
        return any(can_open(self.table, role, screen) for role in self.roles)

    def is_denied(self, screen):
        """Return whether a screen is refused whatever its row. A 404 in the table speaks of one row only."""
        return all(self.table[screen, "GET"][role] == DENIED for role in self.roles)

    def can_follow(self, url):
        screen = get_route_pattern(urlsplit(url).path)
        if "/inspect/" in screen and screen not in RECORD_SCREENS.values():
            return self.can_open_url(url)
        return not self.is_denied(screen)

    def can_open_row(self, kind, row):
        return any(
            self.can_open_url(re.sub("<.*>", str(attrgetter(key)(row)), screen))
            if key
            else self.can_open(screen)
            for screen, key in get_screens(kind).items()
        )

    def _can_open_url(self, url):
        if self.is_denied(get_route_pattern(urlsplit(url).path)):
            return False
        if Role.NETWORK_ADMINISTRATOR in self.roles:  # No row is refused to it, and it reads the most.
            return True
        with self.visitor.request("get", url) as response:
            return classify_response(response, url) == ALLOWED

    @contextmanager
    def browsing(self, rf):
        """Give the sentences a request, from which they decide on their links."""
        request = rf.get("/admin/")
        request.user = self.user
        with current_request.set(request):
            yield


def read_rows(story):
    """Return {kind: {key: row}} for the thread and « En cours », and for the kinds of a line or an event."""
    rows = defaultdict(dict)
    for topic in Topic:
        for entry in story.get_entries(story.get_events(topic)):
            rows[entry.involvement][entry.row.pk] = entry.row
    for kind in story.involvements.values():
        if kind.start or kind.get_current_filter() is not None:
            rows[kind] |= {row.pk: row for row in story.get_current_rows(kind)}
        else:
            own = kind.filter_by_record(kind.get_rows(), story.reading)
            if not kind.get_line(story.reading):  # The screens of an event list it, through this filter.
                own = kind.filter_readable(own, story.reading.user)
            rows[kind] |= {row.pk: row for row in kind.prepare(own, story.reading)}
    return {kind: found for kind, found in rows.items() if found}


def read_text(story):
    """Return all the text of the five lines, the thread and « En cours », and the URLs that they lead to."""
    sentences = [entry.sentence for topic in Topic for entry in story.get_entries(story.get_events(topic))]
    holdings = story.get_holdings()
    sentences += [sentence for holding in holdings for sentence in holding.sentences]
    texts = [str(item) for items in story.get_lines().values() for item in items]
    texts += [str(text) for row in sentences for text in (row.text, row.status, *row.details)]
    actions = [action for owner in [*sentences, *holdings] for action in owner.actions]
    text = " ".join([*texts, *(action.label for action in actions)])
    return text, {*map(unescape, re.findall(r'href="(/admin/[^"]*)"', text)), *(row.url for row in actions)}


def count_sentence_queries(kind, keys, reading):
    """Load rows anew, and count the queries that their sentences make beyond those of `prepare()`."""
    rows = list(kind.prepare(kind.get_rows().filter(pk__in=keys), reading))
    connection.queries_log.clear()  # Once it is full, it no longer counts.
    with CaptureQueriesContext(connection) as queries:
        for row in rows:
            kind.describe(row, reading)
    return len(queries)


@pytest.mark.slow
@pytest.mark.both_databases
def test_every_kind_shows_a_role_only_rows_and_links_that_it_opens_and_no_secret(
    kinds_by_record, table, rf, monkeypatch
):
    monkeypatch.setattr(SimpleTemplateResponse, "rendered_content", "")  # The crawl renders the screens.
    colleagues = [Colleague(roles, table) for roles in COLLEAGUES]
    faults = set()
    counted = set()
    with cache_authentication(), share_cached_values():
        for colleague in colleagues:
            name = colleague.visitor.name
            for record, codes in kinds_by_record.items():
                if not colleague.can_open(RECORD_SCREENS[type(record)]):
                    continue
                with colleague.browsing(rf):
                    story = Story(record, colleague.user)
                    story.involvements = {
                        code: kind for code, kind in story.involvements.items() if code in codes
                    }
                    text, urls = read_text(story)
                    rows_by_kind = read_rows(story)
                    for kind, rows in rows_by_kind.items():
                        if (kind, type(record)) not in counted:
                            counted.add((kind, type(record)))
                            if count_sentence_queries(kind, rows, story.reading):
                                faults.add((name, "a query for each row", kind.code))
                faults |= {(name, "secret", secret) for secret in colleague.secrets if secret in text}
                faults |= {(name, "refused link", url) for url in urls if not colleague.can_follow(url)}
                for kind, rows in rows_by_kind.items():
                    if not all(colleague.can_open_row(kind, row) for row in rows.values()):
                        faults.add((name, "refused row", kind.code))
    unread = set(get_all_involvements()) - {kind for kind, _ in counted}
    faults |= {("nobody", "no row in sample_data/involvements.py", kind.code) for kind in unread}
    assert not faults, "\n".join(map(str, sorted(faults)))
