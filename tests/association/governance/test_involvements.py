"""Tests of what a record tells of seats, meetings, elections and decisions."""

from datetime import timedelta

import pytest
from django.utils import timezone
from django.utils.html import strip_tags

from association.governance.models import Mandate
from association.involvements.registry import Line
from association.involvements.story import Story
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.governance.meetings import scenes
from tests.association.people.test_involvements import get_held, get_told
from tests.association.row_factories import create_site

DAY = timedelta(days=1)


@pytest.fixture
def secretary(create_staff_user):
    return create_staff_user(Role.GOVERNANCE_SECRETARY)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def board(db):
    return scenes.create_body("board")


@pytest.fixture
def hospital(db):
    return factories.OrganisationFactory(display_name="CHU")


def get_line(record, user, line):
    return [strip_tags(item) for item in Story(record, user).get_lines()[line]]


def read(sentences):
    """Return the details and the status of each sentence as one plain text."""
    return [strip_tags(" | ".join([*sentence.details, sentence.status])) for sentence in sentences]


def add_mandate(seat, name, organisation=None, **fields):
    values = {"person": scenes.create_person(name), "start_on": today() - 90 * DAY} | fields
    return Mandate.objects.create(seat=seat, organisation=organisation, **values)


def test_presidency_comes_first_and_only_seats_held_today_count(board, hospital, secretary):
    add_mandate(scenes.create_seat(board, office="treasurer"), "Roux", create_site(hospital))
    presidency = scenes.create_seat(board, office="president")
    add_mandate(presidency, "Petit", hospital)
    deputy = add_mandate(presidency, "Second", hospital, kind="deputy")
    add_mandate(scenes.create_seat(board), "Futur", hospital, start_on=today() + DAY)
    add_mandate(scenes.create_seat(board), "Ancien", hospital, end_on=today())

    assert get_line(hospital, secretary, Line.SEATS) == [
        f"Présidence ({board.short_name}) : Alix Petit",
        f"Trésorerie ({board.short_name}) : Alix Roux",
        f"{board} (2 sièges, 1 suppléance)",
    ]
    assert get_line(deputy.person, secretary, Line.SEATS) == [f"{board} (suppléance)"]
    held = read(get_held(hospital, secretary, "seat"))
    assert len(held) == 4
    assert held[-1].startswith("À partir du")


def test_only_the_secretary_is_offered_to_change_a_mandate(board, secretary, administrator):
    person = add_mandate(scenes.create_seat(board), "Petit").person
    [offered] = get_held(person, secretary, "seat")
    assert [action.label for action in offered.actions] == ["Remplacer", "Terminer"]
    assert not get_held(person, administrator, "seat")[0].actions


@pytest.mark.both_databases
@pytest.mark.parametrize("reason", ["election", "resignation"])
def test_end_of_a_mandate_is_told_on_its_last_day(board, secretary, reason):
    mandate = add_mandate(scenes.create_seat(board), "Petit", end_on=today() - 5 * DAY, end_reason=reason)
    days = [event.day for event in Story(mandate.person, secretary).get_events() if event.code == "seat"]
    assert days == [mandate.last_day, mandate.start_on]


def test_meeting_tells_presence_proxy_and_absence(board, secretary):
    meeting = scenes.create_meeting(board, "closed", in_days=-3)
    present, represented, absent, let_down, removed = (
        scenes.add_holder(meeting, name) for name in ("Un", "Deux", "Trois", "Quatre", "Cinq")
    )
    scenes.add_past_presence(present)
    scenes.arrive(present)
    scenes.add_proxy(represented, present)
    scenes.add_proxy(let_down, absent)
    scenes.update(removed, removed_at=timezone.now())

    rows = (present, represented, absent, let_down, removed)
    told = [read(get_told(row.person, secretary, "meeting")) for row in rows]
    assert told == [["Présence"], ["Pouvoir donné"], ["Absence"], ["Absence"], []]


@pytest.mark.parametrize(
    "fields",
    [{"state": "convened"}, {"state": "cancelled"}, {"state": "approved", "is_recorded_afterwards": True}],
)
def test_nobody_missed_a_meeting_without_recorded_attendance(board, secretary, fields):
    participant = scenes.add_holder(scenes.create_meeting(board, in_days=-3, **fields), "Petit")
    assert not get_told(participant.person, secretary, "meeting")


