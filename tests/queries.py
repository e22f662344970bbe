"""Counts the queries of a test, without those that depend on the installation."""

import re

from django.db import connection
from django.test.utils import CaptureQueriesContext

#: What a page for everybody may ask, nothing being kept.
MOST_QUERIES = 12
#: Queries beyond the usual, for the addresses that begin with a pattern, and what they are for.
MORE = {
    "/formations/": 5,  # half-days, who pays, the guidelines taught, what people say
    "/etablissements/.": 4,  # licences, associated sites, boards, services
    "/aide/.": 1,  # whether a crisis has opened the directory
    "/rcp/.": 2,  # the ways to the facilities and to the DCC; in the finder, a second search
    "/observatoire/$": 1,  # the latest reports, beside the bulletin and the sentinels
    "/projets/.": 3,  # phases, steps, partners, papers, grants and calls
    "/adherents/[a-z]": 2,  # which of its sites the directory of facilities has, and where that is
}
#: The cache is a table here and Redis elsewhere; a savepoint asks nothing.
ASIDE = ("django_cache", "SAVEPOINT")


class Questions(CaptureQueriesContext):
    """`with Questions() as asked:` then `len(asked)`."""

    def __init__(self):
        super().__init__(connection)

    @property
    def captured_queries(self):
        return [
            query for query in super().captured_queries if not any(each in query["sql"] for each in ASIDE)
        ]


def budget_of(path):
    """How many queries the page for everybody at this address may ask."""
    return MOST_QUERIES + sum(number for beginning, number in MORE.items() if re.match(beginning, path))


def queries_of(client, path):
    """What a page costs, once what is looked up once for all (the address of the site) is known."""
    client.get(path)
    with Questions() as asked:
        assert client.get(path).status_code == 200, path
    return len(asked)
