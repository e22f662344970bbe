"""Browser helpers for voting: the secretary's console and the voters' phones."""

import re

from playwright.sync_api import expect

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
