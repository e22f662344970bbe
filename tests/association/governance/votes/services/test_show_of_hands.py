"""Recording a whole show of hands in one step."""

from association.governance.models import Ballot
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services.show_of_hands import (
    get_fingerprint,
    record_show_of_hands,
    record_unanimous_vote,
)
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_text, read_refusal, reload, stand, update
from tests.effects import record_effects

VOTE_ACTIONS = ["governance.stamp_quorum", "governance.open_ballot", "governance.close_ballot"]


def get_figures(ballot):
    return [
        (box["votes"][FOR], box["votes"].get(AGAINST, 0), box["blank"]) for box in ballot.result_sheet["urns"]
    ]


def test_those_who_neither_oppose_nor_abstain_are_counted_in_favour(meeting, members):
    text = create_text(meeting)
    with record_effects() as effects:
        ballot = record_show_of_hands(resolution=text, against=2, abstentions=1)
    assert (get_figures(ballot), reload(text).state) == ([(3, 2, 1)], "adopted")
    assert (effects.actions, effects.emails) == (VOTE_ACTIONS, [])


def test_members_of_different_weights_are_counted_in_one_step_only_if_unanimous(meeting, members):
    update(members[5], vote_weight=2)
    text = create_text(meeting)
    for figures in ({"against": 1}, {"abstentions": 1}):
        assert "même nombre de voix" in read_refusal(record_show_of_hands, resolution=text, **figures)
    assert get_figures(record_show_of_hands(resolution=text)) == [(4, 0, 0), (1, 0, 0), (1, 0, 0)]


def test_vote_by_correspondence_counts_as_it_was_cast_in_a_unanimous_room(meeting, members):
    scenes.set_rules(advance_voting=True)
    scenes.add_past_ballot(create_text(meeting, state="adopted"))
    text = create_text(meeting)
    scenes.leave(members[5])
    scenes.vote_ahead(text, members[5], AGAINST)
    assert "par correspondance" in read_refusal(record_show_of_hands, resolution=text)
    vote = {"resolutions": [text], "fingerprint": get_fingerprint([text])}
    with record_effects() as effects:
        [ballot] = record_unanimous_vote(**vote)
    assert get_figures(ballot) == [(5, 1, 0)]
    assert (effects.actions, effects.emails) == (VOTE_ACTIONS, [])
    assert "rien n’a été ajouté" in read_refusal(record_unanimous_vote, **vote)


def test_candidates_are_elected_unanimously_if_unopposed_and_as_shown(meeting, members):
    scenes.set_rules(has_secret_elections=False)
    election = scenes.create_election(meeting, scenes.create_seats(2))
    adam, blanc, castan = (stand(election, member) for member in members[:3])
    opposed = {"resolutions": [election], "fingerprint": get_fingerprint([election])}
    assert "plus de candidats" in read_refusal(record_unanimous_vote, **opposed)
    update(castan, withdrawn=True)
    assert "viennent de changer" in read_refusal(record_unanimous_vote, **opposed)
    assert not Ballot.objects.exists()
    record_unanimous_vote(resolutions=[election], fingerprint=get_fingerprint([election]))
    assert scenes.get_elected(election) == {adam, blanc}
