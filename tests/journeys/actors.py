"""The people of a journey. Each has a browser and a mailbox, and counts their forms and clicks."""

import re
from dataclasses import dataclass
from pathlib import Path

from playwright.sync_api import Locator, Page, expect

from tests.journeys.mail_server import Mailbox


@dataclass
class Actor:
    first_name: str
    last_name: str
    email: str
    page: Page
    mailbox: Mailbox
    click_count: int = 0
    form_count: int = 0

    def open(self, url: str) -> None:
        """Open a link of an e-mail, or a bookmark."""
        self.click_count += 1
        self.page.goto(url)

    def click(self, text: str, within: str = "main") -> None:
        """Click the first visible link, button, label or summary that contains a text."""
        self.click_count += 1
        controls = self.page.locator(within).locator("a, button, label, summary")
        controls.filter(has_text=text, visible=True).first.click()
        self.page.wait_for_load_state()

    def get_field(self, label: str, within: str = "main") -> Locator:
        """Return the first visible field whose label starts with some words."""
        pattern = re.compile(rf"^\s*{label}(\s|\*|$)")
        return self.page.locator(within).get_by_label(pattern).filter(visible=True).first

    def submit(self, button: str, values: dict[str, object] | None = None, within: str = "main") -> None:
        """Fill in a form by its labels and send it. A path is uploaded."""
        for label, value in (values or {}).items():
            field = self.get_field(label, within)
            if isinstance(value, Path):
                field.set_input_files(value)
            else:
                field.fill(str(value))
        self.click_count += 1
        self.form_count += 1
        with self.page.expect_navigation():
            self.page.locator(within).get_by_role("button", name=button).first.click()

    def sees(self, text: str) -> None:
        expect(self.page.locator("body")).to_contain_text(text)

    def sign_in_by_code(self, url: str) -> None:
        """Open a page of Mon espace, and sign in with the code that is sent by e-mail."""
        self.mailbox.read()
        self.open(url)
        self.submit("Recevoir un code par e-mail", {"(Adresse e|E)-mail": self.email})
        email = self.mailbox.read_one("code")
        self.submit("Se connecter", {"Code": re.search(r"[A-Z]{4}-[A-Z]{4}", email.text)[0]})
