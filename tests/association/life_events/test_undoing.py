from datetime import timedelta

import pytest

from association.life_events.models import LifeEvent
from association.life_events.services import Choice, apply_due_events
from association.life_events.undoing import cancel_event, correct_event
from association.people.models import Affiliation, Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from tests.association.life_events.helpers import build_event, enter_event
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import PersonFactory, UserFactory, create_affiliation

pytestmark = pytest.mark.django_db

PHONE = "05 55 00 00 00"


@pytest.fixture
def person():
    return PersonFactory(phone=PHONE)


def get_ends():
    return dict(Affiliation.objects.values_list("function", "end_on"))


def test_undo_restores_the_rows_cancels_waiting_emails_and_corrects_those_that_left(simple_event, person):
    for function in ("parti", "parti aussi", "en attente"):
        create_affiliation(person, function=function)
    event = enter_event(simple_event, person)
    Message.objects.filter(subject__startswith="parti").update(state=State.ACCEPTED)
    with record_effects() as effects:
        assert cancel_event(event=event, user=None) == []
    assert Person.objects.get(pk=person.pk).phone == PHONE
    assert set(get_ends().values()) == {None}
    assert Message.objects.get(subject="en attente").state == State.CANCELLED
    assert effects.actions == ["life_events.cancel"]
    [correction] = effects.messages
    assert correction.address == "chef@exemple.invalid"
    assert "parti aussi" in correction.text
    with pytest.raises(BusinessRuleError, match="déjà annulé"):
        cancel_event(event=event, user=None)


def test_what_was_issued_remains_with_its_email_and_the_rest_is_undone(simple_event, person):
    for function in ("émis", "simple"):
        create_affiliation(person, function=function)
    [step] = cancel_event(event=enter_event(simple_event, person), user=None)
    assert step.refusal == "Un avoir a été émis."
    assert get_ends() == {"émis": today(), "simple": None}
    assert Message.objects.get(subject="émis").state == State.QUEUED


def test_event_whose_own_action_cannot_be_undone_stays_whole(simple_event, person):
    create_affiliation(person, function="simple")
    event = enter_event(simple_event, person)
    Person.objects.update(phone="05 55 11 11 11")
    with pytest.raises(BusinessRuleError, match="a changé depuis"):
        cancel_event(event=event, user=None)
    assert LifeEvent.objects.get().state == LifeEvent.State.DONE
    assert get_ends() == {"simple": today()}


def test_decision_is_taken_back_only_by_somebody_who_may_take_it(simple_event, person):
    create_affiliation(person)
    manager = UserFactory(is_superuser=True)
    event = enter_event(simple_event, person, user=manager, choose={"post": Choice("pass", PersonFactory())})
    assert len(cancel_event(event=event, user=UserFactory())) == 1
    assert cancel_event(event=event, user=manager) == []
    assert Affiliation.objects.get().person == person


def test_corrected_event_happens_on_its_new_day_alone(simple_event, person):
    create_affiliation(person, function="simple")
    event = enter_event(simple_event, person, on=today() + timedelta(days=5))
    later = today() + timedelta(days=40)
    with record_effects() as effects:
        correct_event(event=event, corrected=build_event(simple_event, person, on=later), user=None)
    assert get_ends() == {"simple": later}
    assert effects.actions == ["life_events.cancel", "life_events.record"]
    assert effects.emails == [("people.message", "chef@exemple.invalid")]
    advance_clock(timedelta(days=6))
    apply_due_events()
    assert Person.objects.get(pk=person.pk).phone == PHONE
