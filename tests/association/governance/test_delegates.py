"""Delegates named for one meeting, and people who represent several members."""

import re

import pytest

from association.governance.meetings.services import attendance, convocation, proxies
from association.governance.meetings.services.answers import record_answer
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.governance.meetings.services.opening_and_closing import start_agenda_item
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Delegate, Presence
from association.governance.votes.services import ballots
from association.membership.representatives.models import Representative
from cms.mail.models import Message
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text, post_check_in
from tests.association.governance.convocation_helpers import (
    get_convocation_link,
    get_emailed_link,
    get_voting_link,
)
from tests.association.governance.factories import (
    create_assembly,
    get_participant,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.vote_helpers import create_resolution
from tests.factories import create_person
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

DELEGATE = Delegate("Inès Roux", "directrice adjointe", "ines@chu.invalid")
DIRECTOR_EMAIL = "directeur@membres.invalid"


@shared_fixture
def meeting():
    """An assembly of four members. One director represents the first two."""
    meeting = create_assembly(colleges=["Hôpitaux"], convened=False)
    director = create_person(first_name="Paul", last_name="Double", email=DIRECTOR_EMAIL)
    rows = Representative.objects.filter(organisation__display_name__in=["Hôpitaux 1", "Hôpitaux 2"])
    rows.update(person=director)
    convocation.convene(meeting=meeting)
    return reload_meeting(meeting)


def announce(meeting, name, delegate=DELEGATE):
    member = get_participant(meeting, name)
    return record_answer(participant=member, kind="delegate", delegate=delegate, via="link", by=member.person)


def get_attendees():
    return {str(row.participant): row.attendee_name for row in Presence.objects.filter(left_at=None)}


def open_phone_ballot(meeting):
    meeting = start_meeting(meeting)
    start_agenda_item(item=meeting.items.filter(kind="decision").first())
    return ballots.open_ballot(resolution=create_resolution(reload_meeting(meeting)), by_phone=True)


def vote_for_all(client, page, ballot):
    """Vote for every member that the page offers, and return the names of those who have voted."""
    electors = re.findall(r'name="pour" value="(\d+)"', client.get(page).text)
    client.post(page, {"scrutin": ballot.pk, "pour": electors, "choix": "for"})
    return {str(elector.participant) for elector in ballot.electors.filter(voted=True)}


def test_door_checks_in_delegates_and_a_director_of_two_members(meeting, secretary_client):
    announce(meeting, "Hôpitaux 3")
    meeting = move_start_to_now(meeting)
    post_check_in(secretary_client, meeting, "ines roux")
    assert "Hôpitaux 1 et Hôpitaux 2" in post_check_in(secretary_client, meeting, "paul double")
    form = f"{console_url(meeting, 'delegate')}?membre={get_participant(meeting, 'Hôpitaux 4').pk}"
    assert "Prénom et nom" in get_page_text(secretary_client.get(form, headers=HTMX))
    assert "Code de vote" in get_page_text(secretary_client.post(form, {"nom": "Léo Blanc"}, headers=HTMX))
    assert get_attendees() == {
        "Hôpitaux 1": "Paul Double",
        "Hôpitaux 2": "Paul Double",
        "Hôpitaux 3": "Inès Roux",
        "Hôpitaux 4": "Léo Blanc",
    }
    attendance.check_out(participant=get_participant(meeting, "Hôpitaux 2"))
    assert get_attendees().keys() == {"Hôpitaux 3", "Hôpitaux 4"}


def test_delegate_link_checks_in_and_votes_with_proxies_instead_of_the_holder(meeting, client):
    holder_link = get_convocation_link(meeting, "Hôpitaux 3")
    client.post(
        holder_link, {"kind": "delegate", "delegate_name": DELEGATE.name, "delegate_email": DELEGATE.email}
    )
    proxies.give_proxy(
        giver=get_participant(meeting, "Hôpitaux 4"),
        holder=get_participant(meeting, "Hôpitaux 3"),
        via="staff",
    )
    link = get_emailed_link(DELEGATE.email)
    meeting = move_start_to_now(meeting)
    assert "Code incorrect" in client.post(link, {"code": "x"}).text
    voting_link = client.post(link, {"code": get_arrival_code(meeting)}).url
    ballot = open_phone_ballot(meeting)
    assert "Inès Roux siège" in client.get(holder_link).text
    holder = get_participant(meeting, "Hôpitaux 3")
    assert vote_for_all(client, VotingLink(holder, holder.person).path, ballot) == set()
    assert client.get(f"{link}voter/").url == link
    assert client.get(get_voting_link(DELEGATE.email)).status_code == 200
    assert vote_for_all(client, f"{voting_link}voter/", ballot) == {"Hôpitaux 3", "Hôpitaux 4"}


def test_director_answers_checks_in_and_votes_for_both_from_one_link(meeting, client):
    link = get_emailed_link(DIRECTOR_EMAIL)
    second = get_participant(meeting, "Hôpitaux 2")
    answers = meeting.participants.with_answer().values_list("answer", flat=True)
    client.post(link, {"kind": "present"})
    assert list(answers.all()) == ["present", "present", "", ""]
    client.post(f"{link}?membre={second.pk}", {"kind": "absent"})
    assert list(answers.all()) == ["present", "absent", "", ""]
    assert "Vous représentez 2 membres" in client.get(link).text
    assert client.get(f"{link}?membre={get_participant(meeting, 'Hôpitaux 3').pk}").status_code == 404
    meeting = move_start_to_now(meeting)
    link = client.post(link, {"operation": "arrive", "code": get_arrival_code(meeting)}).url
    assert Message.objects.filter(kind="governance.voting_link").count() == 1
    assert vote_for_all(client, f"{link}voter/", open_phone_ballot(meeting)) == {"Hôpitaux 1", "Hôpitaux 2"}


def test_reply_page_names_the_delegate_among_proxy_holders(meeting, client):
    announce(meeting, "Hôpitaux 3")
    page = client.get(get_convocation_link(meeting, "Hôpitaux 4"))
    assert "Hôpitaux 3 Inès Roux siège par délégation" in get_page_text(page)
