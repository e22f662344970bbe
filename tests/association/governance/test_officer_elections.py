"""Elections of officers: who votes, who may stand, several posts in one ballot, and the extract."""

from datetime import timedelta

import pytest
from django.db import connection
from django.http import HttpResponse, QueryDict
from django.test import RequestFactory
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from association.governance.bodies.services.mandates import mandates
from association.governance.meetings.minutes_document import render_minutes_pdf
from association.governance.meetings.services import agendas, attendance, convocation, opening_and_closing
from association.governance.models import Body, Resolution, RuleSet, Seat
from association.governance.votes.console.slides import build_slide
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.decision_documents import extract_pdf, render_result_sheet_pdf
from association.governance.votes.posts import get_posts
from association.governance.votes.result_wording import describe_election_details
from association.governance.votes.services import ballots, counting, elections, resolutions, voting
from association.governance.votes.voting_pages import VotingPage
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import create_open_assembly
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
COLLEGES = {"Hôpitaux": ("Adam", "Blanc", "Castan"), "Libéraux": ("Dumas", "Even")}


@shared_fixture
def meeting():
    """An executive board of five, all present, whose secretary and treasurer come from two colleges."""
    body = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for (name, people), office in zip(COLLEGES.items(), ("secretary", "treasurer"), strict=True):
        group = create_college(name)
        organisation = create_member(group, f"{name} réunis")
        create_seat(body, Seat.Office(office).label, group, office=office)
        for last_name in people:
            person = factories.create_person(first_name="Noé", last_name=last_name)
            member_seat = create_seat(body, f"Membre {body.seats.count()}", group)
            create_mandate(member_seat, person, organisation=organisation, start_on=today())
    board_meeting = create_draft_meeting(body)
    item = agendas.add_item(meeting=board_meeting, title="Élections", kind="election")
    convocation.convene(meeting=board_meeting)
    for participant in move_start_to_now(board_meeting).participants.all():
        attendance.record_arrival(participant=participant)
    start_meeting(board_meeting)
    opening_and_closing.start_agenda_item(item=item)
    return reload_meeting(board_meeting)


def prepare(meeting, *labels, **options):
    seats = Seat.objects.filter(label__in=labels)
    return resolutions.prepare_election(item=meeting.current_item, seats=seats, **options)


def stand(election, last_name, label=None, **fields):
    participant = election.item.meeting.participants.get(person__last_name=last_name)
    if label:
        fields["seat"] = Seat.objects.get(label=label)
    return resolutions.add_candidate(
        resolution=election, person=participant.person, organisation=participant.organisation, **fields
    )


def cast(ballot, elector, candidates):
    choice = [str(candidate.pk) for candidate in candidates]
    voting.cast_phone_vote(ballot=ballot, casters=[elector.caster], electors=[elector.pk], choice=choice)


def hold_round(election, choices):
    """Hold a secret round in which each elector in turn names the candidates of one choice."""
    ballot = ballots.open_ballot(resolution=election, secret=True, by_phone=True)
    for elector, candidates in zip(ballot.electors.all(), choices, strict=True):
        cast(ballot, elector, candidates)
    ballots.close_phone_voting(ballot=ballot)
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert recount(ballot.result_sheet)[1] == []
    return ballot


def proclaim(election):
    return {row.seat.label: row.person.last_name for row in elections.proclaim(resolution=election)}


def test_treasurer_comes_from_one_college_and_is_elected_by_the_whole_body(meeting):
    election = prepare(meeting, "Trésorerie")
    with pytest.raises(BusinessRuleError, match="Ce siège est réservé au collège"):
        stand(election, "Adam")
    stand(election, "Dumas")
    assert ballots.open_ballot(resolution=election, secret=True).electors.count() == 5


