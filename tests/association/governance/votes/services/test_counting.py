"""Counting a vote or a round of an election, by hand, on paper or by phone, and breaking a tie."""

import pytest

from association.governance.models import DecisionRule, Presence
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import counting
from tests.association.governance.recount import recount
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    create_ballot,
    create_election,
    create_seats,
    create_text,
    get_elected,
    get_keys,
    hands,
    papers,
    read_refusal,
    reload,
    stand,
    update,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


def get_totals(ballot):
    return [box["votes"] for box in ballot.result_sheet["urns"]]


def test_show_of_hands_closes_the_ballot_and_decides_the_text(meeting, secretary):
    ballot = create_ballot(create_text(meeting))
    with record_effects() as effects:
        counting.enter_count(ballot=ballot, tallies=[hands(3, 2, 1)], user=secretary)
    ballot = reload(ballot)
    assert (ballot.state, ballot.outcome) == ("closed", "adopted")
    assert (ballot.resolution.state, ballot.resolution.decided_at) == ("adopted", ballot.closed_at)
    assert get_totals(ballot) == [{FOR: 3, AGAINST: 2}]
    assert "is_sheet_signed" not in ballot.result_sheet
    assert recount(ballot.result_sheet)[1] == []
    [entry] = effects.entries
    assert (entry.action, entry.user, entry.data["ballots"]) == ("governance.close_ballot", secretary, 6)
    assert effects.emails == []


def test_each_hand_counts_for_the_weight_of_its_box(meeting, members):
    for member in members[4:]:
        update(member, vote_weight=3)
    ballot = create_ballot(create_text(meeting))
    count = {"ballot": ballot, "user": None}
    refusal = read_refusal(counting.enter_count, tallies=[hands(4), hands(3)], **count)
    assert refusal.startswith("Urne 3 : 3 votes pour 2 votants")
    assert counting.enter_count(tallies=[hands(4), hands(against=2)], **count).outcome == "rejected"


def test_majority_of_all_members_counts_the_absent(meeting, members):
    DecisionRule.objects.update(majority_base="members")
    ballot = create_ballot(create_text(meeting), electors=members[:3], roll_weight=6)
    ballot = counting.enter_count(ballot=ballot, tallies=[hands(3)], user=None)
    assert ballot.outcome == "rejected"
    assert recount(ballot.result_sheet)[1] == []


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"state": "open"}, "clôturez-le d’abord"),
        ({"state": "closed"}, "déjà dépouillé"),
        ({"by_phone": True}, "Ce vote est nominatif"),
    ],
)
def test_count_is_refused_unless_the_ballot_awaits_one(meeting, members, fields, message):
    ballot = create_ballot(create_text(meeting), **fields)
    assert message in read_refusal(counting.enter_count, ballot=ballot, tallies=[hands(6)], user=None)


def test_paper_ballots_add_to_the_secret_votes_which_are_then_deleted(meeting, members):
    adam, blanc, castan, *_ = members
    scenes.appoint(castan, "assessor")
    ballot = create_ballot(create_text(meeting), {adam: [FOR], blanc: []}, secret=True)
    count = {"ballot": ballot, "user": None}
    refusal = read_refusal(counting.enter_count, tallies=[hands(5)], **count)
    assert refusal.startswith("5 votes pour 4 votants")
    with record_effects() as effects:
        counting.enter_count(tallies=[hands(1, 3)], **count)
    ballot = reload(ballot)
    sheet = ballot.result_sheet
    assert (ballot.outcome, get_totals(ballot)) == ("rejected", [{FOR: 2, AGAINST: 3}])
    assert (sheet["assessors"], sheet["is_sheet_signed"]) == (["Alix Castan"], True)
    assert recount(sheet)[1] == []
    assert not ballot.secret_votes.exists()
    assert ballot.phone_count == {
        "tallies": [{"ballots": 2, "blank": 1, "void": 0, "votes": {FOR: 1}}],
        "receipts": sheet["receipts"],
    }
    assert effects.actions == ["governance.enter_count", "governance.close_ballot"]
    assert effects.emails == []


