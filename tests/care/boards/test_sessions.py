"""Planning of the sessions of a board, manual changes to them, and who is told."""

from datetime import date, time
from unittest.mock import Mock

import pytest

from care.boards.rules.schedule import clean_schedule
from care.boards.services import sessions
from care.entries.services.changes import propose
from care.models import BoardSession, TumorBoard
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, get_session, local_datetime, reload_entry
from tests.care.helpers import freeze_on_first_of_march, move_clock, normalise_spaces, read_fields
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("board", "neighbour", "clock")
SECRETARY = "voisine@3c.invalid"


@shared_fixture
def board():
    """A board of Thursdays at 17:30, which has a secretary."""
    with freeze_on_first_of_march():
        board = care_factories.create_board()
    care_factories.create_secretary(board.organisation)
    return board


@shared_fixture
def neighbour():
    """A board of Tuesdays at 8:00, except in August."""
    with freeze_on_first_of_march():
        neighbour = care_factories.create_board("RCP voisine", schedule="mardi 8 h sauf en août")
    care_factories.create_secretary(neighbour.organisation, SECRETARY)
    return neighbour


def change(board, **values):
    propose(entry=board, values=values, checked=True)


def march(board, day):
    return get_session(board, 2027, 3, day)


def get_times(session):
    return read_fields(session, "starts_at", "ends_at", "closes_at")


