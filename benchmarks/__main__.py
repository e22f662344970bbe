"""Run a benchmark and print its figures. The last line is one JSON object.

make bench-vote        (python -m benchmarks vote)
"""

import argparse
import json
import secrets
from contextlib import nullcontext
from importlib import import_module

from benchmarks.databases import demonstration, empty_database, no_database
from benchmarks.measuring import SMOKE, format_figures

#: The site on which each benchmark runs. Its module is imported once that site is ready.
SITES = {
    "backoffice": demonstration(),
    "backup": empty_database(test_client=True, SECRET_KEY=secrets.token_urlsafe(60)),
    "care": empty_database(test_client=True),
    "catalogue": empty_database(test_client=True),
    "crafted-input": no_database(),
    "crowd": empty_database(needs_postgresql=True, TRUSTED_PROXY_COUNT="1"),
    "import": empty_database(),
    "life-events": empty_database(test_client=True),
    "newsletter": empty_database(needs_postgresql=True, test_client=True),
    "observatory": empty_database(test_client=True),
    "people": empty_database(test_client=True),
    "registration": empty_database(needs_postgresql=True, test_client=True, TRUSTED_PROXY_COUNT="1"),
    "rush": demonstration(TRUSTED_PROXY_COUNT="1"),
    "search": empty_database(DEMO="0" if SMOKE else "1", DEMO_SIZE="small", PAGE_CACHE_MB="0"),
    "site": demonstration(),
    "start": nullcontext(),
    "vote": empty_database(needs_postgresql=True),
    "wordpress": empty_database(),
}


def main() -> None:
    parser = argparse.ArgumentParser(description="Run a benchmark. docs/performance.md describes them.")
    parser.add_argument("name", choices=SITES)
    name = parser.parse_args().name
    with SITES[name]:
        figures = import_module(f"benchmarks.bench_{name.replace('-', '_')}").measure()
    print(*format_figures(figures), json.dumps(figures), sep="\n")


if __name__ == "__main__":
    main()
