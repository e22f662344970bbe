"""Helpers of the tests of the directories and of the observatory."""

import time_machine

from tests.care.factories import local_datetime
from tests.queries import CapturedQueries, count_page_queries


def freeze_on_first_of_march():
    """Return a context in which it is Monday 1 March 2027 at 9:00, as under the `clock` fixture."""
    return time_machine.travel(local_datetime(2027, 3, 1, 9).timestamp(), tick=False)


def move_clock(clock, *when):
    """Move the `clock` fixture to a French local time."""
    clock.move_to(local_datetime(*when).timestamp())


def read_fields(row, *names):
    """Return what the database holds in these columns of a row: a tuple, or the value of a single one."""
    return type(row).objects.filter(pk=row.pk).values_list(*names, flat=len(names) == 1).get()


def normalise_spaces(text):
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def find_growing_pages(client, paths, add_rows):
    """Return the pages whose number of queries changes once `add_rows()` has been called again."""
    add_rows()
    before = {path: count_page_queries(client, path) for path in paths}
    add_rows()
    growing = []
    for path in paths:
        with CapturedQueries() as queries:
            assert client.get(path).status_code == 200, path
        if len(queries) != before[path] and count_page_queries(client, path) != before[path]:
            growing.append(path)
    return growing
