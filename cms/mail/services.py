"""Services that queue an e-mail, and that let staff resend it, cancel it or mark it as delivered."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from email.utils import make_msgid, parseaddr
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import Model, Q, QuerySet
from django.utils import timezone

from cms.core.cleaners import canonical_email, strip_plus_tag
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.modules import is_mail_kind_available
from cms.mail import calendar, identity, rules
from cms.mail.invitations import Invitation, prepare_meeting_request
from cms.mail.kinds import get_kind, get_resend_advice, get_warning_codes
from cms.mail.models import Attachment, Message, MessageEvent, State, get_reference
from cms.mail.personal_links import has_personal_link, may_invite_replies, replace_wide_links
from cms.mail.plain_text import html_to_plain_text
from cms.mail.rendering import render_email
from cms.mail.repeats import get_repeat_key, is_sending_again

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


#: The headers that are generated from the fields of the message or by the MIME encoding.
RESERVED_HEADERS_PATTERN = re.compile(
    r"(message-id|date|from|sender|to|cc|bcc|subject|reply-to|mime-version|content-.*)", re.IGNORECASE
)
HEADER_NAME_PATTERN = re.compile(r"[!-9;-~]+")  # RFC 5322 §3.6.8
MAX_SENDER_NAME_LENGTH = 100
MAX_KEY_LENGTH = 200
INVALID_ADDRESS_ERROR = "Cette adresse e-mail n’est pas valide."
DAILY_LIMIT_ERROR = "Trop d’e-mails ont été demandés en un jour pour cette adresse."


@dataclass(frozen=True)
class AttachmentFile:
    """A file to attach to an e-mail."""

    name: str
    content_type: str
    content: bytes


def queue_email(
    *, template: str, context: Mapping[str, object], key: str | None = None, **options: Any
) -> Message:
    """Render an e-mail template, given by its path in templates/, and queue the result for one recipient.

    Args:
        key: An idempotency key. If a message already has it, that message is returned and nothing is
            rendered.
        options: The other arguments of queue_raw_email(). `kind` and `to` are required.
    """
    if key and not is_sending_again() and (existing := Message.objects.filter(key=_shorten_key(key)).first()):
        return existing
    rendered = render_email(template, {**context, "recipient_email": extract_email_address(options["to"])})
    return queue_raw_email(
        subject=rendered.subject, text=rendered.text, html=rendered.html, key=key, **options
    )


@transaction.atomic
def queue_raw_email(
    *,
    kind: str,
    to: str,
    subject: str,
    text: str,
    html: str = "",
    sender: str = "",
    recipient: Model | None = None,
    related_record: Model | None = None,
    attachments: Collection[AttachmentFile] = (),
    invitation: Invitation | None = None,
    headers: Mapping[str, object] | None = None,
    key: str | None = None,
    not_before: datetime | None = None,
    reply_to: str = "",
    has_unverified_recipient: bool = False,
) -> Message:
    """Queue an e-mail that is already rendered. It is sent only after the caller's transaction commits.

    The message is confidential if its kind is secret or if it contains a personal link. The back office then
    hides its body, which is erased once the message is sent. A link that is wider than the message is
    replaced, and one that must not be quoted removes the Reply-To (see personal_links.py).

    An invalid address, or one that is over its daily limit, raises no error: the message is saved as
    rejected, with the reason. One bad address thus does not stop a caller that writes to several people.
    Likewise, the message of a module that is off is saved as cancelled.

    Args:
        kind: The code of a registered kind (cms.mail.kinds).
        text: The plain-text body. If it is empty, it is derived from `html`.
        recipient: The record of the addressee, whose detail page lists the message.
        related_record: The record that the message delivers, whose pages show a warning if delivery fails.
        invitation: Makes the e-mail a meeting request. Replies go to its organiser by default.
        key: An idempotency key. If a message already has it, that message is returned.
        not_before: An aware datetime before which the message is not sent.
        has_unverified_recipient: The address is unverified, so the daily limit applies even if the kind does
            not ask for it.

    Raises:
        LookupError: The kind is not registered.
        ValueError: A header name is invalid.
    """
    message_kind = get_kind(kind)
    is_unverified = has_unverified_recipient or message_kind.has_unverified_recipient
    address = extract_email_address(to)
    invitation_fields: dict[str, object] = {}
    if invitation:
        request = prepare_meeting_request(invitation, address)
        attachments = [
            AttachmentFile(calendar.FILE_NAME, request.content_type, request.content),
            *attachments,
        ]
        if invitation.sets_reply_to:
            reply_to = reply_to or invitation.organiser.email
        invitation_fields = {"invitation_key": request.key, "invitation": request.details}
    text = replace_wide_links(text, kind)
    html = replace_wide_links(html, kind)
    texts = [text, html, *map(_get_calendar_text, attachments)]
    if reply_to and not may_invite_replies(*texts):
        reply_to = ""
    is_secret = message_kind.is_secret or has_personal_link(*texts)
    recipient_type = ContentType.objects.get_for_model(recipient) if recipient else None
    content = {
        "kind": kind,
        "address": address[: rules.MAX_EMAIL_ADDRESS_LENGTH],
        "recipient_type": recipient_type,
        "recipient_id": recipient.pk if recipient else None,
        "related_record": get_reference(related_record) if related_record else "",
        "sender": _format_sender(sender),
        "reply_to": rules.clean_header_text(reply_to)[:254],
        "subject": rules.clean_header_text(subject)[:500],
        "text": rules.clean_body_text(text or html_to_plain_text(html)),
        "html": rules.clean_body_text(html),
        "headers": _clean_headers(headers or {}),
        "is_secret": is_secret,
        "not_before": not_before,
        **invitation_fields,
    }
    if key and is_sending_again() and Message.objects.filter(key=_shorten_key(key)).exists():
        key = get_repeat_key(key)
    if key:
        message, created = Message.objects.get_or_create(
            key=_shorten_key(key), defaults=content | {"message_id": make_message_id()}
        )
        if not created:
            return message
    else:
        message = Message.objects.create(**content, message_id=make_message_id())
    Attachment.objects.bulk_create(
        Attachment(
            message=message,
            name=rules.clean_header_text(file.name)[:150],
            content_type=rules.clean_header_text(file.content_type)[:150],
            content=file.content,
        )
        for file in attachments
    )
    if rules.to_envelope_address(address) is None:
        reject_message(message, INVALID_ADDRESS_ERROR)
    elif is_unverified and _count_recent_messages(kind, address) > rules.MAX_UNVERIFIED_EMAILS_PER_DAY:
        reject_message(message, DAILY_LIMIT_ERROR)
    elif not (is_mail_kind_available(kind) or message_kind.is_security_warning):
        return cancel(message=message, user=None)
    return message


def has_reached_daily_limit(kind: str, address: str) -> bool:
    """Return whether one more e-mail of a kind to an unverified address would be rejected."""
    return _count_recent_messages(kind, address) >= rules.MAX_UNVERIFIED_EMAILS_PER_DAY


def _count_recent_messages(kind: str, address: str) -> int:
    """Count the messages of a kind queued for an address in the last 24 hours.

    An address with a +tag counts the messages of its whole mailbox, and an untagged address only its own.
    Messages rejected without any attempt are left out, and each kind is counted separately.
    """
    since = timezone.now() - timedelta(days=1)
    recent = Message.objects.filter(kind=kind, created_at__gt=since).exclude(state=State.REJECTED, attempts=0)
    same_recipient = (
        Q(address=address) if address == strip_plus_tag(address) else same_mailbox_q("address", address)
    )
    return recent.filter(same_recipient).count()


def same_mailbox_q(column: str, address: str) -> Q:
    """Return a Q object that matches the addresses of the same mailbox, with or without a +tag."""
    local, _, domain = strip_plus_tag(address).rpartition("@")
    tagged = {f"{column}__startswith": f"{local}+", f"{column}__endswith": f"@{domain}"}
    return Q(**{column: f"{local}@{domain}"}) | Q(**tagged)


def _get_calendar_text(file: AttachmentFile) -> str:
    """Return the unfolded text of an iCalendar attachment (RFC 5545 §3.1), or "" for any other file."""
    if not file.content_type.startswith("text/calendar"):
        return ""
    return file.content.decode("utf-8", "replace").replace("\r\n ", "")


def extract_email_address(to: str) -> str:
    """Return the lower-case address in "Éva Durand <Eva@chu.invalid>".

    If no address can be parsed, the whole text is normalised and returned.
    """
    parsed = parseaddr(to)[1]
    return canonical_email(parsed if "@" in parsed else to)


def make_message_id() -> str:
    """Generate a Message-ID. A message keeps it when it is resent, so a server can detect a duplicate."""
    return make_msgid(domain=urlsplit(settings.SITE_URL).hostname or "localhost")


def reject_message(message: Message, reason: str) -> None:
    """Mark a message that cannot be sent as rejected, with the reason. The caller must hold its row lock."""
    message.state = State.REJECTED
    message.reply = reason[:300]
    message.settled_at = timezone.now()
    message.lease_owner = message.lease_until = None
    erase_secret_body(message)
    message.save()
    MessageEvent.objects.create(message=message, kind=MessageEvent.Kind.REJECTED, detail=reason[:300])


def _format_sender(sender: str) -> str:
    """Return the From value, adding the network's name if DEFAULT_FROM_EMAIL is a bare address."""
    sender = rules.clean_header_text(sender or settings.DEFAULT_FROM_EMAIL)
    if sender == settings.DEFAULT_FROM_EMAIL and parseaddr(sender)[1] == sender:
        name = rules.clean_header_text(identity.get_current_identity().name)[:MAX_SENDER_NAME_LENGTH]
        # The name is stored unencoded. Accents are encoded when the MIME message is built.
        return '"{}" <{}>'.format(re.sub(r'["\\\\]', "’", name), sender)
    return sender[:254]


