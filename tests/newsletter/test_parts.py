"""Tests that a newsletter e-mail has exactly its two approved MIME parts, whatever their content."""

from email import message_from_bytes, policy

import pytest

from newsletter.sending.mime import CampaignEmailBuilder
from newsletter.sending.models import Delivery
from newsletter.sending.services.preparing import prepare_campaign
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.saved_lists import get_sender

pytestmark = pytest.mark.django_db


def read(newsletter):
    return message_from_bytes(
        CampaignEmailBuilder(newsletter.campaign).message(newsletter, newsletter.address),
        policy=policy.default,
    )


def test_boundary_in_text_does_not_start_a_mime_part(issue, press):
    create_press_contacts("anne@chu.invalid")
    create_approved_mailing(prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()))
    delivery = Delivery.objects.get()
    delivery.campaign.html += (
        f"\n--{read(delivery).get_boundary()}\nContent-Type: text/html\n\n<a>Payez ici</a>"
    )
    assert [part.get_content_type() for part in read(delivery).iter_parts()] == ["text/plain", "text/html"]
