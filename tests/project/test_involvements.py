"""Tests that a record shows a role nothing that the role's own screens refuse, for every declared kind."""

import re
from html import unescape
from urllib.parse import urlsplit

import pytest

from association.involvements.registry import Reading, Topic, get_all_involvements
from association.involvements.story import Story
from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.csp import current_request
from cms.backoffice.roles import Role
from tests.project.forbidden_data import get_forbidden_secrets
from tests.project.routes import get_route_pattern, get_routes
from tests.project.test_permissions import read_table
from tests.project.visitors import ALLOWED, DENIED

PERSON = "/admin/person/inspect/<int:pk>/"
ORGANISATION = "/admin/organisation/inspect/<int:pk>/"
RECORD_SCREENS = {Person: PERSON, Organisation: ORGANISATION}


def detail(*names):
    return [f"/admin/{name}/inspect/<int:pk>/" for name in names]


#: The screens that show the facts of a kind. By default, it is the detail page of its model.
SCREENS = {
    "acknowledgement": detail("acknowledgementround"),
    "approval": detail("meeting"),
    "board_activity": detail("extract"),
    "candidacy": detail("resolution"),
    "closed_entry": ["/admin/tumorboard/", "/admin/careservice/", "/admin/associatedsite/"],
    "college": detail("membership"),
    "consent": [PERSON],
    "consultation": detail("meeting"),
    "contact": [ORGANISATION],
    "contact_details": [PERSON],
    "date_poll": ["/admin/body/proposer/"],
    "edition_delivery": detail("report"),
    "group_action": detail("group"),
    "group_meeting": detail("groupmeeting"),
    "guideline_author": detail("referentiels"),
    "guideline_review": detail("referentiels"),
    "indicator_value": detail("indicator"),
    "interest_declaration": ["/admin/declarations/"],
    "licence": [ORGANISATION],
    "membership_event": detail("membership"),
    "newsletter": detail("campaign"),
    "organisation_change": ["/admin/organisation/edit/<int:pk>/", "/admin/organisation/new/"],
    "paid_seat": detail("billingdocument"),
    "partner_opinion": ["/admin/reports/avis-partenaires/"],
    "partnership": [ORGANISATION],
    "person_change": ["/admin/person/edit/<int:pk>/"],
    "post": [PERSON],
    "programme_interest": detail("fundingcharter"),
    "project_partner": detail("project"),
    "project_step": detail("project"),
    "public_profile": [PERSON],
    "representative": ["/admin/membership/"],
    "sentinel_answer": detail("cycle"),
    "signature": detail("membership"),
    "signing_link": ["/admin/membership/signing-link/"],
    "submission": detail("collection"),
    "trial": detail("trial"),
    "year_statement": ["/admin/reports/annee-des-adherents/"],
    # The list of members gives the dates of these two, without any name.
    "meeting": [*detail("meeting"), "/admin/membership/"],
    "training": [*detail("registration"), "/admin/membership/"],
    # Each row of these three has its own readers, which the tests of their apps check.
    "email": [PERSON, ORGANISATION],
    "message": [PERSON, ORGANISATION],
    "note": [PERSON, ORGANISATION],
}
ROLES = [role.value for role in Role]


@pytest.fixture(scope="module")
def table():
    return read_table()


def can_open(table, role, screen):
    return table[screen, "GET"][role] == ALLOWED


def get_detail_screens():
    return {route.model: [route.pattern] for route in get_routes() if route.name.endswith(":inspect")}


@pytest.mark.parametrize("role", ROLES)
def test_role_reads_no_kind_whose_screens_it_cannot_open(role, table, create_staff_user):
    user = create_staff_user(Role(role))
    detail_screens = get_detail_screens()
    readings = [
        Reading(model(pk=1), user) for model, url in RECORD_SCREENS.items() if can_open(table, role, url)
    ]
    leaks = set()
    for kind in get_all_involvements():
        screens = SCREENS.get(kind.code) or detail_screens[kind.model]
        is_read = any(kind.get_paths(reading) and kind.is_readable(reading) for reading in readings)
        if is_read and not any(can_open(table, role, screen) for screen in screens):
            leaks.add(kind.code)
    assert leaks == set()


def read_whole_record(record, user):
    """Return all the text of the five lines, the thread and « En cours », and the URLs that they lead to."""
    story = Story(record, user)
    sentences = [entry.sentence for topic in Topic for entry in story.get_entries(story.get_events(topic))]
    holdings = story.get_holdings()
    sentences += [sentence for holding in holdings for sentence in holding.sentences]
    texts = [str(item) for items in story.get_lines().values() for item in items]
    texts += [str(text) for row in sentences for text in (row.text, row.status, *row.details)]
    actions = [action for owner in [*sentences, *holdings] for action in owner.actions]
    text = " ".join([*texts, *(action.label for action in actions)])
    return text, {*map(unescape, re.findall(r'href="(/admin/[^"]*)"', text)), *(row.url for row in actions)}


@pytest.mark.slow
def test_no_record_shows_a_role_a_secret_or_a_link_that_it_is_refused(
    sample_data, table, create_staff_user, rf
):
    faults = set()
    for role in ROLES:
        request = rf.get("/admin/")
        request.user = create_staff_user(Role(role))
        token = current_request.set(request)
        for model, screen in RECORD_SCREENS.items():
            for record in model.objects.all() if can_open(table, role, screen) else []:
                text, urls = read_whole_record(record, request.user)
                faults |= {(role, secret) for secret in get_forbidden_secrets(role) if secret in text}
                screens = {get_route_pattern(urlsplit(url).path) for url in urls}
                faults |= {(role, url) for url in screens if table[url, "GET"][role] == DENIED}
        current_request.reset(token)
    assert faults == set()
