"""Tests that neither a record nor a condition tells a role what its own screens refuse, for every kind."""

import re
from collections import Counter, defaultdict
from contextlib import contextmanager
from datetime import date
from functools import cache
from html import unescape
from operator import attrgetter
from urllib.parse import urlsplit

import pytest
from django.db import connection
from django.db.models import Q
from django.template.response import SimpleTemplateResponse
from django.test.utils import CaptureQueriesContext

from association.involvements.asking import EVER, NOW, Asking, Period
from association.involvements.qualifiers import DateRange, NumberRange, Selection
from association.involvements.registry import Reading, Topic, get_all_involvements
from association.involvements.story import Story
from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail
from association.people.services.staff import grant_role
from association.questions.answers import Answerer
from association.questions.question import Condition, Group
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
#: Each kind of request has its own permission, and permissions.tsv tries one kind.
REQUEST_SCREENS = "/admin/demandes/<slug:kind>/"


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
    "date_poll": {
        "/admin/body/sondage/<int:pk>/": "poll.owner.pk",
        "/admin/group/sondage/<int:pk>/": "poll.owner.pk",
    },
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
    "questionnaire": detail("questionnaire", "questionnaire_id"),
    "representative": pages("/admin/membership/inspect/<int:pk>/"),
    "sent_convocation": detail("meeting", "meeting_id"),
    "sent_group_invitation": detail("groupmeeting", "meeting_id"),
    "sentinel_answer": detail("cycle", "cycle_id"),
    "sentinel_request": detail("cycle", "cycle_id"),
    "signature": detail("membership", "membership_id"),
    "signing_link": pages("/admin/organisation/lien-de-signature/"),
    "site": pages(ORGANISATION),
    "submission": detail("collection", "collection_id"),
    "switchboard": pages(ORGANISATION),
    "trial": detail("trial", "trial_id"),
    "year_statement": pages("/admin/reports/annee-des-adherents/"),
    # The list of members gives the dates of these two, without any name.
    "meeting": pages("/admin/membership/inspect/<int:pk>/") | detail("meeting", "meeting_id"),
    "training": pages("/admin/membership/inspect/<int:pk>/") | detail("registration", "registration_id"),
    # Each row of these four has its own readers, which the tests of their apps check.
    "email": pages(PERSON, ORGANISATION),
    "life_event": pages(PERSON, ORGANISATION),
    "message": pages(PERSON, ORGANISATION),
    "note": pages(PERSON, ORGANISATION),
}
ROLES = [role.value for role in Role]
#: Each role reads only its own rows, so the one row of permissions.tsv says nothing of the others.
LISTS_OF_OWN_ROWS = {"questionnaire": pages("/admin/questionnaire/")}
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
        screens = LISTS_OF_OWN_ROWS.get(kind.code) or get_screens(kind)
        if is_read and not any(can_open(table, role, screen) for screen in screens):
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
        if screen.startswith(REQUEST_SCREENS):
            return False
        return all(self.table[screen, "GET"][role] == DENIED for role in self.roles)

    def can_follow(self, url):
        screen = get_route_pattern(urlsplit(url).path)
        is_of_a_row = "/inspect/" in screen or screen.startswith(REQUEST_SCREENS)
        if is_of_a_row and screen not in RECORD_SCREENS.values():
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


UNTIL_THE_END = Period(last_day=date(2099, 12, 31))
#: The roles to which a condition tells more than the rows of its kind on a record.
WIDER_CONDITIONS = {
    # Whoever sends newsletters may address the holders of a seat, and those who attended a course.
    ("seat", Person): {Role.NEWSLETTER_MANAGER},
    ("training", Person): {Role.NEWSLETTER_MANAGER},
    # The heading of an organisation's record tells its membership to all its readers.
    ("membership", Organisation): {Role.DIRECTORY_MANAGER, Role.OBSERVATORY_MANAGER},
}
#: The kind that tells the rows of a condition on a record, where the condition's own kind does not.
TOLD_BY = {("training", Person): "registration"}
#: The kinds whose row is the record itself or its membership, even when it has nothing to tell.
STAND_INS = {"switchboard", "unasked_due"}