def test_corrected_paper_count_keeps_the_phone_votes_and_their_receipts(meeting, members):
    phone_count = {"tallies": [{"ballots": 2, "votes": {FOR: 2}}], "receipts": ["A", "B"]}
    ballot = create_ballot(create_text(meeting), {}, secret=True, phone_count=phone_count)
    count = {"ballot": ballot, "user": None}
    assert "déjà été comptés" in read_refusal(counting.enter_count, tallies=[hands()], **count)
    ballot = counting.enter_count(tallies=[hands(1, 2)], **count)
    assert (get_totals(ballot), ballot.result_sheet["receipts"]) == ([{FOR: 3, AGAINST: 2}], ["A", "B"])
    assert ballot.result_sheet["is_sheet_signed"] is False


def test_phone_totals_are_not_kept_without_paper_ballots_or_phone_votes(meeting, members):
    by_phone = create_ballot(create_text(meeting), dict.fromkeys(members, [FOR]), secret=True)
    on_paper = create_ballot(create_text(meeting), secret=True)
    with record_effects() as effects:
        assert counting.enter_count(ballot=by_phone, tallies=[hands()], user=None).phone_count == {}
    assert effects.actions == ["governance.close_ballot"]
    assert counting.enter_count(ballot=on_paper, tallies=[hands(6)], user=None).phone_count == {}


def test_secret_ballot_keeps_no_figure_that_would_reveal_its_heaviest_voter(meeting, members):
    adam, blanc, *_ = members
    update(adam, vote_weight=9)
    ballot = create_ballot(create_text(meeting), {adam: [FOR], blanc: [AGAINST]}, secret=True)
    with record_effects() as effects:
        counting.enter_count(ballot=ballot, tallies=[hands(), hands(against=4)], user=None)
    ballot = reload(ballot)
    assert (ballot.outcome, ballot.phone_count) == ("adopted", {})
    assert (ballot.result_sheet["urns"], ballot.result_sheet["needed"]) == ([], None)
    assert effects.actions == ["governance.enter_count", "governance.close_ballot"]


def test_unanimous_vote_counts_every_remaining_elector_in_favour(meeting, members):
    ballot = create_ballot(create_text(meeting), {members[0]: [AGAINST]}, by_phone=False)
    assert get_totals(counting.adopt_unanimously(ballot=ballot)) == [{FOR: 5, AGAINST: 1}]
    secret = create_ballot(create_text(meeting), secret=True)
    election = create_ballot(scenes.create_election(meeting, scenes.create_seats(1)))
    for refused in (secret, election):
        assert "voté à main levée" in read_refusal(counting.adopt_unanimously, ballot=refused)


def test_ballot_ends_on_its_phone_votes_only_if_there_are_some_and_no_paper_ballot(meeting, members):
    def close(*votes, **fields):
        ballot = create_ballot(create_text(meeting), *votes, **fields)
        return read_refusal(counting.close_without_manual_count, ballot=ballot)

    votes = {members[0]: [FOR]}
    assert "Personne n’a voté" in close({})
    assert "Personne n’a voté" in close(votes, by_phone=False)
    assert "déjà été comptés" in close(votes, secret=True, unconfirmed_count=[{"ballots": 2}])


