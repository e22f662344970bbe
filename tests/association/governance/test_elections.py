"""Secret elections by college: candidates, rounds, ties, and the resulting mandates."""

from datetime import date

import pytest

from association.governance.models import Body, ItemKind, Mandate
from association.governance.votes.election_plan import ElectionPlan
from association.governance.votes.result_wording import describe_ballot_result, describe_last_result
from association.governance.votes.services import (
    ballots,
    corrections,
    counting,
    elections,
    resolutions,
)
from association.membership.models import College
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.governance.factories import (
    create_mandate,
    create_seat,
    get_participant,
    reload_meeting,
)
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import cast_member_vote, create_open_assembly
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    """An assembly about to elect the seats of a college."""
    return create_open_assembly(per_college=5, kind=ItemKind.DECISION)


def create_election(meeting, *, seats=1):
    """Prepare an election to board seats of the « Hôpitaux » college, and return its Resolution."""
    item = meeting.current_item
    type(item).objects.filter(pk=item.pk).update(kind=ItemKind.ELECTION)
    item.refresh_from_db()
    board = Body.objects.get(kind=Body.Kind.BOARD)
    college = College.objects.get(name="Hôpitaux")
    board_seats = [create_seat(board, f"Siège {number}", college) for number in range(1, seats + 1)]
    return resolutions.prepare_election(item=item, seats=board_seats)


def add_candidate(resolution, name, **fields):
    """Register a member's representative as a candidate."""
    member = get_participant(resolution.item.meeting, name)
    return resolutions.add_candidate(
        resolution=resolution, person=member.person, organisation=member.organisation, **fields
    )


def hold_round(resolution, **choices_by_member):
    """Hold a secret round by phone. Keywords map a member name (with underscores) to its candidates."""
    meeting = reload_meeting(resolution.item.meeting)
    ballot = ballots.open_ballot(resolution=resolution, secret=True, by_phone=True)
    for name, chosen in choices_by_member.items():
        cast_member_vote(
            ballot, meeting, name.replace("_", " "), *[str(candidate.pk) for candidate in chosen]
        )
    ballots.close_phone_voting(ballot=ballot)
    return counting.close_without_manual_count(ballot=ballot)


def test_college_election_gives_mandates_to_winners(meeting):
    resolution = create_election(meeting, seats=2)
    incumbent = get_participant(meeting, "Hôpitaux 1")
    former_mandate = create_mandate(
        resolution.seats.get(label="Siège 2"),
        incumbent.person,
        organisation=incumbent.organisation,
        start_on=date(2024, 6, 1),
    )
    winner, other_winner, loser = (add_candidate(resolution, f"Hôpitaux {number}") for number in (1, 2, 3))
    ballot = hold_round(
        resolution,
        Hôpitaux_1=[winner, other_winner],
        Hôpitaux_2=[winner, other_winner],
        Hôpitaux_3=[winner, loser],
        Hôpitaux_4=[other_winner],
    )
    assert "Sont élus au conseil d’administration" in describe_ballot_result(ballot)
    assert "Alix de Hôpitaux 1 (Hôpitaux 1), 3 voix" in describe_ballot_result(ballot)
    assert ballot.electors.count() == 5, "the other college does not vote"
    assert recount(ballot.result_sheet)[1] == []
    mandates = elections.proclaim(resolution=resolution)
    assert {winner.seat.label: str(winner.organisation) for winner in mandates} == {
        "Siège 2": "Hôpitaux 1",
        "Siège 1": "Hôpitaux 2",
    }, "who sat there keeps the seat"
    former_mandate.refresh_from_db()
    assert former_mandate.end_on == today()
    subjects = [get_emails_to(row.person.preferred_email)[-1].subject for row in mandates]
    assert "votre réélection" in subjects[0] and "votre élection" in subjects[1]
    assert mandates[0].end_display == f"jusqu’à l’assemblée générale de {today().year + 3}"
    assert mandates[0].origin == Mandate.Origin.ELECTION
    assert "Assemblée générale" in mandates[0].decision


@shared_fixture
def resolution(meeting):
    return create_election(meeting)


