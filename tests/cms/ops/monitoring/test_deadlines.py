"""A certificate that will expire, and keys that must be shown again, are announced once."""

import socket
import ssl
from contextlib import contextmanager
from datetime import timedelta
from threading import Thread
from unittest.mock import patch

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from django.core.management import call_command
from django.db import OperationalError
from django.utils import timezone

from cms.backoffice.hosting_panels import certificate_panel
from cms.core.french import french_date
from cms.ops.jobs.health import run_health_checks
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result
from cms.ops.monitoring import certificate, reminders
from cms.ops.monitoring.site_state import get_certificate_lines
from tests.clock import advance_clock
from tests.cms.ops.monitoring.helpers import put_site_in_order


@pytest.fixture
def subjects(db, settings, monkeypatch, tmp_path):
    """Put the site in order, and return the list of the subjects that its administrator then receives."""
    put_site_in_order(settings, monkeypatch, tmp_path)
    settings.ADMIN_EMAILS = ["admin@reseau.example"]
    sent = []
    monkeypatch.setattr(
        reminders, "send_to_administrators", lambda message: not sent.append(message["Subject"])
    )
    return sent


@pytest.mark.parametrize(
    ("lifetime", "days_left", "is_announced"),
    [
        (90, 29, False), (90, 14, True), (45, 14, False), (45, 7, True), (6, 2, False),
        (365, 31, False), (365, 29, True), (365, -1, True),
    ],
)  # fmt: skip
def test_certificate_is_announced_only_well_after_its_normal_renewal(lifetime, days_left, is_announced):
    now = timezone.now()
    until = now + timedelta(days=days_left)
    start = until - timedelta(days=lifetime)
    assert certificate.is_expiring(valid_from=start, valid_until=until, now=now) is is_announced


@contextmanager
def serving_certificate(settings, folder, *, valid_until):
    """Serve a self-signed certificate of one year at the site's address, for one connection."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "localhost")])
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1)
    builder = builder.not_valid_before(valid_until - timedelta(days=365)).not_valid_after(valid_until)
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (folder / "tls.pem").write_bytes(private + builder.sign(key, hashes.SHA256()).public_bytes(pem))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.num_tickets = 0  # The client hangs up before it would receive them.
    context.load_cert_chain(folder / "tls.pem")
    with context.wrap_socket(socket.create_server(("127.0.0.1", 0)), server_side=True) as server:
        settings.SITE_URL = f"https://127.0.0.1:{server.getsockname()[1]}"
        thread = Thread(target=lambda: server.accept()[0].close(), daemon=True)
        thread.start()
        yield
        thread.join(timeout=10)


def read_served_certificate(settings, folder, *, valid_until):
    with serving_certificate(settings, folder, valid_until=valid_until):
        certificate.record_certificate_expiry()
    reminders.send_due_reminders()


def test_expiring_certificate_is_announced_once_until_it_is_renewed(subjects, settings, tmp_path):
    soon = timezone.now() + timedelta(days=20)
    for _ in range(2):
        read_served_certificate(settings, tmp_path, valid_until=soon)
    (subject,) = subjects
    assert french_date(soon).split() == subject.split()[-3:]
    assert certificate_panel(None)
    assert run_health_checks()["ok"]
    read_served_certificate(settings, tmp_path, valid_until=soon + timedelta(days=300))
    assert (get_certificate_lines()[0].is_ok, certificate_panel(None), len(subjects)) == (True, None, 1)


def test_status_of_a_new_server_reads_its_certificate_at_once(subjects, settings, tmp_path, capsys):
    soon = timezone.now() + timedelta(days=20)
    with serving_certificate(settings, tmp_path, valid_until=soon), pytest.raises(SystemExit, match="2"):
        call_command("health")
    assert "à renouveler" in capsys.readouterr().out


def test_status_is_printed_when_the_database_refuses_to_write(subjects, settings, tmp_path, capsys):
    refusal = patch.object(certificate, "record_result", side_effect=OperationalError("No space left"))
    with refusal, serving_certificate(settings, tmp_path, valid_until=timezone.now()):
        call_command("health")
    assert "Espace disque" in capsys.readouterr().out


def test_certificate_that_can_no_longer_be_read_has_no_line(subjects, settings):
    record_result(Operation.CERTIFICATE, summary="valable")
    advance_clock(timedelta(days=3))
    settings.SITE_URL = "https://reseau.invalid"
    with patch.object(socket, "create_connection", side_effect=ConnectionRefusedError):
        certificate.record_certificate_expiry()
    assert get_certificate_lines() == []


def test_keys_are_asked_for_once_after_a_year_and_once_after_a_change(subjects, settings):
    reminders.send_due_reminders()
    assert subjects == []
    advance_clock(timedelta(days=366))
    reminders.send_due_reminders()
    advance_clock(timedelta(days=30))
    reminders.send_due_reminders()
    assert len(subjects) == 1
    settings.BACKUP_PUBLIC_KEY = "age1another"
    reminders.send_due_reminders()
    assert len(subjects) == 2
    assert all("Clés de restauration" in subject for subject in subjects)
