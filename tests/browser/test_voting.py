"""Browser tests of the voting page of a telephone: it follows the meeting, and survives a lost connection."""

import pytest
from playwright.sync_api import expect

from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import SecretVote
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.governance.votes.services import ballots, paper_counts
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import get_participant
from tests.association.governance.vote_helpers import (
    appoint_teller,
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.browser.conftest import NARROW

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
PAGE = "/espace/instances/voter/"
LOST = "l’envoi reprendra automatiquement au retour de la connexion"
#: Milliseconds. The page polls every few seconds, on a machine that may be busy.
POLL_TIMEOUT_MS = 20_000


def vote_in_favour(phone):
    phone.get_by_label("Pour", exact=True).check()
    phone.get_by_role("button", name="Voter").click()


def test_offline_vote_is_sent_once_on_reconnection(live_server, open_page_as_user, assert_accessible):
    meeting = create_open_assembly()
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    phone, late_phone = (
        open_page_as_user(create_account_for(get_participant(meeting, f"Hôpitaux {number}").person), NARROW)
        for number in (1, 2)
    )
    phone.goto(PAGE)
    late_phone.goto(PAGE)

    # The vote reaches the server, but the response is lost.
    phone.route(f"**{PAGE}", lambda route: (route.fetch(max_redirects=0), route.abort()))
    vote_in_favour(phone)
    expect(phone.get_by_text(LOST)).to_be_visible()
    assert SecretVote.objects.count() == 1
    phone.unroute_all()
    expect(phone.get_by_text("Votre vote est enregistré")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    expect(phone.get_by_text(LOST)).to_be_hidden()
    expect(phone.get_by_text("Reçu :")).to_be_visible()
    assert SecretVote.objects.count() == 1
    assert_accessible(phone, fits=True)

    late_phone.context.set_offline(True)
    vote_in_favour(late_phone)
    expect(late_phone.get_by_text(LOST)).to_be_visible()
    cast_member_vote(ballot, meeting, "Libéraux 1", AGAINST)
    ballots.close_phone_voting(ballot=ballot)
    late_phone.context.set_offline(False)
    expect(late_phone.get_by_text("Ce vote est clos")).to_be_visible(timeout=POLL_TIMEOUT_MS)
    assert SecretVote.objects.count() == 2


def test_phone_shows_a_new_vote_by_itself_and_lets_it_be_changed(
    live_server, open_page_as_user, assert_accessible
):
    meeting = create_open_assembly()
    phone = open_page_as_user(create_account_for(get_participant(meeting, "Hôpitaux 1").person), NARROW)
    phone.goto(PAGE)
    expect(phone.get_by_text("Aucun vote n’est ouvert")).to_be_visible()
    ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    vote_in_favour(phone)
    expect(phone.get_by_text("Votre vote est enregistré : Pour")).to_be_visible()
    phone.get_by_text("Modifier mon vote").click()
    phone.get_by_label("Contre").check()
    phone.get_by_role("button", name="Remplacer mon vote").click()
    expect(phone.get_by_text("Votre vote est enregistré : Contre")).to_be_visible()
    assert_accessible(phone, fits=True)


def test_confirmation_sent_again_after_a_server_error_is_still_a_confirmation(live_server, open_page):
    meeting = create_open_assembly()
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
    appoint_teller(meeting, "Libéraux 1")
    paper_counts.request_confirmation(
        ballot=ballot, tallies=[Tally(8, 0, 0, {FOR: 5, AGAINST: 3})], user=None
    )
    teller = get_participant(meeting, "Libéraux 1")
    phone = open_page(NARROW)
    phone.goto(VotingLink(teller, teller.person).path)
    phone.route(phone.url, lambda route: route.fulfill(status=502, body="<h1>Bad Gateway</h1>"), times=1)
    phone.get_by_role("button", name="Confirmer ces chiffres").click()
    expect(phone.get_by_text(LOST)).to_be_visible()
    expect(phone.get_by_text("Derniers résultats")).to_be_visible()
    ballot.refresh_from_db()
    assert ballot.outcome == "adopted"
