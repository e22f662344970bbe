"""The approval of minutes by the vote of a later meeting, and their entry in the register."""

import pytest
from django.utils import timezone

from association.governance.meetings.services import minutes_approval
from association.governance.meetings.services.opening_and_closing import close_meeting
from association.governance.models import Meeting
from association.governance.register.rules import file_hash
from association.governance.votes.rules.model_resolutions import write_minutes_approval
from association.governance.votes.services import corrections
from association.governance.votes.services.show_of_hands import record_show_of_hands
from cms.core.dated import today
from tests.association.governance.meetings.scenes import (
    DAY,
    MINUTE,
    actions,
    add_ballot,
    add_item,
    add_officer,
    add_text,
    arrive,
    create_drafted_meeting,
    create_meeting,
    get_times,
    read_file,
    refusal,
    reload,
    set_open,
    update,
)
from tests.association.governance.vote_helpers import build_hand_count
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects

TITLE = "Approbation du procès-verbal"
PREVIOUS = "Le procès-verbal de la séance précédente est approuvé."


def vote(meeting, text=PREVIOUS, state="adopted", ballot_state="closed", title=TITLE):
    resolution = add_text(add_item(meeting, title), text, state=state)
    add_ballot(resolution, ballot_state)
    return resolution


def name_meetings(*meetings):
    return write_minutes_approval([meeting.day for meeting in meetings])


def get_approved():
    return set(Meeting.objects.exclude(minutes_approved_on=None))


def test_the_proposed_text_names_the_earlier_minutes_of_the_body_that_await_approval(board, neighbour):
    pending = [create_drafted_meeting(board.body, days) for days in (-60, -30)]
    create_drafted_meeting(board.body, -50, minutes_approved_on=today())
    create_drafted_meeting(board.body, -40, state="closed")
    create_drafted_meeting(board.body, 5)
    create_drafted_meeting(neighbour.body, -20)
    item = add_item(board, TITLE)

    assert minutes_approval.get_proposed_text(item) == name_meetings(*pending)
    assert minutes_approval.get_proposed_text(board.items.get(title="Budget")) == ""

    add_text(item)
    assert minutes_approval.get_proposed_text(item) == ""


def test_a_vote_approves_the_minutes_that_it_names_and_those_that_are_signed_enter_the_register(
    board, neighbour
):
    sealed = create_drafted_meeting(board.body, -80, state="approved")
    already = create_drafted_meeting(board.body, -70, minutes_approved_on=days_from_today(-60))
    signed = create_drafted_meeting(board.body, -60, signed_hash="scan")
    create_drafted_meeting(board.body, -45)
    unsigned = create_drafted_meeting(board.body, -30)
    create_drafted_meeting(neighbour.body, -30)
    vote(board, name_meetings(sealed, already, signed, unsigned))

    with record_effects() as effects:
        minutes_approval.approve_voted_minutes(board, None)

    assert set(Meeting.objects.filter(minutes_approved_on=board.day)) == {signed, unsigned}
    assert (reload(signed).state, reload(unsigned).state) == ("approved", "drafted")
    assert effects.actions == actions("vote_minutes", "approve_minutes", "enter_register", "vote_minutes")
    assert effects.emails == []


def test_a_sentence_without_a_date_approves_the_last_meeting_that_was_held_before(board):
    create_drafted_meeting(board.body, -60)
    previous = create_drafted_meeting(board.body, -30)
    create_drafted_meeting(board.body, -20, is_consultation=True)
    create_meeting(board.body, "cancelled", in_days=-10)
    create_drafted_meeting(board.body, 5)
    vote(board)

    minutes_approval.approve_voted_minutes(board, None)

    assert get_approved() == {previous}


def test_only_the_proposed_sentence_adopted_at_this_meeting_approves_minutes(board, neighbour):
    create_drafted_meeting(board.body)
    vote(board, "Le procès-verbal sera approuvé à la prochaine séance.")
    vote(board, state="rejected")
    vote(board, ballot_state="redone")
    vote(neighbour)

    minutes_approval.approve_voted_minutes(board, None)

    assert get_approved() == set()


@pytest.mark.parametrize(
    ("fields", "changed_ago"),
    [
        ({}, 5 * MINUTE),
        ({"is_consultation": True}, 5 * DAY),
        ({"opened_at": noon_in_days(0)} | get_times(-9), 5 * DAY),
    ],
)
def test_minutes_that_changed_after_they_were_read_are_not_approved(board, fields, changed_ago):
    unchanged = create_drafted_meeting(board.body, -60)
    changed = create_drafted_meeting(board.body, -30, minutes_drafted_at=timezone.now() - changed_ago)
    vote(update(board, **fields), name_meetings(unchanged, changed))

    minutes_approval.approve_voted_minutes(board, None)

    assert get_approved() == {unchanged}


