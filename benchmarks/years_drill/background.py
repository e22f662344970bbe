"""What runs behind the site: the periodic jobs, the tasks, the mail sender and the log of errors."""

import email
import email.policy
import logging
import re
import traceback
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from email.message import EmailMessage
from functools import cached_property, partial
from typing import cast

from django.conf import settings
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.mail import transports
from cms.mail.queues import QUEUES_BY_NAME
from cms.mail.sender import drain
from cms.ops.jobs import registry
from cms.ops.jobs.heartbeat import register_worker
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.ops.jobs.runner import run_due_jobs
from cms.ops.jobs.worker import QueueWorker

#: These jobs read whole tables, and would take half of the drill's time. They run once a month.
SLOW_JOBS = {
    "editorial.read_links",
    "home_overviews",
    "merging.scan",
    "observatory.curves",
    "purge",
    "rebuild_file_uses",
    "rebuild_search",
    "report_health",
}
#: The jobs that send reminders run at this hour, or every hour.
MORNING_HOUR = 8
MORNING_SCHEDULES = (f"0 {MORNING_HOUR}", "0 * ")


@dataclass
class Mail:
    """An e-mail that the mail server accepted, for the address `to`, in lower case."""

    to: str
    raw: bytes
    sent_at: datetime

    @cached_property
    def message(self) -> EmailMessage:
        return cast(EmailMessage, email.message_from_bytes(self.raw, policy=email.policy.default))

    @property
    def subject(self) -> str:
        return str(self.message["Subject"])

    @cached_property
    def text(self) -> str:
        body = self.message.get_body(("plain", "html"))
        return cast(EmailMessage, body).get_content().replace("\r\n", "\n") if body else ""

    @cached_property
    def links(self) -> list[str]:
        """The distinct paths of our site that the text links to, in order."""
        paths = re.findall(re.escape(settings.SITE_URL) + r"(/[^\s<>\"]*)", self.text)
        return list(dict.fromkeys(path.rstrip(".,;)]") for path in paths))


class MailServer(transports.LocalTransport):
    """A connection to a mail server that adds each e-mail to a mailbox, unless a mishap awaits it."""

    def __init__(self, mailbox: list[Mail], mishaps: dict[str, Exception]) -> None:
        self.mailbox = mailbox
        self.mishaps = mishaps
        self.recipient = ""
        self.content = b""

    def send_rcpt_to(self, recipient: str) -> None:  # type: ignore[override]
        self.recipient = recipient

    def send(self, content: bytes) -> None:  # type: ignore[override]
        self.content = content

    def read_final_reply(self) -> tuple[int, str]:
        if mishap := self.mishaps.pop(self.recipient.lower(), None):
            raise mishap
        self.mailbox.append(Mail(self.recipient.lower(), self.content, timezone.now()))
        return 250, "OK"


class Background:
    """The work of `manage.py worker`, done in turn with the requests so that a seed replays."""

    def __init__(self, mailbox: list[Mail]) -> None:
        #: What the mail server does with the next e-mail to an address, instead of accepting it.
        self.mishaps: dict[str, Exception] = {}
        transports.SmtpTransport = partial(MailServer, mailbox, self.mishaps)  # type: ignore[misc,assignment]
        self.worker = register_worker(Worker.Kind.WORKER)
        self.has_run = False

    def run_due_jobs(self, *, with_slow_jobs: bool) -> None:
        """Run each job that is due once, as a worker does after a pause."""
        later = set(PeriodicJob.objects.filter(due_at__gt=timezone.now()).values_list("name", flat=True))
        later |= set() if with_slow_jobs else SLOW_JOBS
        run_due_jobs(self.worker, [job for job in registry.get_jobs() if job.name not in later])
        self.has_run = True

    def run_morning_jobs(self) -> None:
        """Run the jobs that send reminders, on a day when nothing else happens."""
        jobs = [job for job in registry.get_jobs() if job.cron.startswith(MORNING_SCHEDULES)]
        run_due_jobs(self.worker, jobs)

    def run_tasks_and_send(self) -> None:
        if DBTaskResult.objects.ready().exists():
            QueueWorker(batch=True).run_as_worker(self.worker)
        for queue in QUEUES_BY_NAME.values():
            if queue.has_work():
                with suppress(transports.ServerUnreachableError):  # The worker, too, tries again later.
                    drain(queue)


def _get_own_frames(error: BaseException) -> list[traceback.FrameSummary]:
    """Return the project's frames in an error, but for those that wrap every request, query or reading."""
    frames = traceback.extract_tb(error.__traceback__)
    own = [
        frame
        for frame in frames
        if frame.filename.startswith(str(settings.BASE_DIR))
        and not re.search(
            "site-packages|middleware|database_writes|drill/(probe|checks/screens)", frame.filename
        )
    ]
    return own or frames


def locate(error: BaseException) -> str:
    """Return the type of an error, and the innermost function of the project that it went through."""
    frame = _get_own_frames(error)[-1]
    path = frame.filename.removeprefix(f"{settings.BASE_DIR}/")
    return f"{type(error).__name__} in {path}, {frame.name}()"


def format_error(error: BaseException) -> str:
    """Return the end of an error's traceback, without the frames of libraries."""
    return "".join(
        traceback.format_list(_get_own_frames(error)[-6:]) + traceback.format_exception_only(error)
    )


class ErrorLog(logging.Handler):
    """A handler that makes a violation of each logged error: a 500, a failed job or task, a lost e-mail."""

    #: The clock jumps by days, so the health report always finds jobs late.
    IGNORED_LOGGER = "cms.ops.monitoring.tasks"

    def __init__(self, report: Callable[[str, str], None]) -> None:
        super().__init__(logging.ERROR)
        self.report = report

    @classmethod
    def install(cls, report: Callable[[str, str], None]) -> None:
        logging.getLogger().addHandler(cls(report))

    def emit(self, record: logging.LogRecord) -> None:
        if record.name == self.IGNORED_LOGGER:
            return
        subject = "server error" if record.name == "django.request" else "failure"
        if record.exc_info and (error := record.exc_info[1]):
            self.report(f"{subject}: {locate(error)}", f"{record.getMessage()}\n{format_error(error)}")
        else:
            self.report(f"{subject}: {record.msg}", record.getMessage())
