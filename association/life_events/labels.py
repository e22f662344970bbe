"""How an event is named, on its page and in the thread of its record."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.involvements.events import EventKind
from association.life_events.access import can_read_details
from association.life_events.models import LifeEvent
from association.life_events.registry import get_event_type
from cms.backoffice.display import Tone, status_tag

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

TONES = {
    LifeEvent.State.PLANNED: Tone.INFO,
    LifeEvent.State.DONE: Tone.SUCCESS,
    LifeEvent.State.CANCELLED: Tone.NEUTRAL,
}


def describe_event(event: LifeEvent, user: User) -> str:
    """Return the event in a few words. Its kind alone gives away no cause, such as an exclusion.

    An absorber is always named: nobody can decide what passes to it without knowing which it is.
    """
    is_readable = event.kind == EventKind.ABSORPTION or can_read_details(event, user)
    return get_event_type(event.kind).describe(event) if is_readable else str(event)


def tag_event(event: LifeEvent) -> str:
    if event.refusal:
        return status_tag("Non appliqué", Tone.DANGER)
    return status_tag(event.get_state_display(), TONES[LifeEvent.State(event.state)])
