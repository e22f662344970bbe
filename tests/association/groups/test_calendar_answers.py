"""Answers given to a group's meeting from a calendar."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.models import Invitee
from association.groups.services import meetings
from cms.mail import bounces
from tests import factories
from tests.calendar_client import CalendarClient, get_forwards, send_reply, use_mailbox
from tests.cms.mail.imap_server import run_imap_server

EVA = "eva@chu.invalid"


@pytest.fixture(autouse=True)
def meeting(db, settings):
    use_mailbox(settings)
    group = factories.create_working_group()
    factories.create_group_role(group, factories.create_person(email=EVA), "member")
    planned = factories.create_group_meeting(group, user=factories.UserFactory(is_superuser=True))
    meetings.convene(meeting=planned)
    return planned


def get_answer():
    return Invitee.objects.get().answer


def minutes_ago(minutes):
    return timezone.now() - timedelta(minutes=minutes)


def test_reply_is_taken_from_the_mailbox(settings):
    client = CalendarClient.from_outbox(EVA)
    with run_imap_server() as server:
        port = server.server_address[1]
        settings.NEWSLETTER_BOUNCE_MAILBOX = (
            f"imap://retours%40reseau.invalid:s%3Acret@127.0.0.1:{port}/INBOX"
        )
        server.receive(client.reply(client.events[0], "DECLINED"))
        assert bounces.read_mailbox() == (1, 0)
        assert server.messages == {}
    assert get_answer() == "no"


def test_latest_reply_counts_whatever_the_order_of_arrival():
    send_reply(EVA, "ACCEPTED", sent_at=minutes_ago(4))
    assert get_answer() == "on_site"
    send_reply(EVA, "DECLINED", sent_at=minutes_ago(2))
    send_reply(EVA, "ACCEPTED", sent_at=minutes_ago(3))
    assert get_answer() == "no"
    assert not get_forwards()


def test_answer_on_the_site_outlives_older_replies_and_an_acceptance():
    meetings.answer(invitee=Invitee.objects.get(), answer="remote")
    send_reply(EVA, "DECLINED", sent_at=minutes_ago(3))
    send_reply(EVA, "DECLINED", sent_at=minutes_ago(2))
    send_reply(EVA, "ACCEPTED")
    assert get_answer() == "remote"


def test_comment_reaches_the_organiser_and_the_answer_stands_in_updates(meeting):
    send_reply(EVA, "ACCEPTED", comment="Je serai en retard.")
    assert "Je serai en retard." in get_forwards().get(address=meeting.created_by.email).text
    meetings.change(meeting=meeting, place="Salle Tarn")
    assert CalendarClient.from_outbox(EVA).events[0].status == "ACCEPTED"


def test_unproved_outdated_or_undecided_replies_go_to_the_organiser(meeting):
    [outdated] = CalendarClient.from_outbox(EVA).events
    meetings.change(meeting=meeting, starts_at=meeting.starts_at + timedelta(hours=1))
    client = CalendarClient.from_outbox(EVA)
    [event] = client.events
    replies = [
        (client.reply(replace(event, organiser="retours@reseau.invalid"), "ACCEPTED"), "Rien ne prouve"),
        (client.reply(replace(event, uid="another"), "ACCEPTED"), "Rien ne prouve"),
        (client.reply(event, "ACCEPTED").replace(b"From: eva", b"From: luc"), "Rien ne prouve"),
        (CalendarClient("luc@chu.invalid").reply(event, "ACCEPTED"), "Rien ne prouve"),
        (client.reply(outdated, "ACCEPTED"), "modifiée depuis"),
        (client.reply(event, "TENTATIVE"), "Participation incertaine"),
        (client.reply(event, "ACCEPTED", method="COUNTER"), "Horaire proposé"),
    ]
    for raw, explanation in replies:
        assert bounces.record_reply(raw)
        assert explanation in " ".join(get_forwards().latest("pk").text.split())
    forged = replace(event, organiser=f"retours+agenda.{'0' * 24}@reseau.invalid")
    assert not bounces.record_reply(client.reply(forged, "ACCEPTED"))
    assert get_forwards().count() == len(replies)
    assert get_answer() == ""
