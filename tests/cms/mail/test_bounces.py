"""Transactional e-mails that bounce. The formats of bounces are tested with the newsletters."""

import pytest

from cms.mail import bounces, services
from cms.mail.message_queue import message_queue
from cms.mail.models import State
from cms.mail.sender import drain
from tests.cms.mail.bounce_samples import build_complaint, build_delivery_report

pytestmark = pytest.mark.django_db


def get_envelope_sender(sink):
    return next(line for line in sink.commands if line.startswith("mail ")).partition("<")[2].rstrip(">")


@pytest.fixture
def message(sink, make_message, settings):
    settings.NEWSLETTER_BOUNCE_MAILBOX = "imap://retours@reseau.invalid/INBOX"
    message = make_message()
    drain(message_queue)
    return message


def test_bounce_marks_the_message_as_undelivered_once(message, sink):
    for _ in range(2):
        assert bounces.record_report(build_delivery_report(get_envelope_sender(sink)))
    message.refresh_from_db()
    assert (message.get_state_display(), message.reply) == (
        "Non distribué",
        "L’adresse n’existe plus (5.1.1)",
    )
    assert [event.kind for event in message.events.all()] == ["accepted", "bounced"]


def test_bounced_message_can_be_sent_again_to_its_suppressed_address(message, sink):
    bounces.record_report(build_delivery_report(get_envelope_sender(sink)))
    services.resend(message=message, user=None)
    drain(message_queue)
    assert len(sink.taken) == 2


def test_complaint_leaves_message_accepted(message, sink):
    assert bounces.record_report(build_complaint(get_envelope_sender(sink)))
    message.refresh_from_db()
    assert message.state == State.ACCEPTED


def test_return_address_of_one_queue_is_not_valid_for_another():
    address = bounces.make_return_address("letter", 5)
    assert bounces.find_return_address(address.replace("+letter.", "+message.")) is None


def test_bounces_go_to_the_sender_when_the_site_reads_no_mailbox(sink, make_message, settings):
    settings.DEFAULT_FROM_EMAIL = "contact@reseau.invalid"
    make_message()
    drain(message_queue)
    assert get_envelope_sender(sink) == "contact@reseau.invalid"