class TestPlanning:
    def test_session_lasts_ninety_minutes_unless_the_rhythm_gives_its_end(self, board, clock):
        session = march(board, 11)
        assert get_times(session) == (
            local_datetime(2027, 3, 11, 17, 30),
            local_datetime(2027, 3, 11, 19),
            local_datetime(2027, 3, 9, 17, 30),
        )
        move_clock(clock, 2027, 3, 1, 10)
        change(board, schedule=clean_schedule("jeudi de 8 h à 9 h"), cutoff_hours=24)
        assert get_times(session) == (
            local_datetime(2027, 3, 11, 8),
            local_datetime(2027, 3, 11, 9),
            local_datetime(2027, 3, 10, 8),
        )
        move_clock(clock, 2027, 3, 1, 11)
        sessions.plan_all_sessions()
        assert read_fields(session, "updated_at") == local_datetime(2027, 3, 1, 10)

    def test_no_session_is_held_on_a_holiday_of_the_department(self, board):
        assert get_days_held(board, 2027, 5) == [13, 20, 27]
        for department, state in (("68", "holiday"), ("31", "planned")):
            facility = care_factories.create_facility(department_id=department)
            friday = care_factories.create_board(organisation=facility, schedule="4e vendredi, 12 h")
            assert march(friday, 26).state == state

    def test_no_session_is_created_at_the_minute_at_which_it_would_begin(self, board):
        change(board, schedule=clean_schedule("lundi 9 h"))
        assert get_days_held(board, 2027, 3) == [8, 15, 22]

    def test_begun_sessions_are_kept_as_they_were_and_a_year_stays_ahead(self, board, clock):
        move_clock(clock, 2027, 3, 11, 17, 30)
        change(board, schedule=clean_schedule("lundi 8 h"), cutoff_hours=24)
        assert get_days_held(board, 2027, 3) == [4, 11, 15, 22]  # The 29th is Easter Monday.
        assert march(board, 11).closes_at == local_datetime(2027, 3, 9, 17, 30)
        move_clock(clock, 2027, 6, 1, 3)
        with record_effects() as effects:
            sessions.plan_all_sessions()
        assert board.sessions.last().day == date(2028, 5, 29)
        assert (effects.actions, effects.emails) == ([], [])

    @pytest.mark.parametrize(
        ("old", "new", "days"),
        [
            ("mardi 9 h", "jeudi 8 h", [2, 11, 18, 25]),
            ("mardi et jeudi 9 h", "jeudi 8 h", [2, 4, 11, 18, 25]),
            ("1er mardi 9 h", "1er mardi et jeudi 8 h", [2, 4]),
        ],
    )
    def test_new_weekday_does_not_repeat_the_session_held_this_week(self, board, clock, old, new, days):
        change(board, schedule=clean_schedule(old))
        move_clock(clock, 2027, 3, 2, 9)
        change(board, schedule=clean_schedule(new))
        assert get_days_held(board, 2027, 3) == days
        move_clock(clock, 2027, 3, 3, 9)
        sessions.plan_all_sessions(board.organisation)
        assert get_days_held(board, 2027, 3) == days

    def test_session_lost_to_a_holiday_does_not_count_for_its_week(self, board, clock):
        move_clock(clock, 2027, 5, 6, 20)
        change(board, schedule=clean_schedule("vendredi 8 h"))
        assert get_days_held(board, 2027, 5) == [7, 14, 21, 28]

    def test_manual_changes_survive_a_new_time_and_a_new_weekday(self, board):
        sessions.move_session(session=get_session(board, 2027, 5, 6), day=date(2027, 5, 5), hour=time(17))
        sessions.cancel_sessions(session=get_session(board, 2027, 5, 20))
        ordinary = get_session(board, 2027, 5, 13)
        change(board, schedule=clean_schedule("jeudi 18 h"))
        assert get_days_held(board, 2027, 5) == [5, 13, 27]
        assert read_fields(ordinary, "starts_at") == local_datetime(2027, 5, 13, 18)
        change(board, schedule=clean_schedule("mercredi 18 h"))
        assert get_days_held(board, 2027, 5) == [5, 12, 26]

    def test_added_session_replaces_the_one_that_a_new_rhythm_puts_on_its_day(self, board):
        sessions.add_session(board=board, day=date(2027, 3, 9), hour=time(12))
        change(board, schedule=clean_schedule("mardi 8 h"))
        assert board.sessions.get(starts_at__date=date(2027, 3, 9)).planned_on is None

    def test_suspension_pauses_sessions_without_deleting_them(self, board):
        change(board, suspended_from="2027-03-11", suspended_until="2027-03-25")
        assert get_days_held(board, 2027, 3) == [4, 25]
        assert march(board, 18).status_note == "Suspendue"
        change(board, suspended_from=None, suspended_until=None)
        assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]

    def test_closure_pauses_the_sessions_of_the_chosen_facility_then_of_all(self, board, neighbour, clock):
        TumorBoard.objects.update(closed_on=date(2027, 3, 1))
        sessions.plan_all_sessions(board.organisation)
        assert get_days_held(board, 2027, 3) == []
        assert get_days_held(neighbour, 2027, 3) == [2, 9, 16, 23, 30]
        last_day = board.sessions.last().day
        move_clock(clock, 2027, 3, 9, 9)
        sessions.plan_all_sessions()
        assert get_days_held(neighbour, 2027, 3) == [2, 9]
        assert board.sessions.last().day == last_day

    def test_reopened_board_gets_its_sessions_back(self, board):
        board.sessions.update(is_suspended=True)
        sessions.plan_all_sessions()
        assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]

    def test_rhythm_loses_its_dates_the_week_after_it_changed(self, board, neighbour, clock):
        schedule = clean_schedule("jeudi 8 h jusqu’au 02/03/2027 ; lundi 8 h à partir du 03/03/2027")
        TumorBoard.objects.filter(pk=board.pk).update(schedule=schedule)
        move_clock(clock, 2027, 3, 7, 9)
        sessions.plan_all_sessions()
        assert read_fields(board, "schedule") == schedule
        move_clock(clock, 2027, 3, 8, 3)
        sessions.plan_all_sessions()
        assert read_fields(board, "schedule") == clean_schedule("lundi 8 h")
        assert read_fields(neighbour, "schedule") == neighbour.schedule


