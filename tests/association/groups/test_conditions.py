"""Tests of the conditions that the lists ask about working groups."""

from datetime import date, timedelta

import pytest

from association.involvements.asking import EVER, NOW, Period
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.groups.factories import create_group, create_invitee, create_meeting, create_role
from tests.association.questions.helpers import ask


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def during(year):
    return Period(first_day=date(year, 1, 1), last_day=date(year, 12, 31))


def test_guest_is_in_a_group_only_if_asked_for(administrator):
    group = create_group()
    lead, guest = (create_role(group, role=role).person for role in ("lead", "guest"))
    create_role(group, start_on=date(2022, 1, 3), end_on=date(2023, 1, 1))
    create_role(create_group("Sein"))
    in_group = {"group": [str(group.pk)]}
    assert ask(Person, administrator, Condition("group", in_group, NOW)) == {lead}
    assert ask(Person, administrator, Condition("group", in_group | {"role": ["guest"]}, NOW)) == {guest}


@pytest.mark.both_databases
def test_role_counts_for_each_main_employer_of_the_period(administrator):
    person = factories.create_person()

    def employ(first_year, end_year=None, main=True):
        end_on = end_year and date(end_year, 1, 1)
        post = factories.create_affiliation(person, start_on=date(first_year, 1, 1), end_on=end_on, main=main)
        return post.organisation

    employ(2010, 2020)
    first, last = employ(2020, 2023), employ(2024)
    between = employ(2021, main=False)
    employ(2015, main=False)
    group = create_group()
    create_role(group, person, start_on=date(2022, 1, 3))
    named = factories.OrganisationFactory()
    create_role(group, factories.create_affiliation().person, organisation=named, start_on=date(2025, 1, 1))

    def find(period, on=None):
        return ask(Organisation, administrator, Condition("group", period=period), on=on)

    assert find(EVER) == {first, between, last, named}
    assert [find(during(year)) for year in (2021, 2022, 2023, 2024)] == [set(), {first}, {between}, {last}]
    assert find(NOW) == {last, named}
    assert find(NOW, on=date(2022, 12, 31)) == {first}


def test_who_is_in_a_group_and_came_to_none_of_its_meetings_in_a_year(administrator):
    group, other_group = create_group(), create_group("Sein")
    _, *missing = people = [create_role(group).person for _ in range(4)]
    meetings = [
        (group, 30, "remote"),
        (group, 30, "excused"),
        (group, 400, "on_site"),
        (other_group, 30, "on_site"),
    ]
    for person, (host, days, presence) in zip(people, meetings, strict=True):
        create_invitee(create_meeting(host, today() - timedelta(days=days)), person, presence)
    values = {"group": [str(group.pk)]}
    never_came = Condition("group_meeting", values, Period(months=12), is_negated=True)
    assert ask(Person, administrator, Condition("group", values, NOW), never_came) == set(missing)
