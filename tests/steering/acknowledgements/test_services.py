"""Tests of the services that ask people to read a text."""

from datetime import timedelta

import pytest

from association.people.models import Person, User
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from steering.acknowledgements import services
from steering.acknowledgements.services import AcknowledgementLink
from steering.models import AcknowledgementRound
from tests import factories
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.steering.factories import days_from_today, find_in_reminders, get_reminders


def add_reader(group, name, role="member"):
    return factories.create_group_role(group, factories.create_person(email=f"{name}@chu.invalid"), role)


def open_round(group, **values):
    defaults = {"text": factories.FoundingTextFactory(), "audience": "groupe", "due_on": days_from_today(5)}
    return services.open_acknowledgement_round(group=group, **defaults | values)


@shared_fixture
def group():
    new_group = factories.create_working_group()
    add_reader(new_group, "anne", "lead")
    add_reader(new_group, "luc")
    return new_group


@shared_fixture
def reading(group):
    return open_round(group)


def test_round_asks_the_members_of_its_group_who_are_still_there(group):
    add_reader(group, "invite", "guest")
    add_reader(factories.create_working_group(), "ailleurs")
    gone = add_reader(group, "parti").person
    Person.objects.filter(pk=gone.pk).update(departed_on=factories.today())
    factories.create_group_role(group)  # This member has no address.
    with record_effects() as effects:
        reading = open_round(group, due_on=factories.today())
    assert (reading.group, reading.acknowledgements.count()) == (group, 3)
    assert effects.actions == ["steering.ask"]
    assert [address for _, address in effects.emails] == ["anne@chu.invalid", "luc@chu.invalid"]
    assert find_in_reminders("avant le") == [True, True]


def test_staff_audience_is_the_active_accounts_that_have_a_role(create_staff_user):
    colleague, inactive = (create_staff_user(Role.NEWSLETTER_MANAGER) for _ in range(2))
    User.objects.filter(pk=inactive.pk).update(is_active=False)
    factories.UserFactory()
    reading = open_round(factories.create_working_group(), audience="equipe")
    assert (reading.group, reading.acknowledgements.get().account) == (None, colleague)


def test_text_is_asked_again_of_the_same_readers_only_once_the_round_is_closed(reading):
    with pytest.raises(BusinessRuleError, match="déjà été demandée"):
        open_round(reading.group)
    other = open_round(reading.group, text=factories.FoundingTextFactory(version="2"))
    with record_effects() as effects:
        services.close_reading_round(round=reading)
    assert (effects.actions, effects.emails) == (["steering.close"], [])
    assert AcknowledgementRound.objects.get(closed_on=None) == other
    reading.refresh_from_db()
    with pytest.raises(BusinessRuleError, match="est close"):
        services.acknowledge(round=reading, acknowledgements=reading.acknowledgements.all())
    assert open_round(reading.group) != reading


def test_only_a_newcomer_is_asked_later(reading):
    with pytest.raises(BusinessRuleError, match="aucun destinataire"):
        services.ask_newcomers(round=reading)
    add_reader(reading.group, "zoe")
    with record_effects() as effects:
        services.ask_newcomers(round=reading)
    assert effects.actions == ["steering.ask"]
    assert effects.emails == [("steering.reminder", "zoe@chu.invalid")]


def test_first_date_of_reading_is_kept_and_logged_once(reading):
    anne = reading.acknowledgements.first()
    with record_effects() as effects:
        services.acknowledge(round=reading, acknowledgements=[anne], on=days_from_today(-1))
        services.acknowledge(round=reading, acknowledgements=[anne])
    assert [row.read_on for row in reading.acknowledgements.all()] == [None, days_from_today(-1)]
    assert (effects.actions, effects.emails) == (["steering.read"], [])


def test_those_who_have_not_read_are_reminded_on_the_due_date_and_a_week_later(reading):
    services.acknowledge(round=reading, acknowledgements=[reading.acknowledgements.first()])
    assert reading.acknowledgements.exclude(read_on=None).get().read_on == factories.today()
    counts = []
    for days in (4, 1, 1, 6, 7):
        advance_clock(timedelta(days=days))
        services.send_acknowledgement_reminders()
        counts.append(len(get_reminders()))
    assert counts == [2, 3, 3, 4, 4]
    assert [(address, subject.split(" :")[0]) for address, subject in get_reminders()[2:]] == [
        ("luc@chu.invalid", "Rappel"),
        ("luc@chu.invalid", "Dernier rappel"),
    ]


def test_reader_who_left_the_group_loses_the_link_and_is_not_reminded(reading):
    reading.group.roles.filter(role="member").update(end_on=factories.today())
    assert [AcknowledgementLink(row).is_valid() for row in reading.acknowledgements.all()] == [True, False]
    advance_clock(timedelta(days=5))
    with record_effects() as effects:
        services.send_acknowledgement_reminders()
    assert effects.emails == [("steering.reminder", "anne@chu.invalid")]


def test_nobody_is_reminded_long_after_the_due_date(reading):
    advance_clock(timedelta(days=30))
    with record_effects() as effects:
        services.send_acknowledgement_reminders()
    assert effects.emails == []


def test_request_is_withdrawn_unless_the_text_was_read(reading):
    read, unread = reading.acknowledgements.all()
    services.acknowledge(round=reading, acknowledgements=[read])
    with record_effects() as effects:
        for acknowledgement in (read, unread):
            services.withdraw_request(acknowledgement=acknowledgement)
    assert reading.acknowledgements.get() == read
    assert (effects.actions, effects.emails) == (["steering.remove_line"], [])
