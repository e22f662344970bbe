"""The reading of an e-mail that was saved as a file: .eml (RFC 5322) or Outlook's .msg (MS-OXMSG).

Only plain text comes out. HTML is reduced to its words, nothing is fetched, and attachments are only named.
"""

from __future__ import annotations

from codecs import BOM_UTF8
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from email import message_from_bytes, policy
from email.errors import CloseBoundaryNotFoundDefect
from email.message import EmailMessage
from typing import TYPE_CHECKING, cast

from cms.core.cleaners import normalize_line, normalize_multiline
from cms.core.errors import BusinessRuleError
from cms.core.upload_limits import MEGABYTE
from cms.imports.bounded_reading import ResourceLimits, read_with_limits
from cms.mail.plain_text import html_to_plain_text

if TYPE_CHECKING:
    from oxmsg import Message as OutlookMessage

#: About ten pages. The original keeps the rest.
MAX_TEXT_LENGTH = 20_000
MAX_NAMED_ATTACHMENTS = 20
UNREADABLE_MESSAGE = (
    "Cet e-mail est illisible. Enregistrez-le de nouveau depuis votre messagerie, ou imprimez-le en PDF."
)
LIMITS = ResourceLimits(unzipped=0, memory=400 * MEGABYTE, seconds=10, message=UNREADABLE_MESSAGE)
NO_TEXT_NOTICE = "[Aucun texte n’a pu être lu : l’e-mail est vide, chiffré ou abîmé. Ouvrez l’original.]"
TRUNCATION_NOTICE = "[Le texte est trop long : la suite est dans l’original.]"
INCOMPLETE_NOTICE = "[Cet e-mail semble incomplet. Comparez-le à celui de votre messagerie.]"
LOST_CHARACTERS_NOTICE = "[Certains caractères n’ont pas pu être lus : ouvrez l’original.]"
UNKNOWN_CHARSET_NOTICE = "[Un texte est dans un jeu de caractères inconnu. Ouvrez l’original.]"
#: Mail programs give these names to the larger character sets, whose « ’ » and « € » would be lost.
CHARSET_SUPERSETS = {"iso-8859-1": "cp1252", "us-ascii": "utf-8"}
#: MS-OXPROPS 2.1015, which python-oxmsg does not name, and the flag of an image that the HTML shows.
PID_SENT_REPRESENTING_SMTP_ADDRESS = 0x5D02
INLINE_IMAGE_FLAG = 4


@dataclass(frozen=True)
class ReceivedEmail:
    """What an e-mail says. Its `text` is never empty: a notice in brackets tells what could not be read."""

    sender: str
    subject: str
    sent_at: datetime | None
    text: str


def read_email(content: bytes, extension: str) -> ReceivedEmail:
    """Read a file in a child process, whose time and memory are limited.

    Args:
        extension: A key of READERS.

    Raises:
        BusinessRuleError: The file is damaged, or too many files are being read.
    """

    def read() -> ReceivedEmail:
        try:
            return READERS[extension](content)
        except Exception as error:  # Neither library has an error of its own for a damaged file.
            raise BusinessRuleError(UNREADABLE_MESSAGE) from error

    return read_with_limits(LIMITS, read)


def read_eml(content: bytes) -> ReceivedEmail:
    message = message_from_bytes(content.removeprefix(BOM_UTF8).lstrip(), policy=policy.default)
    if not any(name in message for name in ("From", "Subject", "Date")):
        raise ValueError("The file has no header.")
    sent_at = getattr(message["Date"], "datetime", None)
    parts = list(_iter_parts(message))
    if any(isinstance(defect, CloseBoundaryNotFoundDefect) for defect in message.defects):
        parts.append(_Part(INCOMPLETE_NOTICE))
    text = "\n\n".join(part.text for part in parts)
    names = [part.file_name for part in parts if part.file_name]
    recipients = [str(header) for name in ("To", "Cc") for header in message.get_all(name, [])]
    return _build_email(_get_sender(message), message.get("Subject", ""), sent_at, text, names, recipients)


@dataclass(frozen=True)
class _Part:
    """A text of an e-mail, or the name of one of its attachments."""

    text: str = ""
    file_name: str = ""


def _get_sender(message: EmailMessage) -> str:
    addresses = getattr(message["From"], "addresses", ())
    senders = [_format_sender(address.display_name, address.addr_spec) for address in addresses]
    return ", ".join(filter(None, senders)) or str(message.get("From", ""))


def _iter_parts(part: EmailMessage) -> Iterator[_Part]:
    """Yield the texts in reading order. `get_body()` drops what follows a picture, and forwarded mail."""
    content_type = part.get_content_type()
    children = cast(list[EmailMessage], part.get_payload()) if part.is_multipart() else []
    if content_type == "message/rfc822":
        for forwarded in children:
            subject = forwarded.get("Subject", "")
            yield _Part(f"[Message transféré]\nDe : {_get_sender(forwarded)}\nObjet : {subject}")
            yield from _iter_parts(forwarded)
    elif content_type == "multipart/alternative":
        versions = [list(_iter_parts(child)) for child in children]
        yield from next((parts for parts in versions if any(item.text.strip() for item in parts)), [])
    elif children:
        # The other parts of "related" are the pictures of the first.
        for child in children[:1] if content_type == "multipart/related" else children:
            yield from _iter_parts(child)
    elif content_type in ("text/plain", "text/html") and not part.is_attachment():
        yield _Part(_decode(part))
    else:
        yield _Part(file_name=part.get_filename(""))


