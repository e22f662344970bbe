"""What a letter that comes back says of its address (RFC 3463, 3464, 3834, 5965). Pure.

Who cannot be written to any more is set aside; a full mailbox is counted; a policy of their server is our
fault, or our relay’s, and nobody is set aside for it.

Most servers answer by a report made for machines. qmail, Exim and others put the reason in the words for
people, alone or beside a report that says nothing (5.0.0).
"""

import re
from dataclasses import dataclass
from email.message import Message
from itertools import takewhile

from django.db.models import TextChoices


class Kind(TextChoices):
    GONE = "gone", "L’adresse n’existe plus"
    FULL = "full", "Boîte pleine ou absente pour l’instant"
    POLICY = "policy", "Refusée par la politique du serveur"
    COMPLAINT = "complaint", "Signalée comme indésirable"


#: Soft returns in a row after which an address is taken for gone.
SOFT_MOST = 5
#: Not a part of an IP address, which answers often quote.
STATUS = re.compile(r"(?<![\d.])([245])\.(\d{1,3})\.(\d{1,3})(?!\.?\d)")
#: RFC 3463 §3.2 and §3.3: bad mailbox, bad system, syntax, moved, null MX; Microsoft’s « no such domain ».
NOBODY = {"1.1", "1.2", "1.3", "1.6", "1.10", "4.310"}
#: What says so in words. Microsoft 365 gives an unknown address the status of a silent server, 5.4.1.
NOBODY_IN_WORDS = re.compile(
    r"user unknown|unknown user|no such (user|recipient|mailbox)|no mailbox here|unrouteable address"
    r"|5\.4\.1\s.{0,200}access denied",
    re.IGNORECASE | re.DOTALL,
)
#: RFC 3464 and RFC 6533.
STATUS_PARTS = ("message/delivery-status", "message/global-delivery-status")
MAIL_SERVER = re.compile(r"mailer-daemon|postmaster", re.IGNORECASE)
#: A report of what was given up; and the sentence that qmail and Exim share.
GIVEN_UP = re.compile(r"^Action:\s*failed|this is a permanent error", re.IGNORECASE | re.MULTILINE)
#: Where the words of a server end, and the letter it sends back begins.
COPY = re.compile(r"^---", re.MULTILINE)


@dataclass(frozen=True)
class ReturnReport:
    """What a message tells of one letter. status: as « 5.1.1 », or nothing."""

    kind: Kind
    status: str = ""


def status_in(answer):
    """The first status of an answer that says something, else the first one, as a match; None without any."""
    found = list(STATUS.finditer(answer))
    return next((one for one in found if one[2] != "0"), found[0] if found else None)


def kind_of(answer):
    """The Kind of a server’s answer (« 550 5.1.1 unknown »), or None: nothing is wrong, or not for good yet.

    A status that says nothing (5.0.0) is read as a full mailbox: it takes several to set somebody aside.
    """
    answer = answer or ""
    found = status_in(answer)
    if found and found[1] != "5":
        return None
    rest = f"{found[2]}.{found[3]}" if found else ""
    says_little = not found or found[2] == "0" or rest == "4.1"
    if rest in NOBODY or (says_little and NOBODY_IN_WORDS.search(answer)):
        return Kind.GONE
    if not found:
        return None
    return Kind.POLICY if found[2] == "7" else Kind.FULL


def read_return(message: Message):
    """The ReturnReport of a message that came back, or None: an absence, a delay, a letter somebody wrote."""
    own = list(takewhile(lambda part: part.get_content_type() != "message/rfc822", message.walk()))
    parts = {part.get_content_type(): part for part in reversed(own)}
    if "message/feedback-report" in parts:
        return ReturnReport(Kind.COMPLAINT)
    if message.get_content_type() != "multipart/report" and not MAIL_SERVER.search(str(message["From"])):
        return None
    # What is made for machines first: the words for people may quote anything.
    reports = [parts[name].as_bytes().decode("latin-1") for name in STATUS_PARTS if name in parts]
    said = "\n".join([*reports, _words(parts.get("text/plain"))])
    if not GIVEN_UP.search(said):
        return None
    # A server that gives up after days still says « 4.4.1 »: it was for now, each time.
    status = status_in(said)
    return ReturnReport(kind_of(said) or Kind.FULL, status[0] if status else "")


def _words(part):
    """What a server says to people, without the copy of the letter."""
    return COPY.split(part.get_payload(decode=True).decode("latin-1"))[0] if part else ""
