"""Badges and the attendance sheet, which are valid for check-in at one meeting only."""

import pytest

from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.meetings.services.badge_codes import make_badge_code
from association.governance.models import Presence
from tests.association.governance.console_helpers import console_url, post_check_in
from tests.association.governance.factories import (
    create_assembly,
    create_deputy,
    get_participant,
    move_start_to_now,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return move_start_to_now(create_assembly(per_college=2))


def test_scanned_badge_checks_in_its_member(secretary_client, meeting):
    member = get_participant(meeting, "Hôpitaux 1")
    create_deputy(member.organisation)  # The badge identifies the holder, so no question is asked.
    assert "Hôpitaux 1 : arrivée enregistrée" in post_check_in(
        secretary_client, meeting, make_badge_code(member)
    )
    # When the scanner fails, the code is typed in groups as printed, in lower case.
    typed = format_code_in_groups(make_badge_code(get_participant(meeting, "Libéraux 2"))).lower()
    assert "Libéraux 2 : arrivée enregistrée" in post_check_in(secretary_client, meeting, typed)
    assert "déjà dans la salle" in post_check_in(secretary_client, meeting, typed)
    assert Presence.objects.count() == 2


def test_check_in_documents_are_generated(secretary_client, meeting):
    for name in ("attendance_sheet", "badges"):
        response = secretary_client.get(console_url(meeting, name))
        assert response.headers["Content-Type"] == "application/pdf"
        assert response.content.startswith(b"%PDF") and len(response.content) > 5000
    assert console_url(meeting, "badges") in secretary_client.get(console_url(meeting)).text