def _decode(part: EmailMessage) -> str:
    """Read a text in the character set that it declares. Nothing is guessed: a notice tells what is lost."""
    charset = part.get_content_charset("us-ascii")
    payload = cast(bytes, part.get_payload(decode=True))
    try:
        text = payload.decode(CHARSET_SUPERSETS.get(charset, charset), errors="replace")
    except LookupError:
        return UNKNOWN_CHARSET_NOTICE
    return html_to_plain_text(text, is_wrapped=False) if part.get_content_subtype() == "html" else text


def read_msg(content: bytes) -> ReceivedEmail:
    from oxmsg import Message
    from oxmsg.domain import constants

    message = Message.load(content)
    text = _get_property(message, constants.PID_BODY)
    if not text:
        with suppress(LookupError, ValueError):
            text = html_to_plain_text(message.html_body or "", is_wrapped=False)
    names = [
        attachment.file_name or attachment.properties.str_prop_value(constants.PID_DISPLAY_NAME) or ""
        for attachment in message.attachments
        if not (attachment.properties.int_prop_value(constants.PID_ATTACH_FLAGS) or 0) & INLINE_IMAGE_FLAG
    ]
    subject = _get_property(message, constants.PID_SUBJECT)
    recipients = [_format_sender(row.name, row.email_address) for row in message.recipients]
    return _build_email(_get_outlook_sender(message), subject, message.sent_date, text, names, recipients)


def _get_outlook_sender(message: OutlookMessage) -> str:
    """Return whom Outlook shows as the sender. `message.sender` may be encoded, or an Exchange path."""
    from oxmsg.domain import constants

    for name_id, *address_ids in (
        (
            constants.PID_SENT_REPRESENTING_NAME,
            PID_SENT_REPRESENTING_SMTP_ADDRESS,
            constants.PID_SENT_REPRESENTING_EMAIL_ADDRESS,
        ),
        (constants.PID_SENDER_NAME, constants.PID_SENDER_SMTP_ADDRESS, constants.PID_SENDER_EMAIL_ADDRESS),
    ):
        addresses = [_get_property(message, address_id) for address_id in address_ids]
        address = next((address for address in addresses if "@" in address), "")
        if sender := _format_sender(_get_property(message, name_id), address):
            return sender
    return ""


def _get_property(message: OutlookMessage, property_id: int) -> str:
    """Return a text of an Outlook message, or "" if it is missing or cannot be decoded."""
    try:
        return (message.properties.str_prop_value(property_id) or "").strip("\0 \r\n")
    except KeyError, UnicodeDecodeError:
        return ""


def _format_sender(name: str, address: str) -> str:
    if "@" not in address and name:  # Exchange has paths of its own.
        return name
    if address in ("", "<>"):
        return name
    return f"{name} <{address}>" if name and name != address else address


def _build_email(
    sender: str,
    subject: str,
    sent_at: datetime | None,
    text: str,
    file_names: list[str],
    recipients: list[str],
) -> ReceivedEmail:
    """The text ends with the recipients, by which an erasure finds the e-mails that only address somebody."""
    text = normalize_multiline(_replace_raw_bytes(text))
    sender = normalize_line(_replace_raw_bytes(sender))
    subject = normalize_line(_replace_raw_bytes(subject))
    paragraphs = [text[:MAX_TEXT_LENGTH] or NO_TEXT_NOTICE]
    if len(text) > MAX_TEXT_LENGTH:
        paragraphs.append(TRUNCATION_NOTICE)
    if "\N{REPLACEMENT CHARACTER}" in f"{sender}{subject}{text}":
        paragraphs.append(LOST_CHARACTERS_NOTICE)
    names = [normalize_line(_replace_raw_bytes(name))[:150] for name in file_names if name]
    if len(names) > MAX_NAMED_ATTACHMENTS:
        names[MAX_NAMED_ATTACHMENTS:] = ["…"]
    if names:
        paragraphs.append(f"[Joint à l’original : {', '.join(names)}]")
    if addressed_to := normalize_line(_replace_raw_bytes(", ".join(filter(None, recipients)))):
        paragraphs.append(f"[Adressé à : {addressed_to[:MAX_TEXT_LENGTH]}]")
    return ReceivedEmail(sender, subject, sent_at, "\n\n".join(paragraphs))


def _replace_raw_bytes(text: str) -> str:
    """Read as UTF-8 (RFC 6532) the bytes that the parser leaves in an address, which no database stores."""
    return text.encode(errors="surrogateescape").decode(errors="replace")


READERS: dict[str, Callable[[bytes], ReceivedEmail]] = {".eml": read_eml, ".msg": read_msg}
