"""Votes on a resolution by show of hands, roll call or secret ballot."""

from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from association.governance.meetings.services import proxies
from association.governance.models import Ballot, Participant, Presence, Resolution, SecretVote
from association.governance.votes.decision_documents import render_result_sheet_pdf
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.secrecy import get_secrecy_warning
from association.governance.votes.rules.tallies import AGAINST, FOR, BallotBox
from association.governance.votes.services import (
    ballots,
    counting,
    interests,
    voting,
)
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance import vote_helpers
from tests.association.governance.factories import get_participant
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


meeting = shared_fixture(vote_helpers.meeting)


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


def test_secret_votes_are_deleted_once_counted(meeting):
    """A vote with a unique weight would identify its voter for as long as it is stored, backups included."""
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    for name in ("Hôpitaux 1", "Libéraux 1"):
        cast_member_vote(ballot, meeting, name, FOR)
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert describe_ballot_result(ballot).startswith("Adoptée : 2 voix pour, à l’unanimité")
    assert not SecretVote.objects.exists()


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


def test_cancelled_ballot_deletes_secret_votes_and_can_be_held_again(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    with pytest.raises(BusinessRuleError, match="motif de l’annulation"):
        ballots.cancel_ballot(ballot=ballot, because=" ")
    ballots.cancel_ballot(ballot=ballot, because="Question mal posée")
    assert not SecretVote.objects.exists()
    assert ballots.open_ballot(resolution=ballot.resolution).round == 1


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
        "Adoptée ; les voix ne sont pas publiées, car leur total révélerait le vote d’un membre. "
        "4 membres n’ont pas pris part au vote"
    )
    assert ballot.result_sheet["urns"] == []
    assert "le résultat ne peut pas être recalculé" in recount(ballot.result_sheet)[1][0]
    assert render_result_sheet_pdf(ballot.result_sheet).startswith(b"%PDF")


def test_secret_ballot_cannot_close_after_only_its_first_voters(meeting, monkeypatch):
    monkeypatch.setattr(counting, "MIN_NON_VOTERS_IF_CUT_SHORT", 6)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", FOR)
    cast_member_vote(ballot, meeting, "Hôpitaux 2", AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    with pytest.raises(BusinessRuleError, match="révélerait leur vote"):
        counting.close_without_manual_count(ballot=ballot)


def test_secret_ballot_cannot_close_after_one_person_voted_for_several(meeting, monkeypatch):
    monkeypatch.setattr(counting, "MIN_NON_VOTERS_IF_CUT_SHORT", 1)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    voted = list(ballot.electors.order_by("pk").values_list("caster", flat=True)[:5])
    ballot.electors.filter(caster__in=voted).update(voted=True)
    assert not counting._is_cut_short(ballot)
    Presence.objects.filter(participant__in=voted[1:]).update(person=factories.create_person())
    assert counting._is_cut_short(ballot)


def test_upgrade_gives_a_ballot_the_votes_of_its_roll(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    expected = ballot.roll_weight
    Ballot.objects.update(roll_weight=0)
    module = import_module("association.governance.migrations.0026_complete_convocations_and_ballots")
    module.fill_roll_weights(apps, None)
    assert Ballot.objects.get().roll_weight == expected > 0
