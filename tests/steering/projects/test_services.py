"""Tests of the reminders of calls for projects."""

from cms.backoffice.roles import Role
from steering.models import Call
from steering.projects.services import send_call_deadline_reminders
from tests.steering.factories import days_from_today, find_in_reminders, get_reminders


def test_call_is_recalled_once_three_weeks_ahead_and_a_last_time_three_days_ahead(create_staff_user):
    owner = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    for days in (22, 21, 4, 3):
        Call.objects.create(title=str(days), funder="Fonds", closes_on=days_from_today(days), owner=owner)
    for _ in range(2):
        send_call_deadline_reminders()
    assert get_reminders() == [(owner.email, f"À déposer : {days}") for days in (21, 4, 3)]
    assert find_in_reminders("Dernier rappel") == [False, False, True]
