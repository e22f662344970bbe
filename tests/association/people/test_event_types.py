"""What each event of a person does to their own record. test_departures.py follows one through other apps."""

from datetime import timedelta

import pytest

from association.involvements.events import EventKind
from association.life_events.personal_data import erase_from_steps
from association.life_events.registry import get_event_type
from association.life_events.services import apply_due_events
from association.life_events.undoing import cancel_event, correct_event
from association.people.models import Affiliation
from association.people.moves import build_post_end
from association.people.services.affiliations import begin_affiliation, transfer_affiliation
from association.people.services.departures import get_email_before_departure
from cms.core.errors import BusinessRuleError
from cms.privacy.subjects import Subject
from tests.association.life_events.helpers import build_event, enter_event, record_departure
from tests.association.people.services.helpers import ADDRESS_CHANGED, NOTICE, reload
from tests.association.row_factories import create_representative, days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today

pytestmark = pytest.mark.django_db

EMAIL = "eva@chu.invalid"


@pytest.fixture
def post():
    return create_affiliation(create_person(email=EMAIL), function="Oncologue", main=True)


def create_site(entity):
    return OrganisationFactory(kind="site", parent=entity)


def get_posts(person):
    posts = Affiliation.objects.filter(person=person).order_by("pk")
    return list(posts.values_list("organisation", "function", "end_on", "main"))


def get_left_ids(event):
    return get_event_type(event.kind).get_changes(event)[0].left_ids


def move(post, new_organisation, function="Cheffe de service", **fields):
    return enter_event(
        EventKind.EMPLOYER,
        post.person,
        organisation=post.organisation,
        new_organisation=new_organisation,
        details={"function": function},
        **fields,
    )


def undo(event):
    assert cancel_event(event=event, user=None) == []


def test_new_employer_ends_the_posts_of_the_former_one_and_is_undone(post):
    site = create_site(post.organisation)
    create_affiliation(post.person, site, function="RCP")
    other = create_affiliation(post.person, function="Vacations")
    clinic = OrganisationFactory()
    before = get_posts(post.person)

    with record_effects() as effects:
        event = move(post, clinic)

    assert get_posts(post.person) == [
        (post.organisation_id, "Oncologue", today(), True),
        (site.pk, "RCP", today(), False),
        (other.organisation_id, "Vacations", None, False),
        (clinic.pk, "Cheffe de service", None, True),
    ]
    assert get_left_ids(event) == {post.organisation_id, site.pk}
    assert effects.actions == [
        "life_events.record",
        *["people.end_affiliation"] * 2,
        "people.begin_affiliation",
    ]
    assert effects.emails == []
    undo(event)
    assert get_posts(post.person) == before


def test_planned_move_within_an_entity_leaves_nothing_and_keeps_its_new_post_on_the_day(post):
    site = create_site(post.organisation)
    on = days_from_today(3)
    event = move(post, site, on=on)
    expected = [(post.organisation_id, "Oncologue", on, True), (site.pk, "Cheffe de service", None, True)]
    assert (get_left_ids(event), get_posts(post.person)) == (set(), expected)

    advance_clock(timedelta(days=3))
    apply_due_events()

    assert (reload(event).state, get_posts(post.person)) == ("done", expected)


@pytest.mark.parametrize("function", ["", "Cheffe de service"])
def test_new_employer_takes_over_a_post_that_is_already_there(post, function):
    there = create_affiliation(post.person, function=function, start_on=today())
    move(post, there.organisation)
    assert get_posts(post.person)[1:] == [(there.organisation_id, "Cheffe de service", None, True)]


def test_end_of_one_of_two_posts_does_not_leave_the_employer(post):
    other = create_affiliation(post.person, post.organisation, function="RCP")
    first = build_post_end(post, today())
    enter_event(first.kind, post.person, organisation=first.organisation, details=first.details)
    assert (reload(post).end_on, reload(other).end_on, get_left_ids(first)) == (today(), None, set())

    assert get_left_ids(build_post_end(other, today())) == {post.organisation_id}


def test_planned_end_is_withdrawn_after_a_new_function_and_a_new_main_post(post):
    person = post.person
    event = enter_event(EventKind.POST_END, person, organisation=post.organisation, on=days_from_today(30))
    details = {"post": post.pk, "function": "Cheffe de pôle"}
    enter_event(EventKind.FUNCTION, person, organisation=post.organisation, details=details)
    added = begin_affiliation(person=person, organisation=OrganisationFactory(), start_on=today())

    undo(event)

    assert get_posts(person) == [
        (post.organisation_id, "Oncologue", today(), True),
        (post.organisation_id, "Cheffe de pôle", None, False),
        (added.organisation_id, "", None, True),
    ]


def test_new_function_is_undone(post):
    before = get_posts(post.person)
    details = {"post": post.pk, "function": "Cheffe de pôle"}
    undo(enter_event(EventKind.FUNCTION, post.person, organisation=post.organisation, details=details))
    assert get_posts(post.person) == before


