"""Tests of the reminders to update the page of an active crisis."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.site.editorial.models import Crisis
from cms.site.editorial.services import send_crisis_reminder
from tests.cms.site.editorial.factories import create_crisis_page, create_prepared_crisis


@pytest.fixture
def crisis(site, create_staff_user):
    owner = create_staff_user(Role.EDITOR_IN_CHIEF, email="anais@reseau.invalid", first_name="Anaïs")
    page = create_crisis_page(site, 1, owner=owner)
    begun = datetime(2020, 3, 17, 9, tzinfo=UTC)
    return create_prepared_crisis(page, state="on", begun_at=begun)


def test_the_owner_is_reminded_every_fortnight_exactly_once(crisis):
    for day in range(46):  # The job runs twice on each day.
        send_crisis_reminder(date(2020, 3, 17) + timedelta(days=day))
        send_crisis_reminder(date(2020, 3, 17) + timedelta(days=day))
    messages = Message.objects.filter(kind="editorial.crisis_reminder")
    assert messages.count() == 3
    first = messages.order_by("pk").first()
    assert first.address == "anais@reseau.invalid"
    assert first.subject == "Épidémie : la page est-elle à jour ?"
    assert "Bonjour Anaïs" in first.text
    assert "depuis 15 jours" in first.text
    assert f"/admin/pages/{crisis.page_id}/edit/" in first.text


def test_missed_reminders_do_not_accumulate(crisis):
    send_crisis_reminder(date(2020, 6, 1))
    assert Message.objects.filter(kind="editorial.crisis_reminder").count() == 1


def test_reminder_goes_to_initiator_when_page_owner_is_inactive(crisis, create_staff_user):
    crisis.page.owner.is_active = False
    crisis.page.owner.save()
    Crisis.objects.update(begun_by=create_staff_user(Role.EDITOR_IN_CHIEF, email="chef@reseau.invalid"))
    assert send_crisis_reminder(date(2020, 4, 1)).address == "chef@reseau.invalid"


def test_ended_crisis_sends_no_reminder(crisis):
    Crisis.objects.update(state="over", ended_at=timezone.now())
    assert send_crisis_reminder(date(2020, 6, 1)) is None
