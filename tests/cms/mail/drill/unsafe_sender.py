"""A deliberately unsafe sender: it sends a batch, and only then marks all of its messages as accepted.

Usage: python -m tests.cms.mail.drill.unsafe_sender
"""

import signal
import smtplib
import sys
import time

import django

django.setup()

from django.conf import settings  # noqa: E402

from cms.mail.message_queue import compose_message  # noqa: E402
from cms.mail.models import Message, State  # noqa: E402
from cms.ops.jobs.heartbeat import registered_worker  # noqa: E402
from cms.ops.jobs.models import Worker  # noqa: E402


def send_batch_unsafely():
    batch = list(Message.objects.filter(state=State.QUEUED).order_by("pk")[:20])
    if batch:
        with smtplib.SMTP(settings.SMTP_HOST, settings.SMTP_PORT) as server:
            for message in batch:
                server.sendmail(settings.DEFAULT_FROM_EMAIL, message.address, compose_message(message))
    Message.objects.filter(pk__in=[message.pk for message in batch]).update(state=State.ACCEPTED)
    return len(batch)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with registered_worker(Worker.Kind.SENDER):
        while True:
            if not send_batch_unsafely():
                time.sleep(0.1)
