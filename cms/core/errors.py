"""The exception that services raise to refuse an action, and helpers for guards and bulk actions."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass


class BusinessRuleError(Exception):
    """An action that the business rules do not allow. The message is in French and is shown to the user."""


def check_length(text: str, max_length: int) -> str:
    """Return a typed text without its outer spaces, or raise BusinessRuleError if it is too long."""
    text = text.strip()
    if len(text) > max_length:
        raise BusinessRuleError(
            f"Ce texte est trop long : {len(text)} caractères, pour {max_length} au plus."
        )
    return text


def get_refusal(guard: Callable[..., object], *args: object, **kwargs: object) -> str:
    """Call the guard of a service, and return the message of its BusinessRuleError, or "" if it raises none.

    A screen offers an action by asking this, so that it cannot disagree with the service.
    """
    try:
        guard(*args, **kwargs)
    except BusinessRuleError as error:
        return str(error)
    return ""


@dataclass(frozen=True)
class BatchOutcome[Item]:
    """The records that succeeded, and a (record, error message) pair for each one that was refused."""

    done: list[Item]
    refused: list[tuple[Item, str]]


def apply_to_each[Item](records: Iterable[Item], action: Callable[[Item], object]) -> BatchOutcome[Item]:
    """Call an action on each record, and continue when it raises BusinessRuleError.

    The caller should show the error messages. Otherwise the user thinks that there was nothing to do.
    """
    done = []
    refused = []
    for record in records:
        try:
            action(record)
        except BusinessRuleError as error:
            refused.append((record, str(error)))
        else:
            done.append(record)
    return BatchOutcome(done, refused)
