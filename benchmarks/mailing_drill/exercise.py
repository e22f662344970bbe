"""The crash drill: sender processes are killed at random, and the mail server's log gives the result."""

from __future__ import annotations

import random
import signal
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from django.conf import settings
from django.db import connections
from django.db.models import QuerySet

from benchmarks.measuring import progress
from cms.ops.jobs.models import Worker
from newsletter.sending.models import Delivery

#: The maximum time that the mail server takes to accept an e-mail.
MAX_SERVER_DELAY_SECONDS = 0.02
TIMEOUT_SECONDS = 300
#: After the last kill, a line is printed each time that this many e-mails have left.
PROGRESS_STEP = 200


@dataclass(frozen=True)
class DrillResult:
    """The counts at the end of a drill.

    Attributes:
        lost: E-mails never received, and not marked as uncertain.
        doubled: E-mails received more than once.
    """

    recipients: int
    kills: int
    lost: int
    doubled: int
    uncertain: int


class CrashDrill:
    """Context manager that runs a fake mail server and sender processes.

    Args:
        environment: The environment variables of the senders, which point to the drill's database.
        using: The alias of that database in this process.
    """

    sender = ("manage.py", "send_mail")

    def __init__(self, folder: Path, environment: dict[str, str], using: str = "default") -> None:
        self.folder = folder
        self.log = folder / "taken.log"
        self.using = using
        self.environment = environment
        self.senders = []

    def __enter__(self):
        port = self.folder / "port"
        server = (
            "-m",
            "benchmarks.mailing_drill.server",
            str(port),
            str(self.log),
            str(MAX_SERVER_DELAY_SECONDS),
        )
        self.server = self._start(*server)
        _wait_until(lambda: port.exists() and port.read_text())
        self.environment = self.environment | {"EMAIL_URL": f"smtp://127.0.0.1:{port.read_text()}"}
        return self

    def __exit__(self, *_):
        for process in (*self.senders, self.server):
            if process.poll() is None:
                process.kill()
            process.wait()

    def _start(self, *arguments):
        with (self.folder / "senders.log").open("ab") as log_file:
            return subprocess.Popen(
                [sys.executable, *arguments], env=self.environment, cwd=settings.BASE_DIR, stderr=log_file
            )

    def _send(self):
        self.senders.append(self._start(*self.sender))

    def _get_deliveries(self) -> QuerySet[Delivery]:
        return Delivery.objects.using(self.using).exclude(state="excluded")

    def waiting(self) -> int:
        """Count the deliveries that are not finished."""
        return self._get_deliveries().filter(state__in=("queued", "claimed", "sending")).count()

    def run(self, *, kills: int, senders: int) -> DrillResult:
        """Kill and replace a sender up to `kills` times, then let the senders finish."""
        total = self.waiting()
        done = 0
        progress(f"Sending {total} e-mails on {connections[self.using].display_name}")
        for _ in range(senders):
            self._send()
        while done < kills and self.waiting() > total // (kills + 2):
            self.kill_one()
            done += 1
            progress(f"{done} of {kills} senders killed, {self.waiting()} e-mails waiting")
        while left := self.waiting():
            progress(f"Sending the remaining {left} e-mails")
            _wait_until(lambda left=left: self.waiting() <= max(left - PROGRESS_STEP, 0))
        for process in self.senders:
            _wait_until(lambda pid=process.pid: Worker.objects.using(self.using).filter(pid=pid).exists())
            time.sleep(0.2)  # Give it time to install its signal handler.
            process.send_signal(signal.SIGTERM)
        if codes := {process.wait(timeout=60) for process in self.senders} - {0}:
            raise RuntimeError(f"a sender did not stop in good order: {codes}")
        return self._outcome(done)

    def kill_one(self) -> None:
        """Kill the oldest sender at a random moment, possibly during its startup, and start another."""
        before = self.waiting()
        _wait_until(lambda: self.waiting() < before)
        time.sleep(random.random() * 0.3)
        victim = self.senders.pop(0)
        victim.send_signal(signal.SIGKILL)
        victim.wait()
        self._send()

    def states(self) -> dict[str, str]:
        """Return the state of each delivery, by the part of its Message-ID before the "@"."""
        rows = self._get_deliveries().values_list("pk", "campaign", "state")
        return {f"<c{campaign}.d{pk}": state for pk, campaign, state in rows}

    def _outcome(self, kills):
        states = self.states()
        received = Counter(name.partition("@")[0] for name in self.log.read_text().split())
        return DrillResult(
            recipients=len(states),
            kills=kills,
            lost=sum(name not in received and state != "uncertain" for name, state in states.items()),
            doubled=sum(number > 1 for number in received.values()),
            uncertain=sum(state == "uncertain" for state in states.values()),
        )


def _wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("waited in vain")
        time.sleep(0.02)
