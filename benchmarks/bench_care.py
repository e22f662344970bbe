"""A benchmark of the tumour board finder, list and map, with 10 then BENCH_BOARDS (230) boards.

    make bench-care

Each board has 40 sessions. Each page is rendered for a visitor, bypassing the page cache, and compared with a
minimal view. The first ten boards are digestive, so that the finder shows ten results at both sizes; 54 of
the 230 are digestive. The sizes are numbers of sessions.

Care services are then measured at 100 and BENCH_SERVICES (500): search near a town, list, map and open data.

Clinical trials are measured at 100 and BENCH_TRIALS (1,000), each with three sites and 4 kB of criteria.
"""

from contextlib import contextmanager
from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from association.reference.loading import load_vocabularies
from benchmarks import measuring
from benchmarks.measuring import SMOKE
from care.boards.rules.schedule import WEEKDAY_NAMES
from care.models import BoardSession, CareService, Entry, Trial, TumorBoard
from care.sharing import open_data
from tests.care import factories as care_factories
from tests.care.trials.factories import CRITERIA, RODEZ, build_location, build_record, load
from tests.public_site import make_site, make_territory
from tests.search_index import indexing_disabled

SESSIONS = 40
SIZES = (10 * SESSIONS, measuring.get_size("BENCH_BOARDS", 230, smoke=12) * SESSIONS)
RUNS = 4 if SMOKE else 12
SITES = ("digestif", "senologie", "urologie", "thorax", "gynecologie")
PAGES = {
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
    "search": "/aide/?pour=parler&commune=Mende",
    "list": "/aide/?type=soins-de-support",
    "map": "/aide/carte/lieux/",
}
TRIALS = (6 if SMOKE else 100, measuring.get_size("BENCH_TRIALS", 1000, smoke=15))
TRIAL_CONDITIONS = ("Colon Cancer", "Breast Cancer", "Prostate Cancer", "Lung Cancer", "Solid Tumors")
TRIAL_PAGES = {
    "all": "/aide/essais/?commune=Mende",
    "search": "/aide/essais/?localisation=thorax&public=adulte&commune=Mende&distance=150&mots=EGFR",
    "board_finder": PAGES["finder"],
}


def measure():
    load_vocabularies()
    care_factories.create_pages(make_site().home)
    make_territory()
    return {
        "boards": measuring.compare_sizes(prepare_boards, SIZES, RUNS),
        "services": measuring.compare_sizes(prepare_services, SERVICES, RUNS // 4),
        "trials": measuring.compare_sizes(prepare_trials, TRIALS, RUNS // 2),
    }


def prepare_boards(size):
    fill(size // SESSIONS)
    return measuring.pages(measuring.uncached_visitor(), PAGES)


def prepare_services(size):
    places = [entry.organisation for entry in Entry.objects.filter(directory="tumorboard")]
    with filling():
        for number in range(CareService.objects.count(), size):
            care_factories.create_service(
                f"Offre {number}", places[number % len(places)], care=CARES[number % len(CARES)]
            )
    pages = measuring.pages(measuring.uncached_visitor(), SERVICE_PAGES)
    return pages | {"export": lambda: open_data.get_rows("/aide/", None)}


def load_trials(count: int) -> None:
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


def prepare_trials(size: int) -> dict:
    load_trials(size)
    Trial.objects.update(state=Trial.State.PUBLISHED)
    return measuring.pages(measuring.uncached_visitor(), TRIAL_PAGES)


@contextmanager
def filling():
    """Write in one transaction, without updating the site's search index, which these pages do not read."""
    with indexing_disabled(), transaction.atomic():
        yield


def fill(count):
    with filling():
        for number in range(TumorBoard.objects.count(), count):
            site = SITES[number % len(SITES) if number >= 10 else 0]
            care_factories.create_board(
                site=site, schedule=f"{WEEKDAY_NAMES[number % 5]} {8 + number % 11} h"
            )
    BoardSession.objects.filter(starts_at__gt=timezone.now() + timedelta(weeks=SESSIONS)).delete()
