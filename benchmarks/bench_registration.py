"""People signing up for trainings over HTTP, beside a bare view that writes a row of the same form.

    make bench-registration        (python -m benchmarks.bench_registration; PostgreSQL)

200 people ask for the 20 places of one session, 16 at once, through gunicorn as in production
(gunicorn.conf.py): 20 have one, 180 wait, in order. Then 2,000 registrations over 50 sessions. In the same
round the same clients post the same form to a view that inserts one row, behind the same server and
middleware. Medians of BENCH_ROUNDS (3):

    asked, confirmed, waiting, errors, oversold    of the one session, of all the rounds
    per_minute                                     registrations a minute, over the 50 sessions
    ratio_to_bare_post                             the same over bare inserts a minute (goal: 0.35 at least)
"""

import os
from collections import Counter

from benchmarks import databases, measuring, serving, voters
from benchmarks.measuring import SMOKE
from benchmarks.posting import map_concurrently

PEOPLE, PLACES, SESSIONS, MANY = (10, 4, 2, 20) if SMOKE else (200, 20, 50, 2000)
ROUNDS = int(os.environ.get("BENCH_ROUNDS", 1 if SMOKE else 3))
BARE = "/ecriture-nue/"


def benchmark():
    with databases.scratch_database(serving=True) as environment:
        from django.core.management import call_command
        from django.db import connection

        from tests.training import making

        call_command("load_reference", verbosity=0)
        course = making.published_course()
        people = [person for _, person in voters.represented(PEOPLE)]
        profession = voters.professions(people)
        browsers = [voters.Browser(person.user, profession=profession) for person in people]
        with connection.cursor() as cursor:
            cursor.execute("CREATE TABLE bare_row (id bigserial PRIMARY KEY, text varchar(50))")
        measuring.vacuum()
        with serving.gunicorn("benchmarks.bare_post:application", environment) as port:
            rounds, medians = measuring.rounds(ROUNDS, lambda: one_round(port, course, browsers))
    summed_names = ("asked", "confirmed", "waiting", "errors", "oversold")
    return {name: sum(result[name] for result in rounds) for name in summed_names} | {
        "per_minute": medians["per_minute"],
        "bare_per_minute": medians["bare_per_minute"],
        "ratio_to_bare_post": round(medians["per_minute"] / medians["bare_per_minute"], 2),
    }


def one_round(port, course, browsers):
    from django.core.cache import cache

    cache.clear()  # Each round is another day for the daily limit of sign-ups per account.
    contested_session, *other_sessions = [create_course_session(course) for _ in range(1 + SESSIONS)]
    map_concurrently(lambda browser: browser.opens(port, get_registration_path(contested_session)), browsers)
    taken, _ = map_concurrently(
        lambda browser: browser.sends(port, get_registration_path(contested_session)).status == 302, browsers
    )
    states = Counter(contested_session.registrations.values_list("state", flat=True))
    attempts = [
        (browser, other_sessions[(rank + turn) % SESSIONS])
        for turn in range(MANY // len(browsers))
        for rank, browser in enumerate(browsers)
    ]
    _, bare = map_concurrently(lambda pair: pair[0].sends(port, BARE), attempts)
    many, spent = map_concurrently(
        lambda pair: pair[0].sends(port, get_registration_path(pair[1])).status == 302, attempts
    )
    return {
        "asked": len(browsers),
        "confirmed": states["confirmed"],
        "waiting": states["waiting"],
        "errors": taken.count(False) + many.count(False),
        "oversold": max(0, states["confirmed"] - PLACES),
        "per_minute": round(len(attempts) * 60 / spent),
        "bare_per_minute": round(len(attempts) * 60 / bare),
    }


def get_registration_path(session):
    return f"/espace/formation/session/{session.pk}/"


def create_course_session(course):
    from tests.training import making

    return making.session(course, days=60, capacity=PLACES)


if __name__ == "__main__":
    databases.run(benchmark, sqlite=False)