class TestMovingAndAdding:
    def test_moved_session_keeps_its_length_and_its_deadline_follows(self, board, clock):
        session = march(board, 11)
        move_clock(clock, 2027, 3, 1, 10)
        with record_effects() as effects:
            sessions.move_session(session=session, day=date(2027, 3, 12), hour=time(8))
        assert get_times(session) == (
            local_datetime(2027, 3, 12, 8),
            local_datetime(2027, 3, 12, 9, 30),
            local_datetime(2027, 3, 10, 8),
        )
        assert read_fields(session, "is_manual", "updated_at") == (True, local_datetime(2027, 3, 1, 10))
        assert get_days_held(board, 2027, 3) == [4, 12, 18, 25]
        assert (effects.actions, effects.emails) == (["care.move_session"], [])

    def test_session_may_change_only_its_time(self, board):
        sessions.move_session(session=march(board, 11), day=date(2027, 3, 11), hour=time(8))
        assert march(board, 11).status_note == "Horaire exceptionnel"

    def test_added_session_is_logged_and_restoring_it_deletes_it(self, board):
        with record_effects() as effects:
            sessions.add_session(board=board, day=date(2027, 3, 2), hour=time(8))
        added = board.sessions.get(planned_on=None)
        assert (added.ends_at, added.status_note) == (local_datetime(2027, 3, 2, 9, 30), "Séance ajoutée")
        assert (effects.actions, effects.emails) == (["care.add_session"], [])
        sessions.restore_sessions(session=added)
        assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]

    def test_session_added_on_a_holiday_replaces_the_one_that_was_skipped(self, board):
        sessions.add_session(board=board, day=date(2027, 5, 6), hour=time(8))
        assert board.sessions.get(starts_at__date=date(2027, 5, 6)).is_held

    @pytest.mark.parametrize(
        ("day", "hour", "message"),
        [
            (date(2027, 3, 18), 8, "déjà une séance"),
            (date(2027, 3, 1), 9, "date future"),
            (date(2028, 2, 29), 9, "un an"),
            (date(2027, 4, 6), 8, "suspendue"),
        ],
    )
    def test_session_is_not_moved_to_an_unavailable_time(self, board, day, hour, message):
        TumorBoard.objects.update(suspended_from=date(2027, 4, 1), suspended_until=date(2027, 5, 1))
        with pytest.raises(BusinessRuleError, match=message):
            sessions.move_session(session=march(board, 11), day=day, hour=time(hour))

    def test_session_that_is_cancelled_begun_or_of_a_closed_board_is_not_moved(self, board, clock):
        def move(day):
            sessions.move_session(session=march(board, day), day=date(2027, 3, 30), hour=time(8))

        sessions.cancel_sessions(session=march(board, 11))
        with pytest.raises(BusinessRuleError, match="rétablissez-la"):
            move(11)
        move_clock(clock, 2027, 3, 4, 17, 30)
        with pytest.raises(BusinessRuleError, match="a commencé"):
            move(4)
        TumorBoard.objects.update(closed_on=date(2027, 3, 4))
        with pytest.raises(BusinessRuleError, match="est fermée"):
            move(18)


class TestCancelling:
    def test_period_is_cancelled_up_to_its_last_day_and_nobody_is_emailed(self, board, neighbour):
        with record_effects() as effects:
            count = sessions.cancel_sessions(session=march(board, 11), until=date(2027, 3, 18))
        assert (count, get_days_held(board, 2027, 3)) == (2, [4, 25])
        assert get_days_held(neighbour, 2027, 3) == [2, 9, 16, 23, 30]
        assert (effects.actions, effects.emails) == (["care.cancel_sessions"], [])
        with pytest.raises(BusinessRuleError, match="aucune séance"):
            sessions.cancel_sessions(session=march(board, 11))

    def test_three_months_are_cancelled_at_most_and_holidays_stay_holidays(self, board):
        for until, message in ((date(2027, 3, 3), "postérieure"), (date(2027, 6, 5), "vérifiez l’année")):
            with pytest.raises(BusinessRuleError, match=message):
                sessions.cancel_sessions(session=march(board, 4), until=until)
        assert sessions.cancel_sessions(session=march(board, 4), until=date(2027, 6, 4)) == 13
        assert get_session(board, 2027, 5, 6).state == "holiday"

    def test_substitute_named_afterwards_takes_the_cases_and_only_its_secretary_is_told(
        self, board, neighbour
    ):
        sessions.cancel_sessions(session=march(board, 11))
        handover = {"session": march(board, 11), "until": date(2027, 3, 18), "substitute_board": neighbour}
        with record_effects() as effects:
            assert sessions.cancel_sessions(**handover) == 2
        assert [session.day.day for session in neighbour.substituted_sessions.all()] == [11, 18]
        assert effects.emails == [("care.handed_over", SECRETARY)]
        assert "18 mars" in normalise_spaces(effects.messages[0].text)
        with pytest.raises(BusinessRuleError, match="aucune séance"):
            sessions.cancel_sessions(**handover)
        with pytest.raises(BusinessRuleError, match="aucune séance"):
            sessions.cancel_sessions(session=march(board, 11))

    def test_substitute_must_be_another_board_that_meets_within_a_week(self, board, neighbour):
        for substitute, day in ((neighbour, 12), (board, 19)):
            with pytest.raises(BusinessRuleError, match="pas de séance"):
                sessions.cancel_sessions(
                    session=get_session(board, 2027, 8, day), substitute_board=substitute
                )

    def test_cases_go_neither_from_a_draft_nor_to_a_board_whose_closure_is_known(self, board, neighbour):
        sessions.cancel_sessions(session=march(board, 4), substitute_board=neighbour)
        change(neighbour, closed_on="2027-03-04")
        assert board.sessions.with_substitutes().get(pk=march(board, 4).pk).substitute_session is None
        with pytest.raises(BusinessRuleError, match="annoncé sa fermeture"):
            sessions.cancel_sessions(session=march(board, 11), substitute_board=neighbour)
        TumorBoard.objects.filter(pk=board.pk).update(validated_on=None)
        with pytest.raises(BusinessRuleError, match="publiée"):
            sessions.cancel_sessions(session=march(board, 11), substitute_board=neighbour)
        assert sessions.cancel_sessions(session=march(board, 11)) == 1

    def test_handovers_are_limited_per_account_and_day(self, board, neighbour, set_rate_limit):
        set_rate_limit("board_handover", "1/d/key")
        handover = {"substitute_board": neighbour, "user": factories.UserFactory()}
        sessions.cancel_sessions(session=march(board, 4), **handover)
        with pytest.raises(BusinessRuleError, match="Réessayez demain"):
            sessions.cancel_sessions(session=march(board, 11), **handover)

    def test_repeated_handover_of_one_session_is_emailed_once_a_day(self, board, neighbour):
        with record_effects() as effects:
            for _ in range(2):
                sessions.cancel_sessions(session=march(board, 4), substitute_board=neighbour)
                sessions.restore_sessions(session=march(board, 4))
        assert effects.emails == [("care.handed_over", SECRETARY), ("care.taken_back", SECRETARY)]


