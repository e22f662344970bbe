"""Meetings held without Maillage and recorded afterwards from their signed minutes."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from association.governance.meetings.espace.my_meetings import get_past_participations
from association.governance.models import RegisterEntry
from association.governance.register.services import verify_register
from cms.mail.models import Message
from tests.association.governance.backoffice_helpers import (
    get_action_labels,
    get_meeting_detail,
    meeting_action_url,
)
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import create_assembly, get_participant

pytestmark = pytest.mark.django_db
PDF = b"%PDF-1.7\n%%EOF"


def test_past_meeting_enters_the_register_with_its_signed_minutes(secretary_client):
    meeting = create_assembly(per_college=1, convened=False, in_days=-2)
    assert not meeting.items.exists()
    assert get_action_labels(secretary_client, meeting)[0] == "Joindre le procès-verbal signé"
    url = meeting_action_url(meeting, "exemplaire-signe")
    data = {"on": f"{timezone.localdate():%d/%m/%Y}"}
    assert list(secretary_client.post(url, data).context["form"].errors) == ["signed"]
    for _ in range(2):
        secretary_client.post(url, data | {"signed": SimpleUploadedFile("pv.pdf", PDF)})
    assert RegisterEntry.objects.get().meeting == meeting and verify_register(meeting.body) is None
    assert secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue() == PDF
    page = get_meeting_detail(secretary_client, meeting)
    assert "enregistrée après coup" in page and "Word" not in page
    assert not Message.objects.exists()

    participant = get_participant(meeting, "Hôpitaux 1")
    assert not participant.meeting.participants.of_held_meetings().exists(), "nobody is counted as absent"
    assert list(get_past_participations(create_account_for(participant.person))) == [participant]
