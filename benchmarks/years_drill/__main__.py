"""Let a simulated network live on an empty site, once for each seed, and report what goes wrong.

    make drill-years ARGS="--seeds 1-10 --missing"
    make drill-years DATABASE=postgresql ARGS="--seeds 7 --months 3 --verbose --keep var/drill"

Each kind of violation is printed once, with the steps that led to it, and the exit status is then 1. The last
line is JSON:

    actions                          the forms that the site accepted
    action_kinds, …_total            the kinds of action accepted at least once, and those that exist
    violations                       the kinds of violation
    ordinary_steps, …_skipped        the steps of the ordinary year that ended, and those that were refused
    ordinary_steps_always_skipped    the steps that were refused every time, and so tested nothing
    comparisons                      for each figure and kind of document, the pairs of readings compared
    digests                          a fingerprint of the steps of each seed

To replay a failure, run its seed alone, with the same commit, database, --months and --actions. The clock
starts on a fixed day and tokens come from the seed, so the steps are the same: `--seeds 7,7` checks this.
`--keep FOLDER` leaves the site and its steps.txt in FOLDER/seed-7. Keep the fault as a small test beside the
code's other tests, because a seed takes other steps as soon as a form changes.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import uuid
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import psycopg2

ROOT = Path(__file__).resolve().parents[2]
STEP_OUTCOMES = ("done_steps", "skipped_steps")


@dataclass(frozen=True)
class Site:
    """The data of one installation: its folder, and the URL of its database unless it is SQLite."""

    folder: Path
    url: str

    def run(self, *arguments: str, module: str = "benchmarks.years_drill.process") -> None:
        """Run a step of `process.py`, or another module, on this site, without the caller's configuration."""
        inherited = ("HOME", "LANG", "PATH")
        environment = {name: os.environ[name] for name in inherited if name in os.environ} | {
            "DATABASE_URL": self.url,
            "DATA_DIR": str(self.folder),
            "DJANGO_SETTINGS_MODULE": "benchmarks.years_drill.settings",
            "PYTHONHASHSEED": "0",
            "PYTHONUNBUFFERED": "1",
            "SECRET_KEY": "only-for-the-drill-" * 3,
            "SITE_URL": "http://localhost",
        }
        command = [sys.executable, "-m", module, *arguments]
        subprocess.run(command, env=environment, cwd=ROOT, check=True)


def parse_seeds(text: str) -> list[int]:
    """Return the seeds of a text such as "1-5,9"."""
    bounds = [part.split("-") for part in text.split(",")]
    return [seed for part in bounds for seed in range(int(part[0]), int(part[-1]) + 1)]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="make drill-years ARGS=",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--seeds", type=parse_seeds, default=[1], help="such as 7, or 1-5,9 (default: 1)")
    parser.add_argument("--months", type=int, default=24, help="how long the network lives (default: 24)")
    parser.add_argument("--actions", type=int, default=30, help="random actions a month (default: 30)")
    parser.add_argument("--database", choices=["sqlite", "postgresql"], default="sqlite")
    parser.add_argument("--missing", action="store_true", help="list the kinds of action never performed")
    parser.add_argument("--verbose", action="store_true", help="print every step")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep each seed's files and steps there")
    options = parser.parse_args()
    if options.database == "postgresql" and not os.environ.get("DATABASE_URL"):
        parser.error("PostgreSQL needs DATABASE_URL: make drill-years DATABASE=postgresql starts a server")
    return options


@contextmanager
def create_site(folder: Path, database: str, original: Site | None = None) -> Iterator[Site]:
    """Yield a blank site, or a copy of another. A PostgreSQL database is dropped afterwards."""
    if original:
        shutil.rmtree(folder, ignore_errors=True)
        shutil.copytree(original.folder, folder, symlinks=True)
    if database == "sqlite":
        yield Site(folder, "")
        return
    server = os.environ["DATABASE_URL"]
    name = f"drill_{uuid.uuid4().hex[:12]}"
    template = f" TEMPLATE {urlsplit(original.url).path[1:]}" if original else ""
    with closing(psycopg2.connect(urlsplit(server)._replace(path="/postgres").geturl())) as connection:
        connection.autocommit = True
        connection.cursor().execute(f"CREATE DATABASE {name}{template}")
        try:
            yield Site(folder, urlsplit(server)._replace(path=f"/{name}").geturl())
        finally:
            connection.cursor().execute(f"DROP DATABASE {name} WITH (FORCE)")


def run_seeds(folder: Path, options: argparse.Namespace) -> Iterator[dict[str, Any]]:
    """Install one empty site, and yield the result of each seed on a copy of it."""
    with create_site(folder / f"empty-{options.database}", options.database) as empty:
        # An earlier run may have kept the site, which then serves until a migration is written.
        migrations = "\n".join(sorted(map(str, ROOT.glob("[a-z]*/**/migrations/0*.py"))))
        installed = empty.folder / "migrations.txt"
        if empty.url or not installed.exists() or installed.read_text() != migrations:
            empty.run("install")
            installed.write_text(migrations)
        for seed in options.seeds:
            with create_site(folder / f"seed-{seed}", options.database, empty) as site:
                plan = {name: getattr(options, name) for name in ("months", "actions", "verbose")}
                site.run("live", json.dumps({"seed": seed, **plan}))
                yield json.loads((site.folder / "result.json").read_text())


def main() -> int:
    options = parse_options()
    with tempfile.TemporaryDirectory(prefix="drill-") as temporary:
        results = list(run_seeds((options.keep or Path(temporary)).resolve(), options))
    kinds = results[0]["kinds"]
    performed = {kind for result in results for kind in result["performed"]}
    violations = {kind for result in results for kind in result["violations"]}
    if len({(result["seed"], result["digest"]) for result in results}) > len(set(options.seeds)):
        violations.add("a seed that was run twice took other steps")
    if options.missing:
        print("Never performed:", *(kind for kind in kinds if kind not in performed), sep="\n  ")
    done, skipped = (sum((Counter(row[key]) for row in results), Counter()) for key in STEP_OUTCOMES)
    for step, count in sorted(skipped.items()):
        print(f"Ordinary step skipped {count} times out of {count + done[step]}: {step}")
    always_skipped = sorted(step for step in skipped if not done[step])
    if always_skipped:
        print(f"Skipped every time, so not tested: {', '.join(always_skipped)}")
    for kind in sorted(violations):
        seeds = ", ".join(str(result["seed"]) for result in results if kind in result["violations"])
        print(f"Violation (seed {seeds}): {kind}")
    figures = {
        "seeds": options.seeds,
        "actions": sum(result["actions"] for result in results),
        "action_kinds": len(performed),
        "action_kinds_total": len(kinds),
        "violations": len(violations),
        "ordinary_steps": done.total(),
        "ordinary_steps_skipped": skipped.total(),
        "ordinary_steps_always_skipped": always_skipped,
        "comparisons": dict(sum((Counter(result["comparisons"]) for result in results), Counter())),
        "database": options.database,
        "months": options.months,
        "digests": [result["digest"] for result in results],
    }
    print(json.dumps(figures))
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main())