def _clean_headers(headers: Mapping[str, object]) -> dict[str, str]:
    """Return the extra headers with single-line values, leaving out the reserved ones."""
    for name in headers:
        if not HEADER_NAME_PATTERN.fullmatch(name):
            raise ValueError(f"not the name of a header: {name!r}")
    return {
        name: rules.clean_header_text(str(value))
        for name, value in headers.items()
        if not RESERVED_HEADERS_PATTERN.fullmatch(name)
    }


def _shorten_key(key: str) -> str:
    """Return the idempotency key, or its SHA-256 digest if it is too long for the column."""
    return key if len(key) <= MAX_KEY_LENGTH else hashlib.sha256(key.encode()).hexdigest()


def resend(*, message: Message, user: User | None) -> Message:
    """Queue an uncertain or rejected message again, with the same Message-ID.

    Raises:
        BusinessRuleError: The message is in another state, its confidential body was erased, or its address
            is invalid.
    """
    return _apply_staff_action(
        message,
        user,
        guard=check_can_resend,
        event=MessageEvent.Kind.RESENT,
        changes={"state": State.QUEUED, "attempts": 0, "not_before": None, "settled_at": None},
    )


def mark_delivered(*, message: Message, user: User | None) -> Message:
    """Record that an uncertain message was delivered. Raise BusinessRuleError in any other state."""
    return _apply_staff_action(
        message,
        user,
        guard=check_uncertain,
        event=MessageEvent.Kind.DELIVERED,
        changes={"state": State.ACCEPTED, "settled_at": timezone.now()},
    )


