import pytest

from cms.mail import kinds
from cms.mail.services import queue_raw_email
from tests.cms.mail.smtp_server import run_smtp_server

kinds.register("tests.notice", "Avis")
kinds.register("tests.secret", "Lien secret", is_secret=True, resend_advice="Demandez un nouveau lien.")


@pytest.fixture
def sink(settings):
    """Start a local SMTP server and point the settings to it."""
    with run_smtp_server() as server:
        settings.OUTBOX_TRANSPORT = "smtp"
        settings.SMTP_HOST = "127.0.0.1"
        settings.SMTP_PORT = server.port
        settings.SMTP_TIMEOUT = 15
        settings.OUTBOX_REPLY_TIMEOUT = 15
        settings.OUTBOX_KEEP_SECRET_BODIES = False
        yield server


@pytest.fixture
def make_message(db):
    """Return a function that queues a message; keyword arguments override the defaults."""

    def make(**changes):
        return queue_raw_email(
            **{
                "kind": "tests.notice",
                "to": "eva@chu.invalid",
                "subject": "Réunion",
                "text": "Bonjour.\n",
                "html": "<p>Bonjour.</p>",
                **changes,
            }
        )

    return make
