"""How long `make run` takes to show the first page, from an empty folder and then with its data.

    make bench-start

`make run` serves the demonstration from an empty DATA_DIR, in SQLite, is stopped, and serves it again
BENCH_STARTS (3) times. The packages are already installed. The last line is one JSON object:

    web_mb                  memory of a gunicorn worker that has answered (PSS: what it shares is divided)
    first_page_s            seconds from `make run` in an empty folder to the home page (goal: 60 at most)
    second_start_s          the same, the data being there (median; goal: 15 at most)
"""

import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager, suppress
from http.client import HTTPException
from pathlib import Path

from benchmarks import serving
from benchmarks.measuring import SMOKE, get_size, progress

STARTS = get_size("BENCH_STARTS", 3, smoke=1)
#: Seconds to wait for the site to start.
START_TIMEOUT_SECONDS = 900
#: Variables from make or the shell that must not reach the measured site.
EXCLUDED_VARIABLES = {
    "DATABASE_URL", "DJANGO_SETTINGS_MODULE", "MAKEFLAGS", "MAKELEVEL", "MFLAGS", "PYTHONDONTWRITEBYTECODE",
    "SITE_URL",
}  # fmt: skip


def measure():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that what was started is stopped too
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        env = {key: value for key, value in os.environ.items() if key not in EXCLUDED_VARIABLES}
        return starts(folder, env)


def starts(folder, env):
    data = folder / "data"
    port = serving.free_port()  # Another port would prepare the site again.
    progress("first start, from an empty folder")
    with site(data, env, port) as first:
        pass
    again = []
    for number in range(STARTS):
        progress(f"restart {number + 1} of {STARTS}")
        with site(data, env, port) as seconds:
            again.append(seconds)
            memory = web_memory(data, port)
    return {
        "web_mb": round(memory),
        "first_page_s": round(first, 1),
        "second_start_s": round(statistics.median(again), 1),
    }


@contextmanager
def site(data, env, port):
    """`make run` for the length of the block; yields the seconds until it showed a page."""
    log = data.with_suffix(".log")
    command = ["make", "run", "DEMO=0" if SMOKE else "DEMO=1", f"PORT={port}", f"DATA_DIR={data}"]
    began = time.monotonic()
    with log.open("w") as output:
        process = subprocess.Popen(
            command,
            cwd=serving.ROOT,
            env=env,
            start_new_session=True,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
    try:
        while not _answers(port):
            if process.poll() is not None or time.monotonic() - began > START_TIMEOUT_SECONDS:
                sys.exit(f"{log.read_text()}\n`make run` serves no page")
            time.sleep(0.1)
        yield time.monotonic() - began
    finally:
        stop(process, data)


def _answers(port):
    with suppress(OSError, HTTPException, ValueError):  # The page of progress has the status 503.
        return bool(serving.fetch(port, "/"))
    return False


def stop(process, data):
    """Ask `make run` to stop; kill whatever of it is still there after a while."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGTERM)
    deadline = time.monotonic() + 20
    while (process.poll() is None or find_site_processes(data)) and time.monotonic() < deadline:
        time.sleep(0.1)
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
    for proc_dir in find_site_processes(data):
        with suppress(ProcessLookupError):
            os.kill(int(proc_dir.name), signal.SIGKILL)


def find_site_processes(data):
    """Return the /proc folders of the processes with this DATA_DIR. Each has its own group."""
    processes = []
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if f"DATA_DIR={data}".encode() in (process / "environ").read_bytes().split(b"\0"):
                processes.append(process)
    return processes


def web_memory(data, port):
    """Megabytes of the largest process of gunicorn, once each has answered."""
    for _ in range(20):
        serving.fetch(port, "/")
    sizes = []
    for process in find_site_processes(data):
        if b"gunicorn" in (process / "cmdline").read_bytes():
            lines = (process / "smaps_rollup").read_text().splitlines()
            sizes += [int(line.split()[1]) / 1024 for line in lines if line.startswith("Pss:")]
    return max(sizes)
