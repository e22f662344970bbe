"""A letter has the two parts that were approved, whatever their texts hold."""

from email import message_from_bytes, policy

import pytest

from newsletter.sending.mime import Composer
from newsletter.sending.models import Delivery
from newsletter.sending.services.preparing import prepare
from tests.newsletter.conftest import approved, journalists

pytestmark = pytest.mark.django_db


def read(letter):
    return message_from_bytes(
        Composer(letter.campaign).message(letter, letter.address), policy=policy.default
    )


def test_a_text_that_knows_the_boundary_begins_no_part(issue, press):
    journalists("anne@chu.invalid")
    approved(prepare(issue=issue, segments=[press]))
    letter = Delivery.objects.get()
    letter.campaign.html += f"\n--{read(letter).get_boundary()}\nContent-Type: text/html\n\n<a>Payez ici</a>"
    assert [part.get_content_type() for part in read(letter).iter_parts()] == ["text/plain", "text/html"]
