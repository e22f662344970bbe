"""The link that votes, which is not the one that a reply to a convocation quotes."""

import pytest
from django.core.cache import cache

from association.governance.meetings.services import attendance
from association.governance.meetings.services.arrival_code import get_arrival_code
from cms.mail.models import Message
from tests.association.governance.convocation_helpers import get_convocation_link, get_voting_link
from tests.association.governance.factories import (
    create_assembly,
    get_participant,
    move_start_to_now,
)
from tests.association.governance.test_delegates import open_phone_ballot, vote_for_all
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    cache.clear()
    return move_start_to_now(create_assembly(colleges=("Hôpitaux",), per_college=2))


def count_voting_emails():
    return Message.objects.filter(kind="governance.voting_link").count()


def test_quoted_convocation_cannot_vote_for_a_member_who_attends(meeting, client):
    quoted = get_convocation_link(meeting, "Hôpitaux 1")
    member = get_participant(meeting, "Hôpitaux 1")
    attendance.check_in(participant=member, attendee=member.person)
    ballot = open_phone_ballot(meeting)
    vote = {"scrutin": ballot.pk, "pour": ballot.electors.get().pk, "choix": "for"}
    assert client.post(f"{quoted}voter/", vote).url == quoted
    assert client.post(quoted, {"operation": "arrive", "code": get_arrival_code(meeting)}).url == quoted
    assert not ballot.electors.get().voted
    assert vote_for_all(client, get_voting_link(member.person.preferred_email), ballot) == {"Hôpitaux 1"}


def test_attendee_gets_their_link_again_but_not_at_each_click(meeting, client):
    link = get_convocation_link(meeting, "Hôpitaux 1")
    assert "pas à voter" in client.post(link, {"operation": "send_voting_link"}).text
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 1"))
    assert "Recevoir mon lien de vote" in client.get(link).text
    for _ in range(2):
        client.post(link, {"operation": "send_voting_link"})
    assert count_voting_emails() == 2
