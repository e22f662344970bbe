"""A fake search source whose entries are defined by each test."""

from urllib.parse import urlencode

from django.http import QueryDict

from cms.site.pages.indexing.search_kinds import NEWS_SEARCH_KIND, PAGE_SEARCH_KIND, SearchKind
from cms.site.search import indexing
from cms.site.search.models import SearchEntry
from cms.site.search.ranking import run_search
from cms.site.search.registry import Entry, Source
from cms.site.search.views import SearchParameters, build_result_items

GUIDELINES = SearchKind("referentiels", "Référentiels", order=10)
KINDS = {kind.slug: kind for kind in (NEWS_SEARCH_KIND, PAGE_SEARCH_KIND, GUIDELINES)}


def get_entry(title):
    return SearchEntry.objects.get(title=title)


def search_items(**query):
    """Search with the parameters of a query string, and return the results, in order."""
    results = run_search(SearchParameters.from_query_string(QueryDict(urlencode(query, doseq=True))))
    return build_result_items(results.ids, results)


def search_titles(**query):
    return [item["entry"].title for item in search_items(**query)]


class FakeSearchSource:
    """An in-memory search source whose entries the test controls."""

    def __init__(self):
        self.things = {}
        self.source = Source("shelf", model=SearchEntry, kinds=tuple(KINDS.values()), entries=self.entries)

    def entries(self, ids):
        return [self.things[key] for key in ids if key in self.things]

    def put(self, title, text="", kind=PAGE_SEARCH_KIND, key=None, **fields):
        key = key or len(self.things) + 1
        self.things[key] = Entry(key, kind, title, url=f"/essai-{key}/", text=text, **fields)
        return key

    def store(self, *keys):
        """Index the given keys, or all entries when none is given."""
        return indexing.refresh_entries(self.source, keys or range(1, 1 + max(self.things)))