@pytest.mark.parametrize(
    ("chair_choice", "outcome", "casting_vote", "chair"),
    [
        ([FOR], "adopted", "for", "Alix Adam"),
        ([AGAINST], "rejected", "against", "Alix Adam"),
        ([], "rejected", "nobody", ""),
    ],
)
def test_recorded_vote_of_the_chair_breaks_a_tie(
    meeting, members, chair_choice, outcome, casting_vote, chair
):
    adam, blanc, castan, dumas, *_ = members
    scenes.appoint(blanc, "secretary")
    opposite = {FOR: AGAINST, AGAINST: FOR}
    votes = {
        adam: chair_choice,
        blanc: [opposite[key] for key in chair_choice],
        castan: [FOR],
        dumas: [AGAINST],
    }
    ballot = create_ballot(create_text(meeting), votes, electors=members[::-1])
    ballot.electors.filter(participant=castan).update(caster=adam)
    with record_effects() as effects:
        counting.close_without_manual_count(ballot=ballot)
    ballot = reload(ballot)
    assert (ballot.outcome, ballot.resolution.state) == (outcome, outcome)
    assert (ballot.result_sheet["casting_vote"], ballot.result_sheet["chair"]) == (casting_vote, chair)
    assert effects.actions == ["governance.close_ballot", "governance.casting_vote"]


def test_vote_cast_in_the_name_of_an_absent_chair_breaks_no_tie(meeting, members):
    adam, blanc, *_ = members
    ballot = create_ballot(create_text(meeting), {adam: [FOR], blanc: [AGAINST]})
    ballot.electors.filter(participant=adam).update(caster=blanc)
    assert counting.close_without_manual_count(ballot=ballot).result_sheet["casting_vote"] == "nobody"


def test_recorded_vote_ends_without_a_chair(meeting, members):
    meeting.officers.all().delete()
    ballot = create_ballot(
        create_text(meeting), {members[0]: [AGAINST], members[1]: [FOR], members[2]: [FOR]}
    )
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert ballot.outcome == "adopted"
    assert "casting_vote" not in ballot.result_sheet


@pytest.mark.parametrize(("secret", "casting_vote"), [(True, True), (False, False)])
def test_tie_rejects_a_text_if_the_ballot_is_secret_or_the_statutes_give_no_casting_vote(
    meeting, members, secret, casting_vote
):
    scenes.set_rules(casting_vote=casting_vote)
    ballot = create_ballot(create_text(meeting), secret=secret)
    assert counting.enter_count(ballot=ballot, tallies=[hands(3, 3)], user=None).outcome == "rejected"


def test_chair_breaks_the_tie_of_a_show_of_hands_once(meeting, secretary):
    ballot = counting.enter_count(
        ballot=create_ballot(create_text(meeting)), tallies=[hands(3, 3)], user=None
    )
    assert (ballot.outcome, reload(ballot.resolution).state) == ("tied", "prepared")
    with record_effects() as effects:
        counting.cast_deciding_vote(ballot=ballot, in_favour=True, user=secretary)
    ballot = reload(ballot)
    assert (ballot.outcome, ballot.resolution.state) == ("adopted", "adopted")
    assert (ballot.result_sheet["casting_vote"], ballot.result_sheet["chair"]) == ("for", "Alix Adam")
    assert recount(ballot.result_sheet)[1] == []
    assert (effects.actions, effects.emails) == (["governance.casting_vote"], [])
    assert "pas à égalité" in read_refusal(counting.cast_deciding_vote, ballot=ballot, in_favour=False)


def test_tie_of_a_vote_that_was_held_again_is_not_broken(meeting, members):
    ballot = create_ballot(create_text(meeting), state="redone", outcome="tied")
    assert "pas à égalité" in read_refusal(counting.cast_deciding_vote, ballot=ballot, in_favour=True)


def test_chair_has_a_casting_vote_only_as_an_elector_who_votes_in_person(meeting, members):
    adam, blanc, *others = members
    text = create_text(meeting)
    own = create_ballot(text, state="void")
    represented = create_ballot(text, state="void")
    represented.electors.filter(participant=adam).update(caster=blanc)
    withdrawn = create_ballot(text, electors=others, state="closed", outcome="tied")
    withdrawn.electors.update(caster=adam)
    assert counting.get_chair_with_casting_vote(own).name == "Alix Adam"
    assert counting.get_chair_with_casting_vote(represented) is None
    assert "qui préside" in read_refusal(counting.cast_deciding_vote, ballot=withdrawn, in_favour=True)
    scenes.leave(adam)
    assert counting.get_chair_with_casting_vote(own) is None
    rejected = counting.cast_deciding_vote(ballot=withdrawn, in_favour=False)
    assert (rejected.outcome, rejected.result_sheet["casting_vote"]) == ("rejected", "nobody")


