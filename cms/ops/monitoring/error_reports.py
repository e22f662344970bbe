"""Logging handlers that report errors to the administrators by e-mail, and to Sentry or GlitchTip.

A report is built from a short list of safe values. It never has the message of an exception, local variables,
the URL or the data of a request, because any of them may be personal. Its reference leads to the log.
"""

import hashlib
import logging
import re
import secrets
import socket
import threading
import time
from contextlib import suppress
from datetime import UTC, datetime
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import formatdate, make_msgid, parseaddr
from functools import cached_property
from pathlib import Path
from types import ModuleType
from urllib.parse import urlsplit

from django.conf import settings
from django.core.cache import caches
from django.db import connection

from cms.core.distribution import CODE_DIR, PACKAGES, get_product_version, is_own_code
from cms.mail.tracking import NO_TRACKING_HEADERS
from cms.mail.transports import (
    ConnectionInterruptedError,
    MessageRefusedError,
    ServerUnreachableError,
    make_transport,
    require_envelope_address,
)
from cms.ops.logs import describe_error, redact_personal_data, request_reference
from cms.ops.monitoring.outages import OUTAGE_TITLES, find_outage

logger = logging.getLogger(__name__)

MAX_EMAILS_PER_DAY = 20
#: A process waits this long before it looks at the same error again, for example to retry a failed e-mail.
RETRY_SECONDS = 3600
EMAIL_FOOTER = (
    "Les détails sont dans le journal de cette machine (maillage logs) : cherchez la référence ou l’heure.\n"
    "Cette erreur ne sera plus signalée aujourd’hui."
)
TAG_LABELS = {"reference": "Référence", "route": "Page", "job": "Tâche", "check": "Contrôle"}
#: What a subject says in place of a library's message, by the start of its logger's name.
LIBRARY_TITLES = {
    "django.request": "Une page est en erreur",
    "django.tasks": "Une tâche de fond a échoué",
    "django_tasks": "Une tâche de fond a échoué",
}
#: A message starts with a French sentence. Its technical details follow a colon or a semicolon, or a bracket.
DETAILS_PATTERN = re.compile(r"\s[:;(]")
#: Machines note what they report in both caches, the database's and Redis: either may be what failed.
CLAIM_CACHES = ("default", "shared")
CLAIM_SECONDS = 24 * 3600


def is_incident(record: logging.LogRecord) -> bool:
    """Return whether a record is a fault of the site, rather than a bad request or a deliberate 503."""
    if record.name == "django.request":
        return get_exception(record) is not None
    return not record.name.startswith("django.security.")


def get_exception(record: logging.LogRecord) -> BaseException | None:
    return record.exc_info[1] if record.exc_info else None


def get_title(record: logging.LogRecord) -> str:
    """Return our own log message. A library's is left out, because it may quote a URL or a name."""
    if is_own_code(record.pathname):
        return " ".join(redact_personal_data(record.getMessage()).split())
    titles = (title for name, title in LIBRARY_TITLES.items() if record.name.startswith(name))
    return next(titles, "Une erreur technique est survenue")


def get_subject(record: logging.LogRecord) -> str:
    """Return the failure in plain French: the service that is down, or else the title without its details."""
    sentence = DETAILS_PATTERN.split(get_title(record))[0][:150]
    return OUTAGE_TITLES.get(get_failing_part(record), sentence)


def get_failing_part(record: logging.LogRecord) -> str:
    """Return the name of the service or of the health check that an error comes down to, or "".

    A call that keeps an exception's message out of the log gives the exception as `extra={"cause": error}`.
    """
    error = get_exception(record) or getattr(record, "cause", None)
    return find_outage(error) or getattr(record, "fields", {}).get("check", "")


def get_tags(record: logging.LogRecord) -> dict[str, str]:
    """Return where an error happened. The route is the URL pattern, without the values of its arguments."""
    match = getattr(getattr(record, "request", None), "resolver_match", None)
    route = f"/{match.route}" if match else None
    tags = {"reference": request_reference.get(), "route": route}
    tags |= getattr(record, "fields", {})
    return {name: str(value) for name, value in tags.items() if value}


def get_fingerprint(record: logging.LogRecord) -> str:
    """Return a name that the occurrences of one failure share, whichever page or row they concern."""
    if part := get_failing_part(record):
        return part
    error = get_exception(record)
    origin = describe_error(error, max_frames=1) if error else None
    parts = (record.name, record.lineno, origin, getattr(record, "fields", None))
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:16]


class EmailHandler(logging.Handler):
    """A handler that e-mails each error to ADMIN_EMAILS once a day, and at most MAX_EMAILS_PER_DAY in all.

    It needs neither the outbox nor a cache, because the database or the worker may be what failed.
    """

    def __init__(self) -> None:
        super().__init__(logging.ERROR)
        self.addFilter(is_incident)
        self.retry_times: dict[str, float] = {}

    def emit(self, record: logging.LogRecord) -> None:
        try:
            fingerprint = get_fingerprint(record)
            if time.monotonic() < self.retry_times.get(fingerprint, 0):
                return
            self.retry_times[fingerprint] = time.monotonic() + RETRY_SECONDS
            marker = settings.DATA_DIR / "reported-errors" / f"{datetime.now(UTC):%F}.{fingerprint}"
            if claim_marker(marker):
                # The visitor does not wait for the mail server. A command does, before it exits.
                arguments = (build_report(record), marker)
                threading.Thread(target=_send_or_release, args=arguments, name="report", daemon=False).start()
        except Exception:  # noqa: BLE001 (logging must never raise)
            self.handleError(record)


