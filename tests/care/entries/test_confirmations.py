"""Confirmations that an entry is still accurate, and the reminders that ask for them."""

from datetime import date

import pytest

from care.entries.services import confirmations
from care.gaps import DirectoryGaps
from care.models import EntryConfirmation, TumorBoard
from cms.core.errors import BusinessRuleError
from tests.care.factories import LONG_AGO, create_entry, create_unlisted_entries, days_from_today
from tests.care.helpers import move_clock, read_fields
from tests.effects import record_effects
from tests.factories import today

pytestmark = pytest.mark.usefixtures("manager")


def test_staff_record_a_confirmation_once_a_day(board, manager):
    board.changes.create(field="place", state="accepted")
    with record_effects() as effects:
        for _ in range(2):
            confirmations.record_reported_confirmation(entry=board, user=manager)
    assert list(board.confirmations.values_list("on", "method", "noted_by")) == [
        (today(), "told", manager.pk)
    ]
    assert (effects.actions, effects.emails) == ([], [])


def test_draft_closed_or_changing_entry_is_not_confirmed(board, hospital):
    board.changes.create(field="place", state="proposed")
    for entry in (board, *create_unlisted_entries(organisation=hospital)):
        with pytest.raises(BusinessRuleError, match="sans modification en cours"):
            confirmations.record_reported_confirmation(entry=entry)


def test_site_shows_the_latest_confirmation_of_each_entry(board, hospital, django_assert_num_queries):
    outdated = create_entry(organisation=hospital, confirmed_on=LONG_AGO)
    ahead = create_entry(organisation=hospital, confirmed_on=today())
    never = create_entry(organisation=hospital)
    for entry in (board, outdated, ahead):
        entry.confirmations.create(on=days_from_today(-1))
    board.confirmations.create(on=today())
    confirmations.publish_confirmations()
    assert [read_fields(entry, "confirmed_on") for entry in (board, outdated, ahead, never)] == [
        today(),
        days_from_today(-1),
        today(),
        None,
    ]
    with django_assert_num_queries(1):
        confirmations.publish_confirmations()


def test_only_old_entries_that_run_without_a_pending_change_await_a_confirmation(board, hospital):
    create_entry(organisation=hospital).confirmations.create(on=today())
    create_entry(organisation=hospital).changes.create(field="place", state="proposed")
    create_entry(organisation=hospital, suspended_from=today())
    assert confirmations.get_unconfirmed_entries(TumorBoard.objects.all(), 11) == [board]


@pytest.mark.parametrize(
    ("days", "reminded"),
    [
        ([(1, 31), (2, 1), (2, 2), (3, 1), (4, 1)], [(2, 1), (3, 1)]),
        ([(2, 29), (3, 1), (3, 29)], [(2, 29), (3, 29)]),
    ],
)
def test_contact_is_reminded_monthly_from_eleven_months_until_staff_call(board, clock, days, reminded):
    board.confirmations.create(on=date(2027, 3, 1))
    sent = {}
    for day in days:
        move_clock(clock, 2028, *day, 6)
        with record_effects() as effects:
            confirmations.send_confirmation_reminders(TumorBoard.objects.all())
        if effects.emails:
            sent[day] = effects.emails
        assert bool(DirectoryGaps().get_boards_to_call().rows) is (day == (4, 1))
    assert sent == {day: [("care.reminder", "maryse@3c.invalid")] for day in reminded}


def test_several_entries_are_confirmed_at_once_and_no_other(board, hospital):
    second, _ = (create_entry(organisation=hospital) for _ in range(2))
    with record_effects() as effects:
        confirmations.confirm_entries(entries=[board, second], method="link")
    assert set(EntryConfirmation.objects.values_list("entry", "method")) == {
        (board.pk, "link"),
        (second.pk, "link"),
    }
    assert (effects.actions, effects.emails) == ([], [])
