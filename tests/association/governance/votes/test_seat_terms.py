"""Short terms: how they are announced, and who gets them."""

import re

import pytest

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.models import Mandate
from association.governance.votes.ballot_papers import render_ballot_papers
from association.governance.votes.resolution_text import get_resolution_blocks
from association.governance.votes.seat_terms import announce_short_terms
from association.governance.votes.services import counting, elections
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import hold, papers, read_refusal, reload, stand, update
from tests.association.row_factories import days_from_today
from tests.cms.documents.pdf_parser import parse_pdf

YEAR = today().year
SHORT = YEAR + 1
FULL = YEAR + 3
UNTIL_SHORT = f"jusqu’à l’assemblée générale de {SHORT}"
ANNOUNCEMENT = (
    f"3 sièges, dont un {UNTIL_SHORT}. Sauf décision contraire à la proclamation, le mandat le plus court "
    "revient à la dernière personne élue, dans l’ordre des tours puis des voix."
)


def resign(seat, member, renewal_year=SHORT):
    hold(seat, member.person, renewal_year=renewal_year, end_on=days_from_today(-9), end_reason="resignation")


@pytest.fixture
def election(meeting, members):
    """Three seats: the first was resigned, and Adam and Blanc are outgoing. Castan and Dumas stand too."""
    adam, blanc, _, _, even, faure = members
    resigned, first, second, staying = scenes.create_seats(4)
    resign(resigned, even)
    hold(first, adam.person, renewal_year=YEAR)
    hold(second, blanc.person, renewal_year=YEAR)
    hold(staying, faure.person, renewal_year=YEAR + 2)
    election = scenes.create_election(meeting, [resigned, first, second])
    for member in members[:4]:
        stand(election, member)
    return election


def get_candidate(election, name):
    return election.candidates.get(person__last_name=name)


def count(election, round=1, **votes):
    ballot = scenes.create_ballot(election, round=round, max_choices=election.count_unfilled_seats())
    tally = papers(6, {get_candidate(election, name): number for name, number in votes.items()})
    return counting.enter_count(ballot=ballot, tallies=[tally], user=None)


def choose(election, name):
    return {election.seats.first().pk: get_candidate(election, name).pk}


def get_years():
    rows = Mandate.objects.active().filter(start_on=today())
    return dict(rows.values_list("person__last_name", "renewal_year"))


def read_minutes(election):
    blocks = get_resolution_blocks(reload(election), "Élection", lambda ballot: "")
    return " ".join(" ".join(block.text for block in blocks).split())


def test_outgoing_member_elected_last_by_a_tie_break_finishes_the_resigned_term(election):
    scenes.set_rules(first_round_absolute=True)
    count(election, Castan=6, Adam=5, Blanc=3, Dumas=3)
    second = count(election, round=2, Blanc=3, Dumas=3)
    counting.choose_among_tied(ballot=second, candidate=get_candidate(election, "Blanc"), because="âge")
    elections.proclaim(resolution=election)
    assert get_years() == {"Castan": FULL, "Adam": FULL, "Blanc": SHORT}
    assert Mandate.objects.active().count() == 4
    assert "réélection" in Message.objects.get(address=scenes.get_address("Blanc")).subject
    minutes = read_minutes(election)
    assert ANNOUNCEMENT in minutes
    assert f"Celui d’Alix Blanc court {UNTIL_SHORT}." in minutes


def test_secretary_gives_the_short_term_to_another_winner(election):
    count(election, Castan=6, Adam=5, Blanc=4, Dumas=1)
    loser = choose(election, "Dumas")
    assert "personne élue" in read_refusal(elections.proclaim, resolution=election, chosen_seats=loser)
    twice = {seat.pk: get_candidate(election, "Adam").pk for seat in election.seats.all()}
    assert "qu’un mandat" in read_refusal(elections.proclaim, resolution=election, chosen_seats=twice)
    elections.proclaim(resolution=election, chosen_seats=choose(election, "Castan"))
    assert get_years() == {"Castan": SHORT, "Adam": FULL, "Blanc": FULL}


def test_tie_for_the_short_term_waits_for_the_secretary(election):
    count(election, Castan=6, Adam=5, Blanc=5, Dumas=1)
    refusal = read_refusal(elections.proclaim, resolution=election)
    assert "ne départagent pas Alix Adam et Alix Blanc" in refusal
    elections.proclaim(resolution=election, chosen_seats=choose(election, "Adam"))
    assert get_years() == {"Castan": FULL, "Adam": SHORT, "Blanc": FULL}


