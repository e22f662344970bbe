"""The personal data in messages and letters: its export, erasure and retention period."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.correspondence.models import Correspondence
from cms.mail.plain_text import html_to_plain_text
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject

TEXTS = ("subject", "body", "author_name", "reply_to", "copies")
TEST_LIFETIME = timedelta(days=7)


def erase_correspondence(rows: QuerySet[Correspondence], subject: Subject) -> None:
    """Delete what was exchanged with the person alone, with its files, and remove them from the rest."""
    rows = Correspondence.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    Mentions(subject).redact_rows(rows, *TEXTS)
    if subject.user_id:
        rows.filter(author=subject.user_id).update(author=None, author_name="", reply_to="")
    if subject.person_id:
        for row in rows.filter(people=subject.person_id):
            row.people.remove(subject.person_id)
            if not row.people.exists() and row.organisations.count() <= 1:
                row.delete()


def find_expired(cutoff: datetime) -> QuerySet[Correspondence]:
    """Return the rows stored before the cutoff, and the tests of more than a week ago."""
    old_test = Q(kind=Correspondence.Kind.TEST, created_at__lt=timezone.now() - TEST_LIFETIME)
    return Correspondence.objects.filter(Q(created_at__lt=cutoff) | old_test)


declare_table(
    "correspondence.Correspondence",
    "Messages écrits par le réseau et courriers reçus, avec leurs pièces jointes",
    purpose="Suivre les échanges avec une personne ou une organisation",
    retention="Trois ans",
    erasure=Erasure.ANONYMISE,
    person=("people",),
    account=("author",),
    texts=TEXTS,
    export_columns={
        "Date": "dated_on",
        "Type": "kind",
        "Objet": "subject",
        "Texte": lambda row: html_to_plain_text(row.body),
    },
    reviewed_columns=("Objet", "Texte"),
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
