"""Errors reach the administrators and Sentry, without personal data and without a flood."""

import gzip
import json
import logging
import threading
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest.mock import Mock, patch

import pytest
import redis
import time_machine
from botocore.exceptions import EndpointConnectionError
from django.core.management import CommandError, call_command
from django.db import OperationalError
from django.utils import timezone

from association.people.declaration_link_views import RequestedDeclarationView
from cms.ops.jobs import heartbeat
from cms.ops.jobs.models import Operation, Worker
from cms.ops.jobs.results import get_last_result, recording
from cms.ops.monitoring.error_reports import MAX_EMAILS_PER_DAY, EmailHandler, SentryHandler
from cms.ops.monitoring.tasks import report_failing_checks
from cms.settings.databases import get_shared_cache_config

PRIVATE_VALUES = TOKEN, NAME, COOKIE, IP = "jeton-prive", "Dupont", "biscuit", "203.0.113.7"


@pytest.fixture
def break_page(client, db, monkeypatch):
    """Return a function that requests a personal link whose view fails and quotes the visitor's name."""

    def fail(view, request, token):
        name = request.GET["name"]
        raise ValueError(name)

    monkeypatch.setattr(RequestedDeclarationView, "dispatch", fail)
    client.raise_request_exception = False
    client.cookies["other"] = COOKIE
    return lambda: client.get(f"/declaration/{TOKEN}/", {"name": NAME}, REMOTE_ADDR=IP)


def report(handler, job="backup"):
    handler.handle(logging.makeLogRecord({"name": "cms", "msg": "Failed", "fields": {"job": job}}))


def test_broken_page_is_emailed_once_without_personal_data(break_page, inbox, add_handler):
    add_handler(EmailHandler())
    first = break_page()
    _second = break_page()
    (message,) = inbox.read()
    assert message["Subject"] == "[testserver] Une page est en erreur"
    reference = first["X-Request-Reference"]
    for expected in (reference, "/declaration/<str:token>/", "ValueError", "test_error_reports.py:"):
        assert expected in message.get_content()
    assert [value for value in PRIVATE_VALUES if value in message.get_content()] == []


def test_maintenance_and_forged_host_are_not_emailed(client, db, inbox, add_handler, settings):
    add_handler(EmailHandler())
    settings.MAINTENANCE = True
    assert client.get("/").status_code == 503
    settings.MAINTENANCE = False
    settings.ALLOWED_HOSTS = ["testserver"]
    assert client.get("/", HTTP_HOST="forged.example").status_code == 400
    assert inbox.read() == []


def test_processes_share_daily_limits(inbox):
    with time_machine.travel(timezone.now(), tick=False) as clock:
        for _process in range(3):
            report(EmailHandler())
        assert len(inbox.read()) == 1
        for number in range(MAX_EMAILS_PER_DAY + 5):
            report(EmailHandler(), job=number)
        assert len(inbox.read()) == MAX_EMAILS_PER_DAY
        clock.shift(timedelta(days=1))
        report(EmailHandler())
        assert len(inbox.read()) == MAX_EMAILS_PER_DAY + 1


def log_error(message, error=None, **extra):
    logging.getLogger("cms").error(message, exc_info=error, extra=extra)


def make_database_error(code):
    error = OperationalError()
    error.__cause__ = type("DriverError", (Exception,), {"pgcode": code})()
    return error


@pytest.mark.parametrize(
    ("error", "subject"),
    [
        (make_database_error(None), "La base de données ne répond pas"),
        (make_database_error("57P01"), "La base de données ne répond pas"),
        (redis.TimeoutError(), "Le cache partagé ne répond pas"),
        (EndpointConnectionError(endpoint_url="s3"), "Le stockage des fichiers ne répond pas"),
    ],
)
def test_symptoms_of_one_outage_make_one_email(inbox, add_handler, monkeypatch, error, subject):
    monkeypatch.setattr("cms.ops.monitoring.outages.connection", Mock(vendor="postgresql"))
    add_handler(EmailHandler())
    consequence = OSError()
    consequence.__context__ = error
    log_error("Une page", consequence)
    log_error("Une tâche", error, fields={"job": "backup"})
    log_error("Un envoi", cause=error)
    log_error("Une requête lente (letter 12)", make_database_error("57014"))
    subjects = {message["Subject"] for message in inbox.read()}
    assert (len(inbox), subjects) == (2, {f"[testserver] {subject}", "[testserver] Une requête lente"})


def test_failed_job_and_its_health_check_make_one_email(db, inbox, add_handler, settings):
    add_handler(EmailHandler())
    settings.NEWSLETTER_BOUNCE_MAILBOX = "imaps://rebonds.invalid"
    with pytest.raises(OSError, match="refused") as failure, recording(Operation.BOUNCES):
        raise OSError("refused")
    log_error("La lecture a échoué", failure.value, fields={"job": "read_bounces"})
    report_failing_checks()
    subjects = [message["Subject"] for message in inbox.read()]
    assert "[testserver] La lecture a échoué" in subjects
    assert "[testserver] La boîte des rebonds ne peut pas être lue" not in subjects