class TestRestoring:
    def test_period_is_restored_at_once_and_the_substitute_is_told_once(
        self, board, neighbour, clock, monkeypatch
    ):
        sessions.cancel_sessions(session=march(board, 4), until=date(2027, 4, 1), substitute_board=neighbour)
        board.sessions.filter(planned_on=date(2027, 3, 18)).update(
            state="planned", is_manual=False, substitute_board=None
        )
        move_clock(clock, 2027, 3, 1, 10)
        monkeypatch.setattr(sessions, "plan_sessions", Mock(wraps=sessions.plan_sessions))
        with record_effects() as effects:
            count = sessions.restore_sessions(session=march(board, 11), until=date(2027, 3, 25))
        assert (count, get_days_held(board, 2027, 3)) == (2, [11, 18, 25])
        assert [session.day for session in neighbour.substituted_sessions.all()] == [
            date(2027, 3, 4),
            date(2027, 4, 1),
        ]
        assert effects.actions == ["care.restore_session"] * 2
        assert effects.emails == [("care.taken_back", SECRETARY)]
        assert sessions.plan_sessions.call_count == 1

    def test_session_is_restored_to_its_day_only_with_the_one_that_took_it(self, board):
        sessions.cancel_sessions(session=march(board, 11))
        sessions.move_session(session=march(board, 18), day=date(2027, 3, 11), hour=time(20))
        with pytest.raises(BusinessRuleError, match="autre séance"):
            sessions.restore_sessions(session=march(board, 11))
        sessions.cancel_sessions(session=march(board, 18))
        with pytest.raises(BusinessRuleError, match="autre séance"):
            sessions.restore_sessions(session=march(board, 11))
        with record_effects() as effects:
            assert sessions.restore_sessions(session=march(board, 11), until=date(2027, 3, 11)) == 2
        assert (get_days_held(board, 2027, 3), effects.emails) == ([4, 11, 18, 25], [])

    def test_session_that_follows_the_rhythm_has_nothing_to_restore(self, board):
        with pytest.raises(BusinessRuleError, match="suit déjà"):
            sessions.restore_sessions(session=march(board, 4))

    def test_moved_session_is_restored_until_its_original_time(self, board, clock):
        for day in (4, 11):
            sessions.move_session(session=march(board, day), day=date(2027, 3, day + 8), hour=time(8))
        move_clock(clock, 2027, 3, 4, 17, 30)
        with pytest.raises(BusinessRuleError, match="est passée"):
            sessions.restore_sessions(session=march(board, 4))
        move_clock(clock, 2027, 3, 11, 17)
        sessions.restore_sessions(session=march(board, 11))
        assert get_days_held(board, 2027, 3) == [11, 12, 18, 25]
        TumorBoard.objects.update(schedule=clean_schedule("lundi 8 h"))
        with pytest.raises(BusinessRuleError, match="est passée"):
            sessions.restore_sessions(session=march(board, 4))


