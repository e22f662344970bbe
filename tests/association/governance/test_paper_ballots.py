"""Votes on paper with one staff account: printing, the count, and how the tellers vouch for it."""

import re

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from association.governance.meetings.services import attendance
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import AgendaItem, Ballot, Body, ItemKind
from association.governance.votes import ballot_papers
from association.governance.votes.resolution_text import describe_ballot_incidents
from association.governance.votes.result_wording import describe_paper_ballots, describe_vote_totals
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import (
    ballots,
    corrections,
    counting,
    paper_counts,
    resolutions,
    voting_codes,
)
from association.membership.models import College
from cms.core.errors import BusinessRuleError
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text
from tests.association.governance.factories import create_seat, end_meeting, get_participant, reload_meeting
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    appoint_teller,
    build_hand_count,
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_open_assembly(per_college=6)


def prepare_elections(meeting):
    """Prepare the election of one seat by each college, with two candidates each."""
    AgendaItem.objects.filter(pk=meeting.current_item_id).update(kind=ItemKind.ELECTION)
    item = AgendaItem.objects.get(pk=meeting.current_item_id)
    board = Body.objects.get(kind=Body.Kind.BOARD)
    elections = []
    for number, name in enumerate(("Hôpitaux", "Libéraux"), start=1):
        seat = create_seat(board, f"Siège {number}", College.objects.get(name=name))
        election = resolutions.prepare_election(item=item, seats=[seat])
        for member in (f"{name} 1", f"{name} 2"):
            resolutions.add_candidate(resolution=election, person=get_participant(meeting, member).person)
        elections.append(election)
    return elections


def open_mixed_ballot(meeting, phone_votes):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    for name, choice in phone_votes.items():
        cast_member_vote(ballot, meeting, name, choice)
    return ballots.close_phone_voting(ballot=ballot)


def get_voting_path(meeting, name):
    member = get_participant(meeting, name)
    return VotingLink(member, member.person).path


def test_elections_of_an_item_are_printed_together_and_counted_in_one_form(meeting, secretary_client):
    elections = prepare_elections(meeting)
    response = secretary_client.get(console_url(meeting, "ballot_papers"), {"texte": elections[0].pk})
    words = parse_pdf(response.content).words
    assert words.count("Cochez une seule case.") == 12
    assert words.count("Feuille de dépouillement") == 2
    assert not re.search(r"Siège \d", words)

    first, second = (ballots.open_ballot(resolution=election, secret=True) for election in elections)
    tellers = [get_participant(meeting, name) for name in ("Hôpitaux 3", "Libéraux 3")]
    for teller in tellers:
        teller.presences.update(person=teller.person)
    count_url = f"{console_url(meeting, 'count')}?scrutin={first.pk}"
    assert "Ils ont signé la feuille" in get_page_text(secretary_client.get(count_url))
    typed = {
        "scrutateur": [teller.presences.get().pk for teller in tellers],
        f"{first.pk}-0-{first.options[0]}": "6",
        f"{second.pk}-0-{second.options[1]}": "7",
    }
    refusal = get_page_text(secretary_client.post(count_url, typed, headers=HTMX))
    assert "Libéraux. 7 votes pour 6 votants" in refusal
    assert Ballot.objects.running().count() == 2, "nothing is saved"

    secretary_client.post(count_url, typed | {f"{second.pk}-0-{second.options[1]}": "5"}, headers=HTMX)
    for ballot in Ballot.objects.all():
        assert ballot.outcome == "filled"
        assert describe_ballot_incidents(ballot).startswith(
            "Le dépouillement a été effectué par Alix de Hôpitaux 3 et Alix de Libéraux 3, qui ont signé la "
            "feuille de dépouillement."
        )


def test_printed_ballots_follow_the_boxes_and_name_no_small_college(meeting):
    text = create_resolution(meeting)
    meeting.participants.filter(college__name="Libéraux").update(vote_weight=3)
    boxes = ballot_papers.get_boxes_to_print(meeting, [text])[text]
    assert [(box.name, box.vote_weight, box.elector_count) for box in boxes] == [
        ("Hôpitaux", 1, 6),
        ("Libéraux", 3, 6),
    ]
    for name in ("Libéraux 1", "Libéraux 2"):
        attendance.record_departure(participant=get_participant(meeting, name))
    ballots.open_ballot(resolution=text, secret=True)
    words = parse_pdf(ballot_papers.render_ballot_papers(meeting, [text])).words
    assert words.count("Ce bulletin vaut 3 voix") == 4
    assert "Libéraux" not in words


def test_ballots_of_three_texts_take_as_many_queries_as_those_of_one(meeting, django_assert_num_queries):
    texts = [create_resolution(meeting) for _ in range(3)]
    ballot_papers.render_ballot_papers(meeting, texts)  # This fills the caches.
    with CaptureQueriesContext(connection) as queries:
        ballot_papers.render_ballot_papers(meeting, texts[:1])
    with django_assert_num_queries(len(queries)):
        ballot_papers.render_ballot_papers(meeting, texts)


