"""Opening a ballot, which fixes its electorate, then ending its phone voting or cancelling it."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.models import Ballot, DecisionRule, Presence
from association.governance.votes.rules.tallies import AGAINST, FOR, BallotBox
from association.governance.votes.services import ballots
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    add_past_ballot,
    create_ballot,
    create_election,
    create_seats,
    create_text,
    get_keys,
    read_refusal,
    reload,
    set_rules,
    stand,
    update,
    vote_ahead,
)
from tests.effects import record_effects


def get_casters(ballot):
    return {elector.participant: elector.caster for elector in ballot.electors.all()}


def attend_remotely(*members):
    Presence.objects.filter(participant__in=members).update(remote=True)


def test_electors_are_the_voting_members_who_are_present_or_represented(meeting, members, secretary):
    adam, blanc, castan, dumas, even, faure = members
    scenes.give_proxy(blanc, adam)
    scenes.leave(castan)
    update(dumas, no_vote_reason="Cotisation")
    update(even, vote_weight=2)
    meeting.current_item.interests.create(participant=faure, reason="Bailleur", withdraws=True)
    text = create_text(meeting)
    add_past_ballot(text, "void")
    with record_effects() as effects:
        ballot = reload(ballots.open_ballot(resolution=text, user=secretary))
    assert get_casters(ballot) == {adam: adam, blanc: adam, even: even}
    assert ballot.boxes == [BallotBox("Hôpitaux", 1, 2), BallotBox("Libéraux", 2, 1)]
    assert (ballot.state, ballot.round, ballot.opened_by) == ("counting", 1, secretary)
    assert (ballot.options, ballot.roll_weight, ballot.written_vote_count) == ([FOR, AGAINST], 6, 0)
    assert meeting.quorum_records.get().explanation == ballot.quorum
    assert (effects.actions, effects.emails) == (["governance.stamp_quorum", "governance.open_ballot"], [])


def test_ballots_of_an_item_open_together_or_not_at_all(meeting, members):
    item = meeting.items.create(title="Bail", kind="decision", order=2)
    first, second = (item.resolutions.create(text=text) for text in ("Signer", "Payer [montant]"))
    refusal = read_refusal(ballots.open_ballots, resolutions=[first, second])
    assert "Il reste à compléter" in refusal
    assert not Ballot.objects.exists()
    with record_effects() as effects:
        [ballot] = ballots.open_ballots(resolutions=[first], secret=True, by_phone=True)
    assert (ballot.state, ballot.secret, reload(meeting).current_item) == ("open", True, item)
    assert not ballot.secret_votes.exists()
    assert effects.actions[-1] == "governance.open_ballot"
    assert effects.emails == []


def test_board_gets_its_voting_links_when_a_vote_by_phone_opens(members):
    board = scenes.create_board_meeting(members[0].person)
    for by_phone, emails in ((False, []), (True, [("governance.voting_link", "adam@membres.invalid")])):
        with record_effects() as effects:
            ballots.open_ballot(resolution=create_text(board), by_phone=by_phone)
        assert effects.emails == emails


def test_text_is_not_put_to_the_vote_twice_or_out_of_turn(meeting, members):
    def refuse(text):
        return read_refusal(ballots.open_ballot, resolution=text)

    later_item = meeting.items.create(title="Bail", kind="decision", order=2)
    assert "Abordez d’abord" in refuse(later_item.resolutions.create(text="Signer"))
    assert "déjà ouvert" in refuse(add_past_ballot(create_text(meeting), "open").resolution)
    assert "déjà été voté" in refuse(create_text(meeting, state="adopted"))
    assert "déjà été voté" in refuse(add_past_ballot(create_text(meeting), outcome="tied").resolution)
    meeting.current_item.interests.create(participant=members[1], reason="Bailleur")
    assert "si Clinique Blanc se retire" in refuse(create_text(meeting))
    meeting.officers.all().delete()
    assert "qui préside" in refuse(create_text(meeting))


def test_vote_needs_the_quorum_of_its_own_part_of_the_agenda(meeting, members):
    DecisionRule.objects.filter(regime="extraordinary").update(quorum_denominator=1)
    meeting.items.create(title="Comptes", kind="decision", order=2)
    update(meeting.current_item, regime="extraordinary")
    scenes.leave(members[5])
    assert "quorum n’est pas atteint" in read_refusal(ballots.open_ballot, resolution=create_text(meeting))


@pytest.mark.parametrize(
    ("secret", "choice", "secret_choices"), [(False, [AGAINST], []), (True, None, [[AGAINST]])]
)
def test_vote_by_correspondence_counts_only_for_a_member_who_stays_away(
    meeting, members, secret, choice, secret_choices
):
    adam, blanc, castan, *_ = members
    set_rules(advance_voting=True)
    text = create_text(meeting)
    scenes.give_proxy(blanc, adam)
    scenes.leave(castan)
    vote_ahead(text, adam, FOR)
    vote_ahead(text, blanc, AGAINST)
    update(vote_ahead(text, castan, FOR), text="Ancien texte")
    ballot = ballots.open_ballot(resolution=text, secret=secret)
    elector = ballot.electors.get(voted=True)
    assert (elector.participant, elector.caster, elector.choice) == (blanc, blanc, choice)
    assert (ballot.electors.count(), ballot.written_vote_count) == (5, 1)
    assert [vote.choice for vote in ballot.secret_votes.all()] == secret_choices


def test_secret_ballot_opens_on_votes_by_correspondence_alone(meeting, members):
    set_rules(advance_voting=True)
    text = create_text(meeting)
    scenes.leave(*members)
    for member in members[:2]:
        vote_ahead(text, member, FOR)
    assert ballots.open_ballot(resolution=text, secret=True).written_vote_count == 2


@pytest.mark.parametrize(
    ("remote_voting", "method", "message"),
    [
        (False, {"secret": True, "by_phone": True}, "Personne ne pourrait voter"),
        (True, {"secret": True}, "choisissez le vote électronique"),
        (True, {"secret": True, "by_phone": True}, ""),
        (False, {"by_phone": True}, ""),
    ],
)
def test_meeting_by_video_opens_only_the_votes_that_can_be_cast(
    meeting, members, remote_voting, method, message
):
    set_rules(remote_attendance=True, remote_voting=remote_voting)
    attend_remotely(*members)
    refusal = read_refusal(ballots.open_ballot, resolution=create_text(meeting), **method)
    assert message in refusal
    assert Ballot.objects.exists() == (not message)


def test_election_by_video_without_remote_voting_is_held_by_show_of_hands(meeting, members):
    set_rules(remote_attendance=True, has_secret_elections=False)
    attend_remotely(*members)
    election = create_election(meeting, create_seats(1))
    stand(election, members[0])
    assert "Personne ne pourrait" in read_refusal(ballots.open_ballot, resolution=election, by_phone=True)
    assert ballots.open_ballot(resolution=election).by_hand


def test_college_votes_in_secret_on_the_candidates_who_remain(meeting, members):
    adam, blanc, castan, dumas, even, faure = members
    college = scenes.get_college("Libéraux")
    election = create_election(meeting, create_seats(3), college=college)
    stand(election, adam, elected=True)
    stand(election, blanc, withdrawn=True)
    remaining = [stand(election, member) for member in (castan, dumas, even)]
    add_past_ballot(election, outcome="left")
    assert "imposent un scrutin secret" in read_refusal(ballots.open_ballot, resolution=election)
    ballot = ballots.open_ballot(resolution=election, secret=True)
    assert (ballot.round, ballot.options, ballot.max_choices) == (2, get_keys(*remaining), 2)
    assert get_casters(ballot) == {even: even, faure: faure}


def test_ballot_paper_names_one_list(meeting, members):
    set_rules(election_method="winner")
    election = create_election(meeting, create_seats(2))
    heads = [stand(election, member, list_name=name) for member, name in zip(members, "AB", strict=False)]
    follower = stand(election, members[2], list_name="A")
    update(follower.person, source=follower.person.ERASED)
    assert "a été effacée" in read_refusal(ballots.open_ballot, resolution=election, secret=True)
    follower.delete()
    ballot = ballots.open_ballot(resolution=election, secret=True)
    assert (ballot.options, ballot.max_choices) == (get_keys(*heads), 1)


@pytest.mark.parametrize(
    ("candidacy", "message"),
    [
        ({"elected": True}, "Tous les sièges sont pourvus"),
        ({"withdrawn": True}, "Personne n’est candidat"),
        ({"list_name": "A"}, "est sur une liste"),
    ],
)
def test_round_needs_an_open_seat_and_a_valid_candidate(meeting, members, candidacy, message):
    election = create_election(meeting, create_seats(1))
    stand(election, members[0], **candidacy)
    assert message in read_refusal(ballots.open_ballot, resolution=election, secret=True)


def test_college_without_anybody_present_cannot_elect(meeting, members):
    election = create_election(meeting, create_seats(1), college=scenes.get_college("Libéraux"))
    scenes.leave(*members[4:])
    refusal = read_refusal(ballots.open_ballot, resolution=election, secret=True)
    assert "Aucun membre du collège « Libéraux »" in refusal


def test_preview_counts_the_votes_that_would_be_cast_remotely(meeting, members):
    def preview():
        result = ballots.preview_ballot(reload(meeting), text)
        return result.remote_votes, result.is_all_remote

    adam, blanc, castan, *others = members
    text = create_text(meeting)
    scenes.give_proxy(blanc, adam)
    attend_remotely(adam, castan)
    scenes.leave(castan)
    scenes.arrive(castan)
    assert preview() == (0, False)
    set_rules(remote_attendance=True)
    assert preview() == (2, False)
    scenes.leave(castan, *others)
    assert preview() == (2, True)
    scenes.leave(adam)
    assert preview() == (0, False)


def test_preview_warns_that_a_lone_vote_in_writing_or_in_the_room_is_not_secret(meeting, members):
    def get_warning():
        return ballots.preview_ballot(reload(meeting), text).secrecy_warning

    adam, blanc, castan, *others = members
    set_rules(advance_voting=True)
    text = create_text(meeting)
    scenes.leave(blanc, castan, *others)
    assert get_warning() == ""
    vote_ahead(text, blanc, FOR)
    vote_ahead(text, castan, FOR)
    assert get_warning().startswith("Un seul membre vote en séance")
    scenes.arrive(castan)
    assert get_warning().startswith("Un seul membre a voté par correspondance")
    assert "en séance" not in get_warning()


def test_preview_of_several_elections_names_the_college_that_a_warning_concerns(meeting, members):
    update(members[4], vote_weight=5)
    hospitals, practices = (
        create_election(meeting, create_seats(1), college=scenes.get_college(name)) for name in scenes.MEMBERS
    )
    everybody = create_election(meeting, create_seats(1))
    preview = ballots.preview_ballot(meeting, hospitals, practices, everybody)
    assert preview.elector_counts == {hospitals.pk: 4, practices.pk: 2, everybody.pk: 6}
    assert preview.quorum.reached
    assert preview.secrecy_warning.startswith("Libéraux. Un membre a plus de voix")
    assert "None" not in preview.secrecy_warning
    assert ballots.preview_ballot(meeting, practices).secrecy_warning.startswith("Un membre")


def test_phone_voting_ends_and_resumes_until_a_count_is_entered(meeting, members):
    ballot = create_ballot(create_text(meeting), {members[0]: [FOR]}, state="open")
    with record_effects() as effects:
        ballots.close_phone_voting(ballot=ballot)
        assert reload(ballot).state == "counting"
        assert "déjà clos" in read_refusal(ballots.close_phone_voting, ballot=ballot)
        ballots.reopen_phone_voting(ballot=ballot)
    assert reload(ballot).state == "open"
    assert (effects.actions, effects.emails) == (["governance.close_phones", "governance.reopen_phones"], [])
    assert effects.entries[0].data["cast"] == 1
    update(ballot, state="counting", unconfirmed_count=[{"ballots": 5}])
    assert "dépouillement a commencé" in read_refusal(ballots.reopen_phone_voting, ballot=ballot)


def test_secret_phone_voting_does_not_end_on_the_vote_of_one_person(meeting, members):
    def close(*voters, **fields):
        votes = dict.fromkeys(voters, [FOR])
        ballot = create_ballot(create_text(meeting), votes, secret=True, state="open", **fields)
        return read_refusal(ballots.close_phone_voting, ballot=ballot)

    adam, blanc, castan, dumas, *_ = members
    Presence.objects.filter(participant=castan).update(person=adam.person)
    scenes.leave(dumas, minutes_ago=5)
    Presence.objects.filter(participant=dumas).update(person=adam.person)
    scenes.arrive(dumas)
    assert "Une seule personne" in close(adam)
    assert "Une seule personne" in close(adam, castan)
    assert close(adam, blanc) == ""
    assert close(adam, dumas) == ""
    assert close(adam, electors=[adam]) == ""
    scenes.leave(blanc, minutes_ago=5)
    assert "Une seule personne" in close(blanc)


def test_live_electors_are_those_in_the_room_at_the_opening_or_without_a_written_vote(meeting, members):
    present, absent, departed, late, *others = members
    text = create_text(meeting)
    for member in (present, absent, departed, late):
        vote_ahead(text, member, FOR)
    ballot = create_ballot(text, written_vote_count=3)
    absent.presences.all().delete()
    scenes.leave(departed, minutes_ago=5)
    late.presences.update(arrived_at=timezone.now() + timedelta(minutes=1))
    assert {row.participant for row in ballots.get_live_electors(ballot)} == {present, *others}


def test_cancelling_a_ballot_erases_its_votes_unread(meeting, members):
    votes = {members[0]: [FOR]}
    secret = create_ballot(create_text(meeting), votes, secret=True, unconfirmed_count=[{"ballots": 5}])
    by_name = create_ballot(create_text(meeting), votes)
    assert "motif" in read_refusal(ballots.cancel_ballot, ballot=secret, because=" ")
    with record_effects() as effects:
        for ballot in (secret, by_name):
            ballots.cancel_ballot(ballot=ballot, because="Mal posée")
    secret = reload(secret)
    assert (secret.state, secret.void_reason, secret.unconfirmed_count) == ("void", "Mal posée", [])
    assert not secret.secret_votes.exists()
    assert [elector.choice for elector in by_name.electors.all()] == [None] * 6
    assert (effects.actions, effects.emails) == (["governance.void_ballot"] * 2, [])


@pytest.mark.parametrize("fields", [{"state": "closed"}, {"state": "counting", "corrections": [["", ""]]}])
def test_ballot_that_has_had_a_result_is_not_cancelled(meeting, members, fields):
    ballot = add_past_ballot(create_text(meeting), **fields)
    assert "déjà un résultat" in read_refusal(ballots.cancel_ballot, ballot=ballot, because="Je préfère")


def test_cancelling_a_repeated_vote_restores_the_result_that_it_was_to_replace(meeting, members):
    text = create_text(meeting)
    add_past_ballot(text, "redone", outcome="rejected")
    former = add_past_ballot(text, "redone", outcome="adopted", void_reason="Contesté")
    add_past_ballot(text, "redone", outcome="rejected", round=2)
    ballots.cancel_ballot(ballot=add_past_ballot(text, "open"), because="Ils renoncent")
    assert [ballot.state for ballot in text.ballots.all()] == ["redone", "closed", "redone", "void"]
    assert (reload(former).void_reason, reload(text).state) == ("", "adopted")
