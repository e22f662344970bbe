"""A process that records visits to a page from several threads, as a web worker does.

Usage: `python -m tests.cms.site.traffic.drill.write PAGE VISITS`.
"""

import sys
import threading

import django

django.setup()

from cms.site.traffic import buffer  # noqa: E402
from tests.cms.site.traffic.drill import wait_for_start_signal  # noqa: E402

THREADS = 4


def visit(page, number):
    for _ in range(number):
        assert buffer.record_visit(page)


if __name__ == "__main__":
    page = int(sys.argv[1])
    visits = int(sys.argv[2])
    wait_for_start_signal()
    threads = [threading.Thread(target=visit, args=(page, visits // THREADS)) for _ in range(THREADS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
