"""Several events on one person, and what happens between the entry of a planned event and its day."""

from datetime import timedelta

import pytest

from association.involvements.events import EventKind
from association.involvements.story import Story
from association.life_events.models import LifeEvent
from association.life_events.services import Choice, apply_due_events
from association.life_events.undoing import cancel_event, correct_event
from association.people.models import Affiliation
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from observatory.models import Sentinel
from tests.association.life_events.helpers import build_event, enter_event
from tests.association.people.services.helpers import reload
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today

pytestmark = pytest.mark.django_db


@pytest.fixture
def post():
    return create_affiliation(create_person(email="eva@chu.invalid"), function="Oncologue", main=True)


def move(person, employer, new, on, **details):
    return enter_event(
        EventKind.EMPLOYER, person, on=on, organisation=employer, new_organisation=new, details=details
    )


def end_post(post, **fields):
    return enter_event(
        EventKind.POST_END, post.person, organisation=post.organisation, details={"post": post.pk}, **fields
    )


def pass_days(count):
    advance_clock(timedelta(days=count))
    apply_due_events()


def test_planned_move_spares_the_posts_that_were_added_for_after_it(post):
    clinic = OrganisationFactory()
    day = days_from_today(10)
    move(post.person, post.organisation, clinic, day)
    move(post.person, clinic, post.organisation, days_from_today(190), function="Retour")
    create_affiliation(post.person, post.organisation, function="Vacations", start_on=day)
    create_affiliation(post.person, post.organisation, function="Intérim", start_on=today())
    pass_days(10)
    ends = dict(Affiliation.objects.filter(organisation=post.organisation).values_list("function", "end_on"))
    assert ends == {"Oncologue": day, "Intérim": day, "Vacations": None, "Retour": None}


@pytest.mark.parametrize(("days", "is_kept"), [(10, True), (5, False)])
def test_last_post_to_end_leaves_the_employer_but_overrules_no_decision(post, days, is_kept):
    other = create_affiliation(post.person, post.organisation, function="RCP")
    sentinel = Sentinel.objects.create(
        organisation=post.organisation, person=post.person, start_on=days_from_today(-30)
    )
    end_post(post, on=days_from_today(10))
    manager = UserFactory(is_superuser=True)
    end_post(other, on=days_from_today(days), user=manager, choose={"sentinel": "keep"})
    pass_days(10)
    assert (Sentinel.objects.get(pk=sentinel.pk).end_on is None) == is_kept


def test_planned_event_is_not_applied_after_a_death_unless_that_is_undone(post):
    addresses = {"former": "eva@chu.invalid", "address": "eva@clinique.invalid"}
    event = move(post.person, post.organisation, OrganisationFactory(), days_from_today(10), **addresses)
    death = enter_event(EventKind.DEATH, post.person)
    with record_effects() as effects:
        pass_days(10)
    event.refresh_from_db()
    assert (effects.actions, effects.emails) == ([], [])
    assert "ne participe plus" in event.refusal
    cancel_event(event=death, user=None)
    apply_due_events()
    assert LifeEvent.objects.get(pk=event.pk).state == LifeEvent.State.DONE
    assert reload(post.person).preferred_email == "eva@clinique.invalid"


def test_undone_move_gives_nothing_back_to_somebody_who_has_died_since(post):
    event = end_post(post, on=days_from_today(-5))
    death = enter_event(EventKind.DEATH, post.person)
    [step] = cancel_event(event=event, user=None)
    assert "ne participe plus" in step.refusal
    assert Affiliation.objects.get().end_on == days_from_today(-5)
    cancel_event(event=death, user=None)
    assert cancel_event(event=event, user=None) == []
    assert Affiliation.objects.get().end_on is None


def test_planned_move_is_withdrawn_after_a_death(post):
    event = move(post.person, post.organisation, OrganisationFactory(), days_from_today(10))
    enter_event(EventKind.DEATH, post.person)
    cancel_event(event=event, user=None)
    assert list(Affiliation.objects.values_list("end_on", flat=True)) == [today()]


def test_thread_tells_a_departure_once(post):
    enter_event(EventKind.RETIREMENT, post.person)
    story = Story(reload(post.person), UserFactory(is_superuser=True))
    codes = {event.code for event in story.get_events()}
    assert codes & {"life_event", "person_change"} == {"life_event"}


def test_move_whose_new_post_a_later_move_deleted_is_withdrawn_last(post):
    clinic = OrganisationFactory()
    day = days_from_today(10)
    first = move(post.person, post.organisation, clinic, day)
    second = move(post.person, clinic, OrganisationFactory(), day)
    with pytest.raises(BusinessRuleError, match="Annulez d’abord"):
        cancel_event(event=first, user=None)
    for event in (second, first):
        assert cancel_event(event=event, user=None) == []
    assert list(Affiliation.objects.values_list("pk", "end_on")) == [(post.pk, None)]


def test_row_ends_on_the_day_if_its_successor_has_died(post):
    successor = create_person()
    Sentinel.objects.create(organisation=post.organisation, person=post.person, start_on=days_from_today(-30))
    manager = UserFactory(is_superuser=True)
    end_post(post, on=days_from_today(10), user=manager, choose={"sentinel": Choice("pass", successor)})
    enter_event(EventKind.DEATH, successor)
    pass_days(10)
    assert Sentinel.objects.get().end_on == today()


def test_corrected_date_does_not_tell_the_lost_mailbox_that_it_is_used_again(post):
    fields = {"details": {"former": "eva@chu.invalid", "address": "eva@clinique.invalid"}}
    event = enter_event(EventKind.EMAIL, post.person, **fields)
    corrected = build_event(EventKind.EMAIL, post.person, on=days_from_today(-1), **fields)
    correct_event(event=event, corrected=corrected, user=None)
    assert not Message.objects.filter(state=State.QUEUED, subject__contains="de nouveau").exists()
