"""Runner that executes a benchmark on PostgreSQL if DATABASE_URL is set, and otherwise on SQLite.

The benchmark has its own process, folder and scratch database. The last line printed is a JSON object with
its figures.
"""

import gc
import json
import logging
import os
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from benchmarks.measuring import progress


def run(benchmark, *, sqlite=True, **environment):
    """Run a benchmark function and print its output and figures.

    Args:
        sqlite: Whether it can run on SQLite.
        environment: Extra environment variables for the subprocess.

    Returns:
        The figures, or None inside the subprocess.
    """
    if sys.argv[1:] == ["--subprocess"]:
        print(json.dumps(benchmark()))
        return None
    url = os.environ.get("DATABASE_URL", "")
    if not sqlite and not url:
        sys.exit("This benchmark needs PostgreSQL: set DATABASE_URL")
    with tempfile.TemporaryDirectory() as folder:
        result = _run_in_subprocess("PostgreSQL" if url else "SQLite", folder, url, environment)
    progress("Done")
    print(json.dumps(result))
    return result


def _run_in_subprocess(name, folder, url, environment):
    variables = {
        "DATA_DIR": str(Path(folder) / name.lower()),
        "DATABASE_URL": url,
        "DJANGO_SETTINGS_MODULE": "cms.settings.dev",
        "LOG_LEVEL": "ERROR",
    }
    command = [sys.executable, "-m", sys.modules["__main__"].__spec__.name, "--subprocess"]
    output = subprocess.run(
        command, env=os.environ | variables | environment, check=True, stdout=subprocess.PIPE, text=True
    ).stdout
    *output_lines, figures = output.rstrip().splitlines()
    figures = json.loads(figures)
    print(f"=== {name}", *output_lines, *format_figures(figures), "", sep="\n")
    return figures


def format_figures(figures):
    """Yield one line of text per measurement, with its related figures side by side."""
    for name, value in figures.items():
        if not isinstance(value, dict):
            yield f"  {name:26} {value}"
        elif any(isinstance(figure, dict) for figure in value.values()):
            yield from format_figures(value)
        else:
            yield f"  {name:26} " + "   ".join(f"{label} {figure}" for label, figure in value.items())


@contextmanager
def scratch_database(*, serving=False):
    """Create a temporary database and yield the environment variables that other processes need to use it.

    Args:
        serving: Whether the benchmark uses Django's test client.
    """
    import django

    progress("Creating the database")
    gc.disable()  # As gunicorn.conf.py does while it loads the code.
    django.setup()
    gc.freeze()
    gc.enable()
    logging.disable(logging.INFO)  # The security log ignores LOG_LEVEL.
    from django.db import connection
    from django.test.utils import setup_databases, setup_test_environment, teardown_databases

    if serving:
        setup_test_environment()
    old = setup_databases(verbosity=0, interactive=False, serialized_aliases=())
    name = connection.settings_dict["NAME"]
    server = os.environ["DATABASE_URL"]
    url = urlsplit(server)._replace(path=f"/{name}").geturl() if server else f"sqlite:///{name}"
    try:
        yield os.environ | {"DATABASE_URL": url}
    finally:
        teardown_databases(old, verbosity=0)
