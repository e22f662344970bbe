"""The services that store a message, test it, and queue its e-mails."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from email.utils import parseaddr, quote
from hashlib import sha256

from django.conf import settings
from django.db import transaction
from django.db.models.functions import Length
from django.tasks import task
from django.utils import timezone
from django.utils.text import capfirst

from association.correspondence.audiences import Addressee, Audience, get_audience, group_by_mailbox
from association.correspondence.links import FileLink
from association.correspondence.models import Correspondence
from association.correspondence.rules import choose_linked_files, clean_body, starts_with_greeting
from association.people.models import Person, User
from cms.backoffice.list_actions.registry import Target
from cms.backoffice.list_actions.runs import report_targets
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.pacing import pace
from cms.mail.identity import get_current_identity
from cms.mail.models import Attachment, get_reference
from cms.mail.services import MAX_SENDER_NAME_LENGTH, AttachmentFile, queue_email
from cms.ops.jobs.recovery import resumable

NO_RECIPIENT_ERROR = "Aucun de ces destinataires ne peut recevoir d’e-mail : le message n’est pas envoyé."
#: How many records a request reads to find somebody reachable, before it reads them all.
SAMPLE_SIZE = 20
#: A message that is still pending after this long has lost its task, or waits behind a long one.
STALLED_AFTER = timedelta(minutes=2)


@dataclass(frozen=True)
class Draft:
    """What the writer submitted.

    Attributes:
        keys: The primary keys of the selected records, which the audience understands.
        submission: A random value of the form's page. The same draft is sent once for each value and day.
    """

    audience: Audience
    keys: Sequence[int]
    subject: str
    body: str
    roles: Sequence[str] = ()
    copies: Sequence[str] = ()
    files: Sequence[AttachmentFile] = ()
    has_greeting: bool = True
    submission: str = ""


@transaction.atomic
def send_message(*, draft: Draft, user: User, audit_data: dict[str, object] | None = None) -> Correspondence:
    """Store a message, and leave its e-mails to the worker. A repeated submission returns the first message.

    Args:
        audit_data: Identifiers to add to the entry of the audit log.

    Raises:
        BusinessRuleError: None of the addressees can be reached.
    """
    if _find_reachable(draft) is None:
        raise BusinessRuleError(NO_RECIPIENT_ERROR)
    message, created = _store_draft(draft, user, Correspondence.Kind.SENT)
    if created:
        data = {"records": len(draft.keys), **(audit_data or {})}
        audit.record(message, "correspondence.send", user=user, data=data)
        queue_message_emails.enqueue(message.pk)
    return message


@transaction.atomic
def send_test(*, draft: Draft, user: User) -> None:
    """E-mail a draft to its writer alone, as one of its recipients would get it."""
    example = _find_reachable(draft) or Addressee()
    message, _ = _store_draft(replace(draft, keys=(), copies=()), user, Correspondence.Kind.TEST)
    _Mailer(message).queue(user.email, name=example.name, topics=_get_topics([example]))


def store_files(*, correspondence: Correspondence, files: Sequence[AttachmentFile]) -> None:
    """Store the files of a message or a letter, once for all its e-mails."""
    linked = choose_linked_files([len(file.content) for file in files])
    for position, file in enumerate(files):
        Attachment.objects.create(
            related_record=get_reference(correspondence),
            name=file.name,
            content_type=file.content_type,
            content=file.content,
            is_linked=position in linked,
        )


def get_author_name(user: User) -> str:
    """Return the name of a user's record, or else of their account, which may have none."""
    person = Person.objects.filter(user=user).first()
    return str(person) if person else user.get_full_name()


def format_sender(author_name: str) -> str:
    """Return the From header of an e-mail that somebody wrote: their name, at the site's address."""
    network = get_current_identity().name
    name = f"{author_name} ({network})" if author_name else network
    _, site_address = parseaddr(settings.DEFAULT_FROM_EMAIL)
    return f'"{quote(name[:MAX_SENDER_NAME_LENGTH])}" <{site_address}>'


def _get_topics(addressees: Sequence[Addressee]) -> list[str]:
    return sorted({addressee.topic for addressee in addressees if addressee.topic})


def _find_reachable(draft: Draft) -> Addressee | None:
    for keys in (draft.keys[:SAMPLE_SIZE], draft.keys[SAMPLE_SIZE:]):
        for addressee in draft.audience.get_addressees(keys, draft.roles):
            if not addressee.obstacle:
                return addressee
    return None


