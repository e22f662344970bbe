"""The recording of a death or a departure. ../test_departures.py follows it through the other apps."""

import pytest

from association.people.services.departures import (
    cancel_departure,
    get_email_before_departure,
    record_departure,
)
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import ADDRESS_CHANGED, NOTICE, reload
from tests.association.row_factories import create_representative, days_from_today
from tests.effects import record_effects
from tests.factories import create_affiliation, create_person, today

EMAIL = "eva@chu.invalid"


def leave(person, in_days=0):
    return record_departure(person=person, reason="left", on=days_from_today(in_days))


def test_departure_ends_posts_silently_and_is_undone_with_a_notice():
    post = create_affiliation(create_person(email=EMAIL))
    person = post.person

    with record_effects() as effects:
        leave(person)

    departed = reload(person)
    assert (departed.departed_on, departed.departure_reason, reload(post).end_on) == (
        today(),
        "left",
        today(),
    )
    assert (departed.preferred_email, get_email_before_departure(departed)) == (None, EMAIL)
    assert (effects.actions[-1], effects.emails) == ("people.gone", [])

    with record_effects() as effects:
        assert cancel_departure(person=person).not_restored == []

    back = reload(person)
    assert (back.departed_on, get_email_before_departure(back), reload(post).end_on) == (None, None, None)
    assert (effects.actions[0], effects.emails) == ("people.not_gone", [(NOTICE, EMAIL)])


@pytest.mark.parametrize("email", [EMAIL, None])
def test_person_who_had_a_vote_gets_one_last_email(email):
    person = create_person(email=email)
    create_representative(person)

    with record_effects() as effects:
        leave(person)

    assert effects.emails == ([(NOTICE, EMAIL)] if email else [])


def test_address_replaced_during_the_departure_is_told_when_it_is_undone():
    person = leave(create_person(email=EMAIL))
    person.emails.update(address="autre@chu.invalid")

    with record_effects() as effects:
        cancel_departure(person=person)

    assert effects.emails == [(NOTICE, "autre@chu.invalid"), (ADDRESS_CHANGED, EMAIL)]


def test_departure_without_details_to_restore_is_undone():
    assert not cancel_departure(person=create_person(departed_on=today())).person.has_departed()


def test_departure_is_refused_in_the_future_twice_or_for_the_staff(florence):
    for fields, in_days, refusal in (
        ({}, 1, "dans le futur"),
        ({"departed_on": today()}, 0, "ne participe plus"),
        ({"user": florence}, 0, "fermez son compte"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            leave(create_person(**fields), in_days)
    with pytest.raises(BusinessRuleError, match="Aucun départ"):
        cancel_departure(person=create_person())
