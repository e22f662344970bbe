"""Tests of the services that ask people to read a text."""

import pytest

from association.people.models import Person, User
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.requests.kinds import get_kind
from cms.requests.services import close, reopen
from steering.acknowledgements import services
from steering.acknowledgements.request_kinds import AcknowledgementLink
from steering.models import Acknowledgement
from tests import factories
from tests.effects import record_effects
from tests.knowledge.factories import create_published_guideline, publish_next_version
from tests.shared_fixtures import shared_fixture
from tests.steering.factories import days_from_today

KIND = get_kind(Acknowledgement)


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
    assert effects.actions == ["requests.ask"]
    assert [address for _, address in effects.emails] == ["anne@chu.invalid", "luc@chu.invalid"]


def test_staff_audience_is_the_active_accounts_that_have_a_role(create_staff_user):
    colleague, inactive = (create_staff_user(Role.NEWSLETTER_MANAGER) for _ in range(2))
    User.objects.filter(pk=inactive.pk).update(is_active=False)
    factories.UserFactory()
    reading = open_round(factories.create_working_group(), audience="equipe")
    assert (reading.group, reading.acknowledgements.get().account) == (None, colleague)


def test_text_is_asked_again_of_the_same_readers_only_once_the_round_is_closed(reading):
    with pytest.raises(BusinessRuleError, match="déjà été demandée"):
        open_round(reading.group)
    close(kind=KIND, campaign=reading)
    assert open_round(reading.group) != reading
    with pytest.raises(BusinessRuleError, match="autre demande est ouverte"):
        reopen(kind=KIND, campaign=reading)


def test_staff_note_several_readings_with_their_day(reading):
    user = factories.UserFactory()
    with record_effects() as effects:
        services.note_readings(
            acknowledgements=reading.acknowledgements.all(), on=days_from_today(-1), user=user
        )
    noted = [(row.answered_on, row.noted_by) for row in reading.acknowledgements.all()]
    assert noted == [(days_from_today(-1), user)] * 2
    assert (effects.actions, effects.emails) == (["requests.answer"] * 2, [])


def test_reader_who_left_the_group_loses_the_link_and_is_not_awaited(reading):
    tokens = [AcknowledgementLink(row).token for row in reading.acknowledgements.all()]
    reading.group.roles.filter(role="member").update(end_on=factories.today())
    assert [bool(AcknowledgementLink.load(token)) for token in tokens] == [True, False]
    assert KIND.get_awaited(reading).count() == 1


def test_replaced_version_is_no_longer_to_read(site, group):
    procedure = create_published_guideline(site, family="procedure", localisation=None, sources=[])
    reading = open_round(group, text=procedure.current_version)
    assert KIND.get_awaited(reading).count() == 2
    publish_next_version(procedure)
    assert not KIND.get_awaited(reading)
