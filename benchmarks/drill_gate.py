"""Files with patients in every hiding place, and honest ones, sent to the screen of deposits.

    make drill-gate     (python -m benchmarks.drill_gate)

Then the tables (mails are there too), the folder of data, the logs, the answers and the temporary folder are
searched for the patients. An honest file counts as refused unless its total is read right.
"""

import sys

from benchmarks import lanes, measuring


def lane():
    with lanes.scratch_database(serving=True):
        from association.reference.loading import load_all
        from tests.observatory import drill
        from tests.public_site import make_territory

        load_all()
        make_territory()
        figures, wrong = drill.run(measuring.reader())
        for kind, what in wrong:
            print(f"  {kind}: {what}")
        return figures


if __name__ == "__main__":
    found = lanes.run(lane)
    sys.exit(bool(found and (found["passed_with_patients"] or found["refused_honest"] or found["traces"])))
