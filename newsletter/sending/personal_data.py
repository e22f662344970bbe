"""Personal data declarations for campaigns: who received which newsletter, and why."""

from __future__ import annotations

from datetime import datetime

from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce, Greatest

from association.people.models import Person
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from newsletter.audiences.models import Contact
from newsletter.audiences.personal_data import SENT_STATES, is_delivery_in_use
from newsletter.sending.models import Delivery

FINAL_STATES = ("accepted", "rejected", "uncertain", "cancelled")


def _note_last_use(rows: QuerySet[Delivery]) -> None:
    """Leave on each recipient the date of the last of these deliveries, from which their retention runs."""
    sent = rows.filter(state__in=SENT_STATES, settled_at__isnull=False)
    for column, recipients in (("contact", Contact.objects.all()), ("person", Person.objects.all())):
        own = sent.filter(**{column: OuterRef("pk")}).order_by("-settled_at")
        sent_at = Subquery(own.values("settled_at")[:1])
        latest = Greatest(sent_at, Coalesce("last_used_at", sent_at))
        recipients.filter(pk__in=sent.values(column)).update(last_used_at=latest)


def anonymize_deliveries(rows: QuerySet[Delivery]) -> int:
    """Anonymize deliveries and exclude the unsent ones, keeping the campaign's totals."""
    _note_last_use(rows)
    rows.exclude(state__in=FINAL_STATES).update(state="excluded", lease_owner="", lease_until=None)
    return rows.update(
        address="", address_hash="", values={}, person=None, contact=None, reason="", reply="", domain=""
    )


def _get_subject_filter(subject):
    """Return a filter for the subject's deliveries. An erasure includes a contact's former addresses."""
    condition = Q(person__in=[subject.person_id]) | Q(address__in=subject.emails)
    return condition if subject.is_self_service else condition | Q(contact__address__in=subject.emails)


def get_subject_deliveries(subject):
    """Return the subject's deliveries and, for an erasure, those that bear their name at another address."""
    rows = Delivery.objects.all()
    named = rows.none() if subject.is_self_service else Mentions(subject).rows(rows, "values")
    return rows.filter(_get_subject_filter(subject) | Q(pk__in=named.values("pk")))


def erase_deliveries(rows, subject):
    anonymize_deliveries(rows.filter(_get_subject_filter(subject)))
    mentions = Mentions(subject)
    mentions.redact_rows(mentions.rows(rows, "values"), "values")


def get_expired_deliveries(cutoff: datetime) -> QuerySet[Delivery]:
    """Return the deliveries completed before the cutoff, and the unsent ones prepared before it."""
    never_sent = Q(settled_at=None, campaign__prepared_at__lt=cutoff)
    return Delivery.objects.filter(Q(settled_at__lt=cutoff) | never_sent).exclude(address_hash="")


declare_table(
    "sending.Delivery",
    "Newsletters reçues, avec le motif de chaque envoi",
    purpose="Éviter les envois en double et justifier chaque envoi",
    retention="Douze mois, puis seul le total est conservé",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    address=("address",),
    rows=get_subject_deliveries,
    erase=erase_deliveries,
    erase_first=True,  # Before the contact, which identifies these rows, is erased.
    is_history=True,
    hidden=("address_hash", "values", "lease_owner", "lease_until", "domain", "is_in_first_batch"),
    active_filter=is_delivery_in_use,
    identities=(),
)
declare_table(
    "sending.CampaignList",
    "Noms des listes auxquelles une newsletter est partie, s’ils citent la personne",
    purpose="Savoir à qui chaque numéro a été envoyé",
    retention="Aussi longtemps que l’envoi",
    erasure=Erasure.ANONYMISE,
    texts=("name",),
    export_columns={"Nom de la liste": "name"},
)
declare_no_personal_data(
    "sending",
    Campaign="a newsletter and how many received it",
    TrackedLink="a link, the same for all readers",
)
declare_retention(
    "sending.deliveries",
    "Destinataires des newsletters",
    months=12,
    basis="Délibération CNIL 2021-122 (journaux)",
    find_expired=get_expired_deliveries,
    purge=anonymize_deliveries,
)