class Questioner:
    """A member of staff who asks one list about each kind, and compares with what its records show."""

    def __init__(self, model, role, user, kinds_by_record):
        self.model = model
        self.role = role
        self.user = user
        self.answerer = Answerer(Asking(model, user))
        self.records = model.objects.in_bulk()
        self.kinds_by_record = kinds_by_record
        self.reading = Reading(self.records[min(self.records)], user)
        self.askable = {criterion.code: criterion for criterion in self.answerer.criteria}
        self.readings = {record: Reading(record, user) for record in self.records.values()}

    def ask(self, *conditions):
        condition = self.answerer.build_filter(Group(conditions, is_any=True))
        return {
            self.records[key] for key in self.model.objects.filter(condition).values_list("pk", flat=True)
        }

    def ask_for_any_row(self, code, period):
        """Return the records that have a row of a criterion, whatever the defaults of its qualifiers."""
        criterion = self.askable.get(code)
        if criterion is None or (period != EVER and not criterion.is_dated):
            return set()
        values = {each.code: self.get_values(each) for each in criterion.qualifiers if each.default}
        return self.ask(Condition(code, values, period))

    def get_values(self, qualifier):
        if isinstance(qualifier, Selection):
            return [value for value, _ in qualifier.get_choices(self.answerer.asking)]
        if isinstance(qualifier, DateRange):
            return ["2000-01-01", "2099-12-31"]
        return ["0", "100"] if isinstance(qualifier, NumberRange) else ["1"]

    def read(self, kind, records, only_told=False):
        """Return those of some records that have a row of a kind which the user may read.

        Args:
            only_told: Leave out the rows that have no date and are over, which no record tells.
        """
        if not (records and kind.get_paths(self.reading)):
            return set()
        readings = [self.readings[record] for record in records if kind.is_readable(self.readings[record])]
        if not readings:
            return set()
        rows = kind.filter_readable(kind.get_rows(), self.user)
        is_told = (only_told and not kind.start and kind.get_current_filter()) or Q()
        return {
            each.record for each in readings if kind.filter_by_record(rows, each).filter(is_told).exists()
        }

    def find_missed(self, kind, found):
        """Return the records that tell a row of a kind, and that a condition has not found."""
        candidates = {record for record in self.readings if kind.code in self.kinds_by_record.get(record, ())}
        return self.read(kind, candidates - found, only_told=True)

    def find_revealed(self, kind, found):
        """Return the records that the condition of a kind has found, and whose row the user may not read."""
        if self.role in WIDER_CONDITIONS.get((kind.code, self.model), ()):
            return set()
        teller = TOLD_BY.get((kind.code, self.model), kind.code)
        for each in get_all_involvements():
            if teller in (each.code, each.asked_as):
                found = found - self.read(each, found)
        return found

    def try_every_form(self, kind, tried):
        """Ask a condition with all its qualifiers, for each period, unless a colleague has done so."""
        qualifiers = [each for each in kind.qualifiers if each.is_askable(self.answerer.asking)]
        values = {each.code: texts for each in qualifiers if (texts := self.get_values(each))}
        if (key := (kind.code, self.model, *values)) in tried:
            return
        tried.add(key)
        is_linked = kind.is_link and self.role == Role.NETWORK_ADMINISTRATOR
        conditions = [Condition(kind.code, values, linked=Group() if is_linked else None)]
        values = {code: texts[:2] for code, texts in values.items()}  # Some choices take long to build.
        if kind.can_be_current:
            conditions.append(Condition(kind.code, values, NOW))
        if kind.is_dated:
            conditions.append(Condition(kind.code, values, Period(months=12), is_negated=True))
        self.ask(*conditions)

    def find_faults(self, tried):
        find = cache(self.ask_for_any_row)
        for kind in get_all_involvements():
            is_condition = kind.is_condition(self.answerer.asking)
            if kind.code in STAND_INS or not (is_condition or kind.get_paths(self.reading)):
                continue
            code = kind.asked_as or kind.code
            found = find(code, EVER)
            if missed := self.find_missed(kind, found):
                missed -= find(code, UNTIL_THE_END)
            if missed:
                yield kind.code, f"misses {missed}"
            if is_condition and kind.code in self.askable:
                self.try_every_form(kind, tried)
                if revealed := self.find_revealed(kind, found):
                    yield kind.code, f"reveals {revealed}"
                if not kind.noun:
                    yield kind.code, "has no noun"
        labels = Counter(criterion.label for criterion in self.askable.values())
        yield from ((label, "is the label of two conditions") for label, count in labels.items() if count > 1)


@pytest.mark.both_databases
def test_every_condition_finds_exactly_the_records_that_show_a_row_to_the_role(
    kinds_by_record, create_staff_user
):
    roles_by_fault = defaultdict(list)
    tried = set()
    for role in sorted(Role, key=lambda role: role != Role.NETWORK_ADMINISTRATOR):
        user = create_staff_user(role)
        for model in RECORD_SCREENS:
            for code, fault in Questioner(model, role, user, kinds_by_record).find_faults(tried):
                roles_by_fault[f"{code} on {model.__name__} {fault}"].append(role.value)
    assert not roles_by_fault, "\n".join(f"{fault}: {roles}" for fault, roles in roles_by_fault.items())
