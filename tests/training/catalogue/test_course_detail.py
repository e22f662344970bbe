"""Tests of the course form and detail page: long choice lists, missing items and the guidelines taught."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils.html import escape

from association.people.models import Profession
from cms.backoffice.roles import Role
from cms.core.dated import today
from knowledge.guidelines.models.versions import GuidelineLifecycle, GuidelineVersion
from knowledge.guidelines.services import publication
from tests.cms.backoffice.helpers import get_html
from tests.knowledge.factories import create_published_guideline
from tests.training import factories as training_factories

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


def test_course_shows_status_of_its_guidelines(site, manager):
    course = training_factories.create_course()
    guideline_status = create_published_guideline(site, on=today() - timedelta(days=700))
    course.guidelines = [guideline_status.page]
    course.save()

    def get_detail_page():
        return manager.get(reverse("course:inspect", args=[course.pk])).text

    assert "enseigné ici" not in get_detail_page()
    GuidelineVersion.objects.update(review_due=today() - timedelta(days=1))
    assert "enseigné ici, devait être révisé avant le" in get_detail_page()
    publication.withdraw(lifecycle=GuidelineLifecycle.objects.get(), reason="Dépassé")
    assert "enseigné ici, est retiré depuis le" in get_detail_page()


def test_session_with_more_bookings_than_seats_is_reported(manager):
    course = training_factories.create_course()
    session = training_factories.create_session(course, capacity=10, external_seats_taken=12)

    page = " ".join(manager.get(session.get_backoffice_url()).text.split())

    assert "Il manque 2 places" in page
    assert "Personne n’est inscrit" not in page


def test_selected_choices_come_first_in_long_list(manager):
    course = training_factories.create_course()
    (first, *_, last) = Profession.objects.filter(in_use=True)
    course.professions = [last]
    course.save()
    page = get_html(manager.get(reverse("course:edit", args=[course.pk])))
    _, choices = page.split('id="id_professions"')
    assert choices.index(escape(str(last))) < choices.index(escape(str(first)))
