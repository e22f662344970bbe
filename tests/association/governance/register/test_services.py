"""The register of approved minutes: gapless numbering, sealing, and verification online and in copies."""

from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings import document_kinds
from association.governance.models import RegisterEntry, Resolution
from association.governance.register import services
from association.governance.register.rules import get_next_minutes_number
from cms.documents.services import add_version
from tests.association.governance import row_factories
from tests.association.governance.register_helpers import make_tampered_copy, run_verify_register
from tests.association.governance.votes.scenes import update
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

MINUTES = b"%PDF-1.7 minutes"


def create_meeting(body, month, year=2025, state="drafted"):
    starts_at = datetime(year, month, 4, 12, tzinfo=UTC)
    meeting = row_factories.create_meeting(body, state=state)
    return update(meeting, starts_at=starts_at, ends_at=starts_at + timedelta(hours=2))


def enter(meeting):
    add_version(kind=document_kinds.MINUTES, record=meeting, content=MINUTES)
    return services.add_register_entry(meeting, MINUTES)


@shared_fixture
def entries():
    """The three entries of a board, of which the first has a decision."""
    body = update(row_factories.create_body("board"), name="Conseil", short_name="CA")
    meetings = [create_meeting(body, month) for month in (3, 6, 9)]
    item = row_factories.create_item(meetings[0])
    for state in ("adopted", "withdrawn"):
        row_factories.create_resolution(item, state)
    return [enter(meeting) for meeting in meetings]


def test_entries_are_numbered_and_chained_with_their_decisions(entries):
    assert [(str(entry), entry.position) for entry in entries] == [
        (f"CA 2025-{rank}", rank) for rank in (1, 2, 3)
    ]
    assert [entry.record["decisions"] for entry in entries] == [[["Texte", "adopted"]], [], []]
    assert run_verify_register() == "Conseil (3)\u00a0: intact.\n"


def test_numbers_start_again_each_year_and_in_each_body(entries):
    with record_effects() as effects:
        next_year = enter(create_meeting(entries[0].body, 1, 2026))
    other = enter(create_meeting(row_factories.create_body(), 12))
    assert [(entry.number, entry.position) for entry in (next_year, other)] == [(1, 4), (1, 1)]
    assert (effects.actions, effects.emails) == (["governance.enter_register"], [])


def test_number_is_reserved_for_each_earlier_meeting_of_the_year_that_awaits_approval(entries):
    body = entries[0].body
    waiting = [create_meeting(body, 1, state="open"), create_meeting(body, 10)]
    create_meeting(body, 2, state="cancelled")
    create_meeting(body, 2, 2024)
    create_meeting(body, 12)
    create_meeting(row_factories.create_body(), 2)
    november = create_meeting(body, 11)
    assert services.get_earlier_unapproved_meetings(november) == waiting
    assert [enter(meeting).number for meeting in (november, *waiting)] == [6, 4, 5]


@given(st.permutations(range(1, 6)))
def test_numbers_follow_meeting_dates_not_approval_order(order):
    assigned = {}
    for rank in order:
        earlier = sum(other < rank for other in set(order) - assigned.keys())
        assigned[rank] = get_next_minutes_number(assigned.values(), earlier)
    assert all(rank == number for rank, number in assigned.items())


def test_verification_reports_the_first_entry_that_was_altered_or_removed(entries):
    first, second, third = entries
    Resolution.objects.update(text="Le budget est rejeté.")
    assert f"{first}, les décisions affichées" in run_verify_register()
    with third.meeting.minutes.storage.open(third.meeting.minutes.name, "wb") as file:
        file.write(b"%PDF-1.7 another")
    assert f"{third}, le fichier du procès-verbal" in run_verify_register()
    update(second, record=second.record | {"approved_on": "2020-01-01"})
    assert services.verify_register(first.body).name == str(second)
    assert "1 registre n’est pas intact." in run_verify_register()
    RegisterEntry.objects.filter(pk=first.pk).delete()
    assert f"{second}, il manque l’inscription de rang 1" in run_verify_register()


def test_copy_is_verified_without_the_site(entries, tmp_path):
    copy = tmp_path / "registre.zip"
    copy.write_bytes(services.export_register(entries[0].body))
    assert run_verify_register(copy) == "registre.zip\u00a0: intact.\n"
    copy.write_bytes(make_tampered_copy(copy.read_bytes()))
    assert f"{entries[0]}, son contenu" in run_verify_register(copy)
    copy.write_bytes(b"not a ZIP")
    assert "pas la copie d’un registre" in run_verify_register(copy)


def test_copy_shows_which_minutes_were_missing(entries):
    entries[1].meeting.issued_documents.all().delete()
    failure = services.verify_copy(BytesIO(services.export_register(entries[0].body)))
    assert (failure.name, failure.reason) == (str(entries[1]), "son procès-verbal est introuvable")


@pytest.mark.django_db
def test_copy_made_by_an_earlier_version_is_still_verified():
    """In this file, a rejected decision of the second minutes was changed to adopted."""
    copy = Path(__file__).parents[1] / "data/registre-altere.zip"
    assert "CA 2026-2, son contenu" in run_verify_register(copy)
