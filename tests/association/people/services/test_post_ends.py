"""The end of a post that a person reports, or that an import brings."""

from datetime import timedelta

import pytest

from association.life_events.models import LifeEvent
from association.life_events.services import Choice, apply_due_events, decide, get_tasks
from association.people.services.people_import import PersonPlan, snapshot_related_records, write_people
from association.people.services.people_import_undo import undo_people_import
from association.people.services.post_ends import end_imported_posts, report_post_end
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import reload
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import (
    UserFactory,
    create_affiliation,
    create_member,
    create_person,
    create_representative,
    today,
)


@pytest.fixture
def post():
    """Return the post of somebody who represents their employer."""
    post = create_affiliation(create_person(email="eva@chu.invalid", user=UserFactory()), function="Cadre")
    create_member(post.organisation)
    create_representative(post.person, post.organisation)
    return post


def plan_end(post):
    return PersonPlan(
        person=post.person_id, post={"key": post.pk, "changes": {"end_on": [None, str(today())]}}
    )


def test_person_ends_her_post_and_staff_decide_what_depends_on_it(post):
    term = post.person.representations.get()

    with record_effects() as effects:
        event = report_post_end(post=post, on=today(), user=post.person.user)

    assert (reload(post).end_on, reload(term).end_on) == (today(), None)
    assert (effects.actions, effects.emails) == (["life_events.record", "people.end_affiliation"], [])
    manager = UserFactory(is_superuser=True)
    [(step, item)] = get_tasks(event, manager)
    decide(event=event, choices={step.key: Choice(item.usual.code)}, user=manager)
    assert reload(term).end_on == today()


def test_post_that_she_adds_at_the_same_place_outlasts_the_end_and_settles_the_task(post):
    event = report_post_end(post=post, on=days_from_today(1), user=post.person.user)
    added = create_affiliation(post.person, post.organisation, function="Directrice")

    advance_clock(timedelta(days=1))
    apply_due_events()

    assert (reload(added).end_on, event.steps.filter(state="to_decide").count()) == (None, 0)


def test_person_cannot_erase_a_post_or_change_one_that_has_ended(post):
    with pytest.raises(BusinessRuleError, match="commence le"):
        report_post_end(post=post, on=post.start_on, user=None)
    report_post_end(post=post, on=today(), user=None)
    with pytest.raises(BusinessRuleError, match="déjà terminé"):
        report_post_end(post=post, on=days_from_today(-1), user=None)


def test_import_has_an_event_only_where_something_depends_on_the_post(post):
    elsewhere = create_affiliation(post.person, main=False)
    plain = create_affiliation(create_person())

    with record_effects() as effects:
        events = end_imported_posts(ends=dict.fromkeys([elsewhere, plain, post], today()), user=None)

    assert list(events) == [post]
    assert {reload(row).end_on for row in (elsewhere, plain, post)} == {today()}
    assert (effects.actions, effects.emails) == (["life_events.record", "people.end_affiliation"], [])


@pytest.mark.parametrize(("stays", "task_count"), [(False, 1), (True, 0)])
def test_import_leaves_a_task_unless_she_stays_and_its_undo_cancels_the_event(post, stays, task_count):
    before = snapshot_related_records([post.person_id])
    new_post = {"organisation": post.organisation_id, "function": "Directrice", "start_on": str(today())}
    new_post |= {"end_on": None, "service": "", "practice_mode": ""}
    plans = [plan_end(post), PersonPlan(person=post.person_id, post=new_post if stays else None)]

    results = write_people(plans, {})

    assert LifeEvent.objects.get().steps.filter(state="to_decide").count() == task_count
    undo_people_import([(result.person.pk, result.made, result.before) for result in results])
    assert snapshot_related_records([post.person_id]) == before
    assert LifeEvent.objects.get().state == "cancelled"
