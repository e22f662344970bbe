"""Votes on a resolution by show of hands, roll call or secret ballot."""

from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from association.governance.meetings.services import attendance, opening_and_closing, proxies
from association.governance.models import Ballot, DecisionRule, Participant, Presence, Resolution, SecretVote
from association.governance.votes.decision_documents import render_result_sheet_pdf
from association.governance.votes.personal_data import get_subject_interests
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.secrecy import get_secrecy_warning
from association.governance.votes.rules.tallies import AGAINST, FOR, BallotBox
from association.governance.votes.services import (
    ballots,
    corrections,
    counting,
    interests,
    paper_counts,
    voting,
)
from cms.core.errors import BusinessRuleError
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import appoint_chair, get_participant, reload_meeting
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    appoint_teller,
    build_hand_count,
    cast_member_vote,
    create_open_assembly,
    create_resolution,
    hold_show_of_hands,
)
from tests.association.people.accounts.helpers import reauthenticate, sign_in
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def test_show_of_hands_is_counted_as_one_total():
    ballot = hold_show_of_hands(create_open_assembly(), build_hand_count(5, 2, 1))
    assert describe_ballot_result(ballot) == (
        "Adoptée : 5 voix pour, 2 contre, 1 abstention ; il en fallait 4 (plus de la moitié de 7)"
    )
    assert ballot.resolution.__class__.objects.get().state == Resolution.State.ADOPTED
    assert recount(ballot.result_sheet)[1] == []


def test_majority_of_all_members_includes_absent_members():
    meeting = create_open_assembly(present=["Hôpitaux 1", "Hôpitaux 2", "Hôpitaux 3", "Libéraux 1"])
    DecisionRule.objects.update(majority_base="members")
    ballot = hold_show_of_hands(meeting, build_hand_count(4))
    assert describe_ballot_result(ballot) == (
        "Rejetée : 4 voix pour, 0 contre ; il en fallait 5 (plus de la moitié de 8)"
    )
    assert recount(ballot.result_sheet)[1] == []


@shared_fixture
def meeting():
    return create_open_assembly()


def test_phone_voters_are_excluded_from_paper_ballot_count(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    cast_member_vote(ballot, meeting, "Libéraux 1", AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    with pytest.raises(BusinessRuleError, match="7 votes pour 6 votants"):
        counting.enter_count(ballot=ballot, tallies=[build_hand_count(7)], user=UserFactory())
    ballot = counting.enter_count(ballot=ballot, tallies=[build_hand_count(4, 2)], user=UserFactory())
    assert describe_ballot_result(ballot).startswith("Adoptée : 5 voix pour, 3 contre")
    assert recount(ballot.result_sheet)[1] == []


def test_colleges_with_different_weights_are_counted_separately(meeting):
    meeting.participants.filter(college__name="Libéraux").update(vote_weight=3)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting))
    assert [(box.name, box.vote_weight, box.elector_count) for box in ballot.boxes] == [
        ("Hôpitaux", 1, 4),
        ("Libéraux", 3, 4),
    ]
    ballot = counting.enter_count(
        ballot=ballot, tallies=[build_hand_count(0, 4), build_hand_count(3, 1)], user=None
    )
    assert describe_ballot_result(ballot).startswith("Adoptée : 9 voix pour, 7 contre")


def test_tie_cannot_be_settled_after_a_new_vote(meeting):
    appoint_chair(meeting, "Libéraux 1")
    tied = hold_show_of_hands(meeting, build_hand_count(4, 4))
    corrections.repeat_vote(ballot=tied, because="Des mains mal comptées")
    with pytest.raises(BusinessRuleError, match="pas à égalité"):
        counting.cast_deciding_vote(ballot=tied, in_favour=True)


def test_tie_is_settled_by_the_chair(meeting):
    ballot = hold_show_of_hands(meeting, build_hand_count(4, 4))
    assert ballot.outcome == "tied"
    with pytest.raises(BusinessRuleError, match="indiquez d’abord qui préside"):
        counting.cast_deciding_vote(ballot=ballot, in_favour=True)
    appoint_chair(meeting, "Libéraux 1")
    ballot = counting.cast_deciding_vote(ballot=ballot, in_favour=True)
    assert (
        describe_ballot_result(ballot)
        == "Adoptée : 4 voix pour, 4 contre, avec la voix prépondérante de la présidence"
    )
    assert recount(ballot.result_sheet)[1] == []
    with pytest.raises(BusinessRuleError, match="pas à égalité"):
        counting.cast_deciding_vote(ballot=ballot, in_favour=False)


