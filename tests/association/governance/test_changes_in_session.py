"""Amendments and updates of the roll that come between the votes cast ahead and the count."""

import pytest

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.services import opening_and_closing, proxies
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import DecisionRule, RuleSet
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.tallies import FOR
from association.governance.votes.services import ballots, counting, resolutions
from tests.association.governance import factories as governance_factories
from tests.association.governance import vote_helpers
from tests.association.governance.factories import get_participant, reload_meeting
from tests.association.governance.minutes_helpers import get_lines
from tests.association.governance.test_roll_updates import read_minutes, suspend
from tests.association.governance.test_written_votes import vote
from tests.association.governance.vote_helpers import (
    build_hand_count,
    create_resolution,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


meeting = shared_fixture(vote_helpers.meeting)


@shared_fixture
def after_vote_ahead():
    """Open an item of two texts. Of the two members needed, one is present and one has voted ahead."""
    meeting = governance_factories.create_assembly()
    RuleSet.objects.update(advance_voting=True)
    item = meeting.items.filter(kind="decision").first()
    texts = [resolutions.prepare_resolution(item=item, text=text) for text in ("Un.", "Deux.")]
    vote(get_participant(meeting, "Libéraux 1"), FOR)
    governance_factories.mark_present(meeting, "Hôpitaux 1")
    governance_factories.start_meeting(meeting)
    opening_and_closing.start_agenda_item(item=item)
    return reload_meeting(meeting), *texts


def test_console_and_preview_give_the_quorum_of_one_text(after_vote_ahead):
    meeting, first, second = after_vote_ahead
    second = resolutions.reword(resolution=second, text="Trois.")
    assert LiveMeeting(meeting).quorums[0].reached
    assert [ballots.preview_ballot(meeting, text).quorum.reached for text in (first, second)] == [True, False]
    counting.adopt_unanimously(ballot=ballots.open_ballot(resolution=first))
    assert not LiveMeeting(meeting).quorums[0].reached


def test_record_of_non_quorum_names_the_votes_that_an_amendment_cost(after_vote_ahead):
    meeting, *texts = after_vote_ahead
    for text in texts:
        resolutions.reword(resolution=text, text=f"{text.text} Ajout.")
    assert opening_and_closing.close_without_quorum(meeting=meeting).without_quorum
    assert read_minutes(meeting).count("n’est pas compté : Libéraux 1.") == 2


def test_minutes_keep_a_vote_ahead_that_was_counted_before_its_author_left_the_roll(after_vote_ahead):
    meeting, first, _ = after_vote_ahead
    voter, holder = (get_participant(meeting, name) for name in ("Libéraux 1", "Libéraux 2"))
    proxies.give_proxy(giver=voter, holder=holder, via="staff")
    governance_factories.mark_present(meeting, "Libéraux 2")
    counting.adopt_unanimously(ballot=ballots.open_ballot(resolution=first))
    suspend(voter)
    update_roll(meeting=meeting)
    minutes = " ".join(get_lines(reload_meeting(governance_factories.end_meeting(meeting))))
    assert "Vote par correspondance (1) : Libéraux 1." in minutes
    assert "écartés pour les textes restant à voter (1) : Libéraux 1." in minutes
    assert "sauf pour les textes votés par correspondance" in minutes


def test_majority_of_all_members_is_that_of_the_roll_when_the_vote_opened(meeting):
    DecisionRule.objects.update(majority_base="members")
    ballot = ballots.open_ballot(resolution=create_resolution(meeting))
    suspend(get_participant(meeting, "Libéraux 4"))
    update_roll(meeting=meeting)
    result = describe_ballot_result(
        counting.enter_count(ballot=ballot, tallies=[build_hand_count(4, 4)], user=None)
    )
    assert result.startswith("Rejetée") and result.endswith("il en fallait 5 (plus de la moitié de 8)")
