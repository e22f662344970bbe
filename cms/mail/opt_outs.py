"""A registry through which the apps below the newsletter learn who has opted out of mailings."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from django.db.models import Model

#: Its values are persons or None. Their model cannot be named here, because its app is above this one.
OptOutFinder = Callable[[Mapping[str, Any]], Iterable[str]]

_finders: list[OptOutFinder] = []


def register_opt_out_finder(find: OptOutFinder) -> OptOutFinder:
    """Register a function that takes {e-mail address: Person} and returns the addresses to exclude."""
    _finders.append(find)
    return find


def get_opted_out(people: Mapping[str, Model | None]) -> set[str]:
    """Return the addresses of {e-mail address: Person} that have opted out or are on the suppression list.

    An address whose person is None is only looked up in that list. For the contact of an organisation, give
    the organisation: the opt-outs of the mailbox then apply too.
    """
    return {address for find in _finders for address in find(people)}
