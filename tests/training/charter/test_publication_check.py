"""Tests that a published course always has a signed charter in force, whichever way it is published."""

from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.db import DatabaseError, transaction
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.examples import few_examples
from tests.factories import UserFactory
from tests.public_site import make_site, publish
from tests.training import factories as training_factories
from training.catalogue import offer
from training.catalogue.models import CataloguePage, Course, CourseTrainer
from training.charter.models import FundingCharter
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterState
from training.charter.services import approval, versions
from training.charter.services.content import latest_charter

pytestmark = pytest.mark.django_db


def assert_published_courses_are_signed():
    """Assert that published content was signed through a link, and is still in force."""
    now = timezone.now()
    for offered in offer.get_offered_courses(Course.objects.online(), now).values():
        charter = FundingCharter.objects.get(course=offered.course, state=CharterState.PUBLISHED)
        assert charter.signatory and charter.signed_at and charter.sent_at
        assert charter.valid_until >= today()
        assert bool(charter.content["nothing_received"]) != any(
            line["industry"] for line in charter.content["funding"]
        )
        assert compute_checksum(charter.content) == charter.checksum
        assert offered.title == charter.content["title"]


#: Every way to attempt publication: the service actions, and what someone with a shell could try.
ACTIONS = {
    "submit": lambda charter, actors: approval.submit(charter=charter, user=actors[0]),
    "send back": lambda charter, actors: approval.send_back(charter=charter, note="Non"),
    "sign": lambda charter, actors: training_factories.read_and_sign(charter),
    "publish": lambda charter, actors: approval.publish(charter=charter, user=actors[0]),
    "close": lambda charter, actors: approval.close(charter=charter, user=actors[0]),
    "amend": lambda charter, actors: versions.open_version(course=charter.course, user=actors[0]),
    "another title": lambda charter, actors: _retitled(charter.course),
    "another trainer": lambda charter, actors: _with_another_trainer(charter.course),
    "shell: state": lambda charter, actors: _forced(charter, state="published"),
    "shell: save": lambda charter, actors: _saved_as_published(charter),
    "shell: title": lambda charter, actors: Course.objects.update(title="Promotion"),
    "money": lambda charter, actors: training_factories.add_funding_line(
        charter.course, actors[1], user=actors[0]
    ),
    "a year later": lambda charter, actors: _forced(charter, valid_until=today() - timedelta(days=1)),
}


def _forced(charter, **values):
    FundingCharter.objects.filter(pk=charter.pk).update(**values)


def _retitled(course):
    course.title = f"{course.title[:100]} bis"
    course.save()
    versions.update_charter(course=course)


def _with_another_trainer(course):
    trainer = training_factories.create_trainer(email=None, last_name=f"Petit {course.team.count()}")
    CourseTrainer.objects.create(course=course, trainer=trainer)
    versions.update_charter(course=course)


def _saved_as_published(charter):
    charter.state = CharterState.PUBLISHED
    charter.published_at = timezone.now()
    charter.save()


@few_examples
@given(st.lists(st.sampled_from(sorted(ACTIONS)), min_size=3, max_size=14))
def test_no_action_sequence_publishes_unsigned_course(history):
    with transaction.atomic():
        actors = (UserFactory(), training_factories.create_funder())
        course = training_factories.create_course()
        training_factories.complete_charter(course, by=actors[0])
        FundingCharter.objects.update(opened_by=actors[0])
        for action in history:
            try:
                with transaction.atomic():
                    ACTIONS[action](latest_charter(course), actors)
            except BusinessRuleError, ValidationError, DatabaseError:
                pass
            assert_published_courses_are_signed()
        transaction.set_rollback(True)


def test_normal_workflow_publishes_course():
    """Negative control: the actions above do publish the course when run in order."""
    author = UserFactory()
    course = training_factories.create_course()
    training_factories.complete_charter(course, by=author)
    for action in ("sign", "publish"):
        assert not Course.objects.online().exists()
        ACTIONS[action](latest_charter(course), (author,))
    assert Course.objects.online().get() == course


def test_publishing_catalogue_page_publishes_no_course(client):
    site = make_site()
    course = training_factories.create_course()
    page = publish(site.home, CataloguePage(title="Formations", slug="formations"))
    page.go_live_at = timezone.now() - timedelta(minutes=1)
    page.save_revision().publish()
    assert "Pas encore de formation" in client.get("/formations/").text
    assert client.get(f"/formations/{course.slug}/").status_code == 404


def test_link_to_a_course_that_left_the_catalogue_says_so(client):
    publish(make_site().home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_published_course()
    draft = training_factories.create_course("Secrète")
    with time_machine.travel(timezone.now() + timedelta(days=800)):
        page = client.get(f"/formations/{course.slug}/")
        assert "retirée du catalogue" not in client.get(f"/formations/{draft.slug}/").text
    assert page.status_code == 404 and "Formation retirée du catalogue" in page.text


def test_no_form_field_publishes_course(staff_client):
    course = training_factories.create_course()
    form_data = {
        "online": "on",
        "is_online": "on",
        "state": "published",
        "published_at": "2026-01-01",
        "live": "on",
    }
    staff_client(Role.TRAINING_MANAGER).post(reverse("course:edit", args=[course.pk]), form_data)
    assert not Course.objects.online().exists()