@pytest.fixture
def report_from(inbox, settings, tmp_path, refusing_port):
    """Return a function that reports one error from a new machine, while the named caches are down."""
    settings.SEVERAL_MACHINES = True
    dead_cache = get_shared_cache_config(f"redis://127.0.0.1:{refusing_port}/0")
    backend = "django.core.cache.backends.locmem.LocMemCache"
    working = {
        alias: {"BACKEND": backend, "LOCATION": f"{tmp_path}{alias}"} for alias in ("default", "shared")
    }

    def report_from(machine, *down):
        settings.CACHES = settings.CACHES | working | dict.fromkeys(down, dead_cache)
        settings.DATA_DIR = tmp_path / machine
        settings.DATA_DIR.mkdir()
        report(EmailHandler())
        return len(inbox.read())

    return report_from


@pytest.mark.parametrize("down", [[], ["default"], ["shared"]])
def test_machines_send_one_email_between_them_while_either_cache_answers(report_from, down):
    assert [report_from("web1", *down), report_from("web2", *down), report_from("worker")] == [1, 1, 1]


def test_each_machine_reports_when_both_caches_are_down(report_from):
    assert [report_from(machine, "default", "shared") for machine in ("web1", "web2")] == [1, 2]


def test_report_that_one_machine_could_not_send_is_sent_by_another(report_from, settings, refusing_port):
    port = settings.SMTP_PORT
    settings.SMTP_PORT = refusing_port
    assert report_from("web1") == 0
    settings.SMTP_PORT = port
    assert report_from("web2") == 1


def test_error_is_emailed_later_after_mail_outage(inbox, settings, refusing_port):
    port = settings.SMTP_PORT
    settings.SMTP_PORT = refusing_port
    report(EmailHandler())
    assert inbox.read() == []
    settings.SMTP_PORT = port
    report(EmailHandler())
    assert len(inbox.read()) == 1


def test_error_is_emailed_when_disk_is_unwritable(inbox, settings):
    settings.DATA_DIR /= "missing"
    handler = EmailHandler()
    report(handler)
    report(handler)
    assert len(inbox.read()) == 1


def test_failing_health_check_is_emailed_once_worker_has_caught_up(db, inbox, add_handler, monkeypatch):
    add_handler(EmailHandler())
    monkeypatch.setattr("cms.ops.jobs.health.check_disk", lambda: {"ok": False})
    heartbeat.register_worker(Worker.Kind.WORKER)
    report_failing_checks()
    assert inbox.read() == []
    Worker.objects.update(started_at=timezone.now() - timedelta(hours=1))
    report_failing_checks()
    assert [message["Subject"] for message in inbox.read()] == ["[testserver] Le disque est presque plein"]


def test_test_email_is_sent_at_once_and_its_result_recorded(db, inbox, settings, refusing_port):
    call_command("send_test_email")
    call_command("send_test_email", "eva@chu.invalid")
    assert [message["To"] for message in inbox] == ["root@reseau.example", "eva@chu.invalid"]
    assert get_last_result(Operation.MAIL).is_working
    command = "cms.ops.monitoring.management.commands.send_test_email"
    with (
        patch(f"{command}.send_directly", return_value="550 5.1.1 User unknown"),
        pytest.raises(CommandError, match="User unknown"),
    ):
        call_command("send_test_email", "faute@chu.invalid")
    assert get_last_result(Operation.MAIL).is_working
    settings.SMTP_PORT = refusing_port
    with pytest.raises(CommandError, match=f"Connection refused.*:{settings.SMTP_PORT}.*injoignable"):
        call_command("send_test_email")
    assert "Connection refused" in get_last_result(Operation.MAIL).error


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [("ADMIN_EMAILS", [], "Donnez une adresse"), ("OUTBOX_TRANSPORT", "local", "désactivé")],
)
def test_test_email_that_cannot_be_tried_records_nothing(db, inbox, settings, name, value, expected):
    setattr(settings, name, value)
    with pytest.raises(CommandError, match=expected):
        call_command("send_test_email")
    assert get_last_result(Operation.MAIL).finished_at is None


def test_sentry_gets_stack_trace_without_personal_data(break_page, add_handler):
    envelopes = []

    class Sentry(BaseHTTPRequestHandler):
        def do_POST(self):
            envelopes.append(gzip.decompress(self.rfile.read(int(self.headers["Content-Length"]))).decode())
            self.send_response(200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Sentry) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        handler = add_handler(SentryHandler(f"http://key@127.0.0.1:{server.server_port}/1"))
        response = break_page()
        handler.sdk.get_client().close(timeout=30)
    event = json.loads(envelopes[0].splitlines()[-1])
    assert event["tags"]["reference"] == response["X-Request-Reference"]
    assert event["exception"]["values"][0]["stacktrace"]["frames"][-1]["function"] == "fail"
    assert [value for value in PRIVATE_VALUES if value in envelopes[0]] == []
