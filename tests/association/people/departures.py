"""A short way to take back a death or a retirement in a test."""

from association.life_events.undoing import cancel_event
from association.people.services.departures import get_departure_event


def cancel_departure(*, person):
    """Cancel the person's departure, and return why each step that remains could not be undone."""
    return [step.refusal for step in cancel_event(event=get_departure_event(person), user=None)]
