"""A subprocess that submits wrong passwords from several processes and threads at once.

    python -m tests.association.people.accounts.drill EMAIL OTHER_EMAIL

It prints how many passwords were actually checked: for EMAIL with the site's cache, then for OTHER_EMAIL with
a cache in each process. The processes are forked, so that Django starts only once.
"""

import multiprocessing
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import django
from django.contrib.auth import get_user_model
from django.db import connections
from django.test import Client, override_settings

PROCESSES = 3
THREADS = 5
LOCAL_CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}


def count_checked_passwords(address):
    context = multiprocessing.get_context("fork")
    checked = context.Value("i", 0)
    start = context.Barrier(PROCESSES * THREADS, timeout=120)

    def check_password(user, password):
        with checked.get_lock():
            checked.value += 1
        time.sleep(0.2)  # The time of a hash, during which the other attempts arrive.
        return False

    def attempt(number):
        start.wait()
        Client().post("/compte/login/", {"login": address, "password": f"mauvais mot de passe {number}"})

    def attempt_in_threads():
        with ThreadPoolExecutor(THREADS) as pool:
            list(pool.map(attempt, range(THREADS)))

    connections.close_all()
    processes = [context.Process(target=attempt_in_threads) for _ in range(PROCESSES)]
    with patch.object(get_user_model(), "check_password", check_password):
        for process in processes:
            process.start()
    for process in processes:
        process.join()
    assert [process.exitcode for process in processes] == [0] * PROCESSES
    return checked.value


def main(address, other_address):
    django.setup()
    Client().get("/compte/login/")  # Otherwise each thread would load the URLs and the templates.
    with_shared_cache = count_checked_passwords(address)
    with override_settings(CACHES=LOCAL_CACHES):
        with_local_caches = count_checked_passwords(other_address)
    sys.stdout.write(f"{with_shared_cache} {with_local_caches}\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
