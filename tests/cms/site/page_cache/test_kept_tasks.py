"""The costly tasks of the back office's home page, which the process cache keeps."""

from datetime import timedelta

from cms.backoffice import dashboard
from cms.core import shared_cache
from cms.core.dated import today
from cms.site.page_cache.process_cache import ProcessCache
from cms.site.pages.models import Theme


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
