"""The register of approved minutes: gapless numbering, sealing, and verification online and in exports."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.services import convocation, minutes
from association.governance.models import Meeting, RegisterEntry, Resolution
from association.governance.register import services
from association.governance.register.rules import get_next_minutes_number
from cms.core.dated import today
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_draft_meeting,
    end_meeting,
    mark_present,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.register_helpers import make_tampered_copy, run_verify_register
from tests.association.governance.vote_helpers import (
    build_hand_count,
    create_open_assembly,
    hold_show_of_hands,
)
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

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


@shared_fixture
def entries():
    first = create_open_assembly()
    hold_show_of_hands(first, build_hand_count(8))
    return [
        create_register_entry(first),
        create_register_entry(open_next_meeting(first)),
        create_register_entry(open_next_meeting(first)),
    ]


def test_minutes_are_numbered_without_gap_and_register_verifies(entries):
    year = today().year
    assert [str(register_entry) for register_entry in entries] == [
        f"AG {year}-{number}" for number in (1, 2, 3)
    ]
    assert entries[0].record["decisions"] == [["Le budget est adopté.", "adopted"]]
    assert run_verify_register() == "Assemblée générale (3) : intact.\n"


@given(st.permutations(range(1, 6)))
def test_numbers_follow_meeting_dates_not_approval_order(order):
    assigned = {}
    for rank in order:
        earlier = sum(other < rank for other in set(order) - assigned.keys())
        assigned[rank] = get_next_minutes_number(assigned.values(), earlier)
    assert all(rank == number for rank, number in assigned.items())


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


def test_verification_reports_first_broken_chain_link(entries):
    second = entries[1]
    second.record["approved_on"] = "2020-01-01"
    second.save()
    assert f"{second}, son contenu" in run_verify_register()
    assert "1 registre n’est pas intact." in run_verify_register()


def test_verification_detects_tampered_decision(entries):
    Resolution.objects.update(text="Le budget est rejeté.")
    assert f"{entries[0]}, les décisions affichées" in run_verify_register()


def test_verification_detects_replaced_minutes_file(entries):
    with entries[2].meeting.minutes.storage.open(entries[2].meeting.minutes.name, "wb") as file:
        file.write(b"%PDF-1.7 another")
    assert f"{entries[2]}, le fichier du procès-verbal n’est pas celui" in run_verify_register()


def test_verification_detects_removed_entry(entries):
    RegisterEntry.objects.filter(pk=entries[0].pk).delete()
    assert f"{entries[1]}, il manque l’inscription de rang 1" in run_verify_register()


def test_exported_register_is_verified_offline(entries, tmp_path):
    copy = tmp_path / "registre.zip"
    copy.write_bytes(services.export_register(entries[0].body))
    assert run_verify_register(copy) == "registre.zip : intact.\n"
    copy.write_bytes(make_tampered_copy(copy.read_bytes()))
    assert f"{entries[0]}, son contenu" in run_verify_register(copy)
    copy.write_bytes(b"not a ZIP")
    assert "pas la copie d’un registre" in run_verify_register(copy)


def test_verification_detects_tampered_vote_in_export():
    """In this fixture, a rejected decision of the second minutes was changed to adopted."""
    copy = Path(__file__).parent / "data/registre-altere.zip"
    assert "altere.zip : CA 2026-2, son contenu" in run_verify_register(copy)
