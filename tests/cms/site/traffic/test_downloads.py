"""Tests of which requests count as a document download."""

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.test import Client, RequestFactory
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.site.traffic import downloads
from cms.site.traffic.downloads import DownloadKind, count_download, register_kind
from cms.site.traffic.models import Downloads
from cms.site.traffic.tasks import load_traffic_counts
from tests.cms.site.traffic.conftest import FIREFOX
from tests.public_site import create_public_document, create_restricted_collection

pytestmark = pytest.mark.django_db


@pytest.fixture
def leaflet(site):
    return create_public_document("Livret d’accueil", "livret.pdf", b"%PDF-1.4 livret")


def fetch(document, by=None, **headers):
    """Download the document and return the response, with its content in `body`."""
    response = (by or Client()).get(document.url, headers={"User-Agent": FIREFOX} | headers)
    response.body = b"".join(response.streaming_content) if response.streaming else response.content
    return response


def send_head(document):
    """Send a HEAD request; the test client discards the content and its file."""
    response = Client().head(document.url, headers={"User-Agent": FIREFOX})
    for close in response._resource_closers:
        close()


def downloaded():
    load_traffic_counts()
    month = timezone.localdate().replace(day=1)
    return {(row.kind, row.object_id): row.count for row in Downloads.objects.filter(month=month)}


def test_visitor_download_is_counted(leaflet):
    assert fetch(leaflet).body == b"%PDF-1.4 livret"
    fetch(leaflet)
    assert downloaded() == {("documents", leaflet.pk): 2}
    assert downloaded() == {("documents", leaflet.pk): 2}


def test_head_range_bot_and_staff_requests_are_not_counted(leaflet, create_staff_user):
    editor = Client()
    editor.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    send_head(leaflet)
    fetch(leaflet, Range="bytes=100-200")
    fetch(leaflet, **{"User-Agent": "Googlebot/2.1"})
    assert fetch(leaflet, by=editor).status_code == 200
    assert downloaded() == {}


def test_conditional_request_is_not_counted_again(leaflet):
    etag = fetch(leaflet)["ETag"]
    response = fetch(leaflet, **{"If-None-Match": etag})
    assert response.status_code == 304
    assert downloaded() == {("documents", leaflet.pk): 1}


def test_denied_or_unknown_document_is_not_counted(leaflet):
    url = leaflet.url
    leaflet.collection = create_restricted_collection()
    leaflet.save()
    assert fetch(leaflet).status_code == 302
    client = Client(headers={"User-Agent": FIREFOX})
    for wrong_url in (url + "x", f"/documents/{leaflet.pk}/autre.pdf", "/documents/999999/livret.pdf"):
        assert client.get(wrong_url).status_code == 404
    assert downloaded() == {}


def test_counting_a_document_writes_nothing_to_the_database(leaflet):
    """The download is buffered in a file, because tests/guards.py fails any GET that writes."""
    assert fetch(leaflet).status_code == 200
    assert not Downloads.objects.exists()


def test_app_can_count_its_own_files(leaflet, monkeypatch):
    monkeypatch.setattr(downloads, "_kinds", dict(downloads._kinds))
    register_kind(DownloadKind("drug-sheets", "Fiche médicament", get_titles=lambda keys: {}))
    request = RequestFactory().get("/", headers={"User-Agent": FIREFOX})
    request.user = type("Nobody", (), {"is_authenticated": False})()
    assert count_download(request, "drug-sheets", 12)
    assert downloaded() == {("drug-sheets", 12): 1}


def test_duplicate_malformed_or_unknown_download_kind_is_rejected(monkeypatch):
    monkeypatch.setattr(downloads, "_kinds", dict(downloads._kinds))
    for code in ("documents", "Deux mots", ""):
        with pytest.raises(ImproperlyConfigured):
            register_kind(DownloadKind(code, "Document", get_titles=dict))
    with pytest.raises(LookupError):
        count_download(RequestFactory().get("/"), "inconnu", 1)
