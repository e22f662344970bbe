"""Tests of registration edge cases: stale tabs, missing e-mails, unknown names and duplicate records."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse

from association.merging.services.merging import merge
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.registration.models import Registration
from training.registration.services import attendance, cancelling, registering

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=1)


def test_finished_session_seat_cannot_be_taken(session):
    _, waiting = register_people(session, create_professional(1), create_professional(2))
    type(session).objects.update(capacity=2)
    with (
        time_machine.travel(session.ends_at + timedelta(hours=1)),
        pytest.raises(BusinessRuleError, match="a eu lieu"),
    ):
        registering.claim_seat(registration=waiting)


def test_waiting_person_without_email_gets_freed_seat_and_is_flagged(session, client, create_staff_user):
    first, without_email = register_people(
        session, create_professional(), factories.create_person(last_name="Sans-Adresse")
    )
    cancelling.cancel(registration=first, reason="work")
    without_email.refresh_from_db()
    assert without_email.state == "confirmed"
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    assert "à prévenir autrement" in client.get(session.get_backoffice_url()).text


def test_participant_can_state_needs_later(session, client):
    [registration] = register_people(session, create_professional())
    client.force_login(registration.person.user)
    url = reverse("espace_registration", args=[registration.pk])
    client.post(url, {"operation": "say", "needs": "Boucle magnétique"})
    registration.refresh_from_db()
    assert registration.needs == "Boucle magnétique"
    assert AuditEntry.objects.get(action="registration.say").values is None


def test_export_handles_erased_participant(session, client, create_staff_user):
    register_people(session, create_professional())
    Registration.objects.update(person=None)
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    for kind in ("csv", "xlsx"):
        response = client.get(reverse("registration:index"), {"export": kind})
        assert b"Annoncer" in response.getvalue() or kind == "xlsx"


def test_duplicate_attendee_records_are_merged(site, course):
    session = training_factories.create_session(course)
    survivor, absorbed = (create_professional(number, user=None) for number in (1, 2))
    user = factories.UserFactory()
    rows = register_people(session, survivor, absorbed)
    with time_machine.travel(session.ends_at + timedelta(hours=1)):
        for slot in session.slots.all():
            for row in rows:
                attendance.record_attendance(
                    registration=row, slot=slot, present=True, method="paper", user=user
                )
            attendance.sign(slot=slot, signatory="Dr Anne Martin", user=user)
        attendance.close(session=session, user=user)
        merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert sorted(survivor.registrations.values_list("state", flat=True)) == ["attended", "cancelled"]
