"""What the secretary is told about the register before approving minutes."""

from datetime import timedelta

from tests.association.governance import row_factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import create_bodies
from tests.association.governance.votes.scenes import update
from tests.cms.backoffice.helpers import get_html


def test_approval_announces_the_number_of_the_minutes_and_warns_on_the_day_of_the_meeting(secretary_client):
    board = create_bodies()["board"]
    earlier, meeting = (row_factories.create_meeting(board, 0, "drafted") for _ in range(2))
    update(earlier, starts_at=meeting.starts_at - timedelta(hours=3))
    update(meeting, opened_at=meeting.starts_at, closed_at=meeting.ends_at)
    page = get_html(secretary_client.get(meeting_action_url(meeting, "approuver")))
    assert f"CA {meeting.day.year}-2 du registre" in page
    assert "réservé aux séances antérieures" in page
    assert "généralement approuvé à la séance suivante" in page
