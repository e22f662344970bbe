"""Sending and reading bounces with XOAUTH2, against Dovecot, which validates each token."""

import email
import imaplib
import os
import shutil
import ssl
from datetime import timedelta

import pytest
import time_machine
from django.core.management import CommandError, call_command
from django.utils import timezone

from cms.mail import oauth
from cms.mail.message_queue import message_queue
from cms.mail.models import State
from cms.mail.sender import drain
from cms.mail.tasks import read_bounces
from cms.mail.transports import ServerUnreachableError
from cms.ops.jobs.health import run_health_checks
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result
from tests.cms.mail.bounce_samples import build_delivery_report
from tests.cms.mail.oauth_servers import CLIENT_SECRET, MAILBOX, run_dovecot, run_token_endpoint
from tests.cms.mail.smtp_server import run_smtp_server

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.slow,
    pytest.mark.skipif(not shutil.which("dovecot") or os.geteuid() != 0, reason="needs Dovecot, and root"),
]
MICROSOFT = {"client_id": "app", "tenant": "reseau.invalid"}
GOOGLE = {"client_id": "app", "refresh_token": "1//0g-refresh"}


@pytest.fixture(scope="module")
def running_servers():
    with (
        run_token_endpoint() as provider,
        run_smtp_server() as relay,
        run_dovecot(introspection_url=f"{provider.url}/introspect", relay_port=relay.port) as servers,
    ):
        servers.provider = provider
        servers.relay = relay
        yield servers


@pytest.fixture(autouse=True)
def servers(running_servers, settings, monkeypatch):
    servers = running_servers
    servers.provider.tokens = []
    servers.provider.refusal = None
    servers.relay.taken = []
    servers.relay.commands = []
    oauth.forget_tokens()
    monkeypatch.setenv("SSL_CERT_FILE", str(servers.folder / "certificate.pem"))
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    monkeypatch.setattr(oauth, "MICROSOFT_TOKEN_URL", servers.provider.url + "/{tenant}/token")
    monkeypatch.setattr(oauth, "GOOGLE_TOKEN_URL", f"{servers.provider.url}/google/token")
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.SMTP_USE_TLS = True
    settings.SMTP_TIMEOUT = 20
    settings.SMTP_HOST = "127.0.0.1"
    settings.SMTP_PORT = servers.smtp_port
    settings.SMTP_USER = MAILBOX
    settings.SMTP_PASSWORD = CLIENT_SECRET
    settings.SMTP_OPTIONS = MICROSOFT
    settings.DEFAULT_FROM_EMAIL = settings.NEWSLETTER_BOUNCE_ADDRESS = MAILBOX
    return servers


@pytest.mark.parametrize("options", [MICROSOFT, GOOGLE])
def test_queue_and_direct_sending_share_one_token(servers, settings, make_message, options):
    settings.SMTP_OPTIONS = options
    make_message()
    drain(message_queue)
    call_command("send_test_email", "eva@chu.invalid")
    assert (len(servers.relay.taken), len(servers.provider.tokens)) == (2, 1)


def test_token_is_renewed_before_it_expires(servers):
    call_command("send_test_email", "eva@chu.invalid")
    with time_machine.travel(timezone.now() + timedelta(minutes=55)):
        call_command("send_test_email", "eva@chu.invalid")
    assert len(servers.provider.tokens) == 2


def test_revoked_token_is_refused_then_replaced(servers, make_message):
    call_command("send_test_email", "eva@chu.invalid")
    servers.provider.tokens.clear()
    message = make_message()
    with pytest.raises(ServerUnreachableError, match="^535 "):
        drain(message_queue)
    drain(message_queue)
    message.refresh_from_db()
    assert message.state == State.ACCEPTED


@pytest.mark.parametrize(
    ("options", "refusal", "expected"),
    [
        (
            MICROSOFT,
            {
                "error": "invalid_client",
                "error_description": "AADSTS7000222: The keys are expired.\r\nTrace ID",
            },
            "AADSTS7000222.*Le secret de l’application Microsoft a expiré",
        ),
        (GOOGLE, {"error": "invalid_grant", "error_description": "Token has been revoked."}, "la redonner"),
        (MICROSOFT, "<html>Blocked by the proxy</html>", "missing_token"),
        ({"client_id": "app"}, None, "il faut client_id, avec tenant"),
    ],
)
def test_refusal_of_a_token_is_explained_without_the_secret(servers, settings, options, refusal, expected):
    settings.SMTP_OPTIONS = options
    servers.provider.refusal = refusal
    with pytest.raises(CommandError, match=expected) as error:
        call_command("send_test_email", "eva@chu.invalid")
    assert CLIENT_SECRET not in str(error.value)


@pytest.mark.parametrize("credentials", ["", ":Ab8Q~s.e_c-r%2Bt"])
def test_bounce_is_found_by_its_header_when_the_envelope_is_the_mailbox(
    servers, settings, make_message, credentials
):
    options = "?client_id=app&refresh_token=1//0g-refresh" if credentials else ""
    settings.NEWSLETTER_BOUNCE_MAILBOX = (
        f"imaps://{MAILBOX}{credentials}@127.0.0.1:{servers.imap_port}/INBOX{options}"
    )
    message = make_message()
    drain(message_queue)
    assert any(line.startswith(f"MAIL FROM:<{MAILBOX}>") for line in servers.relay.commands)
    quoted = f"X-Return-Address: {email.message_from_bytes(servers.relay.taken[0])['X-Return-Address']}"
    with imaplib.IMAP4_SSL("127.0.0.1", servers.imap_port, ssl_context=ssl.create_default_context()) as imap:
        imap.authenticate("XOAUTH2", lambda _: oauth.make_xoauth2_response(MAILBOX, CLIENT_SECRET, MICROSOFT))
        imap.append(
            "INBOX",
            None,
            None,
            build_delivery_report(MAILBOX).replace(b"--B1--", f"{quoted}\r\n--B1--".encode()),
        )
    read_bounces()
    message.refresh_from_db()
    assert (message.state, get_last_result(Operation.BOUNCES).is_working) == (State.REJECTED, True)


def test_mailbox_of_another_account_is_refused_and_fails_the_health_check(servers, settings):
    settings.NEWSLETTER_BOUNCE_MAILBOX = f"imaps://direction@reseau.invalid@127.0.0.1:{servers.imap_port}"
    with pytest.raises(imaplib.IMAP4.error, match="AUTHENTICATIONFAILED"):
        read_bounces()
    assert not run_health_checks()["checks"]["bounces"]["ok"]
