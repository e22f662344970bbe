"""The actions that each state allows, and what makes a convocation valid."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.rules.meetings import (
    MeetingAction,
    MeetingState,
    get_action_error,
    get_agenda_and_notice_problems,
    get_convener_error,
    get_earliest_second_call,
)
from association.governance.models import AgendaItem, RuleSet
from tests.association.governance.meetings.scenes import DAY, flatten

MEETING_DAY = date(2026, 6, 30)


def make_item(kind="patients", document_count=0, **fields):
    item = AgendaItem(kind=kind, **fields)
    item.document_count = document_count
    return item


def get_problems(*, sent_on=date(2026, 1, 1), on=MEETING_DAY, agenda=None, **rules):
    problems = get_agenda_and_notice_problems(
        on=on, sent_on=sent_on, rules=RuleSet(**rules), agenda=[make_item()] if agenda is None else agenda
    )
    return [(flatten(problem.text), problem.blocking) for problem in problems]


@pytest.mark.parametrize(
    ("action", "state", "circumstances", "words"),
    [
        ("answer", "convened", {}, None),
        ("answer", "open", {}, "en cours"),
        ("answer", "convened", {"is_consultation": True}, "consultation écrite"),
        ("answer", "convened", {"is_day_past": True}, "est passée"),
        ("check_in", "open", {"is_day_past": True}, None),
        ("update_roll", "convened", {"is_day_past": True}, None),
        ("update_roll", "convened", {"is_consultation": True}, None),
        ("update_roll", "convened", {"is_day_past": True, "is_consultation": True}, "date limite"),
        ("close_consultation", "convened", {"is_day_past": True, "is_consultation": True}, None),
    ],
)
def test_an_action_depends_on_the_state_the_day_and_the_kind_of_meeting(action, state, circumstances, words):
    error = get_action_error(MeetingAction(action), state, **circumstances)

    assert words in error if words else error is None


def test_a_meeting_has_ended_once_it_is_held_or_cancelled():
    assert MeetingState.ended() == {"closed", "drafted", "approved", "cancelled"}


def test_a_notice_of_fifteen_days_is_accepted_and_a_shorter_one_gives_a_warning():
    assert get_problems(sent_on=date(2026, 6, 15)) == []

    ((text, is_blocking),) = get_problems(sent_on=date(2026, 6, 16))
    assert "il n’en reste que 14. Reportez la séance au 01/07/2026" in text
    assert not is_blocking

    assert "ne peut plus être respecté" in get_problems(sent_on=MEETING_DAY)[0][0]


def test_an_agenda_needs_an_item_and_the_slot_of_the_patients_where_the_rules_ask_for_it():
    decision = make_item("decision")

    assert get_problems(agenda=[]) == [("L’ordre du jour est vide.", True)]
    assert [is_blocking for _, is_blocking in get_problems(agenda=[decision])] == [True]
    assert get_problems(agenda=[decision], speaking_slot=False) == []
    assert get_problems(agenda=[decision, make_item()]) == []


def test_an_expected_document_that_is_missing_is_a_warning():
    agenda = [
        make_item(title="Comptes", expects_documents=True),
        make_item(title="Budget", expects_documents=True, document_count=1),
        make_item(title="Actualité"),
    ]

    assert get_problems(agenda=agenda) == [("Document à joindre : « Comptes ».", False)]


@pytest.mark.parametrize(
    ("called_by", "rules", "requester_count", "words"),
    [
        ("president", {"board_can_convene": False}, 0, None),
        ("president", {"president_can_convene": False}, 0, "pas la présidence"),
        ("board", {"president_can_convene": False}, 0, None),
        ("board", {"board_can_convene": False}, 0, "pas le conseil"),
        ("members", {}, 15, None),
        ("members", {}, 14, "15 sur 57"),
        ("members", {"callers_numerator": 0}, 57, "pas les membres"),
    ],
)
def test_only_those_whom_the_statutes_name_may_convene(called_by, rules, requester_count, words):
    error = get_convener_error(called_by, RuleSet(**rules), requester_count=requester_count, members=57)

    assert words in error if words else error is None


@given(st.integers(-90, 90), st.integers(0, 60), st.integers(0, 60))
def test_the_suggested_day_of_a_second_call_is_the_earliest_valid_one(ahead, notice_days, days):
    def is_valid(day):
        has_waited = (day - MEETING_DAY).days >= days
        return has_waited and not get_problems(on=day, sent_on=sent_on, notice_days=notice_days)

    sent_on = MEETING_DAY + timedelta(days=ahead)

    earliest = get_earliest_second_call(MEETING_DAY, days=days, sent_on=sent_on, notice_days=notice_days)

    assert is_valid(earliest)
    assert not is_valid(earliest - DAY)
