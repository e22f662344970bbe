"""A benchmark of the observatory with 230 boards over one year, then BENCH_YEARS (3), of 7,000 meetings each.

    make bench-observatory

The public page (bypassing the page cache) and the staff's comparison of two years are compared with a minimal
view. Times are medians in milliseconds, and the query count is the same at both sizes. Each year is imported
from the JSON that a browser sends, alternating with a plain bulk_create of its meetings. Both
rates are medians, in lines per second.
"""

from datetime import timedelta
from statistics import median

from django.db import transaction

from association.reference.loading import load_vocabularies
from benchmarks import measuring
from benchmarks.measuring import SMOKE
from care.models import TumorBoard
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.services import publish_bulletin
from observatory.models import Extract, MeetingCount
from observatory.uploads import services
from observatory.uploads.forms import ImportOptionsForm
from observatory.uploads.rules.rows import CountsRow, dump_rows, load_rows
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.public_site import make_site, make_territory

BOARDS, MEETINGS_PER_YEAR = (5, 150) if SMOKE else (230, 7000)
YEARS = measuring.get_size("BENCH_YEARS", 3, smoke=2)
SIZES = (MEETINGS_PER_YEAR, YEARS * MEETINGS_PER_YEAR)
RUNS = 1 if SMOKE else 5
imports = []
bare = []


def measure():
    load_vocabularies()
    observatory_factories.create_page(make_site().home)
    make_territory()
    measuring.progress(f"Creating {BOARDS} boards")
    centres = [care_factories.create_centre() for _ in range(22)]
    for number in range(BOARDS):
        observatory_factories.create_board(centre=centres[number % 22]).sites.set(
            care_factories.get_tumour_site_ids("digestif")
        )
    return measuring.compare_sizes(prepare, SIZES, RUNS) | {
        "import_lines_a_second": round(MEETINGS_PER_YEAR / median(imports)),
        "bulk_create_lines_a_second": round(MEETINGS_PER_YEAR / median(bare)),
        "import_ratio": round(median(bare) / median(imports), 2),
    }


def prepare(size):
    while len(imports) < size // MEETINGS_PER_YEAR:
        measuring.progress(f"Importing year {len(imports) + 1}")
        import_a_year(len(imports))
    publish_bulletin()
    pages = measuring.pages(measuring.uncached_visitor(), {"page": "/observatoire/"})
    return pages | {"verdicts": measuring.page(measuring.reader(), "/admin/reports/activite-des-rcp/")}


def import_a_year(back):
    boards_by_id = TumorBoard.objects.in_bulk()
    boards = list(boards_by_id.values())
    start = rules.first_day(
        rules.get_last_ended_fortnight(today()) + 1 - rules.FORTNIGHTS_PER_YEAR * (back + 1)
    )
    rows = [
        (start + timedelta(days=n * 364 // MEETINGS_PER_YEAR), boards[n % BOARDS], 8 + n % 21)
        for n in range(MEETINGS_PER_YEAR)
    ]
    content = dump_rows(CountsRow(board.pk, day, {"cases": n}) for day, board, n in rows)

    def run_import():
        received = load_rows(content, boards_by_id)
        services.import_counts(
            rows=received, choices=ImportOptionsForm(rows=received, boards=boards_by_id).choices()
        )

    def run_bulk_create():
        extract = Extract.objects.first()
        MeetingCount.objects.bulk_create(
            MeetingCount(extract=extract, board=board, on=day, rank=1, meetings=1, cases=n)
            for day, board, n in rows
        )

    imports.append(measuring.timed(run_import))
    with transaction.atomic():
        bare.append(measuring.timed(run_bulk_create))
        transaction.set_rollback(True)
