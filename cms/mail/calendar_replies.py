"""Record the answers that calendars send to the site's mailbox, and pass the rest to the organiser.

The proof of a reply is the ORGANIZER address that it was sent to, which cannot be guessed and was given to
one mailbox for one event. A colleague to whom the invitation was forwarded writes to it too, so the sender
and the attendee must also be the invitee. That colleague could still forge a reply, just as they could use
the personal link. A reply from an alias, or inside a winmail.dat, is passed on and not recorded.

An app takes answers by calling `register_answer_handler()` in its calendar_answers.py.
"""

import hashlib
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from email.message import Message as Email

from django.db import transaction
from django.db.models import Model
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.modules import is_mail_kind_available
from cms.mail.calendar import ParticipationStatus
from cms.mail.calendar_reader import CalendarReply, get_part_text, get_subject, parse_reply
from cms.mail.invitations import get_invitation_messages, get_network_organiser, make_invitation_key
from cms.mail.models import Message, get_reference
from cms.mail.plain_text import html_to_plain_text
from cms.mail.rules import to_envelope_address
from cms.mail.services import extract_email_address, queue_email
from cms.security.token_urls import redact_tokens

ORGANISER_ADDRESS_PATTERN = re.compile(r"\+agenda\.([0-9a-f]{24})@")
RECIPIENT_HEADERS = ("To", "Cc", "Delivered-To", "X-Original-To")
#: The limit for each invitation. It ends a loop with an autoresponder that does not say that it is one.
MAX_FORWARDS_PER_DAY = 20
STATUS_LABELS: dict[str, str] = {
    ParticipationStatus.ACCEPTED: "Invitation acceptée",
    ParticipationStatus.DECLINED: "Invitation refusée",
    ParticipationStatus.TENTATIVE: "Participation incertaine",
}
#: How Outlook and Google start the subject of a reply, in French and in English.
ANSWER_SUBJECT_PATTERN = re.compile(
    r"(invitation )?(accept|refus|provisoire|declined|tentative)[^:]{0,30}:", re.IGNORECASE
)
WITHDRAWN_MESSAGE = "Cette invitation n’est plus valable."


@dataclass(frozen=True, kw_only=True)
class CalendarAnswer:
    """An acceptance or a refusal that provably comes from the mailbox that was invited.

    Attributes:
        record_id: The primary key of `Invitation.record`.
        recipient_id: The primary key of the e-mail's recipient.
        given_at: The time to compare with that of the answer on file.
    """

    record_id: int
    recipient_id: int
    address: str
    status: ParticipationStatus
    given_at: datetime

    def is_older_than(self, answered_at: datetime | None) -> bool:
        """Return whether the answer on file was given after this one. Calendars count in whole seconds."""
        return answered_at is not None and self.given_at < answered_at.replace(microsecond=0)


AnswerHandler = Callable[[CalendarAnswer], bool]
_handlers: dict[str, AnswerHandler] = {}


def register_answer_handler(model: type[Model], handler: AnswerHandler) -> None:
    """Register the function that records the answers to the invitations whose `record` is of this model.

    It runs in a transaction and returns whether it changed the answer on file. If it raises
    BusinessRuleError, the reply goes to the organiser with that message.
    """
    _handlers[model._meta.label_lower] = handler


@transaction.atomic
def handle_reply(*, email: Email, raw: bytes) -> bool:
    """Record or forward an e-mail about an invitation, and return whether it can leave the mailbox."""
    reply = parse_reply(email)
    addressed_key = _find_key(email)
    claimed_key = make_invitation_key(reply.uid, reply.attendee) if reply else ""
    key = addressed_key or claimed_key
    messages = list(get_invitation_messages(key).select_for_update(of=("self",))) if key else []
    if not messages:
        return False
    latest = messages[0]
    if reply is None:
        if ANSWER_SUBJECT_PATTERN.match(get_subject(email)):
            return _forward(email, raw, latest, reason="Le site n’a pas pu y lire la réponse de l’agenda.")
        # Google marks its calendar replies as automatic too, so only other e-mails are tested.
        return not _is_automatic(email) and _forward(email, raw, latest)
    if addressed_key != claimed_key or _get_sender(email) != latest.address:
        reason = "Rien ne prouve qu’elle vient de la personne invitée, qui a pu transférer l’invitation."
        return _forward(email, raw, latest, reply, reason)
    try:
        _apply_reply(reply, messages)
    except BusinessRuleError as error:
        return _forward(email, raw, latest, reply, str(error))
    if reply.comment or _has_files(email):
        return _forward(email, raw, latest, reply)
    return True