def cancel(*, message: Message, user: User | None) -> Message:
    """Cancel a queued or claimed message.

    A sender that has already claimed it sees the cancellation in its last check (MailQueue.mark_sending).

    Raises:
        BusinessRuleError: The message is in another state, or is a security warning.
    """
    return _apply_staff_action(
        message,
        user,
        guard=check_can_cancel,
        event=MessageEvent.Kind.CANCELLED,
        changes={"state": State.CANCELLED, "settled_at": timezone.now()},
    )


@transaction.atomic(savepoint=False)
def cancel_waiting(messages: QuerySet[Message]) -> None:
    """Cancel those of some messages that have not left, in a constant number of queries."""
    waiting = messages.filter(state__in=(State.QUEUED, State.CLAIMED)).order_by("pk")
    keys = list(waiting.select_for_update().values_list("pk", flat=True))
    cancelled = Message.objects.filter(pk__in=keys)
    cancelled.update(state=State.CANCELLED, settled_at=timezone.now(), lease_owner=None, lease_until=None)
    if not settings.OUTBOX_KEEP_SECRET_BODIES:
        cancelled.filter(is_secret=True).update(text="", html="")
        Attachment.objects.filter(message__in=keys, message__is_secret=True).delete()
    MessageEvent.objects.bulk_create(
        MessageEvent(message_id=key, kind=MessageEvent.Kind.CANCELLED) for key in keys
    )


@transaction.atomic
def _apply_staff_action(
    message: Message,
    user: User | None,
    *,
    guard: Callable[[Message], None],
    event: MessageEvent.Kind,
    changes: Mapping[str, object],
) -> Message:
    """Lock the message, call the guard, apply the changes and record the event."""
    message = lock_record(message)
    guard(message)
    for name, value in changes.items():
        setattr(message, name, value)
    message.lease_owner = message.lease_until = None
    if message.state in (State.ACCEPTED, State.CANCELLED):
        erase_secret_body(message)
    message.save()
    MessageEvent.objects.create(message=message, kind=event, user=user)
    return message


def _check_state(message: Message, *allowed: State) -> None:
    if message.state not in allowed:
        raise BusinessRuleError(
            f"Cet e-mail a maintenant le statut « {message.get_state_display().lower()} »."
        )


def check_uncertain(message: Message) -> None:
    """Raise BusinessRuleError unless the delivery of a message is uncertain."""
    _check_state(message, State.UNCERTAIN)


def check_can_cancel(message: Message) -> None:
    """Raise BusinessRuleError if a message is a security warning, or no longer waits to be sent."""
    if message.kind in get_warning_codes():
        raise BusinessRuleError("Cet e-mail est une alerte de sécurité : son envoi ne peut pas être annulé.")
    _check_state(message, State.QUEUED, State.CLAIMED)


def check_can_resend(message: Message) -> None:
    """Raise BusinessRuleError unless a message failed or is uncertain, and has a body and a valid address."""
    _check_state(message, State.UNCERTAIN, State.REJECTED)
    if message.is_body_erased:
        raise BusinessRuleError(
            "Le texte de cet e-mail confidentiel a été effacé : il ne peut pas être renvoyé. "
            + get_resend_advice(message.kind)
        )
    if rules.to_envelope_address(message.address) is None:
        raise BusinessRuleError(INVALID_ADDRESS_ERROR)


def erase_secret_body(message: Message) -> None:
    """Erase the body and attachments of a confidential message, unless OUTBOX_KEEP_SECRET_BODIES is set.

    The caller must save the message.
    """
    if message.is_secret and not settings.OUTBOX_KEEP_SECRET_BODIES:
        message.text = message.html = ""
        message.attachments.all().delete()
