"""A benchmark of the tumour board finder, list and map, with 10 then BENCH_BOARDS (230) boards.

    make bench-care     (python -m benchmarks.bench_care)

Each board has 40 sessions. Each page is rendered for a visitor, bypassing the page cache, and compared with a
minimal view. The first ten boards are digestive, so that the finder shows ten results at both sizes; 54 of
the 230 are digestive. Times are medians in milliseconds. `finder_growth` is the finder's time at 9,200
sessions divided by its time at 400, and `ratio_to_bare` compares it with the minimal view at 9,200.

Care services are then measured at 100 and BENCH_SERVICES (500): search near a town, list, map and open data.

Clinical trials are measured at 100 and BENCH_TRIALS (1,000), each with three sites and 4 kB of criteria.
They are loaded from a file of the register, then refreshed. `trial_queries` is the most that a search makes.
"""

import time
from contextlib import contextmanager
from datetime import timedelta

from benchmarks import databases, measuring
from benchmarks.measuring import SMOKE

SESSIONS = 40
SIZES = (10 * SESSIONS, measuring.get_size("BENCH_BOARDS", 230, smoke=12) * SESSIONS)
RUNS = 4 if SMOKE else 12
SITES = ("digestif", "senologie", "urologie", "thorax", "gynecologie")
PAGES = {
    "bare": "/robots.txt",
    "finder": "/rcp/trouver/?localisation=digestif",
    "list": "/rcp/",
    "map": "/rcp/carte/lieux/",
}


SERVICES = (12 if SMOKE else 100, measuring.get_size("BENCH_SERVICES", 500, smoke=18))
CARES = (
    "psychologique",
    "douleur",
    "social",
    "dietetique-nutrition",
    "activite-physique",
    "socio-esthetique",
)
SERVICE_PAGES = {
    "bare": "/robots.txt",
    "search": "/aide/?pour=parler&commune=Mende",
    "list": "/aide/?type=soins-de-support",
    "map": "/aide/carte/lieux/",
}
TRIALS = (6 if SMOKE else 100, measuring.get_size("BENCH_TRIALS", 1000, smoke=15))
TRIAL_CONDITIONS = ("Colon Cancer", "Breast Cancer", "Prostate Cancer", "Lung Cancer", "Solid Tumors")
TRIAL_PAGES = {
    "bare": "/robots.txt",
    "all": "/aide/essais/?commune=Mende",
    "search": "/aide/essais/?localisation=thorax&public=adulte&commune=Mende&distance=150&mots=EGFR",
    "board_finder": PAGES["finder"],
}


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        from association.reference.loading import load_vocabularies
        from tests.care import factories as care_factories
        from tests.public_site import make_site, make_territory

        load_vocabularies()
        care_factories.create_pages(make_site().home)
        make_territory()
        times = measuring.growth(measure, SIZES)
        services = measuring.growth(measure_services, SERVICES)
        trials = measuring.growth(measure_trials, TRIALS)
        most_trials = str(TRIALS[1])
        largest = str(SERVICES[1])
        finder = times["finder"]
        max_sessions = str(SIZES[1])
        return {
            "database": connection.vendor,
            "times_ms": times,
            "finder_queries": finder["queries"],
            "finder_growth": finder["growth"],
            "ratio_to_bare": round(finder[max_sessions] / times["bare"][max_sessions], 1),
            "services_ms": services,
            "search_ratio_to_bare": round(services["search"][largest] / services["bare"][largest], 1),
            "trials_ms": trials,
            "trial_refresh_s": measure_refresh(TRIALS[1]),
            "trial_ratio_to_bare": round(trials["search"][most_trials] / trials["bare"][most_trials], 1),
            "trial_queries": max(trials["all"]["queries"], trials["search"]["queries"]),
        }


def build_requests(pages):
    from django.test import Client

    client = Client()
    client.cookies["mesure"] = "1"
    return {name: measuring.page(client, path) for name, path in pages.items()}


def measure(size):
    fill(size // SESSIONS)
    actions = build_requests(PAGES)
    queries = measuring.count_warm_queries(actions)
    return measuring.medians(actions, RUNS), queries


def measure_services(size):
    from care.models import CareService, Entry
    from care.sharing import open_data
    from tests.care import factories as care_factories

    places = [entry.organisation for entry in Entry.objects.filter(directory="tumorboard")]
    with filling():
        for number in range(CareService.objects.count(), size):
            care_factories.create_service(
                f"Offre {number}", places[number % len(places)], care=CARES[number % len(CARES)]
            )
    measuring.vacuum()
    actions = build_requests(SERVICE_PAGES) | {"export": lambda: open_data.get_rows("/aide/", None)}
    queries = measuring.count_warm_queries(actions)
    return measuring.medians(actions, RUNS // 4), queries


def load_trials(count: int) -> None:
    from tests.care.trials.factories import CRITERIA, RODEZ, build_location, build_record, load

    criteria = CRITERIA + "".join(
        f"\n* Exclusion criterion, parameter{rank} above its limit" for rank in range(80)
    )
    locations = (build_location(), build_location("Research Site"), build_location("Hôpital", place=RODEZ))
    records = [
        build_record(
            number, *locations, conditions=(TRIAL_CONDITIONS[number % 5],), eligibilityCriteria=criteria
        )
        for number in range(count)
    ]
    with filling():
        load(*records)


def measure_trials(size: int) -> tuple[dict, dict]:
    from care.models import Trial

    load_trials(size)
    Trial.objects.update(state=Trial.State.PUBLISHED)
    measuring.vacuum()
    actions = build_requests(TRIAL_PAGES)
    queries = measuring.count_warm_queries(actions)
    return measuring.medians(actions, RUNS // 2), queries


def measure_refresh(size: int) -> float:
    """Return the seconds that a refresh takes when nothing has changed."""
    started = time.perf_counter()
    load_trials(size)
    return round(time.perf_counter() - started, 1)


@contextmanager
def filling():
    """Write in one transaction, without updating the site's search index, which these pages do not read."""
    from django.db import transaction

    from tests.search_index import indexing_disabled

    with indexing_disabled(), transaction.atomic():
        yield


def fill(count):
    from django.utils import timezone

    from care.boards.rules.schedule import WEEKDAY_NAMES
    from care.models import BoardSession, TumorBoard
    from tests.care import factories as care_factories

    with filling():
        for number in range(TumorBoard.objects.count(), count):
            site = SITES[number % len(SITES) if number >= 10 else 0]
            care_factories.create_board(
                site=site, schedule=f"{WEEKDAY_NAMES[number % 5]} {8 + number % 11} h"
            )
    BoardSession.objects.filter(starts_at__gt=timezone.now() + timedelta(weeks=SESSIONS)).delete()
    measuring.vacuum()


if __name__ == "__main__":
    databases.run(benchmark)
