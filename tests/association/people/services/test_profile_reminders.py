"""The yearly reminder to confirm one's profile."""

from datetime import timedelta

from association.people.models import Person, User
from association.people.services.profile_reminders import send_profile_reminders
from tests.association.people.services.helpers import create_account_holder
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects
from tests.factories import create_affiliation


def create_worker(name, confirmed=None, created=-400, **post):
    person = create_account_holder(f"{name}@chu.invalid", profile_confirmed_on=days_from_today(confirmed))
    Person.objects.filter(pk=person.pk).update(created_at=noon_in_days(created))
    create_affiliation(person, **post)
    return person


def test_reachable_workers_are_reminded_a_year_after_their_confirmation_or_creation(
    django_assert_max_num_queries,
):
    create_worker("confirmee", confirmed=-365)
    create_worker("creee", created=-365)
    create_worker("a-jour", confirmed=-364)
    create_worker("recente", created=-364)
    create_worker("partie", end_on=days_from_today(0))
    create_worker("muette").emails.all().delete()
    User.objects.filter(person=create_worker("fermee")).update(is_active=False)

    with record_effects() as effects:
        assert send_profile_reminders() == 2

    assert effects.emails == [
        ("people.profile_reminder", "confirmee@chu.invalid"),
        ("people.profile_reminder", "creee@chu.invalid"),
    ]
    with django_assert_max_num_queries(3):
        assert send_profile_reminders() == 0


def test_reminder_is_repeated_only_a_year_later():
    confirmed_on = create_worker("anne", confirmed=0).profile_confirmed_on

    sent = [send_profile_reminders(confirmed_on + timedelta(days=days)) for days in (364, 365, 366, 729, 730)]

    assert sent == [0, 1, 0, 0, 1]
