"""Tests of the relevance of the site search, on the demo data."""

import re
from pathlib import Path

from cms.site.search.models import SearchEntry
from cms.site.search.ranking import run_search
from cms.site.search.views import SearchParameters
from tests.demo.base import DemoTestCase, FullSizeTestCase

MIN_PASSING_SEARCHES = 54


def get_failed_searches() -> dict[str, list[str]]:
    """Return the first three titles of each search of searches.txt that misses an expected result."""
    lines = Path(__file__).with_name("searches.txt").read_text().splitlines()
    searches = dict(line.split(" : ") for line in lines if line and not line.startswith("#"))
    assert len(searches) == 60
    titles = dict(SearchEntry.objects.values_list("pk", "title"))
    failed = {}
    for text, expected in searches.items():
        first = [" ".join(titles[pk].split()) for pk in run_search(SearchParameters(text)).ids[:3]]
        if not all(re.search(pattern, "\n".join(first), re.MULTILINE) for pattern in expected.split(" ; ")):
            failed[text] = first
    return failed


class TestSearch(DemoTestCase):
    def test_realistic_searches_rank_expected_results_in_first_three(self):
        failed = get_failed_searches()
        assert 60 - len(failed) >= MIN_PASSING_SEARCHES, failed


class TestSearchAtFullSize(FullSizeTestCase, TestSearch):
    """The same tests, on the full size."""
