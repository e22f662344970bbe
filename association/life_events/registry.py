"""The kinds of event. The app that owns one registers it in its `event_types.py`."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ImproperlyConfigured

from association.involvements.events import Change, EventKind, Outcome

if TYPE_CHECKING:
    from association.life_events.models import LifeEvent


class EventType:
    """What one kind of event asks, and what it does to the record itself.

    Attributes:
        permission: The permission needed to enter it, and to take it back.
        form_class: The dotted path of its form, a subclass of `forms.EventForm`.
        actions: Its own effects, such as starting the new post. Their row is the record. If one of them
            cannot be undone, the event cannot.
        can_be_planned: Whether its date may be in the future.
    """

    kind: EventKind
    permission: str
    form_class: str
    actions: Sequence[Outcome] = ()
    can_be_planned = True

    def check(self, record: Any) -> None:
        """Raise BusinessRuleError if this cannot happen to the record. The screen then does not offer it."""

    def check_event(self, event: LifeEvent) -> None:
        """Raise BusinessRuleError if the date or the values of an unsaved event do not suit its record."""

    def get_permission(self, event: LifeEvent) -> str:
        """Return `permission`, unless reading this event's form, or taking it back, needs a narrower one."""
        return self.permission

    def get_changes(self, event: LifeEvent) -> list[Change]:
        """Return what the event means for each record. Steps store their rank, so the list never varies.

        The `left_ids` of a move do, since they follow the other posts that the person has on its day.
        """
        change = Change(
            self.kind,
            event.record,
            event.on,
            new_organisation=event.new_organisation,
            successor=event.successor,
            details=event.details,
        )
        return [change]

    def describe(self, event: LifeEvent) -> str:
        """Return the event in a few French words, without its date or its record."""
        return self.kind.label


_event_types: dict[str, EventType] = {}


def register[Declaration: type[EventType]](declaration: Declaration) -> Declaration:
    """Register the decorated subclass of `EventType`."""
    if declaration.kind in _event_types:
        raise ImproperlyConfigured(f"The event {declaration.kind} is declared twice.")
    _event_types[declaration.kind] = declaration()
    return declaration


def add_action(kinds: Iterable[EventKind], action: Outcome) -> None:
    """Give events of a lower app one more action, for an effect that depends on no row of the record."""
    for kind in kinds:
        _event_types[kind].actions = [*_event_types[kind].actions, action]


def get_event_type(kind: str) -> EventType:
    return _event_types[kind]


def get_event_types() -> list[EventType]:
    return [_event_types[kind] for kind in EventKind if kind in _event_types]
