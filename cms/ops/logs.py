"""Structured logging to stderr: one JSON object per line, with the request reference and no personal data."""

import json
import logging
import os
import re
import socket
import traceback
from contextvars import ContextVar
from datetime import UTC, datetime
from logging.handlers import DatagramHandler, SocketHandler
from os.path import relpath
from select import select
from urllib.parse import urlsplit

from cms.core.distribution import CODE_DIR, is_own_code
from cms.security.token_urls import redact_tokens

request_reference = ContextVar("reference", default="")

#: An e-mail address inside a text. The local part is limited to 64 characters (RFC 5321). Without that limit,
#: a visitor could send thousands of characters without an @ and the search would take quadratic time.
EMAIL_PATTERN = re.compile(r"[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+")
#: The failing row that PostgreSQL quotes in an error. It may span several lines, so the match extends to the
#: next exception of the traceback.
ROW_DETAIL_PATTERN = re.compile(
    r"(?s)(DETAIL: ).*?(?=\n\n(?:The above exception was|During handling of the above)|\Z)"
)
#: The characters that a terminal would obey, except tabs and line feeds.
CONTROL_CHARACTER_PATTERN = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")
# The personal data that an error message may quote, each with its replacement.
_REDACTIONS = [
    (EMAIL_PATTERN, "[e-mail]"),
    (ROW_DETAIL_PATTERN, r"\1[masked]"),
    (re.compile(r"/personnes/[\w-]+"), "/personnes/***"),
]


def redact_personal_data(text: str) -> str:
    """Mask the e-mail addresses, row contents, profile slugs and URL tokens that a message may quote."""
    for pattern, replacement in _REDACTIONS:
        text = pattern.sub(replacement, text)
    return redact_tokens(text)


class ReferenceFilter(logging.Filter):
    """A filter that adds the request reference, which the error page also shows, to each log record."""

    def filter(self, record):
        record.reference = request_reference.get()
        return True


class JSONFormatter(logging.Formatter):
    """A formatter that writes each record as one line of JSON, without personal data.

    JSON escapes line breaks and escape sequences, so a URL path cannot forge a log line. A record may add
    keys: `logger.info(…, extra={"fields": {"job": "…", "seconds": 0.2}})`.
    """

    def format(self, record):
        line = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            "logger": record.name,
            "message": redact_personal_data(record.getMessage()),
            **getattr(record, "fields", {}),
        }
        if getattr(record, "reference", ""):
            line["reference"] = record.reference
        if record.exc_info:
            line["exception"] = redact_personal_data(self.formatException(record.exc_info))
        return json.dumps(line, ensure_ascii=False)


class TextFormatter(logging.Formatter):
    """A formatter for a terminal: plain text, without personal data."""

    def __init__(self) -> None:
        super().__init__("%(asctime)s %(levelname)s %(name)s: %(message)s", datefmt="%H:%M:%S")

    def formatMessage(self, record: logging.LogRecord) -> str:
        """Keep the message on one line, so that a URL path cannot forge another."""
        return " ".join(super().formatMessage(record).splitlines())

    def format(self, record: logging.LogRecord) -> str:
        return CONTROL_CHARACTER_PATTERN.sub("", redact_personal_data(super().format(record)))


def describe_error(error: BaseException, max_frames: int | None = None) -> str:
    """Return the type of an exception and the lines of our code that led to it, the innermost first.

    The message is left out, because it may quote personal data.
    """
    frames = traceback.extract_tb(error.__traceback__)[::-1]
    our_frames = [frame for frame in frames if not _is_in_library(frame.filename)]
    locations = [
        f"{relpath(frame.filename, CODE_DIR)}:{frame.lineno} {frame.name}" for frame in our_frames or frames
    ]
    return f"{type(error).__name__} ({', '.join(locations[:max_frames])})"


def _is_in_library(path: str) -> bool:
    return "site-packages" in path and not is_own_code(path)


# The handlers below send the security log to a SIEM, as RFC 5424 messages whose text is the JSON log line.
# Over UDP, a message is one datagram; over TCP, it is prefixed with its length (RFC 6587). A server that does
# not answer delays one request by at most a second, and is then not retried for a while. The security log
# itself still records every event.

SYSLOG_PORT = 514
#: Facility 10 (security and authorisation), severity 6 (informational).
SYSLOG_PRIORITY = 10 * 8 + 6


def format_syslog_message(record: logging.LogRecord) -> bytes:
    timestamp = datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds")
    header = (
        f"<{SYSLOG_PRIORITY}>1 {timestamp} {socket.gethostname() or '-'} maillage {os.getpid()} security -"
    )
    return f"{header} {JSONFormatter().format(record)}".encode()


class UDPSyslogHandler(DatagramHandler):
    def makePickle(self, record):  # SocketHandler calls this to serialise a record.
        return format_syslog_message(record)


class TCPSyslogHandler(SocketHandler):
    def send(self, content):
        # A syslog server sends nothing, so a readable socket means that it closed the connection. Data
        # written to that socket would be lost without an error.
        if self.sock and select([self.sock], [], [], 0)[0]:
            self.sock.close()
            self.sock = None
        super().send(content)

    def makePickle(self, record):
        content = format_syslog_message(record)
        return b"%d %s" % (len(content), content)


def make_syslog_handler(address: str) -> SocketHandler:
    """Return the logging handler for a syslog URL, udp://host:514 or tcp://host:514.

    Raises:
        ValueError: The URL has another scheme, or no host.
    """
    parts = urlsplit(address)
    handler_classes = {"udp": UDPSyslogHandler, "tcp": TCPSyslogHandler}
    if parts.scheme not in handler_classes or not parts.hostname:
        raise ValueError(f"SECURITY_SYSLOG is udp://host:514 or tcp://host:514, not {address!r}.")
    handler = handler_classes[parts.scheme](parts.hostname, parts.port or SYSLOG_PORT)
    handler.setLevel(logging.INFO)
    return handler
