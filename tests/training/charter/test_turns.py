"""Tests of who is e-mailed at each step of a charter, and of declarations that serve for several courses."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from association.people.models import InterestDeclaration
from association.people.services.declarations import declare_interests
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory
from tests.training import factories as training_factories
from tests.training.charter.test_charter_lifecycle import LINK
from training.catalogue.models import CourseTrainer
from training.charter.services import approval, interests
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.versions import abandon, update_charter

pytestmark = pytest.mark.django_db


def staff_member(role=Role.TRAINING_MANAGER):
    user = UserFactory()
    user.groups.add(Group.objects.get(name=role.label))
    return user


def get_subjects(user):
    return [message.subject.split(":")[0].strip() for message in get_emails_to(user.email)]


def with_same_speaker(course, *, days=30):
    """Return the charter of a new course that has the same speaker, and a session some days ahead."""
    other = training_factories.create_course(f"Autre formation à {days} jours", team=False)
    CourseTrainer.objects.create(course=other, trainer=course.team.get().trainer)
    training_factories.create_session(other, days=days)
    return update_charter(course=other)


def count_requests(charter):
    return len(interests.request_missing_declarations(charter=charter).sent)


def test_each_person_is_emailed_in_turn_and_signature_publishes():
    author = staff_member()
    reviewer = staff_member()
    officer = staff_member(Role.GOVERNANCE_SECRETARY)
    charter = training_factories.complete_charter(training_factories.create_course(), by=author)
    assert extract_link(get_emails_to(reviewer.email)[0], reverse("fundingcharter:relire", args=[charter.pk]))
    approval.send_back(charter=charter, note="Budget incomplet", user=reviewer)
    assert "Budget incomplet" in get_emails_to(author.email)[0].text
    approval.submit(charter=charter, user=author)
    for _click in range(2):
        approval.review(charter=charter, user=reviewer)
    assert extract_link(get_emails_to(officer.email)[0], reverse("fundingcharter:signer", args=[charter.pk]))
    charter = approval.sign_and_publish(
        charter=charter, signatory=training_factories.get_president_pk(), user=officer
    )
    assert charter.state == "published"
    assert get_subjects(author) == ["Dossier de financement à corriger", "Formation en ligne"]
    assert get_subjects(reviewer) == ["Dossier de financement à relire"] * 2
    assert get_subjects(officer) == ["Dossier de financement à signer"]


def test_declaration_serves_for_courses_held_within_its_year():
    course = training_factories.create_course()
    training_factories.declare_team_interests(latest_charter(course))
    InterestDeclaration.objects.update(valid_until=today() + timedelta(days=40))
    assert count_requests(with_same_speaker(course, days=30)) == 0
    assert count_requests(with_same_speaker(course, days=50)) == 1


def test_private_declaration_is_not_reused():
    course = training_factories.create_course()
    training_factories.declare_team_interests(latest_charter(course))
    declare_interests(person=course.team.get().trainer.person, nothing_to_declare=True, source="space")
    assert with_same_speaker(course).interests.get().declaration is None


def test_one_answer_serves_every_waiting_course_and_notifies_once():
    manager = staff_member()
    course = training_factories.create_course()
    other = with_same_speaker(course)
    assert count_requests(other) == 1
    for _click in range(2):
        training_factories.declare_team_interests(latest_charter(course))
    assert count_requests(other) == 0
    assert get_subjects(manager) == ["Déclarations d’intérêts reçues"]


@pytest.mark.parametrize("links", [[], [LINK]])
def test_interest_declared_after_self_declaration_requires_review(client, site, links):
    manager = staff_member()
    course = training_factories.create_course()
    charter = publish_on_declaration(charter=latest_charter(course), user=manager)
    assert (
        client.get(extract_link(get_emails_to("intervenante@exemple.invalid")[0], "/interets/")).status_code
        == 200
    )
    interests.answer_by_link(interest=charter.interests.get(), nothing_to_declare=not links, links=links)
    page = client.get(f"/formations/{course.slug}/").text
    assert (LINK["company"] if links else "Aucun lien d’intérêts déclaré") in page
    assert get_subjects(manager) == ["Liens d’intérêts à examiner"] * len(links)
    assert latest_charter(course).version == 1 + len(links)
    if links:
        with pytest.raises(BusinessRuleError, match="relu et signé"):
            publish_on_declaration(charter=latest_charter(course), user=manager)
        with pytest.raises(BusinessRuleError, match="relue et signée"):
            abandon(charter=latest_charter(course))
