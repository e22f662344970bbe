"""Applying the result of a ballot to its text or election, and taking it back."""

from django.utils import timezone

from association.governance.votes.services.results import apply_result, revert_result
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import add_past_ballot, create_text, reload, stand


def test_result_decides_only_its_own_text_until_it_is_taken_back(meeting, members):
    text = create_text(meeting)
    other = create_text(meeting, state="rejected")
    ballot = add_past_ballot(text, outcome="adopted", closed_at=timezone.now())
    apply_result(ballot)
    assert (reload(text).state, reload(text).decided_at) == ("adopted", ballot.closed_at)
    revert_result(ballot)
    assert (reload(text).state, reload(text).decided_at) == ("prepared", None)
    assert reload(other).state == "rejected"


def test_round_elects_its_winners_who_have_not_declined_until_it_is_taken_back(meeting, members):
    election = scenes.create_election(meeting, scenes.create_seats(3))
    earlier = stand(election, members[0], elected=True)
    winner = stand(election, members[1])
    declined = stand(election, members[2], withdrawn=True)
    stand(election, members[3])
    ballot = add_past_ballot(election, outcome="filled", result_sheet={"seated": [winner.pk, declined.pk]})
    apply_result(ballot)
    assert scenes.get_elected(election) == {earlier, winner}
    revert_result(ballot)
    assert scenes.get_elected(election) == {earlier}