@shared_fixture
def meeting_of_three():
    return create_open_assembly(present=["Hôpitaux 1", "Hôpitaux 2", "Libéraux 1"])


def test_secret_ballot_result_never_reveals_a_single_phone_vote(meeting_of_three):
    """The console lists who has not voted yet, so the secretary could deduce the only voter's choice."""
    meeting = meeting_of_three
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 3"),
        holder=get_participant(meeting, "Hôpitaux 1"),
        via="staff",
    )
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", AGAINST, for_=["Hôpitaux 1", "Hôpitaux 3"])
    with pytest.raises(BusinessRuleError, match="Une seule personne a voté"):
        ballots.close_phone_voting(ballot=ballot)
    cast_member_vote(ballot, meeting, "Libéraux 1", FOR)
    ballots.close_phone_voting(ballot=ballot)


@pytest.mark.parametrize("replaced_since", [False, True])
def test_secret_ballot_result_never_reveals_one_person_voting_for_two(meeting, replaced_since):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    for name in ("Hôpitaux 1", "Libéraux 1"):
        cast_member_vote(ballot, meeting, name, AGAINST)
        get_participant(meeting, name).presences.update(person=get_participant(meeting, "Hôpitaux 1").person)
    if replaced_since:
        seat = get_participant(meeting, "Libéraux 1")
        seat.presences.update(left_at=timezone.now())
        seat.presences.create(person=seat.person, arrived_at=timezone.now())
    with pytest.raises(BusinessRuleError, match="Une seule personne a voté"):
        ballots.close_phone_voting(ballot=ballot)


def test_phone_voting_can_resume_until_the_count(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    ballots.close_phone_voting(ballot=ballot)
    assert ballots.reopen_phone_voting(ballot=ballot).state == "open"
    ballot = ballots.close_phone_voting(ballot=ballot)
    appoint_teller(meeting, "Libéraux 1")
    paper_counts.request_confirmation(ballot=ballot, tallies=[build_hand_count(5, 3)], user=None)
    with pytest.raises(BusinessRuleError, match="le dépouillement a commencé"):
        ballots.reopen_phone_voting(ballot=ballot)


def test_secret_votes_are_deleted_once_counted(meeting):
    """A vote with a unique weight would identify its voter for as long as it is stored, backups included."""
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    for name in ("Hôpitaux 1", "Libéraux 1"):
        cast_member_vote(ballot, meeting, name, FOR)
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert describe_ballot_result(ballot).startswith("Adoptée : 2 voix pour, à l’unanimité")
    assert not SecretVote.objects.exists()


def test_proxy_holder_casts_giver_vote_separately_from_their_own(meeting_of_three):
    meeting = meeting_of_three
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 3"),
        holder=get_participant(meeting, "Hôpitaux 1"),
        via="staff",
    )
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    assert ballot.electors.count() == 4
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", AGAINST, for_=["Hôpitaux 3"])
    with pytest.raises(BusinessRuleError, match="au nom de qui"):
        cast_member_vote(ballot, meeting, "Hôpitaux 3", FOR, for_=["Hôpitaux 3"])
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert ballot.result_sheet["urns"][0]["votes"] == {FOR: 1, AGAINST: 1}


def test_member_who_left_cannot_vote(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 1"))
    with pytest.raises(BusinessRuleError, match="Votre départ"):
        cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)


def test_recused_member_cannot_vote_or_use_proxies(meeting_of_three):
    meeting = meeting_of_three
    concerned = get_participant(meeting, "Hôpitaux 1")
    proxies.give_proxy(giver=get_participant(meeting, "Hôpitaux 3"), holder=concerned, via="staff")
    interest = interests.declare_interest(
        item=meeting.current_item, participant=concerned, reason="Titulaire\n\ndu marché"
    )
    assert interest.reason == "Titulaire du marché", "no paragraph of one's own in the minutes"
    with pytest.raises(BusinessRuleError, match="Indiquez d’abord si Hôpitaux 1 se retire"):
        ballots.open_ballot(resolution=create_resolution(meeting))
    interests.settle_interest(interest=interest, withdraws=True)
    ballot = ballots.open_ballot(resolution=Resolution.objects.get())
    assert {str(elector) for elector in ballot.electors.all()} == {"Hôpitaux 2", "Libéraux 1"}


