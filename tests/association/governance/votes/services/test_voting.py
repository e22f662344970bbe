"""Voting by phone, for oneself and for the members whose proxy one holds."""

import pytest

from association.governance.models import Elector
from association.governance.votes.receipts import get_ballot_receipts
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import voting
from cms.core.errors import BusinessRuleError
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_ballot, create_text, get_keys, stand, update
from tests.effects import record_effects


def open_ballot(resolution, **fields):
    return create_ballot(resolution, {}, state="open", **fields)


def vote(ballot, caster, *choice, members=None, **options):
    """Vote for some members, by default for oneself."""
    electors = ballot.electors.filter(participant__in=members or [caster]).values_list("pk", flat=True)
    return voting.cast_phone_vote(
        ballot=ballot, casters=[caster], electors=electors, choice=choice, **options
    )


def get_votes(ballot):
    return {elector.participant: elector.choice for elector in ballot.electors.filter(voted=True)}


def hand_over(ballot, giver, holder):
    ballot.electors.filter(participant=giver).update(caster=holder)


def test_recorded_vote_names_who_sits_and_can_be_changed_until_the_ballot_closes(meeting, members):
    adam, blanc, *_ = members
    scenes.leave(blanc)
    presence = scenes.arrive(blanc, arrived_at=meeting.opened_at)
    ballot = open_ballot(create_text(meeting))
    hand_over(ballot, adam, blanc)
    with record_effects() as effects:
        assert vote(ballot, blanc, FOR) == []
        vote(ballot, blanc, AGAINST, members=[adam])
        vote(ballot, blanc, FOR, members=[adam, blanc])
        vote(ballot, blanc)
    assert get_votes(ballot) == {adam: [FOR], blanc: []}
    assert {elector.presence for elector in ballot.electors.filter(voted=True)} == {presence}
    assert not ballot.secret_votes.exists()
    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.parametrize("choice", [[FOR], []])
def test_vote_sent_again_after_the_close_is_acknowledged_unless_it_differs_or_was_cancelled(
    meeting, members, choice
):
    adam, blanc, *_ = members
    ballot = create_ballot(create_text(meeting), {adam: choice})
    assert vote(ballot, adam, *choice) == []
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(ballot, adam, AGAINST)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(ballot, blanc, "peut-être")
    hand_over(ballot, blanc, adam)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(ballot, adam, *choice, members=[adam, blanc])
    update(ballot, state="void").electors.update(choice=None)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(ballot, adam, *choice)


def test_secret_vote_is_stored_apart_from_its_voter_and_counts_once(meeting, members):
    adam, blanc, castan, *_ = members
    ballot = open_ballot(create_text(meeting), secret=True)
    hand_over(ballot, blanc, adam)
    hand_over(ballot, castan, adam)
    form = {"members": [adam, blanc], "idempotency_token": "formulaire"}
    receipts = vote(ballot, adam, FOR, **form)
    assert vote(ballot, adam, FOR, **form) == receipts
    assert sorted(receipts) == get_ballot_receipts(ballot)
    assert [row.choice for row in ballot.secret_votes.all()] == [[FOR], [FOR]]
    assert get_votes(ballot) == {adam: None, blanc: None}
    assert not Elector.objects.exclude(presence=None).exists()
    for again in ([adam], [adam, castan]):
        with pytest.raises(BusinessRuleError, match="ne peut pas être modifié"):
            vote(ballot, adam, AGAINST, members=again)
    assert ballot.secret_votes.count() == 2


def test_nobody_votes_for_a_member_whose_vote_they_do_not_cast(meeting, members):
    adam, blanc, *_ = members
    ballot = open_ballot(create_text(meeting))
    other = open_ballot(create_text(meeting))
    own = [ballot.electors.get(participant=adam).pk]
    arguments = {"ballot": ballot, "casters": [adam], "electors": own, "choice": [FOR]}
    for changes, message in (
        ({"electors": []}, "au nom de qui"),
        ({"electors": [*own, ballot.electors.get(participant=blanc).pk]}, "au nom de qui"),
        ({"ballot": other}, "au nom de qui"),
        ({"casters": []}, "Votre présence"),
        ({"ballot": scenes.add_past_ballot(create_text(meeting))}, "est clos"),
    ):
        assert message in scenes.read_refusal(voting.cast_phone_vote, **arguments | changes)
    assert not Elector.objects.filter(voted=True).exists()


