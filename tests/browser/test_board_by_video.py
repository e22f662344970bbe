"""Browser test of a board that meets by video and votes from its convocations, without any account."""

import pytest
from django.test import Client
from playwright.sync_api import expect

from association.governance.meetings.services import agendas, attendance, convocation, opening_and_closing
from association.governance.models import Body, ItemKind, Meeting, RuleSet, VotingCode
from cms.backoffice.roles import Role
from tests import factories
from tests.association.governance import making
from tests.association.governance.coming_in import link
from tests.association.governance.sitting import console_url
from tests.association.governance.test_telephone_votes import vote_form_data
from tests.association.governance.voting import resolution
from tests.browser.conftest import NARROW
from tests.browser.console_and_telephones import POLL_TIMEOUT_MS, expect_console_status, open_vote
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
EMAILS = ["ana@conseil.invalid", "bob@conseil.invalid", "cleo@conseil.invalid"]


@pytest.fixture
def meeting(live_server):
    """An open board meeting on a text to vote, which its three members attend remotely."""
    make_site()
    board = making.bodies()[Body.Kind.BOARD]
    RuleSet.objects.filter(body=board).update(remote_attendance=True, remote_voting=True)
    for number, email in enumerate(EMAILS, 1):
        making.mandate(making.seat(board, f"Siège {number}"), factories.person(email=email))
    meeting = making.create_draft_meeting(
        board, mode=Meeting.Mode.REMOTE, place="", link="https://visio.invalid/conseil"
    )
    item = agendas.add_item(meeting=meeting, title="Recrutement", kind=ItemKind.DECISION)
    convocation.convene(meeting=meeting)
    for participant in making.move_start_to_now(meeting).participants.all():
        attendance.record_arrival(participant=participant, remote=True)
    making.opened(meeting)
    opening_and_closing.start_agenda_item(item=meeting.items.get(pk=item.pk))
    resolution(making.reload_meeting(meeting), "Le poste de chargé de mission est créé.")
    return meeting


def test_board_votes_by_video_from_personal_links(meeting, enter, open_page, sound):
    phone = open_page(NARROW)
    phone.goto(link(EMAILS[0]))
    phone.get_by_role("link", name="Voter").click()
    expect(phone.get_by_text("Aucun vote n’est ouvert")).to_be_visible()

    secretary = enter(Role.GOVERNANCE_SECRETARY)
    secretary.goto(console_url(meeting))
    open_vote(secretary, "Secret, par téléphone")
    phone.get_by_label("Contre", exact=True).check(timeout=POLL_TIMEOUT_MS)
    phone.get_by_role("button", name="Voter").click()
    expect(phone.get_by_text("Votre vote est enregistré")).to_be_visible()
    for email in EMAILS[1:]:
        voter = Client()
        path = f"{link(email)}voter/"
        voter.post(path, vote_form_data(voter, "for", path))

    expect(secretary.get_by_text("Votes reçus : 3 sur 3")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    secretary.get_by_role("button", name="Clore le vote par téléphone").click()
    expect_console_status(secretary, "2 voix pour, 1 contre")
    expect(phone.get_by_text("2 voix pour, 1 contre")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    expect(phone.get_by_text("Votre vote est compté")).to_be_visible()
    sound(phone, fits=True)
    assert not VotingCode.objects.exists()
    assert not meeting.participants.filter(person__user__isnull=False).exists()
