"""The registry of message kinds. Each app registers its own in mail_kinds.py.

Example:
    kinds.register("people.reset_password", "Nouveau mot de passe", is_secret=True)
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, TypedDict, Unpack

from django.core.exceptions import ImproperlyConfigured

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.mail.models import Message


@dataclass(frozen=True)
class MessageKind:
    """A category of e-mail, with the options that apply to all its messages."""

    code: str
    label: str
    #: The message is always confidential and expires after a week, like a sign-in link or a code. Any other
    #: message with a personal link is confidential too, but is still sent after a long mail server outage.
    is_secret: bool = False
    #: The message goes to an unverified address that anybody may have typed, so it is rate-limited for each
    #: mailbox (rules.MAX_UNVERIFIED_EMAILS_PER_DAY). Nobody is told of a withheld message, so an e-mail that
    #: a visitor waits for uses mailbox_limits.check_mailbox_limit() instead.
    has_unverified_recipient: bool = False
    #: The message is a security warning about something that may have been done in the recipient's name or
    #: without their knowledge. Nobody can cancel it.
    is_security_warning: bool = False
    #: The advice shown to staff when a message cannot be resent because its body was erased.
    resend_advice: str = "Un nouveau lien doit être demandé."
    #: The permission needed to see the message, with its subject, on a person's detail page. If it is empty,
    #: everybody sees the label of the kind instead of the subject.
    permission: str = ""


class KindOptions(TypedDict, total=False):
    """The optional fields of MessageKind."""

    is_secret: bool
    has_unverified_recipient: bool
    is_security_warning: bool
    resend_advice: str
    permission: str


_kinds: dict[str, MessageKind] = {}


def register(code: str, label: str, **options: Unpack[KindOptions]) -> None:
    """Register a kind of message.

    Args:
        code: A unique name of the form "app.kind".
        label: The French name shown to users.
        options: The other fields of MessageKind.
    """
    if code in _kinds:
        raise ImproperlyConfigured(f"Two kinds of message are called {code}.")
    _kinds[code] = MessageKind(code, label, **options)


def get_kind(code: str) -> MessageKind:
    """Return a registered kind. Raise LookupError if the code is unknown."""
    return _kinds[code]


def get_short_lived_codes() -> list[str]:
    """Return the codes of the kinds whose messages expire if they are not sent within a week."""
    return [message_kind.code for message_kind in _kinds.values() if message_kind.is_secret]


def get_warning_codes() -> list[str]:
    """Return the codes of the security warnings, which cannot be cancelled."""
    return [message_kind.code for message_kind in _kinds.values() if message_kind.is_security_warning]


def get_urgent_codes() -> list[str]:
    """Return the codes of the kinds that are sent first: sign-in links, codes and security warnings."""
    return [
        message_kind.code
        for message_kind in _kinds.values()
        if message_kind.is_secret or message_kind.is_security_warning
    ]


def get_kind_label(code: str) -> str:
    """Return the label of a kind, or its code if it is no longer registered."""
    return _kinds[code].label if code in _kinds else code


def get_resend_advice(code: str) -> str:
    """Return what staff can do instead of resending a message whose body was erased."""
    return _kinds[code].resend_advice if code in _kinds else MessageKind.resend_advice


def get_hidden_codes(user: AbstractUser) -> list[str]:
    """Return the codes of the kinds whose subject line alone reveals something the user may not see."""
    permissions = {message_kind.permission for message_kind in _kinds.values()} - {""}
    missing = {permission for permission in permissions if not user.has_perm(permission)}
    return [message_kind.code for message_kind in _kinds.values() if message_kind.permission in missing]


def get_safe_title(message: Message) -> str:
    """Return the title of a message for a user who may not open it.

    A subject can reveal anything, so it is used only for kinds that are protected by a permission (see
    get_hidden_codes). Other messages show the label of their kind.
    """
    message_kind = _kinds.get(message.kind)
    return str(message) if message_kind and message_kind.permission else get_kind_label(message.kind)


def choices() -> list[tuple[str, str]]:
    """Return the (code, label) pairs of all kinds, sorted by label."""
    return sorted(
        ((message_kind.code, message_kind.label) for message_kind in _kinds.values()),
        key=lambda pair: pair[1],
    )
