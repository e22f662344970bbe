"""Tests of who reads an event, on its record and on the dashboard."""

from datetime import timedelta

import pytest

from association.involvements.events import EventKind
from association.involvements.registry import Line, Topic
from association.involvements.story import Story
from association.life_events.access import can_manage, filter_readable_events, get_awaiting_events
from association.life_events.backoffice.panels import build_awaiting_panel
from association.life_events.labels import describe_event
from association.life_events.models import LifeEvent, Step
from cms.core.dated import today
from tests.association.life_events.helpers import build_event, create_user, enter_event
from tests.factories import OrganisationFactory, PersonFactory, create_affiliation

pytestmark = pytest.mark.django_db


def save_event(kind=EventKind.DEATH, *, task_for="", **fields):
    event = build_event(kind, PersonFactory(), **{"state": LifeEvent.State.DONE} | fields)
    event.save()
    if task_for:
        event.steps.create(row_id=1, outcome="end", state=Step.State.TO_DECIDE, permission=task_for)
    return event


def test_event_is_read_by_who_may_enter_it_and_by_who_has_one_of_its_tasks():
    with_task = save_event(task_for="people.merge_person")
    decided = save_event(task_for="people.merge_person")
    decided.steps.update(state=Step.State.DONE)

    def read(permission):
        return set(filter_readable_events(LifeEvent.objects.all(), create_user(permission)))

    assert read("people.change_person") == {with_task, decided}
    assert read("people.merge_person") == {with_task}
    assert read("people.view_person") == set()


def test_exclusion_is_corrected_and_named_only_by_who_may_decide_one():
    clerk = create_user("membership.change_membership")
    decider = create_user("membership.change_membership", "membership.decide_membership")
    exclusion, resignation = (
        build_event(EventKind.LEAVING, OrganisationFactory(), details={"cause": cause})
        for cause in ("exclusion", "resignation")
    )
    assert (can_manage(resignation, clerk), can_manage(exclusion, clerk)) == (True, False)
    assert "radiation" not in describe_event(exclusion, clerk)
    assert "radiation" in describe_event(exclusion, decider)


def test_dashboard_gives_a_task_to_who_may_decide_and_a_refusal_to_who_may_correct():
    with_task = save_event(task_for="people.merge_person")
    refused = save_event(EventKind.NAME, state=LifeEvent.State.PLANNED, refusal="Refusé.")
    save_event(EventKind.NAME, state=LifeEvent.State.PLANNED)
    assert get_awaiting_events(create_user("people.merge_person")) == [with_task]
    assert get_awaiting_events(create_user("people.view_person")) == []
    panel = build_awaiting_panel(create_user("people.change_person"))
    assert (panel.count, panel.url, panel.is_urgent) == (1, refused.get_backoffice_url(), True)


def test_empty_dashboard_panel_costs_one_query(django_assert_num_queries):
    user = create_user("people.change_person")
    save_event()
    with django_assert_num_queries(1):
        assert build_awaiting_panel(user) is None


def test_event_is_in_the_thread_of_its_record_and_to_follow_while_it_is_planned():
    post = create_affiliation()
    done = enter_event(EventKind.NAME, post.person, details={"last_name": "Neuf"})
    planned = enter_event(
        EventKind.EMPLOYER,
        post.person,
        on=today() + timedelta(days=30),
        organisation=post.organisation,
        new_organisation=OrganisationFactory(),
    )
    user = create_user("people.view_person", "people.change_person", "organisations.view_organisation")

    def read_thread(story):
        return {entry.key for entry in story.get_events(Topic.CHANGES) if entry.code == "life_event"}

    story = Story(post.person, user)
    assert read_thread(story) == {done.pk, planned.pk}
    [item] = [item for item in story.get_lines()[Line.OPEN] if "/changements/" in item]
    assert planned.get_backoffice_url() in item
    assert read_thread(Story(post.organisation, user)) == set()
    assert read_thread(Story(post.person, create_user("people.view_person"))) == set()
