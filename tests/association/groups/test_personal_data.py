"""Tests of which meetings concern a person, and of what an erasure or a purge removes."""

from datetime import timedelta

import pytest

from association.groups.models import JoinRequest
from association.groups.personal_data import get_subject_meetings
from association.privacy.services.endings import end_all_held_by
from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.groups.factories import create_invitee, create_meeting, create_role
from tests.association.groups.helpers import in_days

pytestmark = pytest.mark.django_db


def test_meeting_concerns_its_creator_and_those_whom_its_texts_or_published_minutes_name():
    group = factories.create_working_group()
    anne = factories.create_person(user=factories.UserFactory())
    created = create_meeting(group, in_days(-1), created_by=anne.user)
    naming = create_meeting(group, in_days(-1), agenda="Exposé d’Anne Zola")
    attended, in_charge, of_another = (
        create_meeting(group, in_days(-1), minutes_version=1) for _ in range(3)
    )
    create_invitee(attended, anne)
    create_invitee(create_meeting(group, in_days(-1)), anne)
    group.actions.create(text="Relire", meeting=in_charge, owner=anne)
    group.actions.create(text="Relire", meeting=of_another)
    create_invitee(of_another, factories.create_person())
    subject = Subject(person_id=anne.pk, user_id=anne.user_id, names=(("Anne", "Zola"),))
    assert set(get_subject_meetings(subject)) == {created, naming, attended, in_charge}
    assert not get_subject_meetings(Subject(person_id=anne.pk, include_mentions=False))
    assert not get_subject_meetings(Subject())


def test_erasure_deletes_a_role_that_starts_today_and_leaves_past_ends_alone():
    group = create_role(start_on=in_days(0)).group
    create_role(group, end_on=in_days(-9))
    create_role(group)
    for role in group.roles.all():
        end_all_held_by(role.person, None)
    assert sorted(group.roles.values_list("end_on", flat=True)) == [in_days(-9), in_days(0)]


def test_old_request_expires_unless_a_running_group_still_owes_its_answer():
    def store(group, state):
        return group.join_requests.create(email="zoe@chu.invalid", last_name="Faure", state=state)

    running, closed = (factories.create_working_group() for _ in range(2))
    closed.periods.update(end_on=in_days(0))
    unconfirmed = store(running, "unconfirmed")
    expired = {unconfirmed, store(running, "declined"), store(closed, "pending")}
    store(running, "pending")
    cutoff = factories.now() - timedelta(days=1)
    JoinRequest.objects.update(created_at=cutoff - timedelta(days=1))
    store(running, "unconfirmed")
    rules = {rule.code: rule for rule in get_retention_rules()}
    assert set(rules["groups.join_requests"].find_expired(cutoff)) == expired
    assert set(rules["groups.unconfirmed_requests"].find_expired(cutoff)) == {unconfirmed}
