"""Tests against denial of service by requests that would use excessive memory or CPU time."""

import tracemalloc
import unicodedata
from contextlib import closing
from io import BytesIO
from zipfile import ZipFile

import pytest
from allauth.account.models import EmailAddress
from django import forms
from django.db import OperationalError, connection, connections
from django.test.utils import CaptureQueriesContext
from hypothesis import given
from hypothesis import strategies as st

from association.groups.models import Decision
from association.privacy.services import export
from association.privacy.services.subjects import build_self_service_subject
from care.models import CareService
from cms.backoffice.file_types import MAX_ZIP_ENTRIES, detect_office_format, detect_pdf_or_image
from cms.core.cleaners import MAX_COMBINING_MARKS, fold_text, normalize_text, normalize_unicode
from cms.imports import workbook_size
from cms.privacy import mentions
from cms.privacy.subjects import Subject
from cms.security.models import SecurityEvent
from cms.settings.databases import get_database_config
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.services import links
from newsletter.issues.models import Newsletter
from tests import factories
from tests.association.groups.helpers import create_held_meeting


@pytest.mark.parametrize("pile", ["\u0301\u0316", "\u0301", "\u0f73", "\uff9e\u0334", "\u0301\u0316\u00ad"])
def test_excess_combining_accents_are_truncated(pile):
    text = "a" + pile * 1_000 + "b"
    assert len(normalize_text(text)) <= 2 * MAX_COMBINING_MARKS + 2
    assert fold_text(text) == "ab"


@given(st.text(max_size=MAX_COMBINING_MARKS), st.sampled_from(["NFC", "NFKD"]))
def test_ordinary_text_follows_unicode_normalization(text, form):
    ordinary = f"{text} {'नमस्ते' * 20}{'Жуков' * 20}"
    assert normalize_unicode(form, ordinary) == unicodedata.normalize(form, ordinary)


@pytest.mark.parametrize("charset", ["utf-16", "latin-1"])
def test_request_in_another_charset_is_refused(client, site, charset):
    """Otherwise the page cache would serve a wrongly decoded page to the next visitor."""
    response = client.get("/recherche/?q=r%C3%A9seau", CONTENT_TYPE=f"text/plain; charset={charset}")
    assert response.status_code == 400


def test_form_larger_than_the_size_setting_is_refused(client, site, settings):
    response = client.post("/compte/login/", {"login": "a" * settings.DATA_UPLOAD_MAX_MEMORY_SIZE})
    assert response.status_code == 400


@pytest.mark.parametrize("kind", ["documents", "images"])
def test_api_limits_number_of_tag_filters(client, site, kind):
    assert client.get(f"/api/v2/{kind}/?tags=a,b,c,d,e").status_code == 200
    assert client.get(f"/api/v2/{kind}/?tags=a,b,c,d,e,f").status_code == 400


def test_file_type_detection_of_crafted_files_uses_little_memory():
    picture = BytesIO(b"\xff\xd8" + b"\xff\xe5\0\x02" * 500_000)
    archive = BytesIO()
    with ZipFile(archive, "w") as parts:
        for name in ("[Content_Types].xml", "word/document.xml", *map(str, range(6 * MAX_ZIP_ENTRIES))):
            parts.writestr(name, "")
    tracemalloc.start()
    detect_pdf_or_image(picture)
    detected_kind = detect_office_format(archive)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert detected_kind is None
    assert peak < 4_000_000


@pytest.mark.parametrize(
    "xml",
    [
        "<b>" * 99_999 + "</b>" * 99_999,
        f"<a b='{'c' * 2_000_000}'/>",
        f"<a>{''.join(f'<b{n}/>' for n in range(99_999))}</a>",
    ],
    ids=["deep", "long tag", "many names"],
)
def test_oversized_workbook_part_is_not_fully_parsed(xml):
    with pytest.raises(ValueError, match="beyond measure"):
        workbook_size.parse_xml_part(xml.encode(), lambda name, attributes: None)


def test_repeated_subscription_confirmations_store_at_most_five_rows(client, site):
    newsletter = Newsletter.objects.create(name="La lettre", slug="la-lettre")
    for _ in range(8):
        client.post(f"/lettre/confirmer/{links.make_subscription_token('a@exemple.invalid', newsletter)}/")
    assert SubscriptionPreference.objects.active_subscriptions().count() == 5


def test_oversized_towns_list_is_rejected_by_max_length():
    with pytest.raises(forms.ValidationError) as raised:
        CareService._meta.get_field("towns_served").clean("51300," * 16_000, None)
    assert raised.value.code == "max_length"


