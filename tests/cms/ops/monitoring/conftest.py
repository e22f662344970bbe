import logging
import threading
from email import message_from_bytes, policy

import pytest
from aiosmtpd.controller import Controller

from benchmarks.serving import free_port


class Inbox(list):
    async def handle_DATA(self, server, session, envelope):
        self.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 OK"

    def read(self):
        """Wait for the reports that this process is sending, and return all the messages received."""
        for thread in threading.enumerate():
            if thread.name == "report":
                thread.join()
        return self


@pytest.fixture
def inbox(settings, tmp_path):
    """Run the SMTP server through which errors are reported, and yield its messages."""
    server = Controller(Inbox(), hostname="127.0.0.1", port=free_port())
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.SMTP_HOST = server.hostname
    settings.SMTP_PORT = server.port
    settings.ADMIN_EMAILS = ["root@reseau.example"]
    settings.DEFAULT_FROM_EMAIL = "site@reseau.example"
    settings.DATA_DIR = tmp_path
    server.start()
    yield server.handler
    server.stop()


@pytest.fixture
def add_handler(caplog):
    """Return a function that adds a root handler, which gets request errors as in production."""
    caplog.set_level(logging.ERROR, "django.request")
    root = logging.getLogger()
    handlers = []

    def add(handler):
        handlers.append(handler)
        root.addHandler(handler)
        return handler

    yield add
    for handler in handlers:
        root.removeHandler(handler)
