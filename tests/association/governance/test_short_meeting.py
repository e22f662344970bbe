"""The page on which a small meeting is held."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    opening_and_closing,
    proxies,
)
from association.governance.models import Ballot, Body, Meeting, Presence, Resolution, RuleSet, Seat
from association.governance.votes.rules.tallies import AGAINST
from tests import factories
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    move_start_to_now,
    reload_meeting,
)
from tests.cms.forms.helpers import read_form
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    """A convened meeting of an executive board of four, whose only decision is « Budget »."""
    board = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for number, name in enumerate(["Martin", "Petit", "Roux", "Vidal"]):
        office = "" if number else Seat.Office.PRESIDENT
        create_mandate(
            create_seat(board, f"Siège {number}", office=office), factories.create_person(last_name=name)
        )
    board.usual_items.all().delete()
    draft = create_draft_meeting(board)
    agendas.add_item(meeting=draft, title="Budget", kind="decision")
    convocation.convene(meeting=draft)
    return move_start_to_now(draft)


@pytest.fixture
def load(secretary_client, meeting):
    """Return load(), which displays the page and returns press(action, **typed) to submit that page."""
    url = console_url(meeting, "short")

    def load_page():
        data = read_form(secretary_client.get(url), having="action")
        return lambda action, **typed: secretary_client.post(
            url, data | typed | {"action": action}, follow=True
        )

    return load_page


@pytest.fixture
def item(meeting, load):
    """The item of the meeting, once it is open with everybody present."""
    load()("everybody")
    load()("open")
    return meeting.items.get()


def vote(press, item, action="adopt", **counts):
    typed = {
        f"{name}_new_{item.pk}": value for name, value in ({"text": "Le budget est voté."} | counts).items()
    }
    return get_page_text(press(f"{action}:text_new_{item.pk}", **typed))


def get_tick(meeting, name):
    return f"present_{meeting.participants.get(person__last_name=name).pk}"


def test_opening_needs_attendees_and_a_chair_among_them(meeting, load):
    assert "Cochez d’abord" in get_page_text(load()("open"))
    assert "qui préside" in get_page_text(load()("open", **{get_tick(meeting, "Petit"): "on"}))
    assert not Presence.objects.exists()
    load()("open", **{get_tick(meeting, name): "on" for name in ("Martin", "Petit")})
    assert "Martin" in reload_meeting(meeting).get_signers().chair


def test_stale_page_keeps_an_arrival_recorded_meanwhile(meeting, load):
    press = load()
    attendance.record_arrival(participant=meeting.participants.first())
    press("save")
    assert Presence.objects.filter(left_at=None).count() == 1


def test_unticking_undoes_an_arrival_before_the_opening_and_is_a_departure_after(meeting, load):
    load()("everybody")
    load()("open", **{get_tick(meeting, "Vidal"): ""})
    load()("save", **{get_tick(meeting, "Roux"): ""})
    assert (Presence.objects.count(), Presence.objects.filter(left_at=None).count()) == (3, 2)


def test_double_click_adopts_a_text_once(item, load):
    press = load()
    vote(press, item)
    assert "déjà été voté" in vote(press, item)
    assert Resolution.objects.get().state == "adopted" and Ballot.objects.get().electors.count() == 4


def test_divided_vote_counts_the_others_in_favour(item, load):
    assert "un vote unanime n’a ni voix contre" in vote(load(), item, against=1)
    assert "Le budget est voté." in vote(load(), item, "count", against=5), "the text is still in its field"
    assert not Resolution.objects.exists()
    assert "2 voix pour, 1 contre" in vote(load(), item, "count", against=1, abstentions=1)


def test_vote_without_quorum_is_refused(meeting, item, load):
    load()("save", **{get_tick(meeting, name): "" for name in ("Petit", "Roux", "Vidal")})
    assert "le quorum n’est pas atteint" in vote(load(), item)


def test_conflicting_notes_show_both_texts(item, load):
    press = load()
    opening_and_closing.save_item_notes(item=item, notes="Sa version.")
    page = get_page_text(press("save", **{f"notes_{item.pk}": "Ma version."}))
    assert "Sa version." in page and "Ma version." in page


def test_closing_with_a_decision_left_asks_first_then_returns_to_the_page(
    secretary_client, meeting, item, load
):
    response = load()("close")
    assert "n’ont pas été votés" in get_page_text(response)
    response = secretary_client.post(response.redirect_chain[-1][0], {"lever": "1"}, follow=True)
    assert response.request["PATH_INFO"] == console_url(meeting, "short")
    assert reload_meeting(meeting).state == "closed"


def test_query_count_does_not_grow_with_decisions(secretary_client, meeting, item, load):
    counts = []
    for text in ("Un.", "Deux."):
        vote(load(), item, text=text)
        with CaptureQueriesContext(connection) as queries:
            secretary_client.get(console_url(meeting, "short"))
        counts.append(len(queries))
    assert counts[0] == counts[1]


def test_amending_text_voted_by_correspondence_is_announced_then_minuted(secretary_client, meeting, load):
    RuleSet.objects.update(advance_voting=True)
    text = meeting.items.get().resolutions.create(text="Le budget est voté.")
    absent = meeting.participants.get(person__last_name="Vidal")
    absent.written_votes.create(resolution=text, text=text.text, choice=[AGAINST])
    load()("open", **{get_tick(meeting, name): "on" for name in ("Martin", "Petit")})
    assert "Un membre a voté ce texte par correspondance" in get_page_text(
        secretary_client.get(console_url(meeting, "short"))
    )
    assert "ont voté ce texte par correspondance" in get_page_text(load()(f"adopt:text_{text.pk}"))
    assert not Ballot.objects.exists()
    load()(f"adopt:text_{text.pk}", **{f"text_{text.pk}": "Le budget est reporté."})
    load()("close")
    minutes = " ".join(block.text for block in build_minutes(reload_meeting(meeting)).blocks)
    assert "« voté » est remplacé par « reporté »" in minutes
    assert "1 vote par correspondance n’est pas compté" in minutes


def test_approval_of_minutes_has_a_text_that_is_created_only_when_voted(item, load):
    item.meeting.items.update(title="Approbation du procès-verbal")
    load()("save")
    assert not Resolution.objects.exists()
    press = load()
    for _ in range(2):
        press(f"adopt:text_new_{item.pk}")
    assert Resolution.objects.values_list("text", "state").get() == (
        "Le procès-verbal de la séance précédente est approuvé.",
        "adopted",
    )


def test_minutes_of_meeting_entered_afterwards_give_no_time_of_data_entry(meeting, load):
    start = meeting.starts_at - timedelta(days=2)
    Meeting.objects.update(starts_at=start, ends_at=start + timedelta(hours=1))
    load()("open")
    Meeting.objects.update(opened_at=reload_meeting(meeting).opened_at - timedelta(minutes=10))
    load()("everybody")
    load()("save", chair=meeting.participants.get(person__last_name="Martin").pk)
    vote(load(), meeting.items.get())
    load()("close")
    meeting = reload_meeting(meeting)
    assert meeting.closed_at
    text = " ".join(block.text for block in build_minutes(meeting).blocks)
    assert "Le quorum est atteint" in text
    assert not [words for words in ("pas atteint", "à partir de", "est levée") if words in text]


def test_everybody_present_leaves_a_proxy_as_it_is(meeting, load):
    giver = meeting.participants.get(person__last_name="Roux")
    proxies.give_proxy(giver=giver, holder=meeting.participants.get(person__last_name="Petit"), via="staff")
    page = get_page_text(load()("everybody"))
    assert "(3 sur 4)" in page and "pouvoir à" in page and "Tous présents" not in page
