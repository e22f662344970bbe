"""The liveness probe and the metrics."""

import pytest
from django.db import DatabaseError, connection

pytestmark = pytest.mark.django_db

AUTHORIZATION = {"Authorization": "Bearer only-for-the-tests"}


@pytest.fixture(autouse=True)
def _strict_site(settings):
    """Probes use an IP address and plain HTTP, and go on during maintenance."""
    settings.METRICS_TOKEN = "only-for-the-tests"
    settings.ALLOWED_HOSTS = ["reseau.example"]
    settings.SECURE_SSL_REDIRECT = True
    settings.MAINTENANCE = True


def test_liveness_needs_only_database(client, monkeypatch):
    def refuse():
        raise DatabaseError

    assert client.get("/health/live/").json() == {"ok": True}
    monkeypatch.setattr(connection, "cursor", refuse)
    assert client.get("/health/live/").status_code == 503
    assert 'check="database"} 0.0' in client.get("/metrics", headers=AUTHORIZATION).text


@pytest.mark.parametrize("authorization", ["", "Bearer ", "Bearer é", "only-for-the-tests"])
def test_metrics_refuse_wrong_token(client, authorization):
    assert client.get("/metrics", headers={"Authorization": authorization}).status_code == 401


def test_metrics_do_not_exist_without_token(client, site, settings):
    settings.METRICS_TOKEN = ""
    settings.MAINTENANCE = False
    headers = {"Authorization": "Bearer ", "Host": "reseau.example"}
    assert client.get("/metrics", headers=headers, secure=True, follow=True).status_code == 404


def test_metrics_give_health_and_requests_without_urls(client):
    client.get("/personnes/jeanne-dupont/", headers={"Host": "reseau.example"})
    response = client.get("/metrics", headers=AUTHORIZATION)
    assert "no-store" in response["Cache-Control"]
    assert 'maillage_health_check_ok{check="worker"} 0.0' in response.text
    assert "maillage_mail_waiting 0.0" in response.text
    assert 'maillage_http_request_duration_seconds_count{status="3xx"}' in response.text
    assert "dupont" not in response.text
