"""Tests of « Prévenez-moi » alerts: request, confirmation, single notification and deletion."""

from datetime import timedelta

import pytest
from django.utils import timezone

from tests.cms.mail.reading import link_in, mailed
from tests.factories import UserFactory
from tests.training import making
from training.catalogue import services
from training.catalogue.models import CataloguePage, SessionAlert

pytestmark = pytest.mark.django_db
READER = "lectrice@exemple.invalid"


@pytest.fixture
def course(site):
    return making.published_course()


def request_alert(client, course):
    client.post(f"/formation/{course.slug}/prevenir/", {"email": READER})
    return link_in(mailed(READER)[0], "/prevenir/")


def test_one_email_is_sent_when_registration_opens(course, client):
    link = request_alert(client, course)
    client.get(link)
    assert SessionAlert.objects.get().confirmed_at is None, "opening it confirms nothing"
    client.post(link)
    assert services.send_alerts() == 0
    making.session(course)
    assert services.send_alerts() == 1
    assert "Inscriptions ouvertes" in mailed(READER)[1].subject
    making.session(course)
    assert services.send_alerts() == 0
    assert not SessionAlert.objects.exists()


def test_unconfirmed_alert_is_not_sent_and_is_deleted(course):
    services.request_alert(course=course, address=READER)
    making.session(course)
    services.send_alerts()
    assert len(mailed(READER)) == 1
    services.send_alerts(timezone.now() + timedelta(days=4))
    assert not SessionAlert.objects.exists()


def test_expired_alert_is_deleted_while_the_catalogue_is_offline(course):
    services.request_alert(course=course, address=READER)
    CataloguePage.objects.get().unpublish()
    services.send_alerts(timezone.now() + timedelta(days=4))
    assert not SessionAlert.objects.exists()


def test_alert_waits_until_registration_opens(course):
    services.request_alert(course=course, address=READER)
    services.confirm_alert(SessionAlert.objects.get())
    making.session(course, opens_at=timezone.now() + timedelta(days=3))
    assert services.send_alerts() == 0
    assert services.send_alerts(timezone.now() + timedelta(days=3, minutes=1)) == 1


def test_alert_can_be_cancelled(course, client):
    link = request_alert(client, course)
    client.post(link, {"stop": ""})
    assert not SessionAlert.objects.exists()
    assert client.get(link).status_code == 404


def test_email_too_long_once_lowercased_is_refused(course, client):
    page = client.post(f"/formation/{course.slug}/prevenir/", {"email": f"{'İ' * 200}@exemple.invalid"})
    assert page.context["form"].errors and not SessionAlert.objects.exists()


def test_restricted_catalogue_also_restricts_alert_form(course, client, site):
    catalogue = CataloguePage.objects.first() or site.home.add_child(instance=CataloguePage(title="Former"))
    catalogue.view_restrictions.create(restriction_type="login")
    assert client.get(f"/formation/{course.slug}/prevenir/").status_code == 404
    client.force_login(UserFactory())
    assert client.get(f"/formation/{course.slug}/prevenir/").status_code == 200
