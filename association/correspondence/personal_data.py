"""The personal data in messages, letters and notes: its export, erasure and retention period."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.correspondence.models import Correspondence
from association.correspondence.rules import split_sender
from cms.privacy.mentions import REDACTED_PLACEHOLDER, Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject

TEXTS = ("subject", "body", "note", "sender", "received_text", "author_name", "reply_to", "copies")
DELETED_ORIGINAL_NOTICE = (
    "[L’original et ses pièces jointes sont supprimés : il citait une personne effacée.]"
)
TEST_LIFETIME = timedelta(days=7)


def erase_correspondence(rows: QuerySet[Correspondence], subject: Subject) -> None:
    """Delete what concerns the person alone, with its files, and remove them from the rest.

    An e-mail that they sent or that names them loses its original, in which nothing can be redacted. A purge
    leaves it to its own retention period, because it may be recent and hold a document that is needed.
    """
    rows = Correspondence.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    mentions = Mentions(subject)
    if not subject.is_purge:
        emails = rows.exclude(received_text="")
        for email in mentions.rows(emails, "sender", "subject", "received_text"):
            _delete_original(email, mentions)
    mentions.redact_rows(rows, *TEXTS)
    for row in rows.all():
        mentions.redact_rows(row.files, "name")
        row.save(update_fields=["search_text"])
    if subject.user_id:
        rows.filter(author=subject.user_id).update(author=None, author_name="", reply_to="")
    if subject.person_id:
        for row in rows.filter(people=subject.person_id):
            row.people.remove(subject.person_id)
            if not row.people.exists() and row.organisations.count() <= 1:
                row.delete()


def _delete_original(email: Correspondence, mentions: Mentions) -> None:
    if mentions.occurs_in(email.sender):
        email.sender = REDACTED_PLACEHOLDER  # Its address may be one that their record does not have.
    deleted_count, _ = email.files.delete()
    if deleted_count:
        email.received_text += f"\n\n{DELETED_ORIGINAL_NOTICE}"
    email.save(update_fields=["sender", "received_text"])


def find_expired(cutoff: datetime) -> QuerySet[Correspondence]:
    """Return the rows stored before the cutoff, except notes, and the tests of more than a week ago."""
    old_test = Q(kind=Correspondence.Kind.TEST, created_at__lt=timezone.now() - TEST_LIFETIME)
    expired = Correspondence.objects.filter(Q(created_at__lt=cutoff) | old_test)
    return expired.exclude(kind=Correspondence.Kind.NOTE)


declare_table(
    "correspondence.Correspondence",
    "Notes de l’équipe, messages écrits par le réseau et courriers reçus, avec leurs pièces jointes",
    purpose="Suivre les échanges avec une personne ou une organisation",
    retention="Trois ans ; pour une note, aussi longtemps que sa fiche",
    erasure=Erasure.ANONYMISE,
    person=("people",),
    account=("author",),
    texts=TEXTS,
    export_columns={
        "Date": "dated_on",
        "Type": "kind",
        "Objet": "subject",
        "Expéditeur": "sender",
        "Texte": lambda row: row.plain_text,
    },
    reviewed_columns=("Objet", "Expéditeur", "Texte"),
    is_row_confidential=lambda row: row.is_confidential,
    identities=(IdentityColumns("sender", parse=split_sender),),
    erase=erase_correspondence,
)
declare_retention(
    "correspondence.messages",
    "Messages écrits et courriers reçus",
    months=36,
    minimum=12,
    basis="Suivi des échanges, et reprise d’un message d’une année sur l’autre",
    find_expired=find_expired,
)
