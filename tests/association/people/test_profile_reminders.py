"""Tests of the yearly reminder to confirm one's profile."""

from datetime import datetime, timedelta

import pytest
from django.utils import timezone

from association.people.models import Person
from association.people.services.affiliations import confirm_affiliations
from association.people.services.profile_reminders import send_profile_reminders
from tests import factories
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

YEAR = timedelta(days=365)


@shared_fixture
def anne():
    person = factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@chu.invalid", user=factories.UserFactory()
    )
    factories.create_affiliation(person)
    return person


def confirmed(person, on):
    Person.objects.filter(pk=person.pk).update(profile_confirmed_on=on)


def test_reminder_is_sent_once_a_year_after_confirmation(anne):
    today = factories.today()
    confirm_affiliations(person=anne, user=anne.user)
    assert send_profile_reminders(today + YEAR - timedelta(days=1)) == 0
    assert send_profile_reminders(today + YEAR) == 1
    for later in (0, 1, 100, 364):
        assert send_profile_reminders(today + YEAR + timedelta(days=later)) == 0
    assert send_profile_reminders(today + 2 * YEAR) == 1
    assert len(get_emails_to("anne@chu.invalid")) == 2


def test_unconfirmed_record_is_reminded_a_year_after_creation(anne):
    assert send_profile_reminders() == 0
    a_year_ago = timezone.make_aware(datetime.combine(factories.today() - YEAR, datetime.min.time()))
    Person.objects.filter(pk=anne.pk).update(created_at=a_year_ago)
    assert send_profile_reminders() == 1


def departed(person):
    person.affiliations.update(end_on=factories.today())


def closed(person):
    person.user.is_active = False
    person.user.save()


def unlinked(person):
    Person.objects.filter(pk=person.pk).update(user=None)


def silent(person):
    person.emails.all().delete()


@pytest.mark.parametrize("state", [departed, closed, unlinked, silent])
def test_unreachable_or_departed_people_are_not_reminded(anne, state):
    confirmed(anne, factories.today() - YEAR)
    state(anne)
    assert send_profile_reminders() == 0


def test_run_with_no_reminder_due_uses_few_queries(django_assert_max_num_queries):
    for number in range(20):
        person = factories.create_person(email=f"p{number}@chu.invalid", user=factories.UserFactory())
        factories.create_affiliation(person)
    Person.objects.update(profile_confirmed_on=factories.today() - YEAR)
    assert send_profile_reminders() == 20
    with django_assert_max_num_queries(3):
        assert send_profile_reminders() == 0
