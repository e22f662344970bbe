"""The notes, messages and letters of a record, in its thread."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from django.db.models import CharField, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Concat
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import Truncator

from association.correspondence.access import OPENING_PERMISSIONS
from association.correspondence.models import Correspondence, CorrespondenceQuerySet
from association.involvements.columns import LastDate
from association.involvements.events import ALL_EVENTS
from association.involvements.qualifiers import WITHOUT_SITES, Case, Cases
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from cms.backoffice.display import Tone, link, link_to_record, status_tag
from cms.core.dated import today
from cms.core.french import elide, french_date
from cms.mail.models import Attachment

if TYPE_CHECKING:
    from association.people.models import User

#: The number of characters of a message that the thread shows. Its own page has them all.
SHOWN_LENGTH = 3000


def build_reference(key: str | OuterRef) -> Concat:
    """Return in SQL the `related_record` by which e-mails and files refer to a Correspondence."""
    return Concat(Value(f"{Correspondence._meta.label_lower}:"), Cast(key, CharField()))


def get_note_actions(row: Correspondence, user: User) -> list[Action]:
    """Return the links that correct and delete a note or a letter, if the user may."""
    if not row.is_editable_by(user):
        return []
    deletion = Action("Supprimer", reverse("correspondence_delete", args=[row.pk]))
    if row.is_printed:
        return [deletion]
    return [Action("Corriger", reverse("correspondence_correct", args=[row.pk])), deletion]


class CorrespondenceInvolvement(Involvement[Correspondence]):
    model = Correspondence
    permissions = OPENING_PERMISSIONS
    person = ("people",)
    organisation = ("organisations",)
    start = "dated_on"
    recorded_at = "created_at"
    related = ("author",)
    unaffected_by = ALL_EVENTS

    def filter_readable(self, rows: QuerySet[Correspondence], user: User) -> QuerySet[Correspondence]:
        return cast(CorrespondenceQuerySet, rows).visible_to(user)

    def prepare(self, rows: QuerySet[Correspondence], reading: Reading) -> QuerySet[Correspondence]:
        return super().prepare(rows, reading).defer("search_text", "pending_keys")


@register
class Notes(CorrespondenceInvolvement):
    code = "note"
    logged_as = ("correspondence.add_note", "correspondence.file_letter")
    label = "Notes"
    noun = "une note"
    topic = Topic.NOTES
    position = 10
    qualifiers = (WITHOUT_SITES,)
    columns = (LastDate("Dernière note"),)
    can_be_current = False

    def get_rows(self) -> QuerySet[Correspondence]:
        return Correspondence.objects.filter(kind=Correspondence.Kind.NOTE)

    def get_current_filter(self) -> Q:
        """Hold the notes that were written for a coming day, until the thread shows them."""
        return Q(dated_on__gt=today())

    def prepare(self, rows: QuerySet[Correspondence], reading: Reading) -> QuerySet[Correspondence]:
        rows = super().prepare(rows, reading)
        return rows if reading.is_person else rows.prefetch_related("organisations")

    def describe(self, row: Correspondence, reading: Reading) -> Sentence:
        text = f"Note {elide('de', row.author_label)}" if row.author_label else "Note"
        owners = [] if reading.is_person else row.organisations.all()
        for site in (owner for owner in owners if owner != reading.record):
            text = format_html("{} ({})", text, link_to_record(site))
        status = status_tag("Confidentielle", Tone.WARNING) if row.is_confidential else ""
        coming_day = [f"Pour le {french_date(row.dated_on)}"] if row.dated_on > today() else []
        return Sentence(text, [*coming_day, row.note], status, get_note_actions(row, reading.user))


@register
class Messages(CorrespondenceInvolvement):
    code = "message"
    label = "Messages écrits et courriers reçus"
    noun = "un message ou un courrier"
    topic = Topic.EMAILS
    position = 10
    includes_sites = False
    qualifiers = (
        Cases(
            "direction",
            "Sens",
            {
                "sent": Case("Envoyé", Q(kind=Correspondence.Kind.SENT)),
                "printed": Case("Imprimé", Q(kind=Correspondence.Kind.PRINTED)),
                "received": Case("Reçu", Q(kind=Correspondence.Kind.RECEIVED)),
            },
        ),
    )

    def get_rows(self) -> QuerySet[Correspondence]:
        return Correspondence.objects.filter(
            kind__in=[Correspondence.Kind.SENT, Correspondence.Kind.PRINTED, Correspondence.Kind.RECEIVED]
        )

    def prepare(self, rows: QuerySet[Correspondence], reading: Reading) -> QuerySet[Correspondence]:
        files = Attachment.objects.filter(related_record=build_reference(OuterRef("pk")))
        return super().prepare(rows, reading).annotate(file_id=Subquery(files.values("pk")[:1]))

    def describe(self, row: Correspondence, reading: Reading) -> Sentence:
        actions = get_note_actions(row, reading.user)
        file_id = getattr(row, "file_id", None)
        if row.is_filed and file_id:
            actions.insert(0, Action("Original", reverse("correspondence_file", args=[row.pk, file_id])))
        if row.is_filed:
            heading = row.kind_label
            sender = f"De : {row.sender}" if row.sender else ""
            details = [sender, _describe_filing(row), row.received_text]
        else:
            heading = f"{row.kind_label} par {row.author_label}" if row.author_label else row.kind_label
            details = [row.plain_text]
        return Sentence(
            format_html("{} : {}", heading, link(str(row), row.get_backoffice_url())),
            [Truncator(detail).chars(SHOWN_LENGTH) for detail in details if detail],
            status_tag("Confidentiel", Tone.WARNING) if row.is_confidential else "",
            actions,
        )


def _describe_filing(letter: Correspondence) -> str:
    """Return who filed a letter, with their note."""
    filing = f"Classé par {letter.author_label}" if letter.author_label else ""
    return " : ".join(filter(None, [filing, letter.note]))