def test_short_seat_is_the_one_left_vacant(election):
    count(election, Castan=6, Dumas=6)
    elections.proclaim(resolution=election)
    assert get_years() == {"Castan": FULL, "Dumas": FULL}


@pytest.mark.parametrize(
    ("years", "words"),
    [
        ([YEAR, YEAR], ""),
        ([SHORT], f"Un siège, {UNTIL_SHORT}."),
        ([SHORT, SHORT], f"2 sièges, {UNTIL_SHORT}."),
        (
            [SHORT, YEAR, SHORT + 1, SHORT],
            f"4 sièges, dont un jusqu’à l’assemblée générale de {SHORT + 1} et 2 {UNTIL_SHORT}. Sauf "
            "décision contraire à la proclamation, les mandats les plus courts reviennent aux dernières "
            "personnes élues, dans l’ordre des tours puis des voix.",
        ),
    ],
)
def test_announcement_counts_the_short_terms(meeting, members, years, words):
    staying, *seats = scenes.create_seats(len(years) + 1)
    hold(staying, members[0].person)
    for seat, year in zip(seats, years, strict=True):
        resign(seat, members[1], year)
    assert announce_short_terms(scenes.create_election(meeting, seats)) == words


def test_holder_who_withdraws_after_a_round_does_not_shorten_the_term(meeting, members):
    seat, staying = scenes.create_seats(2)
    hold(seat, members[0].person, renewal_year=SHORT)
    hold(staying, members[1].person)
    election = scenes.create_election(meeting, [seat])
    holder = stand(election, members[0])
    ballot = scenes.create_ballot(election)
    update(holder, withdrawn=True)
    assert announce_short_terms(election) == ""
    update(ballot, state="void")
    assert UNTIL_SHORT in announce_short_terms(election)


def test_convocation_and_ballot_papers_announce_the_short_term(meeting, election):
    letter = render_convocation_pdf(meeting, sent_on=today())
    for content in (letter, render_ballot_papers(meeting, [election])):
        assert ANNOUNCEMENT in " ".join(parse_pdf(content).words.split())


def test_rebuilt_convocation_does_not_claim_to_have_announced_the_short_term(meeting, election):
    meeting.convened_at = meeting.created_at
    text = " ".join(parse_pdf(render_convocation_pdf(meeting)).words.split())
    assert [words in text for words in ("reconstituée", "Castan", UNTIL_SHORT)] == [True, True, False]


def test_screens_announce_the_short_term_before_the_vote(meeting, members, election, secretary_client):
    pages = [meeting_action_url(meeting, "election"), console_url(meeting), console_url(meeting, "projector")]
    for page in pages:
        assert ANNOUNCEMENT in get_page_text(secretary_client.get(page)), page
    secretary_client.force_login(create_account_for(members[2].person))
    convocation = get_page_text(secretary_client.get(f"/espace/instances/{members[2].pk}/"))
    assert convocation.count(ANNOUNCEMENT) == 2  # In the agenda, and where the reader stands.
    scenes.create_ballot(election, {}, secret=True, state="open")
    assert ANNOUNCEMENT in get_page_text(secretary_client.get("/espace/instances/voter/"))


def test_proclamation_proposes_the_last_elected_and_takes_another(
    meeting, members, election, secretary_client
):
    for member in members[3:]:  # With several elections, the request guard counts repeated queries.
        stand(scenes.create_election(meeting, scenes.create_seats(1)), member, elected=True)
    count(election, Castan=6, Adam=5, Blanc=4, Dumas=1)
    url = f"{console_url(meeting, 'proclaim')}?point={election.item_id}"
    page = secretary_client.get(url)
    assert re.findall(r"selected>([^<]*)", page.text) == ["Alix Blanc"]
    assert f"Les autres mandats courent jusqu’à l’assemblée générale de {FULL}" in get_page_text(page)
    field = f"siege-{election.seats.first().pk}"
    assert "viennent de changer" in secretary_client.post(url, {field: "0"}).text
    secretary_client.post(url, {field: get_candidate(election, "Adam").pk})
    others = dict.fromkeys(("Blanc", "Castan", "Dumas", "Even", "Faure"), FULL)
    assert get_years() == {"Adam": SHORT} | others
