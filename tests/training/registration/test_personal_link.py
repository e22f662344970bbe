"""Tests of what a participant does with the link of their registration, without signing in."""

import pytest

from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
VIDEO_URL = "https://visio.invalid/42"


@pytest.fixture
def registration(site, course):
    session = training_factories.create_session(course, modality="remote", remote_link=VIDEO_URL)
    return register_people(session, create_professional())[0]


def test_email_and_calendar_file_hold_the_video_link(client, registration):
    [message] = get_emails_to("pro1@exemple.invalid")
    assert VIDEO_URL in message.text
    link = extract_link(message, "/inscription/")
    assert 'href="?agenda=1"' in client.get(link).text
    assert f"URL:{VIDEO_URL}" in client.get(link, {"agenda": 1}).text
    assert client.get(link, {"agenda": 2}).status_code == 404
