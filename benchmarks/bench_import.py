"""A benchmark of import preview and confirmation, against django-import-export and a plain bulk_create.

    make bench-import        (python -m benchmarks.bench_import)

Each figure is the median of three interleaved runs, except django-import-export, which takes minutes and runs
once. `ratio_to_default` compares with its dry run and import of the same rows into the same table by a plain
ModelResource. `ratio_to_bulk_create` compares with a bulk_create of the same rows, prepared in memory, into
the same tables (organisations, staged rows, effects, audit log).
"""

import gc
import resource
import statistics

from benchmarks import databases
from benchmarks.measuring import SMOKE

SIZES = (20,) if SMOKE else (2_500, 5_000, 10_000)
ROWS = SIZES[-1]
RUNS = 1 if SMOKE else 3


def benchmark():
    with databases.scratch_database():
        return measure()


def measure():
    from django.core.management import call_command

    from benchmarks import contenders
    from benchmarks.facilities import generated_rows, real_rows

    call_command("load_reference", verbosity=0)
    contenders.ours(*real_rows())  # This run warms up the process.
    print(f"  real file: 569 rows, {median(contenders.ours, *real_rows()):.2f} s")
    pace = {size: size / median(contenders.ours, *generated_rows(size)) for size in SIZES}
    print("  linearity: " + ", ".join(f"{size}: {rate:.0f} rows/s" for size, rate in pace.items()))
    again = median(contenders.ours_again, *generated_rows(ROWS))
    print(f"  same file again, nothing to change: {ROWS / again:.0f} rows/s")
    # Read the peak before the baselines' data is loaded into memory.
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    return side_by_side(contenders, *generated_rows(ROWS)) | {"peak_mb": round(peak)}


def side_by_side(contenders, headings, rows):
    """Interleave the three methods, so that a load spike on the machine affects them all."""
    stored, dataset = contenders.prepared(headings, rows)
    ours, bare = [], []
    for turn in range(RUNS):
        gc.collect()
        ours.append(contenders.ours(headings, rows))
        bare.append(contenders.bare_bulk_create(stored))
        if turn == 0:
            default = contenders.default_import_export(dataset)
    return {
        "rows": ROWS,
        "rows_per_s": round(ROWS / statistics.median(ours)),
        # Runs are compared within a round; the single default run, with the rounds before and after it.
        "ratio_to_default": round(default / statistics.mean(ours[:2]), 1),
        "ratio_to_bulk_create": round(statistics.median(b / o for b, o in zip(bare, ours, strict=True)), 2),
    }


def median(contender, *rows):
    """Return the median of the seconds that a method reports. Each run starts from empty tables."""
    spent = []
    for _ in range(RUNS):
        gc.collect()
        spent.append(contender(*rows))
    return statistics.median(spent)


if __name__ == "__main__":
    databases.run(benchmark)
