"""Two secretaries run one assembly, and each sees the other's changes live."""

import pytest
from playwright.sync_api import expect

from association.governance.meetings.models.participants import Presence
from association.governance.meetings.services import attendance
from association.governance.meetings.services.badge_codes import make_badge_code
from cms.backoffice.roles import Role
from tests.association.governance.console_helpers import console_url
from tests.association.governance.factories import (
    create_assembly,
    create_deputy,
    get_participant,
    move_start_to_now,
    start_meeting,
)
from tests.browser.conftest import NARROW
from tests.browser.vote_helpers import open_agenda_item, write_resolution

SECRETARY = Role.GOVERNANCE_SECRETARY
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
#: Milliseconds. The console polls every four seconds, on a machine that may be busy.
POLL_TIMEOUT_MS = 20_000
#: Finds and measures in one step. `bounding_box()` takes two, and a poll may replace the element in between.
READ_WIDTH = "(selector) => document.querySelector(selector).offsetWidth"


@pytest.fixture
def meeting(live_server):
    return move_start_to_now(create_assembly(per_college=3))


def test_two_secretaries_see_each_others_check_ins(open_page_as_role, meeting):
    create_deputy(get_participant(meeting, "Libéraux 1").organisation, "Renaud")
    first = open_page_as_role(SECRETARY)
    other = open_page_as_role(SECRETARY, NARROW)
    first.goto(console_url(meeting))
    other.goto(console_url(meeting))
    # The field has the focus, so typing and pressing Enter checks a member in.
    first.keyboard.type("hopitaux 1")
    first.keyboard.press("Enter")
    expect(first.get_by_text("Hôpitaux 1 : arrivée enregistrée")).to_be_visible()
    expect(first.get_by_label("Enregistrer une arrivée")).to_have_value("")
    expect(first.get_by_label("Enregistrer une arrivée")).to_be_focused()
    # A barcode scanner types the badge code, then Enter.
    first.keyboard.type(make_badge_code(get_participant(meeting, "Hôpitaux 2")))
    first.keyboard.press("Enter")
    expect(first.get_by_text("Quorum atteint")).to_be_visible()
    # The other secretary's page updates without any action.
    expect(other.get_by_text("Quorum atteint")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    # The arrow keys choose between holder and deputy.
    first.keyboard.type("liberaux 1")
    expect(first.get_by_role("button", name="Claude Renaud, suppléant")).to_be_visible()
    first.keyboard.press("ArrowDown")
    first.keyboard.press("ArrowDown")
    first.keyboard.press("Enter")
    expect(first.get_by_text("Claude Renaud siège.")).to_be_visible()
    assert Presence.objects.count() == 3
    # Text being typed survives the other secretary's changes.
    first.get_by_role("button", name="Ouvrir la séance").click()
    first.get_by_label("Présidence de séance").select_option(index=1)
    first.get_by_role("button", name="Confirmer l’ouverture").click()
    expect(first.get_by_text("La séance est ouverte")).to_be_visible()
    first.get_by_role("link", name="Lever la séance").click()
    first.get_by_label("qui est intervenu").fill("L’association des patientes")
    other.get_by_role("button", name="Arrivé : Hôpitaux 3").click()
    expect(first.get_by_role("button", name="Parti : Hôpitaux 3")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    expect(first.get_by_label("qui est intervenu")).to_have_value("L’association des patientes")
    # A lost connection is announced, and nothing is counted twice when it returns.
    first.context.set_offline(True)
    first.get_by_role("button", name="Parti : Hôpitaux 3").click()
    expect(first.get_by_text("La connexion est interrompue")).to_be_visible()
    first.context.set_offline(False)
    expect(first.get_by_text("La connexion est interrompue")).to_be_hidden(timeout=POLL_TIMEOUT_MS)


def test_click_survives_concurrent_update_by_other_secretary(open_page_as_role, meeting):
    page = open_page_as_role(SECRETARY)
    page.goto(console_url(meeting))
    page.get_by_role("button", name="Arrivé : Hôpitaux 1").hover()
    page.mouse.down()
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 2"))
    for _ in range(2):  # The first poll may have started before that arrival.
        page.wait_for_event("requestfinished", timeout=POLL_TIMEOUT_MS)
    page.mouse.up()
    expect(page.get_by_text("Hôpitaux 1 : arrivée enregistrée")).to_be_visible()
    expect(page.get_by_role("button", name="Parti : Hôpitaux 2")).to_be_visible()


def test_item_in_hand_takes_the_main_column(open_page_as_role, meeting, assert_accessible):
    for name in ("Hôpitaux 1", "Hôpitaux 2", "Libéraux 1"):
        attendance.record_arrival(participant=get_participant(meeting, name))
    start_meeting(meeting)
    page = open_page_as_role(SECRETARY)
    page.goto(console_url(meeting))
    page.set_viewport_size({"width": 1280, "height": 500})
    page.get_by_role("region", name="Émargement").get_by_role("button").last.scroll_into_view_if_needed()
    open_agenda_item(page, "Rapport moral")
    expect(page.locator("#console-current-title")).to_be_in_viewport()
    page.set_viewport_size({"width": 1280, "height": 800})
    write_resolution(page, "Le rapport moral est approuvé.")
    item = page.get_by_role("region", name="Rapport moral")
    agenda = page.get_by_role("region", name="Ordre du jour")
    assert page.evaluate(READ_WIDTH, ".console-current") > page.evaluate(READ_WIDTH, ".console-agenda")
    expect(agenda).to_be_in_viewport()
    with page.expect_response("**/note/"):
        item.get_by_label("Résumé des débats").fill("Aucune question.")
    assert meeting.items.get(title="Rapport moral").notes == "Aucune question."
    assert_accessible(page)