@shared_fixture
def crowd(meeting, members):
    """A roll of fifteen members."""
    college = scenes.get_college()
    return members + [scenes.add_member(meeting, f"Voisin{number}", college) for number in range(9)]


@pytest.mark.parametrize(
    ("elector_count", "by_phone", "on_paper", "is_refused"),
    [(14, 2, 2, True), (13, 2, 2, False), (15, 2, 3, False), (14, 0, 2, False)],
)
def test_secret_ballot_of_a_large_room_does_not_end_on_its_first_phone_votes(
    meeting, crowd, elector_count, by_phone, on_paper, is_refused
):
    votes = dict.fromkeys(crowd[:by_phone], [FOR])
    ballot = create_ballot(create_text(meeting), votes, electors=crowd[:elector_count], secret=True)
    refusal = read_refusal(counting.check_count, ballot, [hands(on_paper)])
    assert ("Trop peu de personnes" in refusal) == is_refused


def test_few_votes_by_correspondence_or_by_name_do_not_block_the_count(meeting, crowd):
    votes = dict.fromkeys(crowd[:2], [FOR])
    on_paper = create_ballot(create_text(meeting), votes, secret=True, by_phone=False)
    assert read_refusal(counting.check_count, on_paper, [hands(1)]) == ""
    by_name = create_ballot(create_text(meeting), votes)
    assert counting.close_without_manual_count(ballot=by_name).outcome == "adopted"


def test_person_who_votes_for_two_members_is_one_voter_for_secrecy(meeting, crowd):
    ballot = create_ballot(create_text(meeting), dict.fromkeys(crowd[:5], [FOR]), secret=True)
    assert read_refusal(counting.check_count, ballot, [hands()]) == ""
    Presence.objects.filter(participant=crowd[1]).update(person=crowd[0].person)
    assert "Trop peu de personnes" in read_refusal(counting.close_without_manual_count, ballot=ballot)


def count_round(election, number, votes, *, blank=0, **fields):
    """Count a round of so many ballots, from {candidate: votes}."""
    ballot = create_ballot(election, max_choices=election.count_unfilled_seats(), **fields)
    ballot = counting.enter_count(ballot=ballot, tallies=[papers(number, votes, blank)], user=None)
    assert recount(ballot.result_sheet)[1] == []
    return ballot


def test_first_round_needs_an_absolute_majority_and_the_second_the_most_votes(meeting, members):
    election = create_election(meeting, create_seats(2))
    adam, blanc, castan = (stand(election, member) for member in members[:3])
    first = count_round(election, 6, {adam: 3, blanc: 2, castan: 1}, blank=1)
    assert (first.outcome, first.result_sheet["needed"], get_elected(election)) == ("left", 3, {adam})
    assert first.result_sheet["chair"] == "Alix Adam"
    assert not first.result_sheet.keys() & {"contests", "majorities", "method"}
    second = count_round(election, 6, {blanc: 2, castan: 1}, blank=3, round=2)
    assert (second.outcome, second.result_sheet["absolute"]) == ("filled", False)
    assert get_elected(election) == {adam, blanc}
    assert reload(election).state == "prepared"