def test_members_own_vote_replaces_an_answer_to_the_roll_call(meeting, members):
    adam = members[0]
    ballot = create_ballot(create_text(meeting), {adam: [FOR]}, state="open")
    ballot.electors.update(by_roll_call=True)
    vote(ballot, adam, FOR)
    assert not ballot.electors.get(participant=adam).by_roll_call


def test_voting_code_replaces_any_vote_but_the_members_own(meeting, members):
    own, called, coded, silent, *_ = members
    ballot = create_ballot(create_text(meeting), dict.fromkeys((own, called, coded), [FOR]), state="open")
    ballot.electors.filter(participant=called).update(by_roll_call=True)
    ballot.electors.filter(participant=coded).update(by_code=True)
    hand_over(ballot, own, silent)
    with pytest.raises(BusinessRuleError, match="avec un code"):
        vote(ballot, silent, AGAINST, members=[own, silent], by_code=True)
    for member in (called, coded, silent):
        vote(ballot, member, AGAINST, by_code=True)
    assert get_votes(ballot) == {own: [FOR], called: [AGAINST], coded: [AGAINST], silent: [AGAINST]}
    assert ballot.voters_by_code == ["Clinique Blanc", "Clinique Castan", "Clinique Dumas"]


def test_voter_must_be_in_the_room_or_allowed_to_vote_remotely(meeting, members):
    present, departed, remote, *_ = members
    ballot = open_ballot(create_text(meeting))
    scenes.leave(departed)
    remote.presences.update(remote=True)

    def vote_for_both(other):
        electors = ballot.electors.filter(participant__in=[present, other]).values_list("pk", flat=True)
        arguments = {"ballot": ballot, "casters": [present, other], "electors": electors, "choice": [FOR]}
        return scenes.read_refusal(voting.cast_phone_vote, **arguments)

    assert "Votre départ" in vote_for_both(departed)
    assert "vote à distance" in vote_for_both(remote)
    scenes.set_rules(remote_voting=True)
    assert vote_for_both(remote) == ""
    assert get_votes(ballot) == {present: [FOR], remote: [FOR]}


def test_vote_names_only_offered_choices_and_no_more_than_allowed(meeting, members):
    ballot = open_ballot(create_text(meeting))
    with pytest.raises(BusinessRuleError, match="pas proposé"):
        vote(ballot, members[0], "peut-être")
    with pytest.raises(BusinessRuleError, match="un nom au plus"):
        vote(ballot, members[0], FOR, AGAINST)


def test_vote_names_no_more_candidates_for_an_office_than_it_has_seats(meeting, members):
    secretariat, treasury = scenes.create_offices("secretary", "treasurer")
    election = scenes.create_election(meeting, [secretariat, treasury])
    adam = stand(election, members[0], secretariat)
    even, faure = (stand(election, member, treasury) for member in members[4:])
    ballot = open_ballot(election, max_choices=2)
    with pytest.raises(BusinessRuleError, match="2 noms au plus"):
        vote(ballot, members[0], *get_keys(adam, even, faure))
    with pytest.raises(BusinessRuleError, match="Trésorerie"):
        vote(ballot, members[0], *get_keys(even, faure))
    vote(ballot, members[0], *get_keys(faure, adam))
    assert get_votes(ballot) == {members[0]: get_keys(adam, faure)}


def test_vote_names_several_candidates_for_identical_seats(meeting, members):
    election = scenes.create_election(meeting, scenes.create_seats(2))
    keys = get_keys(*(stand(election, member) for member in members[:2]))
    ballot = open_ballot(election, max_choices=2)
    vote(ballot, members[0], *keys)
    assert get_votes(ballot) == {members[0]: keys}


def test_vote_sent_again_with_one_more_member_is_cast_for_that_member(meeting, members):
    adam, blanc, *_ = members
    ballot = open_ballot(create_text(meeting))
    hand_over(ballot, blanc, adam)
    vote(ballot, adam)
    vote(ballot, adam, members=[adam, blanc])
    assert get_votes(ballot) == {adam: [], blanc: []}
