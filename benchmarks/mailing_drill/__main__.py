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
from urllib.parse import quote

import django
from django.db import connection
from django.test.utils import setup_databases, teardown_databases

from benchmarks.measuring import progress


def main() -> None:
    parser = argparse.ArgumentParser(description="Kill senders, and check that no e-mail is lost or doubled.")
    parser.add_argument("--recipients", type=int, default=2000, help="number of e-mails")
    parser.add_argument("--kills", type=int, default=20, help="number of senders killed")
    parser.add_argument("--senders", type=int, help="simultaneous senders (3; 1 with SQLite)")
    options = parser.parse_args()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.dev")
    django.setup()
    from benchmarks.mailing_drill.campaign import start_drill_campaign
    from benchmarks.mailing_drill.exercise import CrashDrill

    is_sqlite = connection.vendor == "sqlite"
    with tempfile.TemporaryDirectory() as folder:
        if is_sqlite:
            connection.settings_dict["TEST"]["NAME"] = f"{folder}/exercice.sqlite3"
        progress("Creating the database")
        old_config = setup_databases(verbosity=0, interactive=False, serialized_aliases=())
        try:
            progress(f"Preparing {options.recipients} e-mails")
            start_drill_campaign(options.recipients)
            environment = os.environ | {"DATABASE_URL": get_database_url(), "DATA_DIR": folder}
            with CrashDrill(Path(folder), environment) as drill:
                result = drill.run(kills=options.kills, senders=options.senders or (1 if is_sqlite else 3))
        finally:
            teardown_databases(old_config, verbosity=0)
    print(json.dumps(asdict(result)))
    if result.lost or result.doubled or result.uncertain > result.kills:
        sys.exit("Some e-mails were lost or doubled, or too many are uncertain.")


def get_database_url() -> str:
    """Return the URL of the current database."""
    server = connection.settings_dict
    if connection.vendor == "sqlite":
        return f"sqlite:///{server['NAME']}"
    credentials = f"{quote(server['USER'])}:{quote(server['PASSWORD'])}"
    return (
        f"postgres://{credentials}@{quote(server['HOST'], safe='')}:{server['PORT'] or 5432}/{server['NAME']}"
    )


if __name__ == "__main__":
    main()
