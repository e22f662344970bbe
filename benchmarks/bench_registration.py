"""Guests signing up for trainings over HTTP, beside a bare view that writes a row of the same form.

    make bench-registration

200 people without an account ask for the 20 places of one session, 16 at once and from one IP address,
through gunicorn as in production (gunicorn.conf.py). They then confirm through their e-mailed link: 20 have a
place and 180 wait. They ask in turn for three kinds of ticket, limited to 10, 5 and 10 places, so that both
the session and its tickets run out. Then 400 forms are sent for 50 sessions. In the same round the same form
is posted to a view that inserts one row, behind the same server and middleware. The benchmark fails if the
session or a kind of ticket is oversold. Medians of BENCH_ROUNDS (3):

    asked, confirmed, waiting, errors, oversold    of the one session, of all the rounds
    confirmations_per_minute                       links confirmed a minute, for the one session
    per_minute                                     forms a minute, over the 50 sessions
    ratio_to_bare_post                             the same over bare inserts a minute (goal: 0.35 at least)
"""

from collections import Counter

from django.core.management import call_command
from django.db import connection

from association.people.models import Profession
from benchmarks import measuring, serving
from benchmarks.measuring import SMOKE
from benchmarks.serving import map_concurrently, post_form
from tests.training import factories as training_factories
from training.catalogue.models import TicketType
from training.registration.models import SignUpRequest
from training.registration.services.guests import SignUpLink

PEOPLE, PLACES, SESSIONS, MANY = (10, 4, 2, 20) if SMOKE else (200, 20, 50, 400)
ROUNDS = measuring.get_size("BENCH_ROUNDS", 3, smoke=1)
#: The limit of each kind of ticket. Together they exceed PLACES.
TICKETS = {"Sur place": PLACES // 2, "Étudiant": PLACES // 4, "À distance": PLACES // 2}
BARE = "/ecriture-nue/"


def measure():
    measuring.progress("Creating the course")
    call_command("load_reference", verbosity=0)
    course = training_factories.create_published_course()
    for rank, (label, capacity) in enumerate(TICKETS.items()):
        TicketType.objects.create(course=course, label=label, capacity=capacity, sort_order=rank)
    answers = {
        "first_name": "Anne",
        "last_name": "Martin",
        "profession": Profession.objects.get(code="10").pk,
        "organisation": "Cabinet du Tarn",
    }
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE bare_row (id bigserial PRIMARY KEY, text varchar(50))")
    measuring.vacuum()
    with serving.gunicorn("benchmarks.bare_post:application") as port:
        rounds, medians = measuring.rounds(ROUNDS, lambda: one_round(port, course, answers))
    if oversold := sum(result["oversold"] for result in rounds):
        raise AssertionError(f"{oversold} seats or tickets were oversold")
    summed_names = ("asked", "confirmed", "waiting", "errors", "oversold")
    return {name: sum(result[name] for result in rounds) for name in summed_names} | {
        "confirmations_per_minute": medians["confirmations_per_minute"],
        "per_minute": medians["per_minute"],
        "bare_per_minute": medians["bare_per_minute"],
        "ratio_to_bare_post": round(medians["per_minute"] / medians["bare_per_minute"], 2),
    }


def one_round(port, course, answers):
    tickets = list(course.ticket_types.values_list("pk", flat=True))

    def sign_up(session, rank, path=None):
        form = answers | {
            "email": f"invite{session.pk}.{rank}@demo.invalid",
            "ticket_type": tickets[rank % len(tickets)],
        }
        return post_form(port, path or f"/formation/session/{session.pk}/", form, visitor=rank // PEOPLE)

    SignUpRequest.objects.all().delete()  # Unconfirmed requests count against their IP address.
    contested, *others = [
        training_factories.create_session(course, days=60, capacity=PLACES) for _ in range(1 + SESSIONS)
    ]
    asked, _ = map_concurrently(lambda rank: sign_up(contested, rank), range(PEOPLE))
    links = [SignUpLink(request).path for request in contested.sign_up_requests.order_by("?")]
    confirmed, confirming = map_concurrently(lambda link: post_form(port, link, {}), links)
    states = Counter(contested.registrations.values_list("state", flat=True))
    sold = Counter(contested.registrations.holding().values_list("ticket_type__label", flat=True))
    oversold_tickets = sum(max(0, sold[label] - capacity) for label, capacity in TICKETS.items())
    _, bare = map_concurrently(lambda rank: sign_up(contested, rank, BARE), range(MANY))
    many, spent = map_concurrently(lambda rank: sign_up(others[rank % SESSIONS], rank), range(MANY))
    return {
        "asked": len(links),
        "confirmed": states["confirmed"],
        "waiting": states["waiting"],
        "errors": [*asked, *confirmed, *many].count(False),
        "oversold": max(0, states["confirmed"] - PLACES) + oversold_tickets,
        "confirmations_per_minute": round(len(links) * 60 / confirming),
        "per_minute": round(MANY * 60 / spent),
        "bare_per_minute": round(MANY * 60 / bare),
    }
