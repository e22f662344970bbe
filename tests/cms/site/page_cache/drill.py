"""Subprocesses that write to the database while test_versions.py reads.

Usage: python -m tests.cms.site.page_cache.drill MODE

- `write TIMES` renames the site that many times, committing each time.
- `die` is killed after its commit and before `versions.end_write()`.
- `hold` calls `versions.begin_write()`, prints "held" and waits to be killed.
"""

import os
import signal
import sys
import time

import django

django.setup()

from django.db import transaction  # noqa: E402

from cms.site.page_cache import versions  # noqa: E402
from cms.site.pages.models import NetworkSettings  # noqa: E402


def rename(name):
    with transaction.atomic():
        NetworkSettings.objects.update(name=name)


if __name__ == "__main__":
    what = sys.argv[1]
    if what == "write":
        for number in range(int(sys.argv[2])):
            rename(f"Nom {number}")
    elif what == "die":
        versions.end_write = lambda mark: os.kill(os.getpid(), signal.SIGKILL)
        rename("Nom d’un mourant")
    else:
        mark = versions.begin_write()
        sys.stdout.write("held\n")
        sys.stdout.flush()
        time.sleep(60)
        versions.end_write(mark)
