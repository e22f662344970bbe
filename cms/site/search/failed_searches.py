"""The totals of the searches that found nothing, from which staff add synonyms or pages."""

import re
from collections.abc import Mapping
from datetime import timedelta

from django.db.models import F
from django.utils import timezone

from cms.site.search.models import MAX_FAILED_SEARCHES_SHOWN, FailedSearch
from cms.site.search.pins import get_pinned_id
from cms.site.search.ranking import run_search
from cms.site.search.views import MAX_QUERY_LENGTH, SearchParameters, clean_query_text

RETENTION = timedelta(days=90)
#: Beyond this number the rarest are deleted, so that a flood cannot fill the table.
MAX_STORED = 1000
#: An e-mail address, a link, a date or a long number may identify somebody.
IDENTIFIER_PATTERN = re.compile(r"@|://|(\d\W?){5}")


def clean_failed_search(text: str) -> str:
    """Return the text of a search as it is counted, or "" if it must not be stored."""
    text = clean_query_text(text).lower()[:MAX_QUERY_LENGTH].strip()
    return "" if IDENTIFIER_PATTERN.search(text) else text


def add_failed_searches(counts: Mapping[str, int]) -> None:
    """Add to the total of each cleaned text."""
    texts = sorted(counts)
    today = timezone.localdate()
    FailedSearch.objects.bulk_create(
        [FailedSearch(text=text, last_searched_on=today) for text in texts], ignore_conflicts=True
    )
    for text in texts:
        FailedSearch.objects.filter(text=text).update(count=F("count") + counts[text], last_searched_on=today)
    FailedSearch.objects.exclude(pk__in=FailedSearch.objects.values("pk")[:MAX_STORED]).delete()


def delete_obsolete_searches() -> None:
    """Delete the searches that nobody has repeated for RETENTION, and the listed ones that now succeed."""
    FailedSearch.objects.filter(last_searched_on__lt=timezone.localdate() - RETENTION).delete()
    for search in FailedSearch.objects.all()[:MAX_FAILED_SEARCHES_SHOWN]:
        if get_pinned_id(search.text) or not run_search(SearchParameters(search.text)).has_failed:
            search.delete()