def test_each_office_has_its_own_majority_where_a_blank_is_not_expressed(meeting, members):
    [presidency] = scenes.create_offices("president")
    seats = [scenes.create_seat(f"Membre {number}", presidency.body) for number in (1, 2)]
    election = create_election(meeting, [presidency, *seats])
    adam, blanc = (stand(election, member, presidency) for member in members[:2])
    castan, dumas = (stand(election, member, seats[0]) for member in members[2:4])
    ballot = count_round(election, 6, {adam: 2, blanc: 1, castan: 4, dumas: 3})
    assert get_elected(election) == {adam, castan}
    assert ballot.result_sheet["majorities"] == [{"valid": 3, "needed": 2}, {"valid": 6, "needed": 4}]
    second = count_round(election, 6, {dumas: 1}, blank=5, round=2)
    assert (second.outcome, second.options) == ("filled", get_keys(dumas))


def test_candidates_for_an_office_cannot_have_more_votes_than_there_are_ballots(meeting, members):
    secretariat, treasury = scenes.create_offices("secretary", "treasurer")
    election = create_election(meeting, [secretariat, treasury])
    adam, blanc = (stand(election, member, secretariat) for member in members[:2])
    even = stand(election, members[4], treasury)
    ballot = create_ballot(election, max_choices=2)
    refusal = read_refusal(counting.check_count, ballot, [papers(5, {adam: 4, blanc: 2, even: 1})])
    assert "« Secrétariat » totalisent 6 voix" in refusal
    assert read_refusal(counting.check_count, ballot, [papers(5, {adam: 3, blanc: 2, even: 5})]) == ""


def test_candidates_do_not_count_the_paper_ballots_of_their_election_alone(meeting, members):
    adam, blanc, castan, dumas, *_ = members
    election = create_election(meeting, create_seats(1))
    candidate = stand(election, adam, deputy=blanc.person)
    stand(election, castan, withdrawn=True)
    tallies = [papers(6, {candidate: 6})]
    ballot = create_ballot(election, secret=True)
    assert read_refusal(counting.check_count, ballot, tallies) == ""
    for member in (adam, blanc):
        scenes.appoint(member, "assessor")
    assert "pas dépouiller seuls" in read_refusal(counting.check_count, ballot, tallies)
    assert read_refusal(counting.check_count, ballot, [papers(0, {})]) == ""
    assert read_refusal(counting.check_count, create_ballot(election, round=2), tallies) == ""
    scenes.appoint(castan, "assessor")
    assert read_refusal(counting.check_count, ballot, tallies) == ""
    stand(election, dumas)
    delegate = scenes.appoint(dumas, "assessor")
    update(delegate.presence, person=None, delegate_name="Léa Roux")
    assert not counting.is_candidate(delegate, election)


def test_tie_between_candidates_is_broken_seat_by_seat_with_a_reason(meeting, members):
    scenes.set_rules(first_round_absolute=False)
    election = create_election(meeting, create_seats(2))
    adam, blanc, castan, dumas = (stand(election, member) for member in members[:4])
    ballot = count_round(election, 6, {adam: 2, blanc: 2, castan: 2, dumas: 1})
    choice = {"ballot": ballot, "because": "Tirage au sort"}
    assert "pas à égalité" in read_refusal(counting.choose_among_tied, candidate=dumas, **choice)
    assert "critère" in read_refusal(counting.choose_among_tied, ballot=ballot, candidate=adam, because=" ")
    with record_effects() as effects:
        counting.choose_among_tied(candidate=blanc, **choice)
    ballot = reload(ballot)
    assert (ballot.outcome, ballot.result_sheet["tied"]) == ("left", get_keys(adam, castan))
    assert get_elected(election) == {blanc}
    assert (effects.actions, effects.emails) == (["governance.choose_among_tied"], [])
    update(adam, withdrawn=True)
    assert "plus personne à élire" in read_refusal(counting.choose_among_tied, candidate=adam, **choice)
    scenes.add_past_ballot(election, "void")
    later = scenes.add_past_ballot(election, round=2)
    assert "pas à égalité" in read_refusal(counting.choose_among_tied, candidate=castan, **choice)
    later.delete()
    counting.choose_among_tied(candidate=castan, **choice)
    sheet = reload(ballot).result_sheet
    assert (sheet["outcome"], sheet["tied"], sheet["seated"]) == ("filled", [], [blanc.pk, castan.pk])
    assert sheet["chosen"] == [[key, "Tirage au sort"] for key in get_keys(blanc, castan)]