def _store_draft(draft: Draft, user: User, kind: Correspondence.Kind) -> tuple[Correspondence, bool]:
    values = {
        "kind": kind,
        "dated_on": today(),
        "subject": draft.subject,
        "body": clean_body(draft.body),
        "author_id": user.pk,
        "author_name": get_author_name(user),
        "reply_to": user.email,
        "read_permission": draft.audience.read_permission,
        "audience": draft.audience.code,
        "roles": list(draft.roles),
        "copies": list(draft.copies),
        "has_greeting": draft.has_greeting,
    }
    keys = sorted(set(draft.keys))
    # A page names its submission, whose list may have changed by the time that it is repeated.
    digest = sha256(repr([values, draft.submission or keys]).encode())
    for file in draft.files:
        digest.update(file.content)
    message, created = Correspondence.objects.get_or_create(
        key=digest.hexdigest(), defaults=values | {"pending_keys": keys or None}
    )
    if created:
        store_files(correspondence=message, files=draft.files)
    return message, created


class _Mailer:
    """What the e-mails of one message share."""

    def __init__(self, message: Correspondence) -> None:
        self.message = message
        self.sender = format_sender(message.author_name)
        linked = message.files.filter(is_linked=True).annotate(size=Length("content"))
        self.context = {
            "message": message,
            "adds_greeting": message.has_greeting and not starts_with_greeting(message.body),
            "topics": [],
            "links": [(file, FileLink(file).url) for file in linked],
            "reason": get_audience(message.audience).reason,
        }

    def queue(self, address: str, addressee: Addressee | None = None, **context: object) -> None:
        """Queue the e-mail of a mailbox, unless it already has one."""
        record = (addressee.person or addressee.organisation) if addressee else None
        queue_email(
            kind=self.message.audience,
            to=address,
            template="association/correspondence/emails/message.html",
            context=self.context | context,
            sender=self.sender,
            reply_to=self.message.reply_to,
            recipient=record,
            related_record=self.message,
            key=f"correspondence:{self.message.key}:{address}",
        )


@resumable
@task(backend="background")
def queue_message_emails(message_id: int) -> None:
    """Queue one e-mail for each mailbox of a message, and file it in the records of its recipients.

    Each e-mail has a unique key, so a second run, even a simultaneous one, adds only those that are missing.
    """
    message = Correspondence.objects.filter(pk=message_id).first()
    if message is None or message.pending_keys is None:
        return
    audience = get_audience(message.audience)
    everybody = audience.get_addressees(message.pending_keys, message.roles)
    mailboxes = group_by_mailbox(everybody)
    reached = [addressee for addressees in mailboxes.values() for addressee in addressees]
    message.people.add(*(addressee.person for addressee in reached if addressee.person))
    message.organisations.add(*(addressee.organisation for addressee in reached if addressee.organisation))
    mailer = _Mailer(message)
    for address, addressees in pace(mailboxes.items()):
        names = {addressee.name for addressee in addressees if addressee.name}
        name = names.pop() if len(names) == 1 else ""
        mailer.queue(address, addressees[0], name=name, topics=_get_topics(addressees))
    for address in message.copies:
        mailer.queue(address, is_copy=True, recipient_count=len(mailboxes), first=next(iter(reached), None))
    report_targets(token=message.key or "", targets=_iter_targets(everybody))
    Correspondence.objects.filter(pk=message_id).update(pending_keys=None)


def _iter_targets(addressees: Sequence[Addressee]) -> Iterator[Target]:
    """Yield the lines of the report that the writer of a message to a list reads."""
    for addressee in addressees:
        if record := addressee.person or addressee.organisation:
            capacity = "" if addressee.label == addressee.name else f" ({addressee.label})"
            refusal = f"{capfirst(addressee.obstacle)}{capacity}." if addressee.obstacle else ""
            yield Target(record, refusal, note=f"E-mail préparé{capacity}.")


def resume_stalled_messages() -> None:
    """Finish the messages that their task has not finished."""
    stalled = Correspondence.objects.filter(
        pending_keys__isnull=False, created_at__lt=timezone.now() - STALLED_AFTER
    )
    for message_id in list(stalled.values_list("pk", flat=True)):
        queue_message_emails.call(message_id)
