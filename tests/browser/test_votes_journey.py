"""Browser test of votes by show of hands, paper ballot and phone, and of the register's verification."""

import json
import re

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services import agendas, convocation
from association.governance.models import Body, GovernancePage, ItemKind, RegisterEntry
from association.governance.votes.services import resolutions
from association.membership.models import College
from cms.backoffice.roles import Role
from cms.core.french import elide
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import console_url
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import (
    create_assembly,
    create_seat,
    get_participant,
    mark_present,
    start_meeting,
)
from tests.association.governance.recount import recount
from tests.association.governance.register_helpers import run_verify_register
from tests.association.governance.vote_helpers import cast_member_vote
from tests.browser.conftest import NARROW
from tests.browser.vote_helpers import (
    CONSOLE_STATUS,
    POLL_TIMEOUT_MS,
    cast_phone_vote,
    close_meeting,
    draft_minutes,
    enter_count,
    enter_show_of_hands,
    expect_console_status,
    open_agenda_item,
    open_vote,
    write_resolution,
)
from tests.public_site import add_page, make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
SECRETARY = Role.GOVERNANCE_SECRETARY
STATUTES = "Modification des statuts"
ELECTION = "Élection au conseil d’administration"
HOSPITALS = [f"Hôpitaux {number}" for number in range(1, 5)]


@pytest.fixture
def meeting(live_server):
    """An open assembly with all eight members present, a statutes amendment and two board seats to fill."""
    site = make_site()
    add_page(site.home, GovernancePage(title="Instances", slug="instances"))
    new_meeting = create_assembly(per_college=4, convened=False)
    agendas.add_item(meeting=new_meeting, title=STATUTES, kind=ItemKind.DECISION, regime="extraordinary")
    agendas.add_item(meeting=new_meeting, title=ELECTION, kind=ItemKind.ELECTION)
    board = Body.objects.get(kind=Body.Kind.BOARD)
    college = College.objects.get(name="Hôpitaux")
    for number in (1, 2):
        create_seat(board, f"Siège {number}", college)
    convocation.convene(meeting=new_meeting)
    mark_present(new_meeting, *HOSPITALS, *[f"Libéraux {number}" for number in range(1, 5)])
    return start_meeting(new_meeting)


def test_an_assembly_votes_elects_and_seals_its_register(
    meeting, open_page_as_role, open_page_as_user, open_page, assert_accessible, find_defects, tmp_path
):
    secretary = open_page_as_role(SECRETARY)
    assessor = open_page_as_role(SECRETARY)
    phone = open_page_as_user(create_account_for(get_participant(meeting, HOSPITALS[0]).person), NARROW)
    election_url = set_up_election(secretary, meeting)

    secretary.goto(console_url(meeting))
    vote_by_show_of_hands(secretary, assert_accessible)
    declare_conflict_of_interest(secretary, phone, meeting)
    vote_on_paper_with_double_count(secretary, assessor, meeting, assert_accessible)

    open_agenda_item(secretary, ELECTION)
    open_vote(secretary, "Vote électronique secret")
    other_phone = sign_in_with_voting_code(secretary, open_page(NARROW), meeting, HOSPITALS[2])
    phone.goto("/espace/instances/voter/")
    assert find_defects(phone) == find_defects(other_phone) == []
    cast_phone_vote(phone, "Alix de Hôpitaux 1", "Alix de Hôpitaux 2")
    cast_phone_vote(other_phone, "Alix de Hôpitaux 1", "Alix de Hôpitaux 3")
    election = meeting.items.get(title=ELECTION).resolutions.get()
    favourites = [str(candidate.pk) for candidate in election.candidates.order_by("pk")[:2]]
    cast_member_vote(election.ballots.get(), meeting, HOSPITALS[1], *favourites)
    proclaim_election(secretary)
    expect(phone.get_by_text("Sièges obtenus")).to_be_visible(timeout=POLL_TIMEOUT_MS)

    secretary.goto(election_url)
    assert_accessible(secretary)
    recount_result(secretary, tmp_path)
    close_meeting(secretary, meeting)
    approve_meeting_minutes(secretary, meeting)
    verify_register_integrity(secretary, meeting, assert_accessible, tmp_path)

    board_page = phone.request.get("/instances/conseil-d-administration/").text()
    assert "Alix de Hôpitaux 1" in board_page and "Alix de Hôpitaux 2" in board_page


def set_up_election(page, meeting):
    """Prepare an election with two seats and three candidates, and return its detail page URL."""
    page.goto(meeting_action_url(meeting, "election"))
    page.get_by_label("Siège 1").check()
    page.get_by_label("Siège 2").check()
    page.get_by_role("button", name="Préparer l’élection").click()
    expect(page.get_by_text("Aucune candidature pour le moment")).to_be_visible()
    detail_url = page.url
    page.get_by_role("link", name="Ajouter un candidat").click()
    page.get_by_role("button", name="Choisir une personne").first.click()
    page.get_by_role("link", name="Alix de Hôpitaux 1").click()
    page.get_by_role("button", name="Choisir une organisation").click()
    page.get_by_role("link", name="Hôpitaux 1", exact=True).click()
    page.get_by_role("button", name="Ajouter un candidat").click()
    expect(page.get_by_text("la candidature est enregistrée")).to_be_visible()
    election = meeting.items.get(title=ELECTION).resolutions.get()
    for name in HOSPITALS[1:3]:
        member = get_participant(meeting, name)
        resolutions.add_candidate(resolution=election, person=member.person, organisation=member.organisation)
    return detail_url


