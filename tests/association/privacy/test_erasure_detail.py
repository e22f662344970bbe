"""Tests that an erasure's detail page leaks no restricted data, since staff choose the name searched for."""

import json

import pytest
from django.apps import apps
from django.contrib.sessions.models import Session
from django.urls import reverse
from django.utils import timezone
from hypothesis import example, given
from hypothesis import strategies as st

from association.privacy.services import remaining_mentions, requests
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import get_table_policies
from tests import factories

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

KEY = "b1m33ks2b1m33ks2b1m33ks2b1m33ks2"


def erase_person_named(**name):
    erasure_request = requests.receive_request(
        person=factories.create_person(**name), received_on=factories.today(), by=None
    )
    return requests.grant_request(request=erasure_request, by=None)


def get_detail_html(client, request):
    return client.get(reverse("erasurerequest:inspect", args=[request.pk])).text


def test_name_matching_session_data_does_not_leak_session_key(staff_client, search_only, few_tables):
    search_only("sessions.Session")
    Session.objects.create(session_key=KEY, session_data="abc:Wxitpm:def", expire_date=timezone.now())
    request = erase_person_named(first_name="", last_name="Wxitpm")
    assert "sessions.Session" not in request.remaining_mentions
    request.remaining_mentions = {
        "sessions.Session": {"fields": ["session_data"], "number": 1, "keys": [KEY]}
    }
    request.save()
    assert KEY not in get_detail_html(staff_client(Role.NETWORK_ADMINISTRATOR), request), (
        "nor does a former erasure"
    )


def test_search_skips_confidential_tables_and_non_numeric_keys(monkeypatch):
    monkeypatch.setattr(
        remaining_mentions,
        "_iter_candidate_rows",
        lambda model, fields, mentions: [(model().pk or 1, *["Zoé Quillévéré"] * len(fields))],
    )
    leftovers = remaining_mentions.find_remaining_mentions(Subject(names=(("Zoé", "Quillévéré"),)))
    stored = json.loads(json.dumps(leftovers))
    assert {type(key) for entry in stored.values() for key in entry["keys"]} == {int}
    assert stored.keys().isdisjoint(entry.model for entry in get_table_policies() if entry.is_confidential)
    assert "wagtailsearch.IndexEntry" in stored
    assert {line.model for line in remaining_mentions.load_remaining_mentions(stored)} == {
        apps.get_model(label) for label in stored if not label.startswith("wagtailsearch.")
    }, "staff are not asked to correct the search index"


def test_row_without_view_permission_is_only_a_number(staff_client, search_only, few_tables):
    search_only()
    request = erase_person_named()
    entry = AuditEntry.objects.latest("pk")
    request.remaining_mentions = {
        AuditEntry._meta.label: {"fields": ["label"], "number": 1, "keys": [entry.pk]}
    }
    request.save()
    assert f"n° {entry.pk}" in get_detail_html(staff_client(Role.NETWORK_ADMINISTRATOR), request)


def test_redacting_name_keeps_link_markup_closed():
    blanked = Mentions(Subject(names=(("Jean", "Dupont"),))).redact_value('<a href="/Jean">Dupont</a> x')
    assert blanked == '<a href="/[effacé]"></a> x'


CODES = [
    "&#",
    "&#x",
    "%26%23",
    "%",
    "&",
    "9" * 4400,
    "f" * 4400,
    "d800;",
    "%ed%a0%80",
    "[",
    "{",
    '"',
    "\\u",
    "1e",
]


@given(st.lists(st.sampled_from(CODES) | st.text(max_size=3), max_size=6).map("".join))
@example("&#" + "9" * 4400)
@example("&&#123456789#" + "9" * 4400)
@example("[" + "9" * 4400 + "]")
def test_unusual_text_does_not_break_search(text):
    mentions = Mentions(Subject(names=(("Zoé", "Quillévéré"),)), is_search_only=True)
    assert not mentions.occurs_in(remaining_mentions._decode_text(text), match_split_names=True)
