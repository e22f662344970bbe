"""Browser tests of the meeting screens: accessibility at any width, and the agenda without JavaScript."""

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services import convocation, opening_and_closing
from cms.backoffice.roles import Role
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    start_meeting,
)

SECRETARY = Role.GOVERNANCE_SECRETARY
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_meeting_screens_are_accessible(open_page_as_role, assert_accessible):
    draft = create_assembly(per_college=1, convened=False)
    held = create_draft_meeting(draft.body)
    convocation.convene(meeting=held)
    held = start_meeting(held)
    opening_and_closing.save_item_notes(
        item=held.items.get(kind="patients"), notes="Personne n’a demandé la parole."
    )
    opening_and_closing.close_meeting(meeting=held)
    page = open_page_as_role(SECRETARY)
    for meeting, screen in (
        (draft, "ordre-du-jour"),
        (draft, "convoquer"),
        (held, "proces-verbal"),
    ):
        page.goto(meeting_action_url(meeting, screen))
        for details in page.locator("details").all()[:2]:
            details.locator("summary").click()
        assert_accessible(page)


def test_agenda_is_reordered_without_javascript(open_page_as_role):
    meeting = create_assembly(per_college=1, convened=False)
    page = open_page_as_role(SECRETARY, javascript=False)
    page.goto(meeting_action_url(meeting, "ordre-du-jour"))
    titles = page.locator(".agenda-editor-title")
    second = titles.nth(1).text_content()
    page.get_by_role("button", name=f"Monter {second}").click()
    expect(titles.first).to_have_text(second)
    page.get_by_label(f"Joindre des documents à {second}").set_input_files(
        {"name": "rapport.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF"}
    )
    page.get_by_role("button", name="Joindre", exact=True).first.click()
    expect(page.get_by_role("link", name="Rapport", exact=True)).to_be_visible()
