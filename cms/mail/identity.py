"""The network's name and contact details, for the header and footer of e-mails and documents."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

from django.conf import settings


@dataclass(frozen=True)
class SenderIdentity:
    name: str
    email: str = ""
    phone: str = ""
    #: The postal address and the legal details, for the footer of documents.
    postal_address: str = ""
    legal_details: str = ""
    #: The colour of buttons and links in e-mails.
    colour: str = "#0b6e6e"
    #: The plain text of each opening of an e-mail, by name (cms.mail.openings).
    openings: Mapping[str, str] = field(default_factory=dict, hash=False)


_providers: list[Callable] = []


def register_identity_provider(function: Callable[[], SenderIdentity]) -> Callable[[], SenderIdentity]:
    """Register the function that returns the SenderIdentity. cms.site.pages reads it from its settings."""
    _providers[:] = [function]
    return function


#: The identity cached by cache_identity().
_cached_identity: ContextVar[SenderIdentity | None] = ContextVar("identity", default=None)


def get_current_identity() -> SenderIdentity:
    """Return the network's identity, or one with only the site name if no provider is registered."""
    if cached := _cached_identity.get():
        return cached
    return _providers[0]() if _providers else SenderIdentity(settings.WAGTAIL_SITE_NAME)


@contextmanager
def cache_identity() -> Iterator[None]:
    """Read the identity once and reuse it for every e-mail or document produced inside the block."""
    token = _cached_identity.set(get_current_identity())
    try:
        yield
    finally:
        _cached_identity.reset(token)