def test_teller_contests_then_confirms_from_the_convocation_link(meeting, secretary_client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
    count_url = f"{console_url(meeting, 'count')}?scrutin={ballot.pk}"
    typed = {"0-for": "5", "0-against": "7", "attestation": "lien"}
    assert "Choisissez le scrutateur" in get_page_text(secretary_client.post(count_url, typed, headers=HTMX))
    appoint_teller(meeting, "Libéraux 1")
    assert "attendent la confirmation" in get_page_text(secretary_client.post(count_url, typed, headers=HTMX))

    phone = Client()
    path = get_voting_path(meeting, "Libéraux 1")
    page = phone.get(path)
    assert "Pour 5 Contre 7" in get_page_text(page)
    answer = {"depouillement": page.context["counts_hash"], "reponse": "confirmer"}
    other_page = get_page_text(phone.post(get_voting_path(meeting, "Libéraux 2"), answer))
    assert "Aucun dépouillement n’attend" in other_page
    assert "Contre 7" not in other_page

    phone.post(path, answer | {"reponse": "contester"})
    assert "Un scrutateur conteste" in get_page_text(secretary_client.get(count_url))
    secretary_client.post(count_url, typed | {"0-for": "7", "0-against": "5"}, headers=HTMX)
    page = phone.post(path, answer)
    assert "viennent d’être modifiés" in get_page_text(page)
    phone.post(path, answer | {"depouillement": page.context["counts_hash"]})
    ballot.refresh_from_db()
    assert (ballot.outcome, ballot.unconfirmed_count) == ("adopted", [])
    assert describe_paper_ballots(ballot) == (
        "Le dépouillement a été effectué par Alix de Libéraux 1, qui en a confirmé les chiffres par voie "
        "électronique."
    )


def test_voting_code_issued_by_staff_does_not_confirm_a_count(meeting, client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
    appoint_teller(meeting, "Libéraux 1")
    ballot = paper_counts.request_confirmation(ballot=ballot, tallies=[build_hand_count(7, 5)], user=None)
    client.post(
        reverse("governance_vote"),
        {"code": voting_codes.issue_code(participant=get_participant(meeting, "Libéraux 1"))},
    )
    page = client.post(
        reverse("governance_vote"),
        {"depouillement": paper_counts.hash_counts([ballot]), "reponse": "confirmer"},
    )
    assert page.context["sits"]
    assert "Aucun dépouillement n’attend" in get_page_text(page)


def test_paper_part_of_a_mixed_vote_is_corrected_until_the_meeting_ends(meeting):
    ballot = open_mixed_ballot(meeting, {"Hôpitaux 1": FOR, "Hôpitaux 2": AGAINST})
    appoint_teller(meeting, "Libéraux 1")
    paper_counts.request_confirmation(ballot=ballot, tallies=[build_hand_count(2, 6)], user=None)
    with pytest.raises(BusinessRuleError, match="Des bulletins papier ont déjà été comptés"):
        counting.close_without_manual_count(ballot=ballot)
    ballot = counting.enter_count(ballot=ballot, tallies=[build_hand_count(2, 6)], user=None)
    receipts = ballot.result_sheet["receipts"]
    assert not ballot.secret_votes.exists()

    corrections.reopen_count(ballot=ballot, because="Deux chiffres inversés")
    with pytest.raises(BusinessRuleError, match="Des bulletins papier ont déjà été comptés"):
        counting.close_without_manual_count(ballot=ballot)
    with pytest.raises(BusinessRuleError, match="Des bulletins papier ont déjà été comptés"):
        counting.enter_count(ballot=ballot, tallies=[build_hand_count()], user=None)
    ballot = counting.enter_count(ballot=ballot, tallies=[build_hand_count(6, 2)], user=None)
    assert describe_vote_totals(ballot.result_sheet) == "7 voix pour, 3 contre"
    assert ballot.result_sheet["receipts"] == receipts
    assert recount(ballot.result_sheet)[1] == []
    assert describe_paper_ballots(ballot).startswith("Le dépouillement des 8 bulletins papier a été effectué")
    end_meeting(reload_meeting(meeting))
    assert Ballot.objects.get().phone_count == {}


def test_phone_totals_are_not_kept_where_the_result_hides_them(meeting):
    meeting.participants.filter(organisation__display_name="Hôpitaux 1").update(vote_weight=3)
    ballot = open_mixed_ballot(meeting, {"Hôpitaux 1": FOR, "Hôpitaux 2": AGAINST})
    tallies = [build_hand_count(number) for number in counting.count_remaining_electors(ballot)]
    assert counting.enter_count(ballot=ballot, tallies=tallies, user=None).phone_count == {}


def test_empty_paper_count_does_not_reveal_the_first_phone_votes(meeting):
    ballot = open_mixed_ballot(meeting, {"Hôpitaux 1": FOR, "Hôpitaux 2": FOR})
    with pytest.raises(BusinessRuleError, match="Trop peu de personnes ont voté"):
        counting.enter_count(ballot=ballot, tallies=[build_hand_count()], user=None)
