"""What the mailings hold of people: who received which letter, and why."""

from django.db.models import Q

from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from newsletter.sending.models import Delivery

SETTLED = ("accepted", "rejected", "uncertain", "cancelled")


def forget(rows):
    """The mailing keeps its counts, and nobody’s name. What was still to leave does not."""
    rows.exclude(state__in=SETTLED).update(state="excluded", lease_owner="", lease_until=None)
    return rows.update(
        address="", address_hash="", values={}, person=None, contact=None, why="", reply="", domain=""
    )


def _theirs(subject):
    """An erasure also reaches what went to a contact before its address changed."""
    found = Q(person__in=[subject.person_id]) | Q(address__in=subject.emails)
    return found if subject.signed_in else found | Q(contact__address__in=subject.emails)


def deliveries_of(subject):
    """Their own, and for an erasure those that bear their name at another address."""
    rows = Delivery.objects.all()
    named = rows.none() if subject.signed_in else Mentions(subject).rows(rows, "values")
    return rows.filter(_theirs(subject) | Q(pk__in=named.values("pk")))


def erase_deliveries(rows, subject):
    forget(rows.filter(_theirs(subject)))
    mentions = Mentions(subject)
    mentions.blank(mentions.rows(rows, "values"), "values")


def old_deliveries(cutoff):
    """Those settled before, and those of whoever was left out then: nothing was sent to settle."""
    left_out = Q(settled_at=None, campaign__prepared_at__lt=cutoff)
    return Delivery.objects.filter(Q(settled_at__lt=cutoff) | left_out).exclude(address_hash="")


declare_table(
    "sending.Delivery",
    "Lettres reçues, avec la raison de chaque envoi",
    why="N’écrire qu’une fois à chacun, et pouvoir dire pourquoi",
    kept="Douze mois, puis le nombre seul",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    address=("address",),
    rows=deliveries_of,
    erase=erase_deliveries,
    first=True,  # while the contact still says whose they are
    history=True,
    hidden=("address_hash", "values", "lease_owner", "lease_until"),
)
declare_without_people("sending", Campaign="a letter and how many received it")
declare_retention(
    "sending.deliveries",
    "Destinataires des lettres",
    months=12,
    basis="Délibération CNIL 2021-122 (journaux)",
    due=old_deliveries,
    purge=forget,
)
