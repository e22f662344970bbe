"""Run the crash drill on a temporary database. No e-mail leaves the machine.

make drill-newsletter        (python -m benchmarks.mailing_drill --help)
"""

import argparse
import json
import os
import sys
import tempfile
from dataclasses import asdict
from pathlib import Path

from django.db import connection

from benchmarks.databases import empty_database
from benchmarks.measuring import progress


def main() -> None:
    parser = argparse.ArgumentParser(description="Kill senders, and check that no e-mail is lost or doubled.")
    parser.add_argument("--recipients", type=int, default=2000, help="number of e-mails")
    parser.add_argument("--kills", type=int, default=20, help="number of senders killed")
    parser.add_argument("--senders", type=int, help="simultaneous senders (3; 1 with SQLite)")
    options = parser.parse_args()
    with empty_database(), tempfile.TemporaryDirectory() as folder:
        from benchmarks.mailing_drill.campaign import start_drill_campaign
        from benchmarks.mailing_drill.exercise import CrashDrill

        progress(f"Preparing {options.recipients} e-mails")
        start_drill_campaign(options.recipients)
        senders = options.senders or (1 if connection.vendor == "sqlite" else 3)
        with CrashDrill(Path(folder), dict(os.environ)) as drill:
            result = drill.run(kills=options.kills, senders=senders)
    print(json.dumps(asdict(result)))
    if result.lost or result.doubled or result.uncertain > result.kills:
        sys.exit("Some e-mails were lost or doubled, or too many are uncertain.")


if __name__ == "__main__":
    main()
