"""Browser helpers for voting: the secretary's console and the voters' phones."""

import re

from playwright.sync_api import expect

from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import console_url

#: Milliseconds. The console and the phones poll every few seconds, on a machine that may be busy.
POLL_TIMEOUT_MS = 20_000
#: The console's status message.
CONSOLE_STATUS = "#console-said"


def expect_console_status(page, text):
    expect(page.locator(CONSOLE_STATUS)).to_contain_text(text)


def open_agenda_item(page, item):
    page.get_by_role("button", name=re.compile(f"(Aborder|Point suivant).*{item}")).click()
    expect(page.locator("[aria-current=step]")).to_contain_text(item)


def write_resolution(page, text):
    page.get_by_role("link", name="Rédiger un texte à voter").click()
    page.get_by_label("Texte mis aux voix").fill(text)
    page.get_by_role("button", name="Enregistrer le texte").click()
    expect(page.get_by_text("prêt à être mis aux voix")).to_be_visible()


def open_vote(page, way):
    page.get_by_role("link", name="Mettre aux voix").first.click()
    page.get_by_label(way).check()
    page.get_by_role("button", name="Ouvrir le vote").click()
    expect(page.get_by_text("Le vote est ouvert")).to_be_visible()
    if "électronique" not in way:
        # The count form loads automatically and would replace one that is already being filled in.
        expect(page.get_by_role("button", name="Enregistrer les résultats")).to_be_visible(
            timeout=POLL_TIMEOUT_MS
        )


def enter_count(page, assert_accessible=None, **boxes):
    """Enter a vote count. Each keyword is a ballot box name, with its votes as (for, against).

    Args:
        assert_accessible: The accessibility check to run on the form first, if any.
    """
    submit_button = page.get_by_role("button", name="Enregistrer les résultats")
    if not submit_button.is_visible():
        page.get_by_role("link", name="Saisir les résultats").click()
        expect(submit_button).to_be_visible()
    if assert_accessible:
        assert_accessible(page)
    for name, (for_, against) in boxes.items():
        ballot_box = page.get_by_role("group", name=name)
        ballot_box.get_by_label("Pour", exact=True).fill(str(for_))
        ballot_box.get_by_label("Contre", exact=True).fill(str(against))
    submit_button.click()


def enter_show_of_hands(page, against, assert_accessible=None):
    enter_count(page, assert_accessible, votants=("", against))


def cast_phone_vote(phone, *names):
    for name in names:
        phone.get_by_label(name).check()
    phone.get_by_role("button", name="Voter").click()
    expect(phone.get_by_text("Votre vote est enregistré")).to_be_visible()


def close_meeting(page, meeting):
    page.goto(console_url(meeting))
    page.get_by_role("link", name="Lever la séance").click()
    page.get_by_role("button", name="Lever la séance").click()
    expect(page.get_by_text("La séance est levée").first).to_be_visible()


def draft_minutes(page, meeting):
    page.goto(meeting_action_url(meeting, "proces-verbal"))
    page.get_by_role("button", name="Établir le procès-verbal").click()
    expect(page.get_by_text("le procès-verbal est établi")).to_be_visible()
