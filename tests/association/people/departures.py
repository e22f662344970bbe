"""A short way to take back a death or a retirement in a test."""

from association.life_events.undoing import cancel_event
from association.people.models import Person
from association.people.services.departures import get_departure_event
from tests.factories import UserFactory


def cancel_departure(*, person):
    """Cancel the person's departure, and return why each step that remains could not be undone."""
    event = get_departure_event(Person.objects.get(pk=person.pk))
    return [step.refusal for step in cancel_event(event=event, user=UserFactory(is_superuser=True))]