@pytest.mark.both_databases
def test_deputy_counts_for_who_really_sat(board, hospital, secretary, administrator):
    clinic = factories.OrganisationFactory()
    seat = scenes.create_seat(board)
    holder = add_mandate(seat, "Petit", hospital).person
    deputy = add_mandate(seat, "Second", clinic, kind="deputy").person
    meeting = scenes.create_meeting(board, "closed", in_days=-3)
    participant = scenes.add_participant(meeting, seat=seat, person=holder, organisation=hospital)
    scenes.arrive(participant, person=deputy)

    assert read(get_told(deputy, secretary, "meeting")) == ["À la place d’Alix Petit | Présence"]
    assert read(get_told(holder, secretary, "meeting")) == ["À sa place : Alix Second | Remplacement"]
    assert read(get_told(clinic, secretary, "meeting")) == ["Alix Second, à la place d’Alix Petit | Présence"]
    assert read(get_told(hospital, secretary, "meeting"))[0].endswith("Remplacement")
    # Without access to the meeting, one learns only that the seat was filled.
    assert read(get_told(hospital, administrator, "meeting")) == ["Présence"]
    assert not any(get_told(record, administrator, "meeting") for record in (holder, deputy, clinic))


def test_consultation_tells_that_a_member_voted_but_not_how(board, secretary, administrator):
    meeting = scenes.create_meeting(board, in_days=3, is_consultation=True)
    voter = scenes.add_holder(meeting, "Petit")
    silent = scenes.add_holder(meeting, "Roux")
    scenes.add_written_vote(voter, scenes.add_text(scenes.add_item(meeting)))

    assert read(get_told(voter.person, secretary, "consultation")) == ["Séance d’essai | Vote reçu"]
    assert get_line(voter.person, secretary, Line.OPEN) == []
    assert get_line(silent.person, secretary, Line.OPEN) == [f"Vote écrit attendu ({board.short_name})"]
    assert not get_told(voter.person, administrator, "consultation")
    scenes.update(meeting, state="closed")
    assert read(get_told(silent.person, secretary, "consultation")) == ["Séance d’essai | Sans vote"]
    assert not get_told(silent.person, secretary, "meeting")


def test_candidacy_is_held_until_the_vote_then_tells_its_result(board, hospital, secretary, administrator):
    meeting = scenes.create_meeting(board, in_days=-1)
    election = scenes.add_text(scenes.add_item(meeting), "Un siège", kind="election")
    deputy = scenes.create_person("Second")
    winner = election.candidates.create(
        person=scenes.create_person("Un"), organisation=hospital, deputy=deputy
    )
    loser = election.candidates.create(person=scenes.create_person("Deux"))
    assert "suppléance" in get_held(deputy, secretary, "candidacy")[0].text
    assert not get_held(hospital, administrator, "candidacy")

    scenes.update(election, state="proclaimed")
    scenes.update(winner, elected=True)
    assert not get_held(hospital, secretary, "candidacy")
    assert read(get_told(hospital, secretary, "candidacy"))[0].endswith("Siège obtenu")
    assert read(get_told(loser.person, secretary, "candidacy"))[0].endswith("Siège non obtenu")


def test_decision_is_owed_until_carried_out_and_a_confidential_text_is_not_quoted(board, secretary):
    owner = scenes.create_person("Petit")
    item = scenes.add_item(scenes.create_meeting(board, "closed", in_days=-9), audience="confidential")
    fields = {"owner": owner, "due_on": today() - DAY, "decided_at": timezone.now()}
    decision = scenes.add_text(item, "Licencier le directeur.", state="adopted", **fields)
    scenes.add_text(item, state="rejected", **fields)

    assert get_line(owner, secretary, Line.OPEN) == [f"Décision en retard ({board.short_name})"]
    [held] = get_held(owner, secretary, "resolution")
    assert "Licencier" not in held.text
    assert [action.label for action in held.actions] == ["Marquer comme exécutée"]
    scenes.update(decision, done_on=today())
    assert get_line(owner, secretary, Line.OPEN) == []
    assert len(get_told(owner, secretary, "resolution")) == 1


def test_approval_is_awaited_only_while_it_can_be_given(board, secretary):
    president = scenes.create_person("Petit")
    meeting = scenes.create_meeting(board, "draft", in_days=30)
    approval = meeting.approvals.create(subject="agenda", person=president, sent_at=timezone.now())
    assert get_line(president, secretary, Line.OPEN) == [f"Ordre du jour à valider ({board.short_name})"]
    scenes.update(meeting, state="convened")
    assert get_line(president, secretary, Line.OPEN) == []
    scenes.update(approval, answered_at=timezone.now(), approved_at=timezone.now())
    assert read(get_told(president, secretary, "approval")) == ["Validé"]
