"""Who may enter an event, who may read one, and which of the rows that it touches they may know of."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.involvements.events import PERSON_EVENTS
from association.involvements.registry import PERSON, Involvement, Reading
from association.life_events.models import LifeEvent, Step
from association.life_events.registry import EventType, get_event_type, get_event_types
from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def get_allowed_types(record: Any, user: User) -> list[EventType]:
    """Return the kinds of event that the user may enter for a person or an organisation."""
    is_person = record._meta.label == PERSON
    return [
        event_type
        for event_type in get_event_types()
        if (event_type.kind in PERSON_EVENTS) == is_person and user.has_perm(event_type.permission)
    ]


def can_manage(event: LifeEvent, user: User) -> bool:
    """Return whether the user may read all that was entered, correct it and take it back."""
    return user.has_perm(get_event_type(event.kind).get_permission(event))


def can_read_details(event: LifeEvent, user: User) -> bool:
    """Return whether the user may read what the event does to its record. A person's page shows it anyway."""
    return can_manage(event, user) or (event.kind in PERSON_EVENTS and user.has_perm("people.view_person"))


def filter_readable_events(events: QuerySet[LifeEvent], user: User) -> QuerySet[LifeEvent]:
    """Filter to the events of the kinds that the user may enter, and those that leave them a task."""
    kinds = [event_type.kind for event_type in get_event_types() if user.has_perm(event_type.permission)]
    if len(kinds) == len(get_event_types()):
        return events
    tasks = Step.objects.filter(
        event=OuterRef("pk"), state=Step.State.TO_DECIDE, permission__in=user.get_all_permissions()
    )
    return events.filter(Q(kind__in=kinds) | Exists(tasks))


def get_awaiting_events(user: User) -> list[LifeEvent]:
    """Return the events that leave the user a task or were refused on their day, oldest first."""
    tasks = Step.objects.filter(state=Step.State.TO_DECIDE)
    is_refused = Q(state=LifeEvent.State.PLANNED) & ~Q(refusal="")
    events = LifeEvent.objects.filter(is_refused | Q(pk__in=tasks.values("event")))
    awaiting = list(events.select_related("person", "organisation").reverse())
    if not awaiting:
        return []
    permissions = tasks.order_by().values_list("event", "permission").distinct()
    own_ids = {event_id for event_id, permission in permissions if user.has_perm(permission)}
    return [event for event in awaiting if event.pk in own_ids or (event.refusal and can_manage(event, user))]


def can_read_kind(involvement: Involvement, reading: Reading) -> bool:
    """Return whether the user may know of an involvement. Nobody reads that of a module that is off."""
    return is_available(involvement) and is_available(involvement.model) and involvement.is_readable(reading)


def get_readable_rows(involvement: Involvement, row_ids: Collection[int], reading: Reading) -> QuerySet:
    """Return those of these rows that the user may read."""
    rows = involvement.get_rows()
    if not can_read_kind(involvement, reading):
        return rows.none()
    return involvement.filter_readable(rows.filter(pk__in=row_ids), reading.user)


def can_read_every_row(involvement: Involvement, reading: Reading) -> bool:
    """Return whether no row is hidden from the user, who may then know of one that no longer exists."""
    rows = involvement.get_rows()
    return can_read_kind(involvement, reading) and involvement.filter_readable(rows, reading.user) is rows