def test_own_decisions_are_loaded_without_meeting_minutes(site):
    meeting = create_held_meeting("Abel")
    lead = factories.create_person(email="moi@exemple.invalid", user=factories.UserFactory())
    lead.emails.update(verified_at=factories.now())
    EmailAddress.objects.create(user=lead.user, email="moi@exemple.invalid", verified=True)
    Decision.objects.create(meeting=meeting, text="Écrire à moi@exemple.invalid")
    with CaptureQueriesContext(connection) as queries:
        tables = [item["table"] for item in export.as_json(build_self_service_subject(lead.user))["tables"]]
    assert "groups.Decision" in tables
    assert not [
        item for item in queries if '"groups_decision"' in item["sql"] and '."summary"' in item["sql"]
    ]


def test_self_service_export_caps_rows_and_reports_omission(client, site, monkeypatch):
    monkeypatch.setattr(export, "MAX_ROWS_PER_TABLE", 2)
    user = factories.UserFactory()
    SecurityEvent.objects.bulk_create(SecurityEvent(user=user, kind="signed_in") for _ in range(5))
    tables = {
        exported_table["table"]: exported_table["rows"]
        for exported_table in export.as_json(build_self_service_subject(user))["tables"]
    }
    warning, *rows = tables["security.SecurityEvent"]
    assert ("sur demande" in str(warning), len(rows)) == (True, 2)


def test_self_service_export_caps_characters_per_table(site, monkeypatch):
    monkeypatch.setattr(export, "MAX_CHARACTERS_PER_TABLE", 1)
    user = factories.UserFactory()
    SecurityEvent.objects.bulk_create(SecurityEvent(user=user, kind="signed_in") for _ in range(5))
    tables = {
        exported_table["table"]: exported_table["rows"]
        for exported_table in export.as_json(build_self_service_subject(user))["tables"]
    }
    warning, _ = tables["security.SecurityEvent"]
    assert "En voici 1" in warning["Trop de lignes"]


def test_training_needs_are_limited_per_day(client, site, set_rate_limit):
    set_rate_limit("training_need", "1/d/user")
    client.force_login(factories.create_person(user=factories.UserFactory()).user)
    responses = [
        client.post("/espace/formation/besoins/", {"subject": subject, "people": 1}) for subject in "AB"
    ]
    assert [subject.status_code for subject in responses] == [302, 429]


@pytest.mark.postgresql
def test_postgresql_cancels_abandoned_query(db, tmp_path):
    options = get_database_config("postgres:///maillage", tmp_path, query_seconds=1)["OPTIONS"]
    web = type(connections["default"])(connection.settings_dict | {"OPTIONS": options})
    with closing(web), web.cursor() as cursor, pytest.raises(OperationalError, match="statement timeout"):
        cursor.execute("SELECT pg_sleep(5)")


@pytest.mark.parametrize(
    ("path", "data"),
    [
        ("/espace/interets/declarer/", {"nothing": "on"}),
        ("/espace/consentements/", {"purpose": "newsletters", "given": "yes"}),
    ],
)
def test_declarations_and_consents_are_rate_limited(client, site, set_rate_limit, path, data):
    set_rate_limit("own_interest_declaration", "1/d/user")
    set_rate_limit("give_consent", "1/d/user")
    client.force_login(factories.create_person(user=factories.UserFactory()).user)
    assert [client.post(path, data).status_code for _ in range(2)] == [302, 429]


def test_affiliations_and_public_profile_consents_are_limited(client, site, monkeypatch, set_rate_limit):
    monkeypatch.setattr("association.people.espace.profile.MAX_AFFILIATIONS_PER_PERSON", 1)
    set_rate_limit("give_consent", "1/d/user")
    person = factories.create_affiliation(factories.create_person(user=factories.UserFactory())).person
    client.force_login(person.user)
    page = client.post(
        f"/espace/profil/exercice/{factories.OrganisationFactory().pk}/",
        {"function": "Cadre", "start_on": "05/01/2026"},
    )
    assert "Vous avez atteint le nombre maximal de lieux" in page.text
    responses = [
        client.post("/espace/fiche-publique/", form_data) for form_data in ({"published": "on"}, {}) * 2
    ]
    assert [response.status_code for response in responses] == [302, 302, 429, 302]


@pytest.mark.parametrize(("by_oneself", "expected_count"), [(True, 1), (False, 3)])
def test_own_data_search_is_capped_but_erasure_search_is_not(db, monkeypatch, by_oneself, expected_count):
    monkeypatch.setattr(mentions, "MAX_SEARCHED_CHARACTERS", 1)
    meeting = create_held_meeting("Abel")
    subject = Subject(emails=("moi@exemple.invalid",), is_self_service=by_oneself)
    Decision.objects.bulk_create(Decision(meeting=meeting, text=subject.emails[0], order=n) for n in range(3))
    assert mentions.Mentions(subject).rows(Decision.objects.all(), "text").count() == expected_count
