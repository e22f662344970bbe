"""Two secretaries run one assembly, and each sees the other's changes live."""

import re
from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from association.governance.meetings.models.participants import Presence
from association.governance.meetings.services import attendance
from association.governance.meetings.services.badge_codes import make_badge_code
from association.governance.models import Meeting, RuleSet
from cms.backoffice.roles import Role
from tests.association.governance.console_helpers import console_url
from tests.association.governance.factories import (
    create_assembly,
    create_deputy,
    get_participant,
    move_start_to_now,
    start_meeting,
)
from tests.association.governance.vote_helpers import create_open_assembly
from tests.browser.conftest import NARROW

SECRETARY = Role.GOVERNANCE_SECRETARY
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
#: Milliseconds. The console polls every four seconds, on a machine that may be busy.
POLL_TIMEOUT_MS = 20_000
REFRESH = re.compile("/direct/")
SEARCH = re.compile("/recherche/")
#: Finds and measures in one step. `bounding_box()` takes two, and a poll may replace the element in between.
READ_WIDTH = "(selector) => document.querySelector(selector).offsetWidth"


def open_agenda_item(page, item):
    page.get_by_role("button", name=re.compile(f"(Aborder|Point suivant).*{item}")).click()
    expect(page.locator("[aria-current=step]")).to_contain_text(item)


def write_resolution(page, text):
    page.get_by_role("link", name="Rédiger un texte à voter").click()
    page.get_by_label("Texte mis aux voix").fill(text)
    page.get_by_role("button", name="Enregistrer le texte").click()
    expect(page.get_by_text("prêt à être mis aux voix")).to_be_visible()


@contextmanager
def slow_first_answer(page, url):
    """Hold back the next request to a URL until the end of the block."""
    held = []
    page.route(url, lambda route: route.continue_() if held else held.append(route))
    with page.expect_request(url):
        yield
    while not held:
        page.wait_for_timeout(10)
    held[0].continue_()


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
    first.keyboard.type("alix hopitaux 1")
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


def test_slow_search_does_not_replace_a_form_opened_since(open_page_as_role, meeting):
    for name in ("Hôpitaux 1", "Hôpitaux 2", "Libéraux 1"):
        attendance.record_arrival(participant=get_participant(meeting, name))
    page = open_page_as_role(SECRETARY)
    page.goto(console_url(meeting))
    held = []
    page.route(SEARCH, lambda route: held.append(route))
    with page.expect_request(SEARCH):
        page.get_by_label("Enregistrer une arrivée").fill("liberaux")
    page.get_by_role("button", name="Ouvrir la séance").click()
    confirm_button = page.get_by_role("button", name="Confirmer l’ouverture")
    expect(confirm_button).to_be_visible()
    held[0].continue_()
    expect(page.locator("#console-q.htmx-request")).to_have_count(0)
    expect(confirm_button).to_be_visible()


def test_name_sent_with_enter_is_not_searched_for_afterwards(open_page_as_role, meeting):
    page = open_page_as_role(SECRETARY)
    page.clock.install()
    page.goto(console_url(meeting))
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 60"))
    searches = []
    page.on("request", lambda request: SEARCH.search(request.url) and searches.append(request))
    page.keyboard.type("alix hopitaux 1")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Hôpitaux 1 : arrivée enregistrée")).to_be_visible()
    with page.expect_response(REFRESH):
        page.clock.run_for(4000)
    assert searches == []


def test_slow_refresh_does_not_replace_what_an_action_has_shown(open_page_as_role, meeting):
    page = open_page_as_role(SECRETARY)
    held = []
    page.route(REFRESH, lambda route: held.append(route))
    with page.expect_request(REFRESH):
        page.goto(console_url(meeting))
    page.get_by_role("button", name="Arrivé : Hôpitaux 1").click()
    button = page.get_by_role("button", name="Parti : Hôpitaux 1").element_handle()
    with page.expect_request(REFRESH):  # The next one starts once this one has been dealt with.
        held[0].continue_()
    assert button.evaluate("(button) => button.isConnected")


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


def test_badges_scanned_during_a_slow_answer_are_all_recorded(open_page_as_role, meeting):
    RuleSet.objects.update(remote_attendance=True)
    Meeting.objects.update(mode=Meeting.Mode.MIXED)
    page = open_page_as_role(SECRETARY)
    page.goto(console_url(meeting))
    page.get_by_label("Participation à distance").check()
    field = page.get_by_label("Enregistrer une arrivée")
    with slow_first_answer(page, re.compile("/presences/")):
        for number in (1, 2, 3):
            field.fill(make_badge_code(get_participant(meeting, f"Hôpitaux {number}")))
            field.press("Enter")
    expect(page.get_by_role("button", name="Parti : Hôpitaux")).to_have_count(3)
    assert Presence.objects.filter(remote=True).count() == 3
    # The links of the results inherit the checkbox.
    field.fill("liberaux 1")
    with page.expect_request(re.compile("/pouvoir/.*distance=1")):
        page.get_by_role("link", name="Pouvoir sur papier").click()


def test_notes_conflict_with_a_colleague_only_and_a_double_click_acts_once(live_server, open_page_as_role):
    meeting = create_open_assembly(per_college=2)
    item = meeting.current_item
    page = open_page_as_role(SECRETARY)
    page.goto(console_url(meeting))
    notes = page.get_by_label("Résumé des débats")
    with slow_first_answer(page, "**/note/"):
        for text in ("Un.", "Un. Deux."):
            notes.fill(text)
            notes.blur()
    expect(page.locator("[name=lu]")).to_have_value("Un. Deux.")

    meeting.items.filter(pk=item.pk).update(notes="Autre.")
    notes.fill("Trois.")
    with page.expect_navigation():
        page.get_by_role("button", name="Ajouter mon texte à la suite").click()
    expect(notes).to_have_value("Autre.\nTrois.")

    posts = []
    page.on("request", lambda request: "/actes/" in request.url and posts.append(request))
    with slow_first_answer(page, re.compile("/actes/")):
        page.get_by_role("button", name="Constater le quorum").dblclick()
    expect(page.locator("#console-said")).to_contain_text("uorum")
    assert len(posts) == 1
