"""The e-mails that an act queues, and their correction when the act is taken back."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING, Any

from django.contrib.auth import get_user_model
from django.db.models import Model
from django.db.models.signals import post_save
from django.dispatch import receiver

from cms.core.errors import apply_to_each
from cms.mail.models import Message, State
from cms.mail.services import cancel, queue_email

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

_queued: ContextVar[list[Message] | None] = ContextVar("queued_messages", default=None)


@contextmanager
def collect_messages() -> Iterator[list[Message]]:
    """Yield the list of the e-mails that the block queues."""
    messages: list[Message] = []
    with _queued.set(messages):
        yield messages


@receiver(post_save, sender=Message)
def _note_message(instance: Message, created: bool, **kwargs: object) -> None:
    messages = _queued.get()
    if created and messages is not None:
        messages.append(instance)


def correct_messages(
    message_ids: Collection[int], *, told: Collection[str], user: User | None, separated: Model | None = None
) -> None:
    """Cancel those of the e-mails that have not left, and send one correction to each reader of the others.

    Args:
        told: The addresses that need no correction, because the undo has just written to them.
        separated: The record that an undone merge gives back. The two may be two people, so each mailbox
            that is still on either record gets the correction of what it was sent.
    """
    messages = Message.objects.filter(pk__in=message_ids).exclude(state__in=[State.CANCELLED, State.REJECTED])
    outcome = apply_to_each(messages.order_by("pk"), lambda message: cancel(message=message, user=user))
    # The act may be entered again, and its e-mails must not then pass for duplicates.
    Message.objects.filter(pk__in=message_ids).update(key=None)
    by_reader = defaultdict(list)
    for message, _ in outcome.refused:
        recipient, address = _get_reader(message)
        if separated and message.address in [*_get_addresses(recipient), *_get_addresses(separated)]:
            address = message.address
        by_reader[recipient, address].append(message)
    for (recipient, address), sent in by_reader.items():
        if address and address not in told:
            queue_email(
                kind="outbox.correction",
                to=address,
                template="cms/mail/emails/correction.html",
                context={"sent": sent},
                recipient=recipient,
            )


def _get_reader(message: Message) -> tuple[Any, str]:
    """Return the recipient and the address. A person is written to where they read their e-mail today."""
    if message.recipient_type is None:
        return None, message.address
    recipient = message.recipient_type.get_all_objects_for_this_type(pk=message.recipient_id).first()
    if isinstance(recipient, get_user_model()):
        person = getattr(recipient, "person", None)
        return recipient, person.preferred_email if person else recipient.email
    return recipient, getattr(recipient, "preferred_email", message.address)


def _get_addresses(record: Any) -> list[str]:
    """Return the addresses of a person, or none for another record."""
    return record.get_emails() if hasattr(record, "get_emails") else []
