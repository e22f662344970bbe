"""A short way to enter an event in a test."""

from django.contrib.auth.models import Permission

from association.involvements.events import PERSON_EVENTS
from association.life_events.models import LifeEvent
from association.life_events.plans import plan_event
from association.life_events.services import Choice, record_event
from association.people.services.departures import get_departure_kind
from cms.core.dated import today
from tests.factories import UserFactory


def build_event(kind, record, **fields):
    """Return an unsaved event of a person or an organisation, which takes effect today by default."""
    side = "person" if kind in PERSON_EVENTS else "organisation"
    return LifeEvent(kind=kind, **{"on": today(), side: record, **fields})


def enter_event(kind, record, *, user=None, choose=None, **fields):
    """Record an event. `choose` is {involvement code: an outcome code or a Choice}, for all its rows."""
    event = build_event(kind, record, **fields)
    choices = {}
    for item in plan_event(event, user):
        if choice := (choose or {}).get(item.involvement_code):
            choices[item.key] = Choice(choice) if isinstance(choice, str) else choice
    return record_event(event=event, user=user, choices=choices)


def create_user(*permissions):
    """Return a user of the back office who has these permissions, and no role."""
    user = UserFactory()
    codenames = ["access_admin", *(permission.partition(".")[2] for permission in permissions)]
    user.user_permissions.set(Permission.objects.filter(codename__in=codenames))
    return user


def record_departure(*, person, reason, on, user=None):
    """Enter a death or a retirement, with the usual outcomes. `reason` is a `Person.DepartureReason`."""
    return record_event(event=build_event(get_departure_kind(reason), person, on=on), user=user)
