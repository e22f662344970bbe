"""Validity of a convocation: notice period, who may call the meeting, and a future date."""

import pytest

from association.governance.meetings.services import convocation
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    reload_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf


@pytest.mark.django_db
def test_short_notice_needs_a_reason_which_the_convocation_gives(secretary_client):
    meeting = create_assembly(per_college=1, convened=False, in_days=2)
    with pytest.raises(BusinessRuleError, match="indiquez le motif de l’urgence"):
        convocation.convene(meeting=meeting, short_notice_reason=" ")
    url = meeting_action_url(meeting, "convoquer")
    reason = "Réponse attendue par l’ARS"
    assert "Motif de l’urgence" in get_html(secretary_client.get(url))
    secretary_client.post(url, {"short_notice_reason": reason, "signer_name": "Dr Anne Martin"})
    assert reload_meeting(meeting).short_notice_reason == reason
    assert reason in Message.objects.first().text
    assert reason in parse_pdf(secretary_client.get(meeting_action_url(meeting, "convocation")).content).words
    in_time = create_draft_meeting(meeting.body)
    assert "Motif de l’urgence" not in get_html(
        secretary_client.get(meeting_action_url(in_time, "convoquer"))
    )