def test_vote_requires_quorum_and_current_item():
    meeting = create_open_assembly(present=["Hôpitaux 1"])
    pending_resolution = create_resolution(meeting)
    with pytest.raises(BusinessRuleError, match="quorum n’est pas atteint.*sur 8 membres.*1 est présent"):
        ballots.open_ballot(resolution=pending_resolution)
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 2"))
    last_item = meeting.items.last()
    opening_and_closing.start_agenda_item(item=last_item)
    with pytest.raises(BusinessRuleError, match="Abordez d’abord"):
        ballots.open_ballot(resolution=pending_resolution)


def test_cancelled_ballot_deletes_secret_votes_and_can_be_held_again(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    with pytest.raises(BusinessRuleError, match="motif de l’annulation"):
        ballots.cancel_ballot(ballot=ballot, because=" ")
    ballots.cancel_ballot(ballot=ballot, because="Question mal posée")
    assert not SecretVote.objects.exists()
    assert ballots.open_ballot(resolution=ballot.resolution).round == 1


def test_meeting_cannot_close_or_change_item_during_a_vote(meeting):
    ballots.open_ballot(resolution=create_resolution(meeting))
    meeting.items.filter(kind="patients").update(notes="Personne.")
    for action in (
        lambda: opening_and_closing.close_meeting(meeting=reload_meeting(meeting)),
        lambda: opening_and_closing.start_agenda_item(item=meeting.items.last()),
    ):
        with pytest.raises(BusinessRuleError, match="Un vote est en cours"):
            action()


def test_remote_member_votes_only_if_statutes_allow(meeting):
    get_participant(meeting, "Hôpitaux 1").presences.update(remote=True)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    with pytest.raises(BusinessRuleError, match="vote à distance"):
        cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    type(meeting.rule_set).objects.filter(pk=meeting.rule_set_id).update(remote_voting=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    assert ballot.electors.filter(voted=True).count() == 1


def test_arrival_of_voter_cannot_be_undone(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", "for")
    with pytest.raises(BusinessRuleError, match="enregistrez plutôt son départ"):
        attendance.undo_arrival(participant=get_participant(meeting, "Hôpitaux 1"))


def test_return_during_ballot_cannot_be_undone_after_voting(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 1"))
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 1"))
    cast_member_vote(ballot, meeting, "Hôpitaux 1", "for")
    with pytest.raises(BusinessRuleError, match="a pris part à un vote"):
        attendance.undo_arrival(participant=get_participant(meeting, "Hôpitaux 1"))


def test_multiple_votes_are_cast_atomically(meeting_of_three):
    meeting = meeting_of_three
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 3"),
        holder=get_participant(meeting, "Hôpitaux 1"),
        via="staff",
    )
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    represented = ["Hôpitaux 1", "Hôpitaux 3"]
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    with pytest.raises(BusinessRuleError, match="vote secret ne peut pas être modifié"):
        cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR, for_=represented)
    assert ballot.electors.filter(voted=True).count() == 1
    with pytest.raises(BusinessRuleError, match="au nom de qui vous votez"):
        voting.cast_phone_vote(
            ballot=ballot, casters=[get_participant(meeting, "Hôpitaux 1")], electors=[], choice=[FOR]
        )


def test_secret_vote_hides_figures_that_would_reveal_a_voter(meeting):
    for name, voices in (("Hôpitaux 1", 9), ("Hôpitaux 2", 2)):
        Participant.objects.filter(pk=get_participant(meeting, name).pk).update(vote_weight=voices)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    assert "Un membre a plus de voix que tous les autres ensemble" in get_secrecy_warning(ballot.boxes)
    assert "trop peu de membres en ont 2 et 4" in get_secrecy_warning(
        [BallotBox("", 4, 1), BallotBox("", 2, 4), BallotBox("", 1, 30)]
    )
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    for name in ("Hôpitaux 2", "Libéraux 1", "Libéraux 2"):
        cast_member_vote(ballot, meeting, name, AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert describe_ballot_result(ballot) == (
        "Adoptée ; les voix ne sont pas publiées, car leur total révélerait le vote d’un membre"
    )
    assert ballot.result_sheet["urns"] == []
    assert "le résultat ne peut pas être recalculé" in recount(ballot.result_sheet)[1][0]
    assert render_result_sheet_pdf(ballot.result_sheet).startswith(b"%PDF")


def test_conflict_of_interest_is_in_personal_data_of_actual_attendee(meeting):
    participant = get_participant(meeting, "Hôpitaux 1")
    deputy = factories.create_person()
    participant.presences.update(person=deputy)
    interests.declare_interest(
        item=create_resolution(meeting).item, participant=participant, reason="Mon conjoint"
    )
    counts = [
        get_subject_interests(Subject(person_id=key, is_self_service=True)).count()
        for key in (deputy.pk, participant.person_id)
    ]
    assert counts == [1, 0]


def test_secret_ballot_cannot_close_after_only_its_first_voters(monkeypatch):
    monkeypatch.setattr(counting, "MIN_NON_VOTERS_IF_CUT_SHORT", 6)
    meeting = create_open_assembly()
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    cast_member_vote(ballot, meeting, "Hôpitaux 2", AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    with pytest.raises(BusinessRuleError, match="révélerait leur vote"):
        counting.close_without_manual_count(ballot=ballot)


def test_secret_ballot_cannot_close_after_one_person_voted_for_several(monkeypatch):
    monkeypatch.setattr(counting, "MIN_NON_VOTERS_IF_CUT_SHORT", 1)
    meeting = create_open_assembly()
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    voted = list(ballot.electors.order_by("pk").values_list("caster", flat=True)[:5])
    ballot.electors.filter(caster__in=voted).update(voted=True)
    assert not counting._is_cut_short(ballot)
    Presence.objects.filter(participant__in=voted[1:]).update(person=factories.create_person())
    assert counting._is_cut_short(ballot)


def test_personal_data_export_omits_confidential_resolutions(meeting, client, site):
    ballots.open_ballot(resolution=create_resolution(meeting), secret=False, by_phone=True)
    Resolution.objects.update(text="Licencier le directeur")
    sign_in(client, create_account_for(get_participant(meeting, "Hôpitaux 1").person))
    reauthenticate(client)
    assert "Licencier" in client.get("/espace/donnees/telecharger/").text
    meeting.items.update(audience=meeting.items.model.Audience.CONFIDENTIAL)
    assert "Licencier" not in client.get("/espace/donnees/telecharger/").text


def test_voting_code_cannot_change_vote_cast_from_an_account(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", "against")
    elector = ballot.electors.get(voted=True)
    with pytest.raises(BusinessRuleError, match="avec un code"):
        voting.cast_phone_vote(
            ballot=ballot, casters=[elector.caster], electors=[elector.pk], choice=[FOR], by_code=True
        )


@pytest.mark.parametrize(("chair", "giver"), [("Hôpitaux 1", "Hôpitaux 2"), ("Hôpitaux 2", "Hôpitaux 1")])
def test_proxy_that_the_chair_holds_does_not_break_a_tie(chair, giver):
    meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=3, present=[chair, "Hôpitaux 3"])
    appoint_chair(meeting, chair)
    proxies.give_proxy(
        giver=get_participant(meeting, giver), holder=get_participant(meeting, chair), via="staff"
    )
    ballot = ballots.open_ballot(resolution=create_resolution(reload_meeting(meeting)), by_phone=True)
    cast_member_vote(ballot, meeting, chair, FOR, for_=[giver])
    cast_member_vote(ballot, meeting, chair, AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert (ballot.outcome, ballot.result_sheet["casting_vote"]) == ("rejected", "against")


def test_upgrade_gives_a_ballot_the_votes_of_its_roll(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    expected = ballot.roll_weight
    Ballot.objects.update(roll_weight=0)
    module = import_module("association.governance.migrations.0026_complete_convocations_and_ballots")
    module.fill_roll_weights(apps, None)
    assert Ballot.objects.get().roll_weight == expected > 0
