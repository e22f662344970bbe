"""Browser test of an assembly with ordinary and extraordinary decisions and many incidents."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services import (
    agendas,
    answers,
    attendance,
    convocation,
    opening_and_closing,
)
from association.governance.models import Body, ItemKind, Seat
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import interests, resolutions
from cms.backoffice.roles import Role
from tests import factories
from tests.association.governance.coming_in import create_account_for
from tests.association.governance.making import (
    assembly,
    get_participant,
    mandate,
    move_start_to_now,
    reload_meeting,
    seat,
)
from tests.association.governance.minutes_lines import assert_pdf_lines, get_docx_lines
from tests.association.governance.screens import meeting_action_url
from tests.association.governance.sitting import console_url
from tests.association.governance.voting import votes
from tests.browser.conftest import NARROW
from tests.browser.console_and_telephones import (
    POLL_TIMEOUT_MS,
    cast_phone_vote,
    close_sitting,
    draft_minutes,
    enter_show_of_hands,
    expect_console_status,
    open_agenda_item,
    open_vote,
)

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
BUDGET, ELECTION, STATUTES = "Budget et cotisations", "Renouvellement du conseil", "Modification des statuts"
REPORT, SPEAKING = "Rapport moral", "Parole des associations de patients"
ROOM = ["Hôpitaux 2", "Hôpitaux 3", "Hôpitaux 4", "Libéraux 1", "Libéraux 2", "Libéraux 5"]
VOTING = "/espace/instances/voter/"
#: The expected text of the Word and PDF minutes, line by line. Proofread any change as the signing secretary
#: would.
MINUTES = Path(__file__).with_name("mixed_evening_minutes.txt")


@pytest.fixture
def meeting(live_server):
    """An assembly of ten members about to begin. The president (Hôpitaux 1) is absent and gave a proxy."""
    new_meeting = assembly(per_college=5, convened=False, title="Assemblée d’automne")
    new_meeting.items.exclude(title__in=[REPORT, BUDGET, SPEAKING]).delete()
    agendas.add_item(meeting=new_meeting, title=ELECTION, kind=ItemKind.ELECTION)
    agendas.add_item(meeting=new_meeting, title=STATUTES, kind=ItemKind.DECISION, regime="extraordinary")
    type(new_meeting.rule_set).objects.filter(pk=new_meeting.rule_set_id).update(election_method="winner")
    board = Body.objects.get(kind=Body.Kind.BOARD)
    convocation.invite_guest(
        meeting=new_meeting, person=factories.person(first_name="Jeanne", last_name="Roux")
    )
    convocation.convene(meeting=new_meeting)
    for name, office in (("Hôpitaux 1", Seat.Office.PRESIDENT), ("Libéraux 1", Seat.Office.VICE_PRESIDENT)):
        mandate(seat(board, office.label, office=office), get_participant(new_meeting, name).person)
    for giver, holder in (("Hôpitaux 1", "Hôpitaux 2"), ("Libéraux 3", "Libéraux 2")):
        answers.record_answer(
            participant=get_participant(new_meeting, giver),
            kind="proxy",
            holder=get_participant(new_meeting, holder),
            via="link",
        )
    answers.record_answer(participant=get_participant(new_meeting, "Libéraux 4"), kind="absent", via="link")
    new_meeting = move_start_to_now(new_meeting)
    for name in ROOM:
        attendance.record_arrival(participant=get_participant(new_meeting, name))
    attendance.record_arrival(participant=new_meeting.participants.get(is_guest=True))
    return prepare_resolutions(new_meeting, [seat(board, f"Siège {number}") for number in (1, 2)])


def prepare_resolutions(meeting, seats):
    """Prepare the resolutions, and two candidate lists for the seats of the board."""
    for title, text in (
        (REPORT, "Le rapport moral est approuvé."),
        (BUDGET, "Le budget est adopté."),
        (STATUTES, "Le siège est transféré à Toulouse."),
    ):
        resolutions.prepare_resolution(item=meeting.items.get(title=title), text=text)
    election = resolutions.prepare_election(item=meeting.items.get(title=ELECTION), seats=seats)
    for list_name, names in (
        ("Ensemble", ("Hôpitaux 3", "Libéraux 2")),
        ("Renouveau", ("Hôpitaux 4", "Libéraux 5")),
    ):
        for name in names:
            member = get_participant(meeting, name)
            resolutions.add_candidate(
                resolution=election,
                person=member.person,
                organisation=member.organisation,
                list_name=list_name,
            )
    return meeting


def test_minutes_record_every_incident_of_assembly(meeting, enter, signed_in):
    secretary = enter(Role.GOVERNANCE_SECRETARY)
    first_phone, second_phone = (
        signed_in(create_account_for(get_participant(meeting, name).person), NARROW)
        for name in ("Hôpitaux 3", "Hôpitaux 4")
    )
    withdraw_proxy_at_check_in(secretary, meeting)
    open_with_vice_president(secretary)
    approve_report(secretary, meeting)
    close_phone_vote_early(secretary, first_phone, second_phone, meeting)
    rerun_contested_election(secretary, first_phone, meeting)
    reject_statutes_amendment(secretary, meeting)
    close_sitting(secretary, meeting)
    draft_minutes(secretary, meeting)
    minutes = MINUTES.read_text().splitlines()
    assert (
        get_docx_lines(secretary.request.get(meeting_action_url(meeting, "minutes_in_word")).body())
        == minutes
    )
    assert_pdf_lines(secretary.request.get(meeting_action_url(meeting, "minutes")).body(), minutes)


def withdraw_proxy_at_check_in(page, meeting):
    page.goto(f"{console_url(meeting)}?liste=pouvoirs")
    page.get_by_role("link", name="Changer : Libéraux 3").click()
    page.get_by_role("button", name="Retirer le pouvoir").click()
    expect_console_status(page, "Libéraux 3")


def open_with_vice_president(page):
    """Open the sitting without the president. Only people present are offered as chair."""
    page.get_by_role("button", name="Ouvrir la séance").click()
    chair = page.get_by_label("Présidence de séance")
    expect(chair.locator("option:checked")).to_have_text("Alix de Libéraux 1, vice-présidence")
    expect(chair).not_to_contain_text("Alix de Hôpitaux 1")
    page.get_by_label("Secrétariat de séance").select_option("Jeanne Roux")
    page.get_by_label("Assesseur 1").select_option("Alix de Hôpitaux 3, a un compte")
    page.get_by_role("button", name="Confirmer l’ouverture").click()
    expect_console_status(page, "Alix de Libéraux 1 préside la séance")


def approve_report(page, meeting):
    open_agenda_item(page, REPORT)
    open_vote(page, "À main levée")
    page.get_by_role("region", name="Vote", exact=True).get_by_role("button", name="Unanimité").click()
    expect_console_status(page, "à l’unanimité")
    summary = "Quarante-deux réunions en un an.\nLa salle remercie l’équipe."
    opening_and_closing.save_item_notes(item=meeting.items.get(title=REPORT), notes=summary)


def close_phone_vote_early(page, first_phone, second_phone, meeting):
    """Close a phone vote too early, while one voter is offline, then reopen and complete it."""
    open_agenda_item(page, BUDGET)
    open_vote(page, "Nominatif, par téléphone")
    first_phone.goto(VOTING)
    second_phone.goto(VOTING)
    cast_phone_vote(first_phone, "Pour")
    second_phone.context.set_offline(True)
    second_phone.get_by_label("Contre").check()
    second_phone.get_by_role("button", name="Voter").click()
    expect(second_phone.get_by_text("l’envoi reprendra automatiquement")).to_be_visible()
    page.get_by_role("button", name="Clore le vote par téléphone").click()
    expect_console_status(page, "6 votants restent")
    page.get_by_role("button", name="Rouvrir le vote par téléphone").click()
    expect_console_status(page, "Le vote par téléphone est rouvert")
    second_phone.context.set_offline(False)
    expect(second_phone.get_by_text("Votre vote est enregistré : Contre")).to_be_visible(
        timeout=POLL_TIMEOUT_MS
    )
    ballot = get_current_ballot(meeting)
    votes(ballot, meeting, "Hôpitaux 2", FOR, for_=["Hôpitaux 1", "Hôpitaux 2"])
    votes(ballot, meeting, "Libéraux 1", FOR)
    votes(ballot, meeting, "Libéraux 2", AGAINST)
    votes(ballot, meeting, "Libéraux 5")
    close_phone_vote(page, "Adoptée")


def get_current_ballot(meeting):
    return reload_meeting(meeting).current_item.resolutions.get().ballots.last()


def close_phone_vote(page, result):
    """Close a vote in which everybody voted, and check the immediate result."""
    page.get_by_role("button", name="Clore le vote par téléphone").click()
    expect_console_status(page, result)


def rerun_contested_election(page, phone, meeting):
    """Hold an election, then repeat it because a voter was out of the room. The other list wins."""
    open_agenda_item(page, ELECTION)
    open_vote(page, "Secret, par téléphone")
    all_vote(meeting, {"Ensemble": ROOM[:4], "Renouveau": ROOM[4:]})
    close_phone_vote(page, "Élue : liste « Ensemble »")
    page.get_by_role("link", name="Refaire ce vote").click()
    page.get_by_label("Motif du nouveau vote").fill("Libéraux 5 était sorti")
    page.get_by_role("button", name="Ouvrir le vote").click()
    expect_console_status(page, "Le vote est ouvert")
    phone.goto(VOTING)
    cast_phone_vote(phone, "Renouveau")
    others = [name for name in ROOM if name != "Hôpitaux 3"]
    all_vote(meeting, {"Ensemble": others[:2], "Renouveau": others[2:]})
    close_phone_vote(page, "Élue : liste « Renouveau »")
    page.get_by_role("link", name="Proclamer les élus").click()
    page.get_by_role("button", name="Proclamer").click()
    expect_console_status(page, "2 mandats")


def all_vote(meeting, choices):
    """Cast the votes given as {list name: members}. Hôpitaux 2 also votes by proxy for the president."""
    ballot = get_current_ballot(meeting)
    lists = {
        candidate.list_name: str(candidate.pk) for candidate in ballot.resolution.candidates.order_by("-pk")
    }
    for name, members in choices.items():
        for member in members:
            for_ = ["Hôpitaux 1", "Hôpitaux 2"] if member == "Hôpitaux 2" else None
            votes(ballot, meeting, member, lists[name], for_=for_)


def reject_statutes_amendment(page, meeting):
    """Hold a vote that wins a majority but not two thirds, after one departure and one recusal."""
    attendance.record_departure(participant=get_participant(meeting, "Libéraux 5"))
    interest = interests.declare_interest(
        item=meeting.items.get(title=STATUTES),
        participant=get_participant(meeting, "Hôpitaux 4"),
        reason="Loue ses locaux au réseau.",
    )
    interests.settle_interest(interest=interest, withdraws=True)
    open_agenda_item(page, STATUTES)
    open_vote(page, "À main levée")
    enter_show_of_hands(page, 2)
    expect_console_status(page, "Rejetée : 3 voix pour, 2 contre")
