"""Tests of the personal RSVP link, which needs no account and records nothing on GET."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from association.groups.services import meetings
from association.groups.services.meeting_emails import MeetingAnswerLink
from cms.mail.models import Message
from tests.association.groups.helpers import create_convened_meeting
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_convened_meeting("Durand", "Petit")


@shared_fixture
def durand(meeting):
    return meeting.invitees.get(person__last_name="Durand")


def link(invitee):
    return MeetingAnswerLink(invitee).path


def links_received(address):
    text = Message.objects.get(address=address).text
    return re.findall(r"https?://[^/\s]+(/reunions/reponse/\S+)", text)


def test_email_buttons_open_page_with_answer_preselected(client, durand):
    page_link, *received = links_received("durand@chu.invalid")
    assert "?" not in page_link
    assert len(received) == 3
    for path, label in zip(received, ("Je viens", "Je participe à distance", "Je ne peux pas"), strict=True):
        page = client.get(path).text
        assert re.search(r"checked[^>]*>\s*<label[^>]*>" + label, page)
    durand.refresh_from_db()
    assert durand.answer == "", "opening a link answers nothing"


def test_cancelled_meeting_shows_reason_and_accepts_no_answer(client, meeting, durand):
    meetings.cancel(meeting=meeting, reason="Salle fermée")
    page = client.get(link(durand)).text
    assert "Cette réunion est annulée" in page
    assert "Salle fermée" in page
    client.post(link(durand), {"answer": "on_site"})
    durand.refresh_from_db()
    assert durand.answer == ""


def test_a_link_answers_for_one_person_only(client, meeting, durand):
    client.post(link(durand), {"answer": "no"})
    assert meeting.invitees.get(person__last_name="Petit").answer == ""


def test_tampered_link_is_rejected(client, durand):
    token = MeetingAnswerLink(durand).token
    payload, signature = token.split(":", 1)
    other_payload = MeetingAnswerLink(durand.meeting.invitees.get(person__last_name="Petit")).token.split(
        ":", 1
    )[0]
    for forged in (
        f"{other_payload}:{signature}",
        token[:-1] + ("A" if token[-1] != "A" else "B"),
        payload,
        "x" * 3000,
        "\u00e9",
    ):
        response = client.get(reverse("meeting_answer", args=[forged]))
        assert response.status_code == 404
        assert "Ce lien n’est plus valable" in response.text
        assert (response["X-Robots-Tag"], response["Referrer-Policy"]) == (
            "noindex, noarchive",
            "strict-origin",
        )
        assert client.post(reverse("meeting_answer", args=[forged]), {"answer": "no"}).status_code == 404


def test_uninvited_attendee_has_no_link(client, durand):
    durand.invited_at = None
    durand.save()
    assert client.get(link(durand)).status_code == 404


def test_url_contains_no_personal_data(durand):
    assert "durand" not in link(durand).lower()
    assert len(link(durand)) < 130


def test_cross_site_answer_is_refused(durand):
    csrf_client = Client(enforce_csrf_checks=True)
    assert csrf_client.post(link(durand), {"answer": "no"}).status_code == 403
    durand.refresh_from_db()
    assert durand.answer == ""


def test_page_query_count_is_bounded(client, durand, django_assert_max_num_queries):
    with django_assert_max_num_queries(12):
        client.get(link(durand))


def test_link_expires_two_days_after_meeting(client, meeting, durand):
    with time_machine.travel(meeting.ends_at + timedelta(days=2)):
        assert "Ce lien n’est plus valable" in client.get(link(durand)).text