@pytest.mark.parametrize(
    ("by_college", "voters", "expected"), [(True, "statutes", 2), (True, "body", 5), (False, "college", 2)]
)
def test_statutes_or_secretary_decide_who_elects_an_officer(meeting, by_college, voters, expected):
    RuleSet.objects.update(college_elects_officers=by_college)
    election = prepare(meeting, "Trésorerie", voters=voters)
    stand(election, "Dumas")
    assert ballots.open_ballot(resolution=election, secret=True).electors.count() == expected


def test_ordinary_seats_of_two_colleges_share_a_ballot_only_if_the_whole_body_is_chosen(meeting):
    board = Body.objects.get(kind=Body.Kind.BOARD)
    for office in Seat.objects.exclude(office=""):
        create_seat(board, f"Siège {office.college}", office.college)
    labels = ("Siège Hôpitaux", "Siège Libéraux")
    with pytest.raises(BusinessRuleError, match="pas tous réservés au même collège"):
        prepare(meeting, *labels)
    assert prepare(meeting, *labels, voters="body").college is None


def test_extract_makes_as_many_queries_for_three_seats_as_for_one(meeting):
    board = Body.objects.get(kind=Body.Kind.BOARD)
    query_counts = []
    for names in (["Adam"], ["Blanc", "Castan", "Dumas"]):
        seats = [create_seat(board, f"Siège {name}") for name in names]
        election = resolutions.prepare_election(item=meeting.current_item, seats=seats)
        candidates = [stand(election, name) for name in names]
        hold_round(election, [candidates] * 5)
        proclaim(election)
        extract_pdf(Resolution.objects.get(pk=election.pk))  # This fills the caches.
        with CaptureQueriesContext(connection) as queries:
            extract_pdf(Resolution.objects.get(pk=election.pk))
        query_counts.append(len(queries))
    assert query_counts[0] == query_counts[1]


def test_blank_for_one_office_is_not_a_vote_expressed_for_it():
    assembly = create_open_assembly(colleges=("Hôpitaux",), per_college=11)
    assembly.current_item.kind = "election"
    assembly.current_item.save()
    bureau = Body.objects.get(kind=Body.Kind.EXECUTIVE_BOARD)
    seats = [create_seat(bureau, "Présidence", office="president")]
    seats += [create_seat(bureau, f"Membre {number}") for number in (1, 2)]
    election = resolutions.prepare_election(item=assembly.current_item, seats=seats)
    roux, petit, adam, even = (
        resolutions.add_candidate(
            resolution=election, person=row.person, organisation=row.organisation, seat=seat
        )
        for row, seat in zip(assembly.participants.all(), [seats[0], *seats], strict=False)
    )
    ballot = hold_round(election, [[roux, even]] * 5 + [[petit, adam]] * 2 + [[adam]] * 4)
    sheet = ballot.result_sheet
    assert sheet["seated"] == [roux.pk, adam.pk]
    assert (
        "la majorité absolue est de 4 voix pour la présidence (7 suffrages exprimés) et de 6 voix pour les "
        "sièges de membre du bureau (11 suffrages exprimés)."
    ) in parse_pdf(extract_pdf(Resolution.objects.get(pk=election.pk))).words
    assert "Pour la présidence, il faut 4 voix" in parse_pdf(render_result_sheet_pdf(sheet)).words
    screen = build_slide(ItemVotes(assembly.current_item)).panels
    assert [panel.notes[1].split()[-2] for panel in screen] == ["4", "6"]

    earlier = sheet | {"version": 5, "elected": [str(adam.pk)], "seated": [adam.pk]}
    del earlier["majorities"]
    assert recount(earlier)[1] == []
    assert describe_election_details(earlier) == [
        "sur 11 suffrages exprimés, la majorité absolue est de 6 voix"
    ]


def test_posts_with_numbered_labels_are_named_after_their_office(meeting):
    for number, office in enumerate(("secretary", "treasurer"), 1):
        Seat.objects.filter(office=office).update(label=f"Siège {number}")
    election = prepare(meeting, "Siège 1", "Siège 2")
    assert [post.name for post in get_posts(election)] == ["Secrétariat", "Trésorerie"]
    assert election.text == "Élection : secrétariat et trésorerie (Bureau)"