def vote_by_show_of_hands(page, assert_accessible):
    open_agenda_item(page, "Budget et cotisations")
    write_resolution(page, "Le budget est adopté.")
    open_vote(page, "À main levée")
    enter_show_of_hands(page, 2, assert_accessible)
    expect_console_status(page, "Adoptée : 6 voix pour, 2 contre")


def declare_conflict_of_interest(page, phone, meeting):
    """Declare an interest from a representative's phone, and record their withdrawal."""
    open_agenda_item(page, STATUTES)
    phone.goto(f"/espace/instances/{get_participant(meeting, HOSPITALS[0]).pk}/")
    phone.get_by_text("Déclarer un lien d’intérêts avec un point").click()
    phone.get_by_label("Nature du lien d’intérêts").fill("Je conseille le cabinet qui a écrit ces statuts.")
    phone.get_by_role("button", name="Envoyer la déclaration").click()
    expect(phone.get_by_text("Votre déclaration est enregistrée")).to_be_visible()
    page.get_by_role("button", name="Se retire").click(timeout=POLL_TIMEOUT_MS)
    expect_console_status(page, "se retire de ce point")


def vote_on_paper_with_double_count(page, other, meeting, assert_accessible):
    """Hold a paper vote that misses the two-thirds majority. The two counts agree on the second try."""
    write_resolution(page, "Les statuts sont modifiés.")
    open_vote(page, "Secret, sur papier")
    enter_count(page, Ensemble=(4, 3))
    expect_console_status(page, "Une seconde personne doit saisir le sien")
    other.goto(console_url(meeting))
    enter_count(other, Ensemble=(5, 2))
    expect(other.get_by_text("Les deux comptages diffèrent")).to_be_visible()
    assert_accessible(other)
    enter_count(other, Ensemble=(4, 3))
    expect_console_status(other, "Rejetée : 4 voix pour, 3 contre")


def sign_in_with_voting_code(page, phone, meeting, name):
    """Give a voting code to a member without an account, enter it, and return their phone."""
    page.goto(f"{console_url(meeting)}?membre={get_participant(meeting, name).pk}")
    page.get_by_role("link", name="Code de vote").click()
    page.get_by_role("button", name="Générer un code").click()
    expect_console_status(page, f"Code de vote {elide('de', name)}")
    phone.goto("/vote/")
    phone.get_by_label("Code de vote").fill(
        re.search(r"[A-Z]{4} [A-Z]{4} [A-Z]{2}", page.locator(CONSOLE_STATUS).text_content())[0]
    )
    phone.get_by_role("button", name="Valider").click()
    expect(phone.get_by_text("Choisissez 2 noms au plus")).to_be_visible()
    return phone


def proclaim_election(page):
    """Close the vote after three of four members voted, and proclaim the result."""
    expect(page.get_by_text("Votes reçus : 3 sur 4")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    page.get_by_role("button", name="Clore le vote électronique").click()
    page.get_by_role("button", name="Terminer").click()
    expect_console_status(page, "Sièges obtenus : Alix de Hôpitaux 1")
    page.get_by_role("link", name="Proclamer les élus").click()
    page.get_by_role("button", name="Proclamer").click()
    expect_console_status(page, "2 mandats")


def recount_result(page, folder):
    """Recount the displayed result using only the downloaded data."""
    data = download_file(page, "Données du vote", folder / "vote.json")
    assert recount(json.loads(data.read_text()))[1] == []


def download_file(page, name, path):
    with page.expect_download() as download:
        page.get_by_role("link", name=name).click()
    download.value.save_as(path)
    return path


def approve_meeting_minutes(page, meeting):
    draft_minutes(page, meeting)
    assert page.request.get(meeting_action_url(meeting, "minutes")).body().startswith(b"%PDF")
    page.goto(meeting_action_url(meeting, "approuver"))
    page.get_by_role("button", name="Approuver le procès-verbal").click()
    expect(page.get_by_text("le procès-verbal est approuvé")).to_be_visible()


def verify_register_integrity(page, meeting, assert_accessible, folder):
    """Verify the register on the site, then in an exported copy."""
    entry = RegisterEntry.objects.get(meeting=meeting)
    page.goto("/admin/register/")
    assert_accessible(page)
    page.get_by_role("link", name=str(entry)).click()
    expect(page.get_by_text("Le registre est intact")).to_be_visible()
    assert_accessible(page)
    assert run_verify_register() == "Assemblée générale (1) : intact.\n"
    copy = folder / "registre.zip"
    copy.write_bytes(page.request.get(f"/admin/register/copie/{meeting.body_id}/").body())
    assert run_verify_register(copy) == "registre.zip : intact.\n"
