"""The link of a return, and writing to those who fill it."""

from collections import defaultdict

from django.urls import reverse

from association.membership.representatives.services.link_readers import (
    marked_reader,
    reader_mark,
    readers_for,
)
from association.membership.representatives.services.recipients import Recipient, recipients
from association.people.models import Person
from care.models import Keeper
from cms.backoffice import merged_records
from cms.keys import carried_by, token_for
from cms.outbox.services import write
from observatory.models import Return

SALT = "observatory.return"
#: In seconds: until the next one has come.
LASTS = 400 * 86400


def path_of(one, reader):
    """reader: the Person the link is for, or an address."""
    carried = [one.pk, one.link_key, *reader_mark(SALT, one.pk, reader)]
    return reverse("return_page", args=[token_for(reader, carried, SALT)])


def opened_by(token):
    """(Return, its reader) of a token, or None: damaged, too old, sent to another address since, or its
    reader no longer keeps the boards of the organisation nor speaks for it.
    """
    key, link_key, *mark = carried_by(token, SALT, LASTS) or (None, "")
    returns = Return.objects.select_related("collection", "organisation")
    one = key and merged_records.find_by_link(returns, key, link_key=link_key)
    reader = one and marked_reader(SALT, key, mark, _may_fill(one))
    return (one, reader) if reader else None


def _may_fill(one):
    """The address that staff chose; who keeps or represents the organisation, or its parent."""
    if one.address:
        yield one.address
    organisations = [one.organisation, *filter(None, [one.organisation.parent])]
    yield from (row.person for row in _keepers(organisations).exclude(person__source=Person.ERASED))
    for organisation in organisations:
        yield from readers_for(organisation)


def _keepers(organisations):
    rows = Keeper.objects.active().filter(organisation__in=organisations, person__gone_on=None)
    return rows.select_related("person")


def readers_of(organisations):
    """{key of an organisation: [Recipient]}: the secretaries of its boards, else whoever is written to for
    it.
    """
    found = defaultdict(list)
    for row in _keepers(organisations).prefetch_related("person__emails"):
        if address := row.person.preferred_email:
            found[row.organisation_id].append(Recipient(address, row.person.formal_name, row.person))
    return {key: [one] for key, one in recipients(organisations).items()} | found


def write_about(returns, occasion, once=""):
    """Write to the readers of each return. occasion: opening, reminder, sent_back, validated.

    once: what tells this message from another of the same occasion.
    """
    usual = readers_of([one.organisation_id for one in returns])
    for one in returns:
        for to in (
            [Recipient(one.address, "", one.organisation)]
            if one.address
            else usual.get(one.organisation_id, ())
        ):
            write(
                kind="observatory.return",
                to=to.address,
                template="observatory/return",
                context={"name": to.name, "one": one, "occasion": occasion, "path": path_of(one, to.reader)},
                recipient=to.record,
                key=f"observatory.return:{one.pk}:{occasion}:{once}:{to.address}",
            )
