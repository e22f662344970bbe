"""Sign-in, sign-up and password reset for an address that has an account, beside one that has none.

    make bench-sign-in        (python -m benchmarks.bench_sign_in)

Medians in milliseconds, with the password hasher of production. known_to_unknown should stay between 0.9 and
1.1: a visitor must not learn from the wait who has an account.
"""

from functools import partial
from itertools import count

from benchmarks import databases, measuring
from benchmarks.measuring import SMOKE

RUNS = 1 if SMOKE else 21
KNOWN = "anne.martin@chu.invalid"
PASSWORD = "un tout autre mot de passe"
FORMS = {"sign_in": "/compte/login/", "sign_up": "/compte/signup/", "reset": "/compte/password/reset/"}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.test import override_settings

        from tests.factories import UserFactory

        UserFactory(email=KNOWN)
        unknown = (f"inconnu{number}@chu.invalid" for number in count())
        with override_settings(ACCOUNT_RATE_LIMITS=False):
            return {name: measure(partial(post, url), unknown) for name, url in FORMS.items()}


def measure(send, unknown):
    send(KNOWN)
    times = measuring.medians({"known": partial(send, KNOWN), "unknown": lambda: send(next(unknown))}, RUNS)
    ratio = round(times["known"] / times["unknown"], 2)
    return {f"{name}_ms": round(value, 1) for name, value in times.items()} | {"known_to_unknown": ratio}


def post(url, email):
    """Send the fields of the three forms: each reads its own."""
    from django.test import Client

    data = {"login": email, "email": email, "password": PASSWORD, "password1": PASSWORD}
    response = Client().post(url, data | {"first_name": "Anne", "last_name": "Martin"})
    assert response.status_code == (200 if url == FORMS["sign_in"] else 302), response.status_code


if __name__ == "__main__":
    databases.run(benchmark)
