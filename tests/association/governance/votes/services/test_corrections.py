"""Correcting a wrong count, and holding a contested vote again."""

import pytest

from association.governance.votes.services import corrections, counting
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    add_past_ballot,
    create_ballot,
    create_text,
    get_keys,
    hands,
    read_refusal,
    reload,
    stand,
    update,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

PHONE_COUNT = {"tallies": [], "receipts": []}


@shared_fixture
def ballot(meeting, members):
    """A show of hands that approved the minutes of the previous meeting, by 4 votes to 2."""
    text = create_text(meeting, "Le procès-verbal de la séance précédente est approuvé.")
    return counting.enter_count(ballot=create_ballot(text), tallies=[hands(4, 2)], user=None)


def create_previous_meeting(meeting, **fields):
    return scenes.create_meeting(
        meeting.body, "drafted", in_days=-300, minutes_drafted_at=meeting.convened_at, **fields
    )


def test_only_the_last_result_of_an_unproclaimed_vote_can_be_held_again(meeting, members):
    text = create_text(meeting)
    earlier = add_past_ballot(text)
    last = add_past_ballot(text, round=2)
    cancelled = add_past_ballot(text, "void")
    assert corrections.get_revote_error(last) is None
    assert "a eu lieu depuis" in corrections.get_revote_error(earlier)
    assert "pas de résultat" in corrections.get_revote_error(cancelled)
    update(text, state="proclaimed")
    assert "est proclamée" in corrections.get_revote_error(last)


@pytest.mark.parametrize(
    ("state", "fields", "message"),
    [
        ("open", {"secret": True}, None),
        ("open", {"by_phone": True}, None),
        ("open", {"written_vote_count": 1}, None),
        ("open", {"secret": True, "by_phone": True}, "effacés après le dépouillement"),
        ("open", {"secret": True, "written_vote_count": 1}, "votes par correspondance"),
        (
            "open",
            {"secret": True, "by_phone": True, "written_vote_count": 1, "phone_count": PHONE_COUNT},
            None,
        ),
        ("open", {"state": "redone"}, "pas de résultat"),
        ("closed", {}, None),
        ("closed", {"secret": True}, "séance est levée"),
        ("approved", {}, "plus modifiable"),
    ],
)
def test_count_is_corrected_only_while_its_votes_can_be_counted_again(
    meeting, members, state, fields, message
):
    update(meeting, state=state)
    error = corrections.get_recount_error(add_past_ballot(create_text(meeting), **fields))
    assert error is None if message is None else message in error


def test_round_is_counted_again_during_the_meeting_if_its_candidates_are_the_same(meeting, members):
    election = scenes.create_election(meeting, scenes.create_seats(2))
    stand(election, members[0], elected=True)
    stand(election, members[1], withdrawn=True)
    winner = stand(election, members[2], elected=True)
    loser = stand(election, members[3])
    ballot = add_past_ballot(election, options=get_keys(winner, loser), result_sheet={"seated": [winner.pk]})
    assert corrections.get_recount_error(ballot) is None
    update(loser, withdrawn=True)
    assert "candidatures ont changé" in corrections.get_recount_error(ballot)
    update(meeting, state="closed")
    assert "séance est levée" in corrections.get_recount_error(ballot)


def test_reopening_a_count_takes_the_result_back_and_keeps_it_for_the_minutes(ballot):
    assert "motif" in read_refusal(corrections.reopen_count, ballot=ballot, because=" ")
    with record_effects() as effects:
        corrections.reopen_count(ballot=ballot, because="Une main oubliée")
    ballot = reload(ballot)
    assert (ballot.state, ballot.outcome, ballot.result_sheet) == ("counting", "", {})
    [(result, reason)] = ballot.corrections
    assert (result.split()[0], reason) == ("Adoptée", "Une main oubliée")
    assert ballot.resolution.state == "prepared"
    assert (effects.actions, effects.emails) == (["governance.count_again"], [])
    assert "pas de résultat" in read_refusal(corrections.reopen_count, ballot=ballot, because="Encore")


def test_correction_in_session_needs_other_figures_and_approves_no_minutes_yet(meeting, ballot):
    previous = create_previous_meeting(meeting)
    correction = {"ballot": ballot, "because": "Mal saisi"}
    assert "identiques" in read_refusal(
        corrections.correct_show_of_hands, tallies=[hands(4, 2)], **correction
    )
    with record_effects() as effects:
        corrections.correct_show_of_hands(tallies=[hands(5, 1)], **correction)
    assert reload(ballot).result_sheet["urns"][0]["votes"] == {"for": 5, "against": 1}
    assert reload(previous).minutes_approved_on is None
    assert (effects.actions, effects.emails) == (["governance.count_again", "governance.close_ballot"], [])
    assert corrections.correct_show_of_hands(tallies=[hands(3, 3)], **correction).outcome == "tied"


def test_correction_after_the_meeting_carries_the_approval_of_the_minutes_with_it(meeting, ballot):
    def correct(tally):
        with record_effects() as effects:
            corrections.correct_show_of_hands(ballot=reload(ballot), tallies=[tally], because="Mal saisi")
        return effects.actions[2:]

    previous = create_previous_meeting(meeting, minutes_approved_on=meeting.day)
    update(meeting, state="closed")
    refusal = read_refusal(
        corrections.correct_show_of_hands, ballot=ballot, tallies=[hands(3, 3)], because="?"
    )
    assert "ne peuvent plus être départagées" in refusal
    assert correct(hands(5, 1)) == []
    assert correct(hands(1, 5)) == ["governance.withdraw_minutes_vote"]
    assert correct(hands(4, 2)) == ["governance.vote_minutes"]
    assert reload(previous).minutes_approved_on == meeting.day


def test_correction_drafts_the_minutes_again(meeting, ballot):
    scenes.leave(*meeting.participants.all())
    update(meeting, state="drafted", closed_at=ballot.closed_at, current_item=None)
    with record_effects() as effects:
        corrections.correct_show_of_hands(ballot=ballot, tallies=[hands(5, 1)], because="Mal saisi")
    assert effects.actions[-1] == "governance.draft_minutes"


def test_contested_vote_is_held_again_as_the_same_round(ballot):
    assert "motif" in read_refusal(corrections.repeat_vote, ballot=ballot, because=" ")
    with record_effects() as effects:
        new = corrections.repeat_vote(ballot=ballot, because="Deux absents", secret=True, by_phone=True)
    ballot = reload(ballot)
    assert (ballot.state, ballot.void_reason, ballot.outcome) == ("redone", "Deux absents", "adopted")
    assert (new.round, new.secret, new.state, ballot.resolution.state) == (1, True, "open", "prepared")
    assert effects.actions == ["governance.hold_again", "governance.stamp_quorum", "governance.open_ballot"]
    assert effects.emails == []
    assert "pas de résultat" in read_refusal(corrections.repeat_vote, ballot=ballot, because="Encore")
