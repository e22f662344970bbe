"""Tests of who is e-mailed at each step of a charter, and of declarations that serve for several courses."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Group

from association.people.models import InterestDeclaration
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.factories import UserFactory
from tests.training import factories as training_factories
from tests.training.charter.test_charter_lifecycle import LINK
from training.catalogue.models import CourseTrainer
from training.charter.request_kinds import InterestsLink
from training.charter.services import interests
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.versions import update_charter

pytestmark = pytest.mark.django_db


def staff_member(role=Role.TRAINING_MANAGER):
    user = UserFactory()
    user.groups.add(Group.objects.get(name=role.label))
    return user


def with_same_speaker(course, *, days=30):
    """Return the charter of a new course that has the same speaker, and a session some days ahead."""
    other = training_factories.create_course(f"Autre formation à {days} jours", team=False)
    CourseTrainer.objects.create(course=other, trainer=course.team.get().trainer)
    training_factories.create_session(other, days=days)
    return update_charter(course=other)


def test_speaker_asked_to_renew_a_declaration_gets_the_form(client, site):
    course = training_factories.create_course()
    interests.request_missing_declarations(charter=latest_charter(course))
    training_factories.declare_team_interests(latest_charter(course))
    InterestDeclaration.objects.update(valid_until=today() + timedelta(days=40))
    later = with_same_speaker(course, days=50)
    assert len(interests.request_missing_declarations(charter=later).sent) == 1
    answered = latest_charter(course).interests.get()
    assert "est enregistrée" in client.get(InterestsLink(answered).path).text
    assert "Déclarez vos liens" in client.get(InterestsLink(later.interests.get()).path).text


def test_speaker_with_interests_joins_a_live_course_at_once():
    other = training_factories.create_course("Autre")
    training_factories.declare_team_interests(latest_charter(other), links=[LINK])
    course = training_factories.create_course(team=False)
    training_factories.add_funding_line(course, training_factories.create_funder("ARS", "public"))
    publish_on_declaration(charter=latest_charter(course), user=staff_member())
    CourseTrainer.objects.create(course=course, trainer=other.team.get().trainer)
    assert update_charter(course=course) is None
    content = latest_charter(course).content
    assert content["team"][0]["interests"][0]["company"] == LINK["company"]
    assert content["funding"][0]["payer"] == "ARS"
