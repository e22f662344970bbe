"""A benchmark of the observatory with 230 boards over one year, then BENCH_YEARS (3), of 7,000 meetings each.

    make bench-observatory     (python -m benchmarks.bench_observatory)

The public page (bypassing the page cache) and the staff's comparison of two years are compared with a minimal
view. Times are medians in milliseconds, and the query count is the same at both sizes. Each year is imported
from the JSON that a browser sends, alternating with a plain bulk_create of its meetings. Both
rates are medians, in lines per second.
"""

from datetime import timedelta
from statistics import median

from benchmarks import databases, measuring
from benchmarks.measuring import SMOKE

BOARDS, MEETINGS_PER_YEAR = (5, 150) if SMOKE else (230, 7000)
YEARS = measuring.get_size("BENCH_YEARS", 3, smoke=2)
SIZES = (MEETINGS_PER_YEAR, YEARS * MEETINGS_PER_YEAR)
RUNS = 1 if SMOKE else 5
imports = []
bare = []


def benchmark():
    with databases.scratch_database(serving=True):
        from django.db import connection

        from association.reference.loading import load_vocabularies
        from tests.care import factories as care_factories
        from tests.observatory import factories as observatory_factories
        from tests.public_site import make_site, make_territory

        load_vocabularies()
        observatory_factories.create_page(make_site().home)
        make_territory()
        measuring.progress(f"Creating {BOARDS} boards")
        centres = [care_factories.create_centre() for _ in range(22)]
        for number in range(BOARDS):
            observatory_factories.create_board(centre=centres[number % 22]).sites.set(
                care_factories.get_tumour_site_ids("digestif")
            )
        times = measuring.growth(measure, SIZES)
        largest = str(SIZES[1])
        return {
            "database": connection.vendor,
            "times_ms": times,
            "page_queries": times["page"]["queries"],
            "verdicts_queries": times["verdicts"]["queries"],
            "page_ratio_to_bare": round(times["page"][largest] / times["bare"][largest], 1),
            "import_lines_a_second": round(MEETINGS_PER_YEAR / median(imports)),
            "bulk_create_lines_a_second": round(MEETINGS_PER_YEAR / median(bare)),
            "import_ratio": round(median(bare) / median(imports), 2),
        }


def measure(size):
    from django.test import Client

    from observatory.activity import services

    staff = measuring.reader()
    visitor = Client()
    while len(imports) < size // MEETINGS_PER_YEAR:
        measuring.progress(f"Importing year {len(imports) + 1}")
        import_a_year(len(imports))
    services.publish_bulletin()
    measuring.vacuum()
    visitor.cookies["mesure"] = "1"
    actions = {
        "bare": measuring.page(visitor, "/robots.txt"),
        "page": measuring.page(visitor, "/observatoire/"),
        "verdicts": measuring.page(staff, "/admin/reports/activite-des-rcp/"),
    }
    queries = measuring.count_warm_queries(actions)
    return measuring.medians(actions, RUNS), queries


def import_a_year(back):
    from django.db import transaction

    from care.models import TumorBoard
    from cms.core.dated import today
    from observatory.activity import rules
    from observatory.models import Extract, MeetingCount
    from observatory.uploads import services
    from observatory.uploads.forms import ImportOptionsForm
    from observatory.uploads.rules.rows import CountsRow, dump_rows, load_rows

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


if __name__ == "__main__":
    databases.run(benchmark)
