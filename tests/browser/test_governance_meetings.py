"""Browser tests of the meeting screens: accessibility at any width, and the agenda without JavaScript."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.governance.meetings.services import answers, convocation, opening_and_closing
from association.governance.models import Body
from cms.backoffice.roles import Role
from tests import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
    move_start_to_now,
    start_meeting,
)

SECRETARY = Role.GOVERNANCE_SECRETARY
pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_meeting_screens_are_accessible(open_page_as_role, assert_accessible):
    draft = create_assembly(per_college=1, convened=False)
    convened = create_draft_meeting(draft.body)
    held = create_draft_meeting(draft.body)
    for meeting in (convened, held):
        convocation.convene(meeting=meeting)
    answers.record_answer(participant=get_participant(convened, "Hôpitaux 1"), kind="present", via="link")
    held = start_meeting(held)
    opening_and_closing.save_item_notes(
        item=held.items.get(kind="patients"), notes="Personne n’a demandé la parole."
    )
    opening_and_closing.close_meeting(meeting=held)
    page = open_page_as_role(SECRETARY)
    for meeting, screen in (
        (draft, "ordre-du-jour"),
        (draft, "convoquer"),
        (convened, "inspect"),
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


def test_declaration_of_new_treasurer_to_prefecture_is_accessible(open_page_as_role, assert_accessible):
    all_bodies = create_bodies()
    treasury = create_seat(all_bodies[Body.Kind.EXECUTIVE_BOARD], "Trésorerie", office="treasurer")
    create_mandate(treasury, factories.create_person(), start_on=factories.today())
    meeting = move_start_to_now(create_draft_meeting(all_bodies[Body.Kind.BOARD]))
    item = meeting.items.create(title="Élection", kind="election")
    election = item.resolutions.create(text="Élection du trésorier", kind="election", state="proclaimed")
    election.seats.add(treasury)
    page = open_page_as_role(SECRETARY)
    page.goto(reverse("prefecturedeclaration:add"))
    expect(page.get_by_role("link", name="Télécharger le dossier")).to_be_visible()
    assert_accessible(page)
    page.get_by_role("link", name="Saisir").first.click()
    assert_accessible(page)
