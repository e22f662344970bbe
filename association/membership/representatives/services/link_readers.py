"""Links sent to whoever speaks for an organisation: each opens as long as its own reader still does.

A reader is a Person, or the address of a desk.
"""

from association.membership.representatives.models import Representative
from association.membership.representatives.services.recipients import recipient_of
from association.people.models import Person
from association.people.services.hearsay_links import hearsay_prints, opens_still
from cms.backoffice import merged_records
from cms.keys import short_prints


def reader_mark(salt, key, reader):
    """What the link of a record (key) carries to tell for whom it is, without saying it. Returns a list."""
    prints = hearsay_prints(reader) if isinstance(reader, Person) else []
    return [_marks(salt, key, reader)[0], *prints]


def marked_reader(salt, key, carried, readers):
    """The one of today's readers whom a link was made for, or None. carried: what reader_mark() gave.

    A person is found too by a record that was merged into theirs; not by a link sent to an address that
    proved not to be theirs.
    """
    mark, *prints = carried or [""]
    for numbered, reader in _as_numbered(readers):
        if mark in _marks(salt, key, numbered):
            return reader if not prints or opens_still(reader, prints) else None
    return None


def as_person(reader):
    """A reader who is a Person; None for a desk."""
    return reader if isinstance(reader, Person) else None


def readers_for(organisation):
    """Those who speak for an organisation today, then the desk that the network would write to."""
    rows = Representative.objects.speaking().filter(organisation=organisation).select_related("person")
    yield from (one.person for one in rows.exclude(person__source=Person.ERASED))
    recipient = recipient_of(organisation)
    if recipient and not isinstance(recipient.record, Person):
        yield recipient.address


def _as_numbered(readers):
    """(a reader as a link may name them, the reader); last, people as they were numbered before a merge."""
    people = []
    for reader in readers:
        yield reader, reader
        people += [reader] if isinstance(reader, Person) else []
    for person in people:
        yield from ((Person(pk=key), person) for key in merged_records.former_keys(person))


def _marks(salt, key, reader):
    """One for each signing key, today's first."""
    who = f"person {reader.pk}" if isinstance(reader, Person) else f"address {reader.lower()}"
    return short_prints(salt, f"{key} {who}")