def test_a_corrected_vote_withdraws_only_its_own_approval_and_never_from_the_register(board):
    other = create_drafted_meeting(board.body, -60, minutes_approved_on=days_from_today(-30))
    held = create_drafted_meeting(board.body, -30, minutes_approved_on=board.day)
    resolution = vote(board, name_meetings(other, held))

    with record_effects() as effects:
        minutes_approval.withdraw_voted_approval(resolution, None)

    assert get_approved() == {other}
    assert (effects.actions, effects.emails) == (actions("withdraw_minutes_vote"), [])

    update(held, state="approved", minutes_approved_on=board.day)
    with refusal("au registre"):
        minutes_approval.withdraw_voted_approval(resolution, None)


def test_minutes_are_reported_as_left_by_a_vote_only_if_a_later_meeting_of_the_body_adopted_a_text_on_them(
    board, neighbour
):
    def get_left(meeting):
        return list(minutes_approval.get_minutes_left_by_vote(meeting))

    first, second, third = (create_drafted_meeting(board.body, days) for days in (-60, -40, -20))
    vote(third, state="rejected")
    vote(third, title="Budget")
    vote(board)
    vote(update(neighbour, state="closed"))
    vote(first)
    assert get_left(third) == []

    vote(third)
    assert (get_left(first), get_left(third)) == ([first], [first, second])


@pytest.mark.parametrize(
    ("fields", "is_kept"),
    [
        ({}, False),
        ({"pending_minutes": "", "minutes_hash": ""}, False),
        ({"signed_hash": "scan"}, True),
        ({"minutes_approved_on": today()}, True),
    ],
)
def test_a_file_is_sealed_as_it_is_if_signed_or_voted_on_and_otherwise_dated(board, fields, is_kept):
    meeting = create_drafted_meeting(board.body, **fields)

    minutes_approval.enter_in_register(meeting, today(), None)

    content = read_file(reload(meeting).minutes)
    assert ("Procès-verbal approuvé le" not in content.decode()) is is_kept
    assert reload(meeting).register_entry.record["minutes"] == file_hash(content)


def test_a_new_file_deletes_the_former_and_withdraws_the_approval_only_if_its_text_differs(board):
    meeting = create_drafted_meeting(board.body, minutes_approved_on=today())
    former, drafted_at = meeting.minutes.name, meeting.minutes_drafted_at

    with record_effects():
        minutes_approval.replace_minutes_file(meeting, b"signed", "text", "text", user=None)
    assert not meeting.minutes.storage.exists(former)
    assert (reload(meeting).minutes_approved_on, reload(meeting).minutes_drafted_at) == (today(), drafted_at)

    signed = meeting.issued_documents.get()
    with record_effects() as effects:
        minutes_approval.replace_minutes_file(meeting, b"corrected", "another text", user=None)

    meeting = reload(meeting)
    assert (read_file(signed.file), read_file(meeting.minutes)) == (b"signed", b"corrected")
    assert (meeting.minutes_approved_on, meeting.signed_hash) == (None, "")
    assert meeting.minutes_drafted_at > drafted_at
    assert effects.actions == actions("withdraw_minutes_vote")


def test_closing_approves_the_minutes_and_a_corrected_count_follows_until_they_are_sealed(board, petit, roux):
    def correct(in_favour, against):
        tallies = [build_hand_count(in_favour, against)]
        corrections.correct_show_of_hands(ballot=resolution.ballots.get(), tallies=tallies, because="Erreur")

    held = create_drafted_meeting(set_open(board).body)
    add_officer(arrive(petit))
    arrive(roux)
    resolution = add_text(add_item(board, TITLE), PREVIOUS)
    record_show_of_hands(resolution=resolution, against=0)

    close_meeting(meeting=board)
    assert get_approved() == {held}
    correct(0, 2)
    assert get_approved() == set()
    update(held, signed_hash="scan")
    correct(2, 0)
    assert reload(held).state == "approved"
    with refusal("au registre"):
        correct(0, 2)


def test_pending_file_is_issued_once(board):
    held = create_drafted_meeting(board.body)
    for _ in range(2):
        minutes_approval.issue_minutes(held)
    assert [row.read() for row in held.issued_documents.all()] == [b"%PDF-1.7 drafted"]
    assert not reload(held).pending_minutes
