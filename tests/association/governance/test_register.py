"""The register of approved minutes: gapless numbering, sealing, and verification online and in exports."""

from datetime import UTC, datetime, timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import convocation, minutes
from association.governance.models import Meeting, RegisterEntry
from cms.core.dated import today
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_draft_meeting,
    end_meeting,
    mark_present,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.register_helpers import run_verify_register
from tests.association.governance.vote_helpers import (
    create_open_assembly,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def create_register_entry(meeting):
    """Close an open meeting, draft and approve its minutes, and return the register entry."""
    end_meeting(reload_meeting(meeting))
    minutes.draft_minutes(meeting=meeting)
    minutes.approve_minutes(meeting=meeting, on=today())
    return RegisterEntry.objects.get(meeting=meeting)


def open_next_meeting(meeting):
    """Open another meeting of the same body."""
    other = create_draft_meeting(meeting.body)
    convocation.convene(meeting=other)
    mark_present(other, *[f"Hôpitaux {number}" for number in range(1, 5)])
    return start_meeting(other)


def test_minutes_approved_late_get_the_number_reserved_for_their_meeting(secretary_client):
    june = create_open_assembly()
    meetings_by_month = dict(
        zip((6, 9, 12), (june, open_next_meeting(june), open_next_meeting(june)), strict=True)
    )
    for month, meeting in meetings_by_month.items():
        end_meeting(reload_meeting(meeting))
        moment = datetime(2025, month, 4, 18, tzinfo=timezone.get_default_timezone())
        Meeting.objects.filter(pk=meeting.pk).update(starts_at=moment, ends_at=moment + timedelta(hours=3))
        minutes.draft_minutes(meeting=meeting)
    page = get_html(secretary_client.get(meeting_action_url(meetings_by_month[12], "approuver")))
    assert "AG 2025-3 du registre" in page
    assert "réservé aux séances antérieures : mercredi 4 juin 2025 et jeudi 4 septembre 2025" in page
    for month in (12, 6):
        minutes.approve_minutes(meeting=meetings_by_month[month], on=today())
    assert [str(register_entry) for register_entry in RegisterEntry.objects.order_by("position")] == [
        "AG 2025-3",
        "AG 2025-1",
    ]
    # A meeting held on paper is recorded after the others were approved.
    forgotten = open_next_meeting(june)
    end_meeting(reload_meeting(forgotten))
    Meeting.objects.filter(pk=forgotten.pk).update(starts_at=datetime(2025, 2, 4, 18, tzinfo=UTC))
    minutes.draft_minutes(meeting=forgotten)
    minutes.approve_minutes(meeting=forgotten, on=today())
    entry = RegisterEntry.objects.get(meeting=forgotten)
    assert str(entry) == "AG 2025-2"
    assert "intact" in run_verify_register()


def test_approving_minutes_on_meeting_day_shows_warning(secretary_client):
    meeting = create_open_assembly()
    end_meeting(meeting)
    minutes.draft_minutes(meeting=meeting)
    page = get_html(secretary_client.get(meeting_action_url(meeting, "approuver")))
    assert "est généralement approuvé à la séance suivante" in page