def test_first_round_needs_absolute_majority_and_second_a_plurality(resolution):
    leader, runner_up, third_candidate = (
        add_candidate(resolution, f"Hôpitaux {number}") for number in (1, 2, 3)
    )
    first_round = hold_round(
        resolution,
        Hôpitaux_1=[leader],
        Hôpitaux_2=[leader],
        Hôpitaux_3=[runner_up],
        Hôpitaux_4=[third_candidate],
    )
    assert describe_ballot_result(first_round) == (
        "Personne n’est élu au conseil d’administration, pour le collège « Hôpitaux ». Ont obtenu : "
        "Alix de Hôpitaux 1 (Hôpitaux 1), 2 voix ; Alix de Hôpitaux 2 (Hôpitaux 2), 1 voix ; "
        "Alix de Hôpitaux 3 (Hôpitaux 3), 1 voix. Sur 4 suffrages exprimés, la majorité absolue est de 3 voix"
        ". 1 membre n’a pas pris part au vote"
    )
    with pytest.raises(BusinessRuleError, match="rien à proclamer"):
        elections.proclaim(resolution=resolution)
    resolutions.withdraw_candidate(candidate=third_candidate)
    second_round = hold_round(
        resolution, Hôpitaux_1=[leader], Hôpitaux_2=[leader], Hôpitaux_3=[runner_up], Hôpitaux_4=[]
    )
    assert second_round.round == 2
    assert "revient à Alix de Hôpitaux 1" in describe_ballot_result(second_round)
    assert describe_last_result(resolution).startswith("Premier tour. Personne n’est élu")
    assert recount(second_round.result_sheet)[1] == []


def test_settling_tie_for_last_seat_requires_a_reason(resolution, meeting):
    winner, loser = (add_candidate(resolution, f"Hôpitaux {number}") for number in (1, 2))
    type(meeting.rule_set).objects.update(first_round_absolute=False)
    ballot = hold_round(resolution, Hôpitaux_1=[winner], Hôpitaux_2=[loser])
    assert "Il y a égalité" in describe_ballot_result(ballot)
    with pytest.raises(BusinessRuleError, match="départage"):
        counting.choose_among_tied(ballot=ballot, candidate=winner, because="")
    counting.choose_among_tied(ballot=ballot, candidate=winner, because="bénéfice de l’âge")
    ballot.refresh_from_db()
    assert "bénéfice de l’âge" in describe_ballot_result(ballot)
    assert recount(ballot.result_sheet)[1] == []
    with pytest.raises(BusinessRuleError, match="pas à égalité"):
        counting.choose_among_tied(ballot=ballot, candidate=loser, because="tirage au sort")
    assert len(elections.proclaim(resolution=resolution)) == 1


def test_a_contested_round_is_held_again_and_elects_somebody_else(resolution, meeting):
    first_winner, second_winner = (add_candidate(resolution, f"Hôpitaux {number}") for number in (1, 2))
    first_ballot = hold_round(resolution, Hôpitaux_1=[first_winner], Hôpitaux_2=[first_winner])
    repeat_options = {"because": "Un bulletin de trop", "secret": True, "by_phone": True}
    cancelled = corrections.repeat_vote(ballot=first_ballot, **repeat_options)
    assert not resolution.candidates.filter(elected=True).exists()
    ballots.cancel_ballot(ballot=cancelled, because="Il y avait le compte")
    assert resolution.candidates.get(elected=True) == first_winner, "the first result holds as before"
    second_ballot = corrections.repeat_vote(ballot=first_ballot, **repeat_options)
    assert second_ballot.round == 1, "its majority is that of the round it takes the place of"
    for name in ("Hôpitaux 1", "Hôpitaux 2"):
        cast_member_vote(second_ballot, meeting, name, str(second_winner.pk))
    ballots.close_phone_voting(ballot=second_ballot)
    counting.close_without_manual_count(ballot=second_ballot)
    (mandate,) = elections.proclaim(resolution=resolution)
    assert mandate.person == second_winner.person
    with pytest.raises(BusinessRuleError, match="les mandats ont commencé"):
        corrections.repeat_vote(ballot=second_ballot, **repeat_options)


def test_seats_of_withdrawn_election_are_offered_again(resolution, meeting):
    [election_seat] = resolution.seats.all()
    resolutions.withdraw(resolution=resolution)
    [post] = ElectionPlan(resolution.item, election_seat.body).posts
    assert (post.selected, post.election) == ([election_seat], None)


