"""A subprocess that submits several wrong passwords concurrently.

    python -m tests.association.people.accounts.drill EMAIL THREADS [local-cache]

It prints "ready", waits for a line on stdin, then prints how many passwords were actually checked.
"""

import os
import sys
import threading

import django
from django.conf import settings
from django.test import Client

compared = 0
counting = threading.Lock()


def count_password_checks():
    """Patch `User.check_password` to count its calls."""
    from association.people.models import User

    check = User.check_password

    def counted(self, password):
        global compared
        with counting:
            compared += 1
        return check(self, password)

    User.check_password = counted


def attempt(address, number):
    from django.db import connection

    Client().post("/compte/login/", {"login": address, "password": f"mauvais mot de passe {number}"})
    connection.close()


def main(address, threads):
    os.environ.setdefault("ALLOWED_HOSTS", "testserver")
    if "local-cache" in sys.argv:
        settings.CACHES["default"] = {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}
    django.setup()
    count_password_checks()
    workers = [threading.Thread(target=attempt, args=(address, number)) for number in range(threads)]
    Client().get("/compte/login/")  # Otherwise each thread would load the URLs and the templates.
    sys.stdout.write("ready\n")
    sys.stdout.flush()
    sys.stdin.readline()
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    sys.stdout.write(f"{compared}\n")


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
