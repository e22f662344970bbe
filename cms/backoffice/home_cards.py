"""Cards of the home page of the back office: what each app asks its staff to do today.

    @home_cards.register(permission="membership.decide_membership")
    def applications(user):
        return home_cards.Card("Candidatures à décider", number, url, lines)

A card is made each time the home page is shown, for those whose work it is: their role has the permission
(cms.backoffice.roles.work_of). It returns None, or a Card counting nothing, when there is nothing to do.
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from django.db.models import QuerySet
from django.urls import reverse

from cms.backoffice import roles

#: Records that a card names.
FIRST = 3


@dataclass
class Entry:
    """Something that comes next, and where it stands."""

    title: str
    url: str
    about: str
    #: [(label, url)]: what it lacks, each leading to where it is done.
    lines: list


@dataclass
class Card:
    """A task: its name, how many records wait, where to do it, and the first few by name."""

    title: str
    count: int
    url: str
    #: [(label, url)], the first few.
    lines: list = field(default_factory=list)
    #: Red count: it cannot wait.
    pressing: bool = False
    #: Instead of lines, on the whole width of the page: Entries.
    entries: list = field(default_factory=list)

    @property
    def others(self):
        return max(self.count - len(self.entries or self.lines), 0)


def card_of(title, records, url, pressing=False):
    """The Card of some records, the first of which lead to their sheets. A query reads no more than those."""
    count = records.count() if isinstance(records, QuerySet) else len(records := list(records))
    lines = [(str(one), one.get_backoffice_url()) for one in records[:FIRST]] if count else []
    return Card(title, count, url, lines, pressing)


@dataclass(frozen=True)
class QuickLink:
    label: str
    #: The name of an address, or a function returning an address (None: no link today).
    target: str | Callable
    icon: str
    permission: str

    @property
    def url(self):
        return self.target() if callable(self.target) else reverse(self.target)


#: (permission, card function), in the order of registration.
_cards: list[tuple[str, Callable]] = []
_quick_links: list[QuickLink] = []


def register(*, permission):
    """Add a card for those whose work it is."""

    def add(card):
        _cards.append((permission, card))
        return card

    return add


def register_quick_link(label, target, *, icon, permission):
    """Add a button to the home page of those whose work it is."""
    _quick_links.append(QuickLink(label, target, icon, permission))


def cards_for(user, work):
    """The cards of this work (permissions) that have something in them for this person.

    What comes next is first, then what cannot wait, then what their role alone sees to.
    """
    mine = sorted(
        (roles.roles_with(permission), place)
        for place, (permission, _) in enumerate(_cards)
        if permission in work
    )
    found = [_cards[place][1](user) for _, place in mine]
    return sorted(
        (card for card in found if card and card.count),
        key=lambda card: (not card.entries, not card.pressing),
    )


def quick_links_for(work):
    """[(label, url, icon)] of the links of this work (permissions)."""
    links = [link for link in _quick_links if link.permission in work]
    return [(link.label, url, link.icon) for link in links if (url := link.url)]
