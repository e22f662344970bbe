"""Drill of the patient-data filter: upload files with hidden patient data, and clean files.

    make drill-gate     (python -m benchmarks.drill_gate)

The tables (including e-mails), data folder, logs, responses and temporary folder are then searched for
patient data. A clean file counts as refused unless its total is read correctly.
"""

import sys

from benchmarks import databases, measuring


def benchmark():
    with databases.scratch_database(serving=True):
        from association.reference.loading import load_vocabularies
        from tests.observatory import drill
        from tests.public_site import make_territory

        load_vocabularies()
        make_territory()
        figures, wrong = drill.run(measuring.reader())
        for kind, what in wrong:
            print(f"  {kind}: {what}")
        return figures


if __name__ == "__main__":
    figures = databases.run(benchmark)
    sys.exit(
        bool(figures and (figures["passed_with_patients"] or figures["refused_honest"] or figures["traces"]))
    )
