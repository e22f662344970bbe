"""What a merge does to the events that are planned, or have a task left."""

from datetime import timedelta

import pytest

from association.life_events.services import get_tasks
from association.life_events.undoing import cancel_event
from association.merging.services.undoing import undo
from cms.core.errors import BusinessRuleError
from tests.association.life_events.helpers import enter_event
from tests.association.merging.services.helpers import absorb
from tests.factories import create_affiliation, create_person, today

pytestmark = pytest.mark.django_db


def create_twins(function):
    """Return the same post on two records."""
    kept = create_affiliation(create_person(), function=function)
    return kept, create_affiliation(create_person(), kept.organisation, function=function)


def test_task_follows_the_row_that_replaces_its_own(simple_event):
    kept, dropped = create_twins("à décider")
    event = enter_event(simple_event, dropped.person)

    merge = absorb(kept.person, dropped.person)

    event.refresh_from_db()
    assert event.person == kept.person
    assert [item.row for _, item in get_tasks(event, None)] == [kept]
    undo(merge=merge, user=None)
    event.refresh_from_db()
    assert [item.row for _, item in get_tasks(event, None)] == [dropped]


def test_planned_event_follows_and_can_still_be_withdrawn(simple_event):
    survivor = create_person()
    post = create_affiliation(create_person())
    event = enter_event(simple_event, post.person, on=today() + timedelta(days=9))

    absorb(survivor, post.person)

    event.refresh_from_db()
    assert cancel_event(event=event, user=None) == []
    assert survivor.affiliations.get().end_on is None


def test_planned_end_of_a_duplicate_row_blocks_the_merge(simple_event):
    kept, dropped = create_twins("Chef")
    enter_event(simple_event, dropped.person, on=today() + timedelta(days=9))

    with pytest.raises(BusinessRuleError, match="Annulez-le, fusionnez"):
        absorb(kept.person, dropped.person)
