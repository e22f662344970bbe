"""A browser test of the president, who approves an agenda and signs the minutes on a phone."""

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services.approvals import request_approval
from cms.core.dated import today
from tests.association.governance.convocation_helpers import get_emailed_link
from tests.association.governance.factories import create_draft_meeting
from tests.association.governance.test_president import PRESIDENT, create_board_meeting, hold_meeting
from tests.browser.conftest import NARROW
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_president_approves_agenda_and_signs_minutes_from_emails(open_page, assert_accessible):
    make_site()
    meeting = create_board_meeting()
    page = open_page(NARROW)
    request_approval(meeting=meeting, subject="agenda")
    page.goto(get_emailed_link(PRESIDENT))
    page.get_by_text("Demander une modification").click()
    assert_accessible(page)
    page.get_by_role("button", name="Valider l’ordre du jour").click()
    expect(page.get_by_text("Validé par Anne Petit")).to_be_visible()

    hold_meeting(meeting)
    create_draft_meeting(meeting.body).items.first().resolutions.create(
        text="Le bail est signé.", state="adopted", due_on=today()
    )
    request_approval(meeting=meeting, subject="minutes")
    page.goto(get_emailed_link(PRESIDENT))
    expect(page.get_by_role("region", name="Décisions à exécuter")).to_contain_text("Le bail est signé.")
    assert_accessible(page)
    page.get_by_role("button", name="Signer le procès-verbal").click()
    expect(page.get_by_text("Signé électroniquement par Anne Petit").first).to_be_visible()