def test_new_name_reaches_the_account_and_is_undone():
    person = create_person(first_name="Éva", last_name="Durand", user=UserFactory())

    with record_effects() as effects:
        event = enter_event(EventKind.NAME, person, details={"last_name": "Morel"})

    assert (str(reload(person)), reload(person.user).last_name) == ("Éva Morel", "Morel")
    assert (effects.actions, effects.emails) == (["life_events.record", "people.rename"], [])
    undo(event)
    assert (reload(person).search_text, reload(person.user).last_name) == ("durand eva", "Durand")


def test_retirement_ends_posts_silently_and_is_undone_with_a_notice(post):
    person = post.person

    with record_effects() as effects:
        event = record_departure(person=person, reason="left", on=today())

    departed = reload(person)
    assert (departed.departed_on, departed.departure_reason) == (today(), "left")
    assert reload(post).end_on == today()
    assert (departed.preferred_email, get_email_before_departure(departed)) == (None, EMAIL)
    assert ("people.gone" in effects.actions, effects.emails) == (True, [])

    with record_effects() as effects:
        undo(event)

    back = reload(person)
    assert (back.departed_on, get_email_before_departure(back), reload(post).end_on) == (None, None, None)
    assert (effects.actions[0], effects.emails) == ("people.not_gone", [(NOTICE, EMAIL)])


def test_planned_retirement_changes_nothing_until_its_day(post):
    on = days_from_today(2)
    enter_event(EventKind.RETIREMENT, post.person, on=on)
    assert (reload(post.person).preferred_email, reload(post).end_on) == (EMAIL, None)

    advance_clock(timedelta(days=2))
    apply_due_events()

    assert (reload(post.person).departed_on, reload(post).end_on) == (on, on)


def test_death_after_a_retirement_closes_the_account_until_it_is_undone():
    person = create_person(email=EMAIL, user=UserFactory())
    retired_on = days_from_today(-30)
    enter_event(EventKind.RETIREMENT, person, on=retired_on)
    assert reload(person.user).is_active

    death = enter_event(EventKind.DEATH, person)

    assert (reload(person).departed_on, reload(person.user).is_active) == (retired_on, False)
    assert get_email_before_departure(reload(person)) == EMAIL
    with record_effects() as effects:
        undo(death)
    assert (reload(person).departure_reason, reload(person.user).is_active) == ("left", True)
    assert effects.emails == []


@pytest.mark.parametrize("email", [EMAIL, None])
def test_person_who_had_a_vote_gets_one_last_email(email):
    person = create_person(email=email)
    create_representative(person)

    with record_effects() as effects:
        enter_event(EventKind.RETIREMENT, person)

    assert effects.emails == ([(NOTICE, EMAIL)] if email else [])


def test_address_replaced_during_the_departure_is_told_when_it_is_undone():
    person = create_person(email=EMAIL)
    event = enter_event(EventKind.RETIREMENT, person)
    person.emails.update(address="autre@chu.invalid")

    with record_effects() as effects:
        undo(event)

    assert effects.emails == [(NOTICE, "autre@chu.invalid"), (ADDRESS_CHANGED, EMAIL)]


def test_death_is_refused_in_the_future_twice_or_for_the_staff():
    for fields, in_days, refusal in (
        ({}, 1, "dans le futur"),
        ({"departed_on": today(), "departure_reason": "died"}, 0, "ne participe plus"),
        ({"user": UserFactory(is_superuser=True)}, 0, "fermez son compte"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            enter_event(EventKind.DEATH, create_person(**fields), on=days_from_today(in_days))


def test_absorbed_organisation_passes_its_posts_but_not_its_direction():
    post = create_affiliation(create_person(), function="Directrice", main=True)
    into = OrganisationFactory()

    with record_effects() as effects:
        transfer_affiliation(affiliation=post, into=into, on=today())

    assert get_posts(post.person) == [
        (post.organisation_id, "Directrice", today(), True),
        (into.pk, f"Ancienne direction – {post.organisation}", None, True),
    ]
    assert (effects.actions, effects.emails) == (["people.end_affiliation", "people.begin_affiliation"], [])


def test_corrected_date_of_a_death_does_not_say_that_it_was_a_mistake(post):
    event = enter_event(EventKind.DEATH, post.person)
    corrected = build_event(EventKind.DEATH, post.person, on=days_from_today(-2))

    with record_effects() as effects:
        correct_event(event=event, corrected=corrected, user=None)

    assert {message.state for message in effects.messages} == {"cancelled"}
    assert (reload(post.person).departed_on, reload(post).end_on) == (corrected.on, corrected.on)


def test_departure_is_undone_after_the_erasure_of_somebody_with_the_same_mailbox():
    person = create_person(email=EMAIL)
    event = enter_event(EventKind.RETIREMENT, person)
    erase_from_steps(event.steps.all(), Subject(emails=(EMAIL,)))
    undo(event)
    assert not reload(person).has_departed()


def test_planned_retirement_of_a_representative_sends_her_one_notice():
    person = create_person(email=EMAIL)
    create_representative(person)

    with record_effects() as effects:
        enter_event(EventKind.RETIREMENT, person, on=days_from_today(2))
        advance_clock(timedelta(days=2))
        apply_due_events()

    assert effects.emails == [(NOTICE, EMAIL)]
