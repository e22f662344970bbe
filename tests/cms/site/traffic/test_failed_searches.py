"""Tests of the counting of the searches that found nothing."""

import pytest
import time_machine
from django.utils import timezone

from cms.site.search import failed_searches, index_rebuild
from cms.site.search.models import FailedSearch
from cms.site.traffic.tasks import load_traffic_counts
from tests.cms.site.traffic.conftest import FIREFOX

pytestmark = [pytest.mark.django_db, pytest.mark.search_index]


def get_counts():
    return dict(FailedSearch.objects.values_list("text", "count"))


def test_only_a_search_without_a_full_match_reports_itself(client, site):
    index_rebuild.rebuild()
    for text, is_reported in (("xylophone", True), ("missions xylophone", True), ("missions", False)):
        assert (f'data-search="{text}"' in client.get("/recherche/", {"q": text}).text) == is_reported


def test_searches_are_totalled_unless_they_may_identify_somebody(client):
    headers = {"User-Agent": FIREFOX, "Sec-Fetch-Site": "same-origin"}
    for text in ("Congé  2026", "congé 2026", "zoe@hopital.invalid", "06 11 22 33 44", "\0"):
        client.post("/mesure/", f"search={text}", content_type="text/plain", headers=headers)
        load_traffic_counts()
    assert get_counts() == {"congé 2026": 2}


def test_rarest_and_old_searches_are_deleted(monkeypatch):
    monkeypatch.setattr(failed_searches, "MAX_STORED", 2)
    with time_machine.travel(timezone.now() - 2 * failed_searches.RETENTION):
        failed_searches.add_failed_searches({"ancienne": 9})
    failed_searches.add_failed_searches({"rare": 1, "courante": 2})
    failed_searches.delete_obsolete_searches()
    assert get_counts() == {"courante": 2}