def _apply_reply(reply: CalendarReply, messages: list[Message]) -> None:
    """Record the invitee's reply if it says something new, or raise BusinessRuleError with the reason."""
    sent = messages[0].invitation
    if reply.is_counter_proposal:
        raise BusinessRuleError("La personne propose un autre horaire.")
    if sent["method"] == "CANCEL" and reply.status == ParticipationStatus.DECLINED:
        return
    if sent["method"] == "CANCEL" or not is_mail_kind_available(messages[0].kind):
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    if not sent["record"]:
        if reply.status == ParticipationStatus.ACCEPTED:
            return
        raise BusinessRuleError("Une réponse faite depuis un agenda n’annule pas une inscription.")
    if reply.sequence != sent["sequence"]:
        raise BusinessRuleError("L’invitation a été modifiée depuis.")
    if reply.status not in (ParticipationStatus.ACCEPTED, ParticipationStatus.DECLINED):
        raise BusinessRuleError("Elle n’est ni une acceptation ni un refus.")
    current = [message for message in messages if message.invitation["sequence"] == reply.sequence]
    if len({message.recipient_id for message in current}) > 1:
        raise BusinessRuleError("Plusieurs personnes ont été invitées à cette adresse.")
    _record_answer(reply, current)


@transaction.atomic
def _record_answer(reply: CalendarReply, messages: list[Message]) -> None:
    """Record an answer in each capacity in which the person was invited, unless a later reply came first."""
    first = messages[-1]
    details = first.invitation
    sent_at = reply.sent_at.isoformat()
    if reply.sent_at < datetime.fromisoformat(details.get("replied_at", sent_at)):
        return
    # The previous reply may have been recorded after this one was sent, and must not pass for the later one.
    given_at = max(reply.sent_at, datetime.fromisoformat(details.get("recorded_at", sent_at)))
    for reference in sorted({message.invitation["record"] for message in messages} - {""}):
        model_label, _, pk = reference.partition(":")
        answer = CalendarAnswer(
            record_id=int(pk),
            recipient_id=first.recipient_id or 0,
            address=first.address,
            status=ParticipationStatus(reply.status),
            given_at=given_at,
        )
        if _handlers[model_label](answer):
            details["recorded_at"] = timezone.now().isoformat()
    details["replied_at"] = sent_at
    first.save(update_fields=["invitation"])


def _forward(
    email: Email, raw: bytes, message: Message, reply: CalendarReply | None = None, reason: str = ""
) -> bool:
    """Pass an e-mail to the organiser as text, once, and return whether nothing was left behind.

    A reply often quotes the invitation, so its personal links are removed.
    """
    since = timezone.now() - timedelta(days=1)
    forwards = Message.objects.filter(related_record=get_reference(message), created_at__gt=since)
    if forwards.count() >= MAX_FORWARDS_PER_DAY:
        return False
    sender = _get_sender(email)
    has_files = _has_files(email)
    organiser = message.reply_to or message.invitation.get("forward_to", "")
    text = reply.comment if reply else _get_body(email)
    queue_email(
        kind="outbox.invitation_reply",
        to=to_envelope_address(extract_email_address(organiser)) or get_network_organiser().email,
        template="cms/mail/emails/invitation_reply.html",
        context={
            "invitation": message,
            "sender": sender,
            "reply": reply,
            "reply_subject": redact_tokens(get_subject(email)),
            "status": STATUS_LABELS.get(reply.status) if reply else None,
            "reason": reason,
            "text": redact_tokens(text.replace("\r\n", "\n")),
            "has_files": has_files,
        },
        related_record=message,
        reply_to=sender,
        key=f"invitation_reply:{hashlib.sha256(raw).hexdigest()}",
    )
    return not has_files


def _find_key(email: Email) -> str:
    recipients = " ".join(str(email.get(name, "")) for name in RECIPIENT_HEADERS)
    match = ORGANISER_ADDRESS_PATTERN.search(recipients.lower())
    return match[1] if match else ""


def _get_sender(email: Email) -> str:
    return extract_email_address(str(email.get("From", "")))


def _get_body(email: Email) -> str:
    return get_part_text(email, "text/plain").strip() or html_to_plain_text(get_part_text(email, "text/html"))


def _has_files(email: Email) -> bool:
    types = {
        part.get_content_type() for part in email.walk() if part.get_content_disposition() == "attachment"
    }
    return bool(types - {"text/calendar", "application/ics"})


def _is_automatic(email: Email) -> bool:
    is_auto_submitted = str(email.get("Auto-Submitted", "no")).lower() != "no"
    return is_auto_submitted or email.get_content_type() == "multipart/report"
