"""The activity report, sent to the 180 members of the demonstration with a page of their own each.

    make bench-report     (python -m benchmarks.bench_report)

Seconds from the click to the last message in the outbox, beside as many empty PDFs; and what the process grew
by between the 30th page and the last, in megabytes.
"""

from statistics import median
from unittest.mock import patch

from benchmarks import lanes, measuring
from cms.memory_watch import resident_bytes

RUNS = 3


def lane():
    with lanes.scratch_database():
        from django.core.management import call_command
        from django.db import connection, transaction

        from cms.documents import pdf
        from observatory.models import Edition
        from observatory.reports import papers
        from observatory.reports.services import sending

        for command in ("load_reference", "load_demo"):
            call_command(command, verbosity=0)
        edition = Edition.objects.get(kind="rapport", year=2024)
        sizes, own_page = [], papers.own_page

        def weighed(one):
            sizes.append(resident_bytes() / 1e6)
            return own_page(one)

        def send():
            with transaction.atomic(), patch.object(papers, "own_page", weighed):
                sending.send(edition=edition, members=True)
                sending.write_waiting(edition.pk)
                transaction.set_rollback(True)

        def bare():
            for _ in range(pages):
                pdf.compile("tables", {"title": "Page", "about": "", "parts": []})

        times = [measuring.timed(send) for _ in range(RUNS)]
        pages = len(sizes) // RUNS
        empty = median(measuring.timed(bare) for _ in range(RUNS))
        return {
            "database": connection.vendor,
            "pages": pages,
            "seconds": round(median(times), 1),
            "ratio_to_empty_pdfs": round(median(times) / empty, 1),
            "memory_growth_mb": round(sizes[pages - 1] - sizes[30], 1),
        }


if __name__ == "__main__":
    lanes.run(lane, DEMO="1")
