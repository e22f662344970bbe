from datetime import timedelta

import pytest

from association.life_events.models import LifeEvent, Step
from association.life_events.registry import get_event_type
from association.life_events.services import (
    Choice,
    apply_due_events,
    decide,
    drop_settled_tasks,
    get_tasks,
    record_event,
    reopen_tasks,
)
from association.life_events.undoing import cancel_event
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.life_events.helpers import build_event, enter_event
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import PersonFactory, UserFactory, create_affiliation

pytestmark = pytest.mark.django_db

PHONE = "05 55 00 00 00"


@pytest.fixture
def person():
    return PersonFactory(phone=PHONE)


def reload(row):
    return type(row).objects.get(pk=row.pk)


def test_event_applies_its_action_and_the_usual_outcome_of_each_held_row(simple_event, person):
    held = create_affiliation(person)
    ended = create_affiliation(person, end_on=today() - timedelta(days=5))
    somebody_elses = create_affiliation()
    with record_effects() as effects:
        event = record_event(event=build_event(simple_event, person), user=None)
    assert reload(event).state == LifeEvent.State.DONE
    assert reload(person).phone == ""
    ends = [reload(post).end_on for post in (held, ended, somebody_elses)]
    assert ends == [today(), ended.end_on, None]
    assert effects.actions == ["life_events.record"]
    assert effects.emails == [("people.message", "chef@exemple.invalid")]


def test_refused_outcome_leaves_nothing_applied_and_names_its_kind(simple_event, person):
    first = create_affiliation(person)
    create_affiliation(person, function="refusé")
    with record_effects() as effects, pytest.raises(BusinessRuleError, match=r"Postes.+Refusé"):
        enter_event(simple_event, person)
    assert (reload(person).phone, reload(first).end_on) == (PHONE, None)
    assert not LifeEvent.objects.exists()
    assert effects.emails == []


def test_row_that_the_user_was_not_shown_refuses_the_event(simple_event, person):
    create_affiliation(person)
    with pytest.raises(BusinessRuleError, match="La liste a changé"):
        record_event(event=build_event(simple_event, person), user=None, seen_keys=["action-0-phone"])


def test_outcome_is_chosen_only_with_its_permission_and_its_successor(simple_event, person):
    post = create_affiliation(person)
    successor = PersonFactory()
    with pytest.raises(BusinessRuleError, match="La liste a changé"):
        enter_event(simple_event, person, user=UserFactory(), choose={"post": Choice("pass", successor)})
    manager = UserFactory(is_superuser=True)
    with pytest.raises(BusinessRuleError, match="à qui"):
        enter_event(simple_event, person, user=manager, choose={"post": "pass"})
    enter_event(simple_event, person, user=manager, choose={"post": Choice("pass", successor)})
    assert reload(post).person == successor


def test_what_the_user_may_not_decide_is_a_task_that_a_colleague_decides_once(simple_event, person):
    post = create_affiliation(person, function="à décider")
    event = enter_event(simple_event, person, user=UserFactory())
    [(step, item)] = get_tasks(event, None)
    assert step.permission == "people.merge_person"
    successor = PersonFactory()
    decision = {"event": event, "choices": {item.key: Choice("pass", successor)}}
    with pytest.raises(BusinessRuleError, match="La liste a changé"):
        decide(**decision, user=UserFactory())
    manager = UserFactory(is_superuser=True)
    with record_effects() as effects:
        decide(**decision, user=manager)
    assert reload(post).person == successor
    assert (effects.actions, effects.emails) == (["life_events.decide"], [])
    with pytest.raises(BusinessRuleError, match="La liste a changé"):
        decide(**decision, user=manager)


def test_task_goes_once_its_row_was_dealt_with_elsewhere(simple_event, person):
    kept, deleted = (create_affiliation(person, function="à décider") for _ in range(2))
    event = enter_event(simple_event, person)
    deleted.delete()
    apply_due_events()
    assert [step.row_id for step in event.steps.filter(state=Step.State.TO_DECIDE)] == [kept.pk]


def test_task_comes_back_when_the_event_that_ended_its_row_is_cancelled(simple_event, person):
    post = create_affiliation(person, function="à décider")
    first = enter_event(simple_event, person)
    manager = UserFactory(is_superuser=True)
    mistake = enter_event(
        simple_event, person, user=manager, choose={"post": Choice("pass", PersonFactory())}
    )
    drop_settled_tasks(first)
    reopen_tasks(mistake)
    assert not first.steps.filter(state=Step.State.TO_DECIDE).exists()
    cancel_event(event=mistake, user=manager)
    assert [item.row for _, item in get_tasks(first, None)] == [post]


def test_planned_event_writes_its_dates_at_once_and_the_rest_on_its_day(simple_event, person):
    day = today() + timedelta(days=30)
    post = create_affiliation(person)
    event = enter_event(simple_event, person, on=day)
    with pytest.raises(BusinessRuleError, match="déjà prévu"):
        enter_event(simple_event, person, on=day)
    apply_due_events()
    assert (reload(post).end_on, reload(person).phone) == (day, PHONE)
    taken_since = create_affiliation(person)
    refused = create_affiliation(person, function="refusé")
    advance_clock(timedelta(days=30))
    with record_effects() as effects:
        apply_due_events()
        apply_due_events()
    assert reload(event).state == LifeEvent.State.DONE
    assert (reload(taken_since).end_on, reload(person).phone) == (day, "")
    [(step, item)] = get_tasks(event, None)
    assert (item.row, step.refusal) == (refused, "Refusé.")
    assert effects.actions == ["life_events.apply"]
    assert effects.emails == [("people.message", "chef@exemple.invalid")]


def test_event_that_crashes_on_its_day_holds_up_no_other(simple_event, person, monkeypatch):
    other = PersonFactory(phone=PHONE)
    crashing, _ = (enter_event(simple_event, who, on=today() + timedelta(days=1)) for who in (person, other))
    [action] = get_event_type(simple_event).actions
    apply = action.apply
    monkeypatch.setattr(action, "apply", lambda row, *args: 1 / 0 if row == person else apply(row, *args))
    advance_clock(timedelta(days=1))
    with pytest.raises(ZeroDivisionError):
        apply_due_events()
    assert (reload(person).phone, reload(other).phone) == (PHONE, "")
    assert "erreur imprévue" in reload(crashing).refusal
