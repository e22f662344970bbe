"""The newsletter crash drill applied to the outbox, whose queue fills while senders are killed."""

import subprocess
from datetime import timedelta

from django.utils import timezone

from benchmarks.mailing_drill.exercise import CrashDrill
from cms.mail.models import Message, State
from tests import scratch
from tests.scratch import ALIAS

SETTINGS = "tests.cms.mail.drill.settings"
UNSAFE_SENDER = ("-m", "tests.cms.mail.drill.unsafe_sender")
#: The queue is refilled below this number of messages, so that senders are busy when they are killed.
BACKLOG = 80


class Drill(CrashDrill):
    sender = ("manage.py", "send_mail")

    def __init__(self, folder, url):
        super().__init__(
            folder, scratch.build_environment(folder, url, DJANGO_SETTINGS_MODULE=SETTINGS), ALIAS
        )
        self.messages = Message.objects.using(ALIAS)

    def write(self, number):
        existing_count = self.messages.count()
        self.messages.bulk_create(
            Message(
                kind="outbox.other",
                address=f"p{index}@chu.invalid",
                sender="reseau@maillage.invalid",
                subject="Exercice",
                text="Bonjour.\n",
                message_id=f"<{index}@drill.invalid>",
            )
            for index in range(existing_count, existing_count + number)
        )

    def waiting(self):
        return self.messages.filter(state__in=(State.QUEUED, State.CLAIMED)).count()

    def kill_one(self):
        if self.waiting() < BACKLOG:
            self.write(BACKLOG)
        super().kill_one()

    def states(self):
        """Expire all leases, run one more sender, and return the state of each message."""
        past = timezone.now() - timedelta(seconds=1)
        self.messages.exclude(lease_until=None).update(lease_until=past)
        assert scratch.start_command("send_mail", "--once", env=self.environment).wait(timeout=60) == 0
        rows = self.messages.values_list("message_id", "state")
        return {name.partition("@")[0]: state for name, state in rows}

    def listed(self):
        """Return the number of uncertain messages that the back-office page lists."""
        process = scratch.start_python(
            "-m", "tests.cms.mail.drill.screen", env=self.environment, stdout=subprocess.PIPE, text=True
        )
        page, _ = process.communicate(timeout=60)
        uncertain = self.messages.filter(state=State.UNCERTAIN).values_list("address", flat=True)
        return sum(f";{email};" in page for email in uncertain)
