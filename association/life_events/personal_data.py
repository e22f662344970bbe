"""Privacy declarations for life events, and the period during which one can be taken back."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.db.models import F, Q, QuerySet

from association.involvements.events import DEPARTURES, PERSON_EVENTS, EventKind
from association.involvements.registry import PERSON
from association.life_events.journal import Entry
from association.life_events.models import LifeEvent, Step
from association.life_events.registry import get_event_type
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject

RETENTION = (
    "Douze mois après la date d’effet ; pour un décès, un départ ou une absorption, aussi longtemps que la "
    "fiche"
)
STEP_TEXTS = ("journal", "result", "refusal")


def erase_from_events(rows: QuerySet[LifeEvent], subject: Subject) -> None:
    """Delete a person's own events. Those of other records go on without the person, if they can."""
    if person_id := subject.person_id:
        rows.filter(person=person_id, kind__in=PERSON_EVENTS).delete()
        # A change of director means nothing without the newcomer. What it has already done stays.
        rows.filter(successor=person_id, kind=EventKind.DIRECTOR).delete()
        rows.filter(successor=person_id).update(successor=None)
        for event in rows.filter(person=person_id):
            _remove_predecessor(event)
    Mentions(subject).redact_rows(rows, "details", "refusal")


def _remove_predecessor(event: LifeEvent) -> None:
    """Drop the part of an organisation's event that concerns its `person`, and renumber the later ones."""
    changes = get_event_type(event.kind).get_changes(event)
    parts = [part for part, change in enumerate(changes) if change.record == event.person]
    for part in reversed(parts):
        event.steps.filter(part=part).delete()
        event.steps.filter(part__gt=part).update(part=F("part") - 1)
    LifeEvent.objects.filter(pk=event.pk).update(person=None)


def get_subject_steps(subject: Subject) -> QuerySet[Step]:
    """Return the steps that pass a row to the person, or that name them or refer to their record."""
    condition = Q(pk__in=Mentions(subject).rows(Step.objects.all(), *STEP_TEXTS).values("pk"))
    if subject.person_id:
        condition |= Q(successor=subject.person_id)
        if subject.include_mentions:
            condition |= Q(pk__in=_find_referring_steps({subject.person_id, *subject.merged_person_pks}))
    return Step.objects.filter(condition)


def _find_referring_steps(person_ids: set[int]) -> list[int]:
    has_key = Q(*(("journal__icontains", str(pk)) for pk in person_ids), _connector=Q.OR)
    journals: Any = Step.objects.filter(has_key).values_list("pk", "journal").iterator()
    return [pk for pk, journal in journals if any(person_ids & _get_person_ids(entry) for entry in journal)]


def _get_person_ids(entry: Entry) -> set[int]:
    """Return the keys of the people to whom the row of a journal refers, or that it is."""
    try:
        options = apps.get_model(entry["model"])._meta
    except LookupError:
        return set()  # Its app has been removed.
    person = apps.get_model(PERSON)
    columns = [column.attname for column in options.concrete_fields if column.related_model is person]
    keys = {entry.get(side, {}).get(column) for side in ("before", "after") for column in columns}
    return keys | {entry["pk"]} if options.model is person else keys


def erase_from_steps(rows: QuerySet[Step], subject: Subject) -> None:
    """Forget what these steps changed, so that they can no longer be taken back. One that waits still can."""
    rows = Step.objects.filter(pk__in=list(rows.values_list("pk", flat=True)))
    # The journals of a departure's own actions hold no name, and are the only way back from it.
    rows.exclude(involvement="", event__kind__in=DEPARTURES).update(journal=None)
    rows.update(result=None)
    if subject.person_id:
        rows.filter(successor=subject.person_id).update(successor=None)
    Mentions(subject).redact_rows(rows, "refusal")


def describe_own_event(event: LifeEvent) -> str:
    """Return the details of an event, unless it is of a kind that a successor's export lists too."""
    is_shared = event.kind not in PERSON_EVENTS or event.successor_id
    return "" if is_shared else get_event_type(event.kind).describe(event)


def find_expired_events(cutoff: datetime) -> QuerySet[LifeEvent]:
    """Return the events that are over.

    A departure stays, because cancelling it is the only way back. So does an absorption, which names who
    answers for the account of the absorbed organisation.
    """
    is_done = Q(state=LifeEvent.State.DONE, on__lt=cutoff.date(), created_at__lt=cutoff)
    is_cancelled = Q(state=LifeEvent.State.CANCELLED, cancelled_at__lt=cutoff)
    is_in_force = Q(kind__in=DEPARTURES, person__departed_on__isnull=False) | Q(kind=EventKind.ABSORPTION)
    events = LifeEvent.objects.filter((is_done & ~is_in_force) | is_cancelled)
    return events.exclude(steps__state=Step.State.TO_DECIDE)


declare_table(
    "life_events.LifeEvent",
    "Changements de situation : employeur, fonction, nom, adresse e-mail, départ",
    purpose="Appliquer un changement à sa date, et pouvoir l’annuler",
    retention=RETENTION,
    erasure=Erasure.DELETE,
    person=("person", "successor"),
    account=("created_by", "cancelled_by"),
    texts=("details", "refusal"),
    export_columns={
        "Changement": "kind",
        "Précisions": describe_own_event,
        "Date d’effet": "on",
        "Statut": "state",
        "Enregistré le": "created_at",
    },
    related=("person", "organisation", "new_organisation"),
    reviewed_columns=("Précisions",),
    is_staff_work=True,
    erase=erase_from_events,
)
declare_table(
    "life_events.Step",
    "Suites d’un changement de situation : anciennes valeurs, conservées pour pouvoir l’annuler",
    purpose="Annuler un changement saisi par erreur",
    retention=RETENTION,
    erasure=Erasure.ANONYMISE,
    person=("successor",),
    texts=STEP_TEXTS,
    rows=get_subject_steps,
    export_columns={"Statut": "state", "Fait le": "applied_at"},
    erase=erase_from_steps,
)
declare_retention(
    "life_events.events",
    "Changements de situation, et le détail qui permet de les annuler",
    months=12,
    basis="RGPD, article 5.1.e : le temps de pouvoir réparer une erreur",
    find_expired=find_expired_events,
)