def test_office_and_ordinary_seat_of_one_college_ask_who_votes(meeting):
    board = Body.objects.get(kind=Body.Kind.BOARD)
    group = Seat.objects.get(office="treasurer").college
    create_seat(board, "Finances", group, office="treasurer")
    create_seat(board, "Siège libéral", group)
    with pytest.raises(BusinessRuleError, match="choisissez qui vote"):
        prepare(meeting, "Finances", "Siège libéral")
    assert len(get_posts(prepare(meeting, "Finances", "Siège libéral", voters="body"))) == 2


def test_second_round_offers_only_the_open_office_and_a_tie_fills_it(meeting):
    election = prepare(meeting, "Secrétariat", "Trésorerie")
    adam, blanc = (stand(election, name, "Secrétariat") for name in ("Adam", "Blanc"))
    dumas, even = (stand(election, name, "Trésorerie") for name in ("Dumas", "Even"))
    hold_round(election, [[adam, dumas], [adam, dumas], [adam, even], [blanc, even], [blanc]])
    second = hold_round(election, [[dumas], [dumas], [even], [even], []])
    assert (second.options, second.max_choices) == ([str(dumas.pk), str(even.pk)], 1)
    counting.choose_among_tied(ballot=second, candidate=even, because="bénéfice de l’âge")
    assert proclaim(election) == {"Secrétariat": "Adam", "Trésorerie": "Even"}


def test_extract_and_minutes_name_the_office_and_the_term_as_voted(meeting):
    election = prepare(meeting, "Trésorerie")
    hold_round(election, [[stand(election, "Dumas")]] * 5)
    (new_mandate,) = elections.proclaim(resolution=election)
    mandates.end(row=new_mandate, on=today() + timedelta(days=10), reason="resignation")
    term = (
        "Le poste de trésorier revient à Noé Dumas, par 5 voix. Le résultat est proclamé. Le mandat court à "
        f"compter du {french_date(today())}, jusqu’à l’élection du prochain bureau."
    )
    term = " ".join(term.split())
    text = parse_pdf(extract_pdf(Resolution.objects.get())).words
    assert term in text and "Le quorum est atteint" in text
    assert term in parse_pdf(render_minutes_pdf(reload_meeting(meeting))).words


def test_office_that_somebody_held_can_be_opened_to_candidates_of_every_college(secretary_client, meeting):
    office = Seat.objects.get(label="Trésorerie")
    dumas = meeting.participants.get(person__last_name="Dumas")
    create_mandate(office, dumas.person, organisation=dumas.organisation, start_on=today())
    data = {
        "label": office.label,
        "office": office.office,
        "has_vote": "on",
        "start_on": "03/01/2022",
        "order": 0,
    }
    secretary_client.post(reverse("seat:edit", args=[office.pk]), data | {"college": ""})
    assert stand(prepare(meeting, "Trésorerie"), "Adam").person.last_name == "Adam"


def test_ballot_asks_one_question_for_each_office(meeting):
    election = prepare(meeting, "Secrétariat", "Trésorerie")
    adam = stand(election, "Adam", "Secrétariat")
    stand(election, "Dumas", "Trésorerie")
    ballot = ballots.open_ballot(resolution=election, secret=True, by_phone=True)
    questions = VotingPage.get_ballot_questions(ballot)
    assert [(row.post, row.input_type) for row in questions] == [
        ("Secrétariat", "radio"),
        ("Trésorerie", "radio"),
    ]
    elector = ballot.electors.first()
    page = VotingPage(casters=[elector.caster], request=RequestFactory().post("/"))
    page.cast(
        QueryDict(f"scrutin={ballot.pk}&pour={elector.pk}&choix-1={adam.pk}&choix-2=blanc"), HttpResponse()
    )
    assert ballot.secret_votes.get().choice == [str(adam.pk)]