def claim_marker(marker: Path) -> bool:
    """Create the file by which a machine's processes know that an error was e-mailed today.

    Return False if it exists or if the day's limit is reached. Delete the markers of earlier days.
    """
    try:
        marker.parent.mkdir(exist_ok=True)
        for path in marker.parent.iterdir():
            if path.stem != marker.stem:
                path.unlink(missing_ok=True)
        if len(list(marker.parent.iterdir())) >= MAX_EMAILS_PER_DAY:
            return False
        marker.touch(exist_ok=False)
    except OSError as error:
        return not isinstance(error, FileExistsError)  # A full disk must be reported too.
    return True


def claim_among_machines(key: str) -> bool:
    """Return False if another machine has e-mailed an error today. A cache that is down has no say."""
    token = secrets.token_hex()
    for alias in CLAIM_CACHES:
        with suppress(Exception):
            # add() would also return False if the database can be read but not written.
            if caches[alias].get_or_set(key, token, CLAIM_SECONDS) != token:
                return False
    return True


def release_among_machines(key: str) -> None:
    for alias in CLAIM_CACHES:
        with suppress(Exception):
            caches[alias].delete(key)


def build_report(record: logging.LogRecord) -> EmailMessage:
    error = get_exception(record)
    details = {
        "Heure": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="seconds"),
        "Machine": socket.gethostname(),
        **{TAG_LABELS.get(name, name): value for name, value in get_tags(record).items()},
        "Code": describe_error(error) if error else f"{record.name}:{record.lineno}",
    }
    lines = [f"{name} : {value}" for name, value in details.items()]
    text = "\n".join([f"Le site signale une erreur : {get_title(record)}", "", *lines, "", EMAIL_FOOTER])
    return build_email(get_subject(record), text, settings.ADMIN_EMAILS)


def build_email(subject: str, text: str, recipients: list[str]) -> EmailMessage:
    host = urlsplit(settings.SITE_URL).hostname
    message = EmailMessage(SMTP.clone(cte_type="7bit"))
    message["Subject"] = f"[{host}] {subject}"
    message["From"] = settings.DEFAULT_FROM_EMAIL
    message["To"] = ", ".join(recipients)
    message["Date"] = formatdate()
    message["Message-ID"] = make_msgid(domain=host)
    message["Auto-Submitted"] = "auto-generated"
    for name, value in NO_TRACKING_HEADERS.items():
        message[name] = value
    message.set_content(text)
    return message


def send_directly(message: EmailMessage, address: str) -> str:
    """Send a message straight to the mail server. Return its refusal, or "" if it accepted the message."""
    transport = make_transport()
    try:
        recipient = require_envelope_address(address)
        transport.send_mail_from(require_envelope_address(parseaddr(settings.DEFAULT_FROM_EMAIL)[1]))
        transport.read_mail_from_reply()
        transport.send_rcpt_to(recipient)
        transport.read_rcpt_to_reply()
        transport.send_data_command()
        transport.send(message.as_bytes())
        transport.send_final_dot()
        transport.read_final_reply()
    except (ServerUnreachableError, MessageRefusedError, ConnectionInterruptedError) as error:
        return str(error)
    finally:
        transport.close()
    return ""


def _send_or_release(message: EmailMessage, marker: Path) -> None:
    """Send a report that no other machine has sent. If it does not leave, let any of them try again."""
    key = f"reported-errors.{marker.name}"
    try:
        if settings.SEVERAL_MACHINES and not claim_among_machines(key):
            marker.unlink(missing_ok=True)  # The other machine may yet fail to send it.
        elif not send_to_administrators(message):
            marker.unlink(missing_ok=True)
            if settings.SEVERAL_MACHINES:
                release_among_machines(key)
    finally:
        connection.close()


def send_to_administrators(message: EmailMessage) -> bool:
    """Return whether the mail server accepted the message for at least one of them."""
    refusals = [send_directly(message, address) for address in settings.ADMIN_EMAILS]
    for refusal in filter(None, refusals):
        logger.warning("An error report could not be e-mailed: %s", refusal)
    return not all(refusals)


class SentryHandler(logging.Handler):
    """A handler that sends each error to Sentry or GlitchTip. The SDK is only imported at the first one.

    The SDK's integrations are off: they would collect requests, queries and earlier log lines.
    """

    def __init__(self, dsn: str) -> None:
        super().__init__(logging.ERROR)
        self.addFilter(is_incident)
        self.dsn = dsn

    @cached_property
    def sdk(self) -> ModuleType:
        import sentry_sdk

        sentry_sdk.init(
            self.dsn,
            default_integrations=False,
            auto_enabling_integrations=False,
            auto_session_tracking=False,
            data_collection={"stack_frame_variables": False, "user_info": False},
            before_send=remove_exception_messages,
            environment=urlsplit(settings.SITE_URL).hostname,
            release=f"maillage@{get_product_version()}",
            project_root=str(CODE_DIR),
            in_app_include=list(PACKAGES),
        )
        return sentry_sdk

    def emit(self, record: logging.LogRecord) -> None:
        try:
            with self.sdk.new_scope() as scope:
                scope.set_tags(get_tags(record) | {"logger": record.name})
                if error := get_exception(record):
                    scope.set_extra("message", get_title(record))
                    self.sdk.capture_exception(error)
                else:
                    self.sdk.capture_message(get_title(record), level="error")
        except Exception:  # noqa: BLE001 (logging must never raise)
            self.handleError(record)

    def flush(self) -> None:
        """Wait for the queued events. The logging module calls this when the process exits."""
        if "sdk" in self.__dict__:
            self.sdk.flush()


def remove_exception_messages(event: dict, hint: dict) -> dict:
    for exception in event.get("exception", {}).get("values", []):
        exception["value"] = ""
    return event
