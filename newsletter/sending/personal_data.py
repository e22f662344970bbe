"""What the mailings hold of people: who received which letter, and why."""

from django.db.models import Q

from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.retention import declare_retention
from newsletter.sending.models import Delivery

SETTLED = ("accepted", "rejected", "uncertain", "cancelled")


def forget(rows, subject=None):
    """The mailing keeps its counts, and nobody’s name. What was still to leave does not."""
    rows.exclude(state__in=SETTLED).update(state="excluded", lease_owner="", lease_until=None)
    return rows.update(
        address="", address_hash="", values={}, person=None, contact=None, why="", reply="", domain=""
    )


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
    erase=forget,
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