def add_candidate_lists(held, **names):
    """Register lists of candidates and return {list name: the candidate who identifies it in votes}."""
    candidates_by_list = {}
    for name, members in names.items():
        candidates = [add_candidate(held, f"Hôpitaux {number}", list_name=name) for number in members]
        candidates_by_list[name] = candidates[0]
    return candidates_by_list


def set_list_election_rules(meeting, method):
    type(meeting.rule_set).objects.update(election_method=method)
    return reload_meeting(meeting)


def test_list_wins_all_seats_after_two_rounds_and_a_tie_break(meeting):
    resolution = create_election(set_list_election_rules(meeting, "winner"), seats=2)
    leader = get_participant(meeting, "Hôpitaux 1")
    last_seat = resolution.seats.get(label="Siège 2")
    create_mandate(last_seat, leader.person, organisation=leader.organisation, start_on=date(2024, 6, 1))
    lists = add_candidate_lists(resolution, Ensemble=[1, 2], Renouveau=[3, 4])
    winner, loser = lists.values()
    tie = {
        "Hôpitaux_1": [winner],
        "Hôpitaux_2": [winner],
        "Hôpitaux_3": [loser],
        "Hôpitaux_4": [loser],
    }
    first_round = hold_round(resolution, **tie, Hôpitaux_5=[])
    assert describe_ballot_result(first_round).replace("\u00a0", " ") == (
        "La liste « Ensemble » obtient 2 voix et aucun siège. La liste « Renouveau » obtient 2 voix et aucun "
        "siège. Personne n’est élu au conseil d’administration, pour le collège « Hôpitaux ». Il reste 2 "
        "sièges à pourvoir. 1 blanc ; sur 4 suffrages exprimés, la majorité absolue est de 3 voix"
    )
    second_round = hold_round(resolution, **tie, Hôpitaux_5=[])
    assert "Il y a égalité entre la liste « Ensemble »" in describe_ballot_result(second_round)
    counting.choose_among_tied(ballot=second_round, candidate=winner, because="moyenne d’âge la plus élevée")
    second_round.refresh_from_db()
    assert describe_ballot_result(second_round).replace("\u00a0", " ") == (
        "La liste « Ensemble » obtient 2 voix et 2 sièges, après départage (moyenne d’âge la plus élevée). "
        "La liste « Renouveau » obtient 2 voix et aucun siège. Sont élus au conseil d’administration, pour "
        "le collège « Hôpitaux » : Alix de Hôpitaux 1 (Hôpitaux 1) ; Alix de Hôpitaux 2 (Hôpitaux 2). 1 blanc"
    )
    assert [recount(ballot.result_sheet)[1] for ballot in (first_round, second_round)] == [[], []]
    elections.proclaim(resolution=resolution)
    seated = {str(winner.seat.label): str(winner.organisation) for winner in Mandate.objects.active()}
    assert seated == {"Siège 1": "Hôpitaux 1", "Siège 2": "Hôpitaux 2"}, "the list says who has which seat"


def test_lists_share_the_seats_in_proportion(meeting):
    resolution = create_election(set_list_election_rules(meeting, "average"), seats=3)
    ensemble, renouveau = add_candidate_lists(resolution, Ensemble=[1, 2, 3], Renouveau=[4, 5]).values()
    ballot = hold_round(
        resolution,
        Hôpitaux_1=[ensemble],
        Hôpitaux_2=[ensemble],
        Hôpitaux_3=[ensemble],
        Hôpitaux_4=[renouveau],
    )
    assert "Il reste 1 siège à pourvoir" in describe_ballot_result(ballot), (
        "3 / 3 = 1 / 1: the last seat is tied"
    )
    counting.choose_among_tied(ballot=ballot, candidate=renouveau, because="tirage au sort")
    ballot.refresh_from_db()
    result_text = describe_ballot_result(ballot)
    assert "obtient 3 voix et 2 sièges" in result_text
    assert "1 siège, après départage (tirage au sort)" in result_text and "reste" not in result_text
    assert recount(ballot.result_sheet)[1] == []


def test_list_election_refuses_individual_candidates(meeting):
    resolution = create_election(set_list_election_rules(meeting, "winner"))
    add_candidate(resolution, "Hôpitaux 1")
    with pytest.raises(BusinessRuleError, match="n’est sur aucune liste"):
        ballots.open_ballot(resolution=resolution, secret=True)
