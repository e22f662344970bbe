"""Tests of the charter workflow: preparation, signature and amendment."""

from datetime import timedelta

import pytest

from association.people.models import InterestDeclaration
from cms.core.dated import today
from tests.clock import advance_clock
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import Course
from training.charter.backoffice.charters import expiring_charters_panel
from training.charter.backoffice.course_part import CharterPart
from training.charter.points_to_check import get_warnings_since_signature
from training.charter.services import interests
from training.charter.services.content import latest_charter

pytestmark = pytest.mark.django_db
LINK = {
    "company": "Laboratoire Exemple",
    "nature": "speaking",
    "start_on": "2025-01-01",
    "amount_band": "none",
}


@shared_fixture
def course():
    return training_factories.create_course()


def test_speaker_declares_interests_through_email_link(course, client, site):
    interests.request_missing_declarations(charter=latest_charter(course))
    link = extract_link(get_emails_to("intervenante@exemple.invalid")[0], "/interets/")
    assert "Vos liens d’intérêts" in client.get(link).text
    assert not InterestDeclaration.objects.exists(), "opening it declares nothing"
    client.post(link, {"nothing": "on", "liens-TOTAL_FORMS": "0", "liens-INITIAL_FORMS": "0"})
    assert latest_charter(course).interests.get().declaration.nothing_to_declare
    assert "Merci" in client.get(link).text
    training_factories.complete_and_sign_charter(course)
    assert client.get(link).status_code == 404, "it dies with the signature"


def test_expired_charter_keeps_course_online_until_its_last_session(course):
    training_factories.publish_with_charter(course)
    training_factories.create_session(course, days=500)
    assert Course.objects.online(today() + timedelta(days=500)).exists()
    assert not Course.objects.online(today() + timedelta(days=501)).exists()


def test_expired_charter_is_to_renew_only_if_a_date_is_to_come(course):
    user = UserFactory()
    training_factories.create_session(course)
    charter = training_factories.publish_with_charter(course)
    advance_clock(timedelta(days=430))
    training_factories.create_bare_session(course, cancelled_on=today(), cancellation_reason="Grève")
    [notice] = CharterPart(course, user).notices()
    assert notice.tone == "info"
    assert "La page reste en ligne" in notice.text
    assert not get_warnings_since_signature(charter)
    assert expiring_charters_panel(user).count == 0

    training_factories.create_bare_session(course, days=None)
    assert "Les inscriptions sont fermées" in get_warnings_since_signature(charter)[0]
    training_factories.create_session(course)
    assert "Les inscriptions restent ouvertes" in get_warnings_since_signature(charter)[0]
    assert expiring_charters_panel(user).count == 1
