"""Tests of what the events of a person do to their terms as a representative, and to their signing links."""

from datetime import timedelta

import pytest

from association.involvements.events import EventKind
from association.life_events.services import Choice, apply_due_events
from association.life_events.undoing import cancel_event
from association.membership.services.directors import get_holder
from tests import factories
from tests.association.finance.rows import ago
from tests.association.life_events.helpers import enter_event
from tests.association.membership.rows import create_link, create_membership, create_term, reload
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
ANNE = "anne@ch.invalid"


@shared_fixture
def term():
    term = create_term(create_membership("admitted").organisation, ANNE)
    factories.create_affiliation(term.person, term.organisation)
    return term


@shared_fixture
def link(term):
    return create_link(term.organisation.memberships.get(), person=term.person, expires_on=ago(-30))


def leave_post(term, **options):
    return enter_event(EventKind.POST_END, term.person, organisation=term.organisation, **options)


def test_move_ends_only_the_term_of_the_employer_left_with_its_link(term, link):
    other = create_term(create_membership().organisation, person=term.person)
    with record_effects() as effects:
        event = leave_post(term)
    assert (reload(term).end_on, reload(other).end_on) == (ago(0), None)
    assert reload(link).revoked_at and effects.emails == [("membership.representatives_changed", ANNE)]
    assert cancel_event(event=event, user=None) == []
    assert (reload(term).end_on, reload(link).revoked_at) == (None, None)


def test_link_works_until_the_day_of_a_planned_move(term, link):
    leave_post(term, on=ago(-1))
    assert reload(link).revoked_at is None
    advance_clock(timedelta(days=1))
    apply_due_events()
    assert reload(link).revoked_at


def test_term_passes_and_returns_although_the_successor_was_sent_a_link(term, link):
    user = factories.UserFactory(is_superuser=True)
    successor = factories.create_person()
    event = leave_post(term, user=user, choose={"representative": Choice("pass", successor)})
    assert get_holder(term.organisation) == successor
    newer = create_link(link.membership, "luc@ch.invalid", person=successor)
    assert cancel_event(event=event, user=user) == []
    assert (get_holder(term.organisation), reload(link).revoked_at) == (term.person, None)
    assert reload(newer).revoked_at


def test_kept_term_keeps_its_link(term, link):
    leave_post(term, user=factories.UserFactory(is_superuser=True), choose={"representative": "keep"})
    assert (reload(term).end_on, reload(link).revoked_at) == (None, None)


@pytest.mark.parametrize("kind", [EventKind.RETIREMENT, EventKind.DEATH])
def test_departure_ends_the_term_with_only_the_warning_about_votes(term, kind):
    create_term(term.organisation, "luc@ch.invalid", kind="deputy")
    with record_effects() as effects:
        enter_event(kind, term.person)
    assert (reload(term).end_on, [address for _, address in effects.emails]) == (ago(0), [ANNE])


def test_term_is_not_restored_to_a_membership_that_has_ended_since(term):
    event = enter_event(EventKind.DEATH, term.person)
    enter_event(EventKind.LEAVING, term.organisation)
    [step] = cancel_event(event=event, user=None)
    assert "a pris fin depuis" in step.refusal and reload(term).end_on
