"""Sending an e-mail again on purpose, through a service that normally sends it once."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from uuid import uuid4

_occasion: ContextVar[str] = ContextVar("repeat_occasion", default="")


@contextmanager
def sending_again() -> Iterator[None]:
    """Let the block queue e-mails whose idempotency keys are already used."""
    with _occasion.set(uuid4().hex[:8]):
        yield


def is_sending_again() -> bool:
    return bool(_occasion.get())


def get_repeat_key(key: str) -> str:
    """Return the key under which the current block repeats an e-mail."""
    return f"{key}:again-{_occasion.get()}"
