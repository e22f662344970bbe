"""Marking a person as departed, and telling them that it was a mistake."""

from association.people.models import Person
from association.people.services.departures import confirm_return, mark_as_departed
from cms.mail.services import queue_raw_email
from tests.association.people.services.helpers import NOTICE, reload
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.factories import create_person, today

ANNE = "anne@chu.invalid"
Reason = Person.DepartureReason


def test_death_keeps_the_date_of_a_retirement_and_cancels_the_queued_emails():
    person = create_person(email=ANNE)
    queued = queue_raw_email(kind="people.message", to=ANNE, subject="", text="Bonjour", recipient=person)

    with record_effects() as effects:
        mark_as_departed(person=person, reason=Reason.LEFT, on=days_from_today(-9))
        mark_as_departed(person=person, reason=Reason.DIED, on=today())

    person = reload(person)
    assert (person.departed_on, person.departure_reason) == (days_from_today(-9), Reason.DIED)
    assert reload(queued).state == "cancelled"
    assert (effects.actions, effects.emails) == (["people.gone"] * 2, [])


def test_return_is_told_unless_an_earlier_departure_stands():
    back = create_person(email=ANNE)
    retired = create_person(email="eva@chu.invalid", departed_on=days_from_today(-9))

    with record_effects() as effects:
        for person in (back, retired):
            confirm_return(person=person, departed_on=today(), address=person.preferred_email, user=None)

    assert (effects.actions, effects.emails) == (["people.not_gone"] * 2, [(NOTICE, ANNE)])
