"""The costly tasks of the back office's home page, which the process cache keeps."""

from datetime import timedelta

from association.governance.meetings.backoffice.next_meetings import get_next_meetings_panel
from association.governance.meetings.services import convocation, roll_updates
from association.governance.models import Body
from cms.backoffice import dashboard
from cms.core import shared_cache
from cms.core.dated import today
from cms.site.page_cache.process_cache import ProcessCache
from cms.site.pages.models import Theme
from tests.association.governance import factories
from tests.factories import create_person


def test_task_is_kept_until_its_data_changes_or_the_day_ends(site, monkeypatch):
    monkeypatch.setattr(shared_cache, "_backends", [ProcessCache()])
    Theme.objects.all().delete()
    builds = []

    @dashboard.until_changed
    def themes():
        builds.append(None)
        return dashboard.build_panel("Thèmes", Theme.objects.all(), "/", get_url=str)

    themes(None).assigned_to = "Communication"
    assert (themes(None).count, themes(None).assigned_to, len(builds)) == (0, "", 1)
    Theme.objects.create(name="Sein", slug="sein")
    assert (themes(None).count, len(builds)) == (1, 2)
    monkeypatch.setattr(dashboard, "today", lambda: today() + timedelta(days=1))
    assert (themes(None).count, len(builds)) == (1, 3)


def test_count_of_members_to_convene_follows_the_seats_and_the_roll(site, monkeypatch):
    monkeypatch.setattr(shared_cache, "_backends", [ProcessCache()])
    board = factories.create_bodies()[Body.Kind.BOARD]
    factories.create_mandate(factories.create_seat(board), create_person(email="une@membres.invalid"))
    meeting = convocation.convene(meeting=factories.create_draft_meeting(board)).meeting

    def describe_tasks():
        return str(get_next_meetings_panel(None).entries)

    assert "à ajouter aux convoqués" not in describe_tasks()
    seat = factories.create_seat(board, label="Siège 2")
    factories.create_mandate(seat, create_person(email="autre@membres.invalid"))
    assert "1 membre à ajouter aux convoqués" in describe_tasks()
    roll_updates.update_roll(meeting=meeting)
    assert "à ajouter aux convoqués" not in describe_tasks()
