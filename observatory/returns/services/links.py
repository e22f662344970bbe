"""The link of a return, and writing to those who fill it."""

from collections import defaultdict

from django.core import signing
from django.urls import reverse

from association.membership.representatives.services.recipients import Recipient, recipients
from care.models import Keeper
from cms.keys import carried_by
from cms.outbox.services import write
from observatory.models import Return

SALT = "observatory.return"
#: In seconds: until the next one has come.
LASTS = 400 * 86400


def path_of(one):
    return reverse("return_page", args=[signing.dumps([one.pk, one.link_key], salt=SALT)])


def return_of(token):
    """The Return of a token, or None: damaged, too old, or sent to somebody else since."""
    key, link_key = carried_by(token, SALT, LASTS) or (None, "")
    return (
        Return.objects.select_related("collection", "organisation").filter(pk=key, link_key=link_key).first()
    )


def readers_of(organisations):
    """{key of an organisation: [Recipient]}: the secretaries of its boards, else whoever is written to for
    it.
    """
    found = defaultdict(list)
    keepers = Keeper.objects.active().filter(organisation__in=organisations, person__gone_on=None)
    for row in keepers.select_related("person").prefetch_related("person__emails"):
        if address := row.person.preferred_email:
            found[row.organisation_id].append(Recipient(address, row.person.formal_name, row.person))
    return {key: [one] for key, one in recipients(organisations).items()} | found


def write_about(returns, occasion, once=""):
    """Write to the readers of each return. occasion: opening, reminder, sent_back, validated.

    once: what tells this message from another of the same occasion.
    """
    usual = readers_of([one.organisation_id for one in returns])
    for one in returns:
        for reader in (
            [Recipient(one.address, "", one.organisation)]
            if one.address
            else usual.get(one.organisation_id, ())
        ):
            write(
                kind="observatory.return",
                to=reader.address,
                template="observatory/return",
                context={"name": reader.name, "one": one, "occasion": occasion, "path": path_of(one)},
                recipient=reader.record,
                key=f"observatory.return:{one.pk}:{occasion}:{once}:{reader.address}",
            )
