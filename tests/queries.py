"""Helpers that count a test's SQL queries, excluding those that depend on the installation."""

import re

from django.db import connection
from django.test.utils import CaptureQueriesContext

#: The query budget of a public page when nothing is cached.
MAX_PUBLIC_PAGE_QUERIES = 12
#: Extra queries allowed for the paths that start with a pattern, with the reason.
EXTRA_QUERIES_BY_PATH = {
    "/formations/": 5,  # half-days, funders, related guidelines, participant feedback
    "/formations/.": 5,  # the timetable, the pictures, and the companies that the text names
    "/etablissements/.": 4,  # licences, associated sites, boards, services
    "/aide/.": 1,  # whether an active crisis enables the directory
    "/rcp/.": 2,  # links to the facilities and the DCC; a second search in the finder
    "/observatoire/$": 1,  # the latest reports, next to the bulletin and the sentinel survey
    "/projets/.": 3,  # phases, steps, partners, attachments, grants and funding calls
    "/adherents/[a-z]": 2,  # the member's sites listed in the facility directory, and that page's URL
}
#: Not counted: the cache is a table in tests but Redis elsewhere, and a savepoint reads no data.
IGNORED_SQL = ("django_cache", "SAVEPOINT")


class CapturedQueries(CaptureQueriesContext):
    """A context manager that captures SQL queries, except cache queries and savepoints."""

    def __init__(self):
        super().__init__(connection)

    @property
    def captured_queries(self):
        return [
            query
            for query in super().captured_queries
            if not any(fragment in query["sql"] for fragment in IGNORED_SQL)
        ]


def get_query_budget(path):
    """Return the number of queries allowed for the public page at this path."""
    return MAX_PUBLIC_PAGE_QUERIES + sum(
        extra for pattern, extra in EXTRA_QUERIES_BY_PATH.items() if re.match(pattern, path)
    )


def count_page_queries(client, path):
    """Count the queries of a page, after a first request has filled one-time lookups such as the site URL."""
    client.get(path)
    with CapturedQueries() as captured:
        assert client.get(path).status_code == 200, path
    return len(captured)
