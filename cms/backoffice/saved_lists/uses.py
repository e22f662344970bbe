"""The registry of what depends on a saved list, such as a newsletter that is not sent yet.

An app registers its function from a module that Django always loads.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from cms.backoffice.models import SavedList


@dataclass(frozen=True)
class ListUse:
    """One thing that depends on a list, which can then be neither deleted nor made private.

    Attributes:
        name: Its French name, with its article: « l’envoi de « Lettre de mars » ».
        permission: What a user needs in order to change the list meanwhile.
    """

    name: str
    permission: str


UseFinder = Callable[[SavedList], Iterable[ListUse]]
_finders: list[UseFinder] = []


def register(finder: UseFinder) -> UseFinder:
    """Register a function that returns the uses of a saved list."""
    _finders.append(finder)
    return finder


def get_uses(saved_list: SavedList) -> list[ListUse]:
    return [use for find in _finders for use in find(saved_list)]
