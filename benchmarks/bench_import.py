"""A benchmark of the preview and confirmation of an import, against a plain bulk_create.

    make bench-import

The file has BENCH_ROWS (2,000) facilities; a region's real one has 569. Each figure is the median of three
interleaved runs. `ratio_to_bulk_create` is our rate over that of a bulk_create of the same rows, prepared in
memory, into the same tables (organisations, staged rows, effects, audit log).
"""

import resource

from django.core.management import call_command

from benchmarks import contenders, measuring
from benchmarks.facilities import generated_rows
from benchmarks.measuring import SMOKE

ROWS = measuring.get_size("BENCH_ROWS", 2_000, smoke=20)
RUNS = 1 if SMOKE else 3


def measure():
    call_command("load_reference", verbosity=0)
    headings, rows = generated_rows(ROWS)
    _, medians = measuring.rounds(RUNS, lambda: one_round(headings, rows))
    peak_mb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    return {"rows": ROWS, **medians, "peak_mb": round(peak_mb)}


def one_round(headings, rows):
    ours = contenders.ours(headings, rows)
    stored = contenders.read_imported()
    again = contenders.ours_again(headings, rows)
    bare = contenders.bare_bulk_create(stored)
    return {
        "seconds": round(ours, 2),
        "rows_per_s": round(ROWS / ours),
        "unchanged_rows_per_s": round(ROWS / again),
        "ratio_to_bulk_create": round(bare / ours, 2),
    }