class TestParticipants:
    EMAILS = ("eva@chu.invalid", "hugo@ch.invalid")

    def test_announced_starts_are_those_of_the_sessions_to_come_that_are_held(self, board, clock):
        sessions.cancel_sessions(session=march(board, 11))
        move_clock(clock, 2027, 3, 4, 17, 30)
        starts = sessions.get_announced_starts(board)
        assert min(starts) == local_datetime(2027, 3, 18, 17, 30)
        assert max(starts) == local_datetime(2028, 3, 2, 17, 30)

    @pytest.mark.parametrize(
        ("addresses", "reply_to"),
        [
            ({"professional_email": "pro@ch.invalid", "email": "rcp@ch.invalid"}, "pro@ch.invalid"),
            ({"email": "rcp@ch.invalid"}, "rcp@ch.invalid"),
            ({}, "moi@ch.invalid"),
        ],
    )
    def test_participants_are_remembered_and_told_of_a_move(self, board, neighbour, addresses, reply_to):
        TumorBoard.objects.filter(pk=board.pk).update(**addresses)
        before = sessions.get_announced_starts(board)
        sessions.move_session(session=march(board, 11), day=date(2027, 3, 12), hour=time(8))
        user = factories.UserFactory(email="moi@ch.invalid")
        with record_effects() as effects:
            count = sessions.notify_participants(
                board=reload_entry(board), emails=self.EMAILS, before=before, user=user
            )
        assert (count, effects.actions) == (2, [])
        assert effects.emails == [("care.sessions_changed", email) for email in self.EMAILS]
        assert reply_to in effects.messages[0].reply_to
        assert "séance du 11 mars déplacée" in normalise_spaces(effects.messages[0].subject)
        assert "12 mars 2027 à 8 h" in " ".join(effects.messages[0].text.split())
        assert read_fields(board, "participant_emails").split() == list(self.EMAILS)
        assert read_fields(neighbour, "participant_emails") == ""

    def test_only_a_real_mailing_counts_towards_the_daily_limit(self, board, set_rate_limit):
        def notify(emails, before):
            return sessions.notify_participants(board=board, emails=emails, before=before, user=user)

        set_rate_limit("board_participants", "1/d/key")
        user = factories.UserFactory()
        unchanged = sessions.get_announced_starts(board)
        BoardSession.objects.filter(pk=march(board, 4).pk).update(state="cancelled", is_manual=True)
        assert notify(self.EMAILS, sessions.get_announced_starts(board)) == 0
        assert notify([], unchanged) == 0
        assert notify(self.EMAILS, unchanged) == 2
        with pytest.raises(BusinessRuleError, match="nombre maximal"):
            notify(self.EMAILS, unchanged)


def test_suspended_substitute_is_not_offered(board, neighbour):
    sessions.cancel_sessions(session=march(board, 4), substitute_board=neighbour)
    cancelled = board.sessions.with_substitutes().filter(state="cancelled")
    assert cancelled.get().substitute_session == neighbour
    change(neighbour, suspended_from="2027-03-01")
    assert cancelled.get().substitute_session is None


def test_session_held_on_monday_counts_for_its_week(board, clock):
    change(board, schedule=clean_schedule("lundi 10 h"))
    assert march(board, 1).ends_at == local_datetime(2027, 3, 1, 11, 30)
    move_clock(clock, 2027, 3, 3, 9)
    change(board, schedule=clean_schedule("vendredi 8 h"))
    assert get_days_held(board, 2027, 3) == [1, 12, 19, 26]


def test_participants_are_told_when_a_suspension_takes_a_session_that_was_added(board):
    day = care_factories.days_from_today(22)
    sessions.add_session(board=board, day=day, hour=time(9))
    TumorBoard.objects.update(participant_emails="anne@chu.invalid")

    for suspended_from, subject in ((day, "pas de séance"), (None, ": séance le")):
        TumorBoard.objects.update(suspended_from=suspended_from)
        with record_effects() as effects:
            sessions.plan_all_sessions()
            sessions.plan_all_sessions()
        assert effects.emails == [("care.sessions_changed", "anne@chu.invalid")]
        assert subject in normalise_spaces(effects.messages[0].subject)
