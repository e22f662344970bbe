"""The Django e-mail backend, which puts the e-mails of Django, Wagtail and allauth in the outbox.

An EmailMessage may have a `record` attribute: the recipient's account. Erasing that account then erases the
message too.
"""

from collections.abc import Iterable, Sequence
from email.message import Message as MimePart
from typing import cast

from django.core.mail import EmailMessage
from django.core.mail.backends.base import BaseEmailBackend
from django.db import transaction

from cms.mail.services import AttachmentFile, extract_email_address, queue_raw_email

#: These headers pass options to the outbox, and are removed before sending.
KIND_HEADER = "X-Outbox-Kind"
KEY_HEADER = "X-Outbox-Key"
OUTBOX_HEADERS = (KIND_HEADER, KEY_HEADER)


class EmailBackend(BaseEmailBackend):
    @transaction.atomic
    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        """Queue each e-mail once for each recipient, and return the number of e-mails given."""
        for mail in email_messages:
            for recipient in _deduplicate_recipients(mail.recipients()):
                _queue_for_recipient(mail, recipient)
        return len(email_messages)


def _deduplicate_recipients(recipients: Iterable[str]) -> Iterable[str]:
    """Return each To, Cc or Bcc recipient once. Each gets a separate message and sees no other address."""
    return {extract_email_address(recipient): recipient for recipient in recipients}.values()


def _queue_for_recipient(mail: EmailMessage, recipient: str) -> None:
    headers = dict(mail.extra_headers)
    alternatives = getattr(mail, "alternatives", [])
    html_parts = [part.content for part in alternatives if part.mimetype == "text/html"]
    other_alternatives = [
        (None, part.content, part.mimetype) for part in alternatives if part.mimetype != "text/html"
    ]
    if mail.content_subtype == "html":
        text = ""
        html = str(mail.body)
    else:
        text = str(mail.body)
        html = html_parts[0] if html_parts else ""
    key = f"{headers[KEY_HEADER]}:{extract_email_address(recipient)}" if KEY_HEADER in headers else None
    attachments = [_convert_attachment(attachment) for attachment in [*other_alternatives, *mail.attachments]]
    queue_raw_email(
        kind=headers.get(KIND_HEADER, "outbox.other"),
        to=recipient,
        recipient=getattr(mail, "record", None),
        subject=str(mail.subject),
        text=text,
        html=html,
        sender=mail.from_email,
        reply_to=", ".join(mail.reply_to),
        key=key,
        headers={name: value for name, value in headers.items() if name not in OUTBOX_HEADERS},
        attachments=attachments,
    )


def _convert_attachment(attachment: MimePart | tuple) -> AttachmentFile:
    if isinstance(attachment, MimePart):
        payload = cast(bytes | None, attachment.get_payload(decode=True))
        content = attachment.as_bytes() if payload is None else payload
        return AttachmentFile(attachment.get_filename() or "fichier", attachment.get_content_type(), content)
    name, content, content_type = attachment
    return AttachmentFile(name or "fichier", content_type or "application/octet-stream", _as_bytes(content))


def _as_bytes(content: str | bytes | EmailMessage | MimePart) -> bytes:
    """Convert the content of an attachment, which may be a forwarded e-mail, to bytes."""
    if isinstance(content, EmailMessage):
        return content.message().as_bytes()
    if isinstance(content, MimePart):
        return content.as_bytes()
    return content.encode() if isinstance(content, str) else content
