"""Concurrent writers that all update the same row, for test_serving.py.

Usage: python -m tests.project.drill PROCESSES THREADS TIMES PK
"""

import os
import sys
import threading

import django

django.setup()

from django.db import OperationalError, connection, transaction  # noqa: E402

from cms.ops.jobs.models import Worker  # noqa: E402

errors = []


def increment_counter(pk, times):
    for _ in range(times):
        try:
            with transaction.atomic():
                row = Worker.objects.get(pk=pk)
                row.pid += 1
                row.save()
        except OperationalError as error:
            errors.append(str(error))
    connection.close()


if __name__ == "__main__":
    processes, threads, times, pk = *map(int, sys.argv[1:4]), sys.argv[4]
    for _ in range(processes - 1):
        if not os.fork():
            break
    counting = [threading.Thread(target=increment_counter, args=(pk, times)) for _ in range(threads)]
    for thread in counting:
        thread.start()
    for thread in counting:
        thread.join()
    sys.stdout.write("".join(f"{error}\n" for error in errors))
