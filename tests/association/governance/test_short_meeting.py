"""The page on which a small meeting is held."""

from datetime import timedelta

import pytest

from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.services import (
    attendance,
    opening_and_closing,
    proxies,
)
from association.governance.models import Ballot, Meeting, Presence, Resolution, RuleSet
from association.governance.votes.services.show_of_hands import record_show_of_hands
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.factories import (
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.meetings import scenes
from tests.cms.forms.helpers import read_form
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    """A meeting of an executive board of four, about to begin. Its only decision is « Budget »."""
    convened = scenes.create_meeting(scenes.create_body("executive"))
    scenes.add_holder(convened, "Martin", office="president")
    for name in ("Petit", "Roux", "Vidal"):
        scenes.add_holder(convened, name)
    scenes.add_item(convened, "Budget")
    return move_start_to_now(convened)


@pytest.fixture
def load(secretary_client, meeting):
    """Return load(), which displays the page and returns press(action, **typed) to submit that page."""
    url = console_url(meeting, "short")

    def load_page():
        data = read_form(secretary_client.get(url), having="action")
        return lambda action, follow=False, **typed: secretary_client.post(
            url, data | typed | {"action": action}, follow=follow
        )

    return load_page


@pytest.fixture
def item(meeting):
    """The item of the meeting, once it is open with everybody present."""
    chair, *_ = map(scenes.arrive, meeting.participants.all())
    scenes.add_officer(chair)
    return scenes.set_open(meeting).items.get()


def vote(press, item, action="adopt", **counts):
    typed = {
        f"{name}_new_{item.pk}": value for name, value in ({"text": "Le budget est voté."} | counts).items()
    }
    return get_page_text(press(f"{action}:text_new_{item.pk}", follow=True, **typed))


def get_tick(meeting, name):
    return f"present_{meeting.participants.get(person__last_name=name).pk}"


def test_opening_needs_attendees_and_a_chair_among_them(meeting, load):
    press = load()
    assert "Cochez d’abord" in get_page_text(press("open"))
    assert "qui préside" in get_page_text(press("open", **{get_tick(meeting, "Petit"): "on"}))
    assert not Presence.objects.exists()

    press("open", **{get_tick(meeting, name): "on" for name in ("Martin", "Petit")})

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
    press = load()
    assert "un vote unanime n’a ni voix contre" in vote(press, item, against=1)
    assert "Le budget est voté." in vote(press, item, "count", against=5), "the text is still in its field"
    assert not Resolution.objects.exists()

    assert "2 voix pour, 1 contre" in vote(press, item, "count", against=1, abstentions=1)


def test_conflicting_notes_show_both_texts(item, load):
    press = load()
    opening_and_closing.save_item_notes(item=item, notes="Sa version.")
    page = get_page_text(press("save", **{f"notes_{item.pk}": "Ma version."}))
    assert "Sa version." in page and "Ma version." in page


def test_closing_with_a_decision_left_asks_first_then_returns_to_the_page(
    secretary_client, meeting, item, load
):
    response = load()("close", follow=True)
    assert "n’ont pas été votés" in get_page_text(response)
    response = secretary_client.post(response.redirect_chain[-1][0], {"lever": "1"}, follow=True)
    assert response.request["PATH_INFO"] == console_url(meeting, "short")
    assert reload_meeting(meeting).state == "closed"


def test_query_count_does_not_grow_with_decisions(secretary_client, meeting, item):
    counts = []
    for text in ("Un.", "Deux."):
        record_show_of_hands(resolution=scenes.add_text(item, text), against=0)
        counts.append(count_page_queries(secretary_client, console_url(meeting, "short")))

    assert counts[0] == counts[1]


def test_amending_text_voted_by_correspondence_is_announced_then_minuted(meeting, item, load):
    RuleSet.objects.update(advance_voting=True)
    text = scenes.add_text(item, "Le budget est voté.")
    absent = scenes.get_member(meeting, "Vidal")
    absent.presences.all().delete()
    scenes.add_written_vote(absent, text)
    press = load()

    page = get_page_text(press(f"adopt:text_{text.pk}"))
    assert "Un membre a voté ce texte par correspondance" in page
    assert "ont voté ce texte par correspondance" in page
    assert not Ballot.objects.exists()

    press(f"adopt:text_{text.pk}", **{f"text_{text.pk}": "Le budget est reporté."})

    closed = opening_and_closing.close_meeting(meeting=meeting)
    minutes = " ".join(block.text for block in build_minutes(closed).blocks)
    assert "« voté » est remplacé par « reporté »" in scenes.flatten(minutes)
    assert "1 vote par correspondance n’est pas compté" in scenes.flatten(minutes)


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
    page = get_page_text(load()("everybody", follow=True))
    assert "(3 sur 4)" in page and "pouvoir à" in page and "Tous présents" not in page
