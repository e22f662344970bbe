"""Tests of the creation, suspension and closing of a group."""

from datetime import date

import pytest

from association.groups.models import GroupMeeting, GroupsPage, WorkingGroup
from association.groups.services import groups
from association.groups.services.default_groups import create_default_groups
from association.groups.services.new_groups import publish_groups_section, set_up_group
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.factories import create_meeting, create_role
from tests.association.groups.helpers import in_days
from tests.effects import record_effects

pytestmark = pytest.mark.django_db
START = date(2020, 1, 1)


def test_group_is_created_once_under_its_name_with_its_first_period():
    with record_effects() as effects:
        first = groups.create_group(name="Sein", kind="project", start_on=START, decision="CA")
    assert list(first.periods.values_list("status", "start_on", "end_on")) == [("active", START, None)]
    assert (effects.actions, effects.emails) == (["groups.create"], [])
    assert effects.entries[0].values["decision"] == [None, "CA"]
    assert groups.create_group(name="Sein !", kind="project", start_on=START).slug == "sein-2"
    with pytest.raises(BusinessRuleError, match="s’appelle déjà"):
        groups.create_group(name="SEIN", kind="project", start_on=START)
    with pytest.raises(BusinessRuleError, match="vient d’être créé"):
        groups.create_group(name="Autre", slug="sein", kind="project", start_on=START)
    with pytest.raises(BusinessRuleError, match="déjà commencé"):
        groups.start_group(group=first, on=START)


def test_default_groups_are_created_only_on_a_site_that_has_none():
    with record_effects() as effects:
        created = create_default_groups(on=START)
    assert WorkingGroup.objects.running(START).count() == len(created) == len(effects.actions) == 22
    assert not WorkingGroup.objects.filter(kind="specialty", tumour_site=None).exists()
    with pytest.raises(BusinessRuleError, match="déjà des groupes"):
        create_default_groups(on=START)


def test_first_public_group_publishes_the_section_unless_an_editor_withdrew_it(site):
    set_up_group(name="Sein", kind="project", start_on=START, lead=None, user=None, is_published=True)
    GroupsPage.objects.live().get().unpublish()
    publish_groups_section(user=None)
    assert not GroupsPage.objects.get().live


def test_closing_ends_the_roles_cancels_the_meetings_of_that_day_and_keeps_its_decision(group, meeting):
    with record_effects() as effects:
        groups.close(group=group, on=meeting.day, decision="CA")
    assert set(group.roles.values_list("end_on", flat=True)) == {meeting.day}
    assert (GroupMeeting.objects.get().state, group.periods.get().reason[-2:]) == ("cancelled", "CA")
    assert effects.actions == ["groups.cancel_meeting", "groups.end_role", "groups.end_role", "groups.close"]
    assert effects.emails == [
        ("groups.meeting_cancelled", f"{name}@chu.invalid") for name in ("anne", "marc")
    ]


def test_role_that_starts_on_the_closing_day_blocks_it(group):
    create_role(group, start_on=in_days(3))
    with pytest.raises(BusinessRuleError, match="corrigez d’abord"):
        groups.close(group=group, on=in_days(3))


def test_refusal_gives_the_date_of_the_latest_change(group):
    group.roles.all().delete()
    groups.suspend(group=group, on=date(2021, 1, 1))
    with pytest.raises(BusinessRuleError, match=r"est suspendu\.$"):
        groups.suspend(group=group, on=date(2022, 1, 1))
    with pytest.raises(BusinessRuleError, match="depuis le 01/01/2021"):
        groups.close(group=group, on=date(2020, 6, 1))
    groups.close(group=group, on=date(2022, 1, 1))
    for service in (groups.suspend, groups.resume):
        with pytest.raises(BusinessRuleError, match="01/01/2022"):
            service(group=group, on=date(2021, 6, 1))
    groups.resume(group=group, on=date(2022, 1, 1))
    assert group.periods.last().start_on == date(2022, 1, 1)


def test_group_may_start_on_the_day_of_its_first_meeting():
    group = factories.create_working_group()
    groups.correct_start_date(group=group, start_on=create_meeting(group, date(2021, 1, 1)).day)
    assert group.periods.get().start_on == date(2021, 1, 1)