def test_breaking_the_tie_of_one_office_leaves_that_of_another(meeting, members):
    scenes.set_rules(first_round_absolute=False)
    secretariat, treasury = scenes.create_offices("secretary", "treasurer")
    election = create_election(meeting, [secretariat, treasury])
    adam, blanc = (stand(election, member, secretariat) for member in members[:2])
    even, faure = (stand(election, member, treasury) for member in members[4:])
    ballot = count_round(election, 6, dict.fromkeys((adam, blanc, even, faure), 3))
    assert "majorities" not in ballot.result_sheet
    counting.choose_among_tied(ballot=ballot, candidate=adam, because="Âge")
    assert reload(ballot).result_sheet["tied"] == get_keys(even, faure)


def test_list_that_wins_a_tie_gets_all_the_seats_that_it_can_fill(meeting, members):
    scenes.set_rules(election_method="winner", first_round_absolute=False)
    election = create_election(meeting, create_seats(3))
    first, second = (stand(election, member, list_name="Ensemble") for member in members[:2])
    stand(election, members[2], list_name="Ensemble", withdrawn=True)
    rival = stand(election, members[3], list_name="Renouveau")
    ballot = count_round(election, 6, {first: 3, rival: 3})
    counting.choose_among_tied(ballot=ballot, candidate=first, because="Âge")
    sheet = reload(ballot).result_sheet
    assert get_elected(election) == {first, second}
    assert (sheet["tied"], sheet["sitting"]) == ([], {str(first.pk): ["Alix Adam", "Alix Blanc"]})


def test_winning_list_fills_each_office_with_its_first_candidate_for_it(meeting, members):
    scenes.set_rules(election_method="winner")
    secretariat, treasury = scenes.create_offices("secretary", "treasurer")
    election = create_election(meeting, [secretariat, treasury])
    head, _, secretary = (
        stand(election, member, seat, list_name="Ensemble")
        for member, seat in zip(members, (treasury, treasury, secretariat), strict=False)
    )
    ballot = create_ballot(election)
    ballot = counting.enter_count(ballot=ballot, tallies=[papers(6, {head: 6})], user=None)
    assert (ballot.outcome, get_elected(election)) == ("filled", {head, secretary})


def test_lists_share_the_seats_without_an_absolute_majority_and_a_tie_gives_one(meeting, members):
    scenes.set_rules(election_method="average")
    election = create_election(meeting, create_seats(3))
    large = [stand(election, member, list_name="Ensemble") for member in members[:4]]
    small = stand(election, members[4], list_name="Renouveau")
    ballot = count_round(election, 4, {large[0]: 3, small: 1})
    sheet = ballot.result_sheet
    assert (sheet["absolute"], sheet["won"]) == (False, {str(large[0].pk): 2})
    counting.choose_among_tied(ballot=ballot, candidate=large[0], because="Âge")
    assert get_elected(election) == set(large[:3])
    assert reload(ballot).result_sheet["sitting"][str(large[0].pk)] == [
        "Alix Adam",
        "Alix Blanc",
        "Alix Castan",
    ]


def test_tie_is_not_broken_once_the_election_is_proclaimed(meeting, members):
    election = create_election(meeting, create_seats(2), state="proclaimed")
    tied = [stand(election, member) for member in members[:2]]
    ballot = scenes.add_past_ballot(election, result_sheet={"tied": get_keys(*tied), "seated": []})
    refusal = read_refusal(counting.choose_among_tied, ballot=ballot, candidate=tied[0], because="Âge")
    assert "est proclamée" in refusal
    assert not get_elected(election)
