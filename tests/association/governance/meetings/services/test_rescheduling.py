"""Moving a convened meeting to another time or place."""

import pytest

from association.governance.meetings.services import rescheduling
from tests.association.governance.meetings.scenes import (
    VIDEO_LINK,
    actions,
    add_answer,
    add_delegate,
    add_deputy,
    add_proxy,
    add_rules,
    add_voting_code,
    arrive,
    assert_untouched,
    emails,
    end_membership,
    get_address,
    get_email,
    get_times,
    read_email,
    refusal,
    reload,
    update,
)
from tests.calendar_client import CalendarClient
from tests.effects import record_effects


def get_answers(meeting):
    return [
        answer for answer in meeting.participants.with_answer().values_list("answer", flat=True) if answer
    ]


@pytest.fixture
def meeting(assembly, albi, brive, cahors, dax):
    """An assembly in thirty days. Albi sends its deputy and Brive a delegate, and the others have left."""
    update(assembly.rule_set, remote_attendance=True)
    assembly.participants.filter(pk__in=[cahors.pk, dax.pk]).delete()
    add_answer(albi, "deputy", deputy=add_deputy(albi))
    add_delegate(brive)
    return update(assembly, **get_times(30))


def test_a_new_place_keeps_the_answers_and_updates_every_calendar(meeting):
    update(meeting, short_notice_reason="Audit")
    meeting.items.all().delete()

    with record_effects() as effects:
        rescheduling.move_meeting(meeting=meeting, place="Salle Ariège")

    assert get_answers(meeting) == ["deputy", "delegate"]
    assert (reload(meeting).sequence, reload(meeting).short_notice_reason) == (1, "Audit")
    assert effects.actions == actions("move_meeting")
    assert effects.emails == emails(meeting_changed="Albi Brive Second", delegate="Noyer")
    assert "Salle Garonne → Salle Ariège" in read_email(effects, "Albi")
    assert "suppléance est maintenue" in read_email(effects, "Second")
    assert "Séance déplacée" in read_email(effects, "Noyer")
    (event,) = CalendarClient.from_outbox(get_address("Second")).events
    assert (event.place, event.sequence) == ("Salle Ariège", 1)


def test_a_new_day_asks_again_and_releases_the_deputy_and_the_delegate(meeting, neighbour, albi, brive):
    add_proxy(albi, brive, end_reason="revoked")
    add_proxy(albi, brive)
    arrive(brive)
    add_voting_code(brive)

    with record_effects() as effects:
        result = rescheduling.move_meeting(meeting=meeting, **get_times(37))

    assert (get_answers(meeting), albi.answers.count()) == ([], 1)
    assert list(albi.given_proxies.values_list("end_reason", flat=True)) == ["revoked", "moved"]
    assert (brive.presences.count(), brive.voting_codes.count(), result.queued_count) == (0, 0, 3)
    assert effects.emails == emails(meeting_changed="Albi Brive Second", delegate="Noyer")
    assert get_email(effects, "Second").invitation["method"] == "CANCEL"
    assert "plus attendue" in read_email(effects, "Noyer")
    assert_untouched(neighbour)


@pytest.mark.parametrize(("mode", "kept"), [("mixed", 2), ("remote", 0)])
def test_a_new_mode_asks_again_only_if_it_removes_a_way_of_attending(meeting, mode, kept):
    with refusal("lien de visioconférence"):
        rescheduling.move_meeting(meeting=meeting, mode=mode)

    rescheduling.move_meeting(meeting=meeting, mode=mode, link=VIDEO_LINK)

    assert len(get_answers(meeting)) == kept


def test_a_change_that_invitees_would_not_see_is_not_sent(meeting):
    update(meeting, mode="remote", link=VIDEO_LINK)

    with record_effects() as effects:
        assert not rescheduling.move_meeting(meeting=meeting, place="Salle Ariège")

    assert (reload(meeting).place, reload(meeting).sequence, effects.emails) == ("Salle Ariège", 0, [])


def test_a_moved_meeting_has_a_reason_only_while_its_notice_is_short(board):
    board.participants.all().delete()
    with refusal("motif de l’urgence"):
        rescheduling.move_meeting(meeting=board, **get_times(5))

    for days, recorded in [(5, "Audit"), (20, "")]:
        rescheduling.move_meeting(meeting=board, short_notice_reason="Audit", **get_times(days))

        assert reload(board).short_notice_reason == recorded


def test_a_moved_meeting_keeps_its_roll_and_its_rules(meeting, albi):
    end_membership(albi)
    add_rules(meeting.body)

    rescheduling.move_meeting(meeting=meeting, **get_times(37))

    assert (reload(meeting).rule_set, reload(albi).has_vote) == (meeting.rule_set, True)
