"""What a visitor's page costs: bare Django, uncached, from the cache, through nginx, and nginx alone.

    make bench-site        (needs nginx, better with wrk)

On the demonstration's own site, SQLite, gunicorn as in production (gunicorn.conf.py), eight connections.
Samples of all contenders are interleaved in one run; each figure is the median of BENCH_ROUNDS (3) samples of
BENCH_SECONDS (1), or twice that for an uncached page. Compare ratios, not figures of two machines.

An uncached page reads and renders all its own content at each request. Only what every page shares (the site,
its settings, menu, footer and sections) and the number of members come from the process cache: after a
publication, the first request of each process computes these again for all the others. A process also keeps
the HTML of tables and decision trees, which no publication renews unless it changes their text.

The last line is one JSON object: for each page, requests per second (…_rps), p99 in milliseconds (…_p99), the
queries of a page rendered uncached, and

    hello_to_uncached   how many times slower than a bare view (goal: 70 at most for the home page, 40 for the
                        list of news, an article and the congress, 100 for the long guideline)
    cached_to_hello     the page from memory over a bare view (goal: 0.5 at least)
    proxied_to_nginx    through nginx as shipped over the same HTML as a static file (goal: 0.7 at least)
    served_by_nginx     whether nginx found the page as a file; a search never is one
"""

import json
import os
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from benchmarks import serving
from benchmarks.measuring import SMOKE, get_size, progress
from benchmarks.serving import send_request

ROUNDS = get_size("BENCH_ROUNDS", 3, smoke=1)
SECONDS = float(os.environ.get("BENCH_SECONDS", 0.2 if SMOKE else 1))
STATIC_SERVER = """
server {{
    listen 127.0.0.1:{port};
    root {folder}/html;
    types {{ text/html html; }}
    charset utf-8;
}}
"""


def measure():
    progress("Choosing the pages")
    uncached = os.environ | {"PAGE_CACHE_MB": "0"}
    pages = json.loads(serving.python(uncached, "-m", "benchmarks.demo_pages", "site"))
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, ExitStack() as stack:
        return load_all(start(stack, Path(folder), pages), pages)


def start(stack, folder, pages):
    """The servers of each contender: {name: port}."""
    progress("Starting the servers")
    hello = stack.enter_context(serving.gunicorn("benchmarks.hello:application"))
    # Only the server that started last in a folder writes files there: each has its own.
    without_cache = {"PAGE_CACHE_MB": "0", "PAGES_DIR": str(folder / "uncached")}
    uncached = stack.enter_context(serving.gunicorn("cms.wsgi", **without_cache))
    cached = stack.enter_context(serving.gunicorn("cms.wsgi", PAGE_FILES="1"))
    for path, _ in pages.values():
        target = folder / "html" / path.partition("?")[0].strip("/") / "index.html"
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(serving.fetch(uncached, path))
    static = serving.free_port()

    def edit(shipped):
        # All requests come from one IP address, so the rate limit is raised: they are counted but not
        # refused.
        unlimited = shipped.replace("rate=300r/s", "rate=5000000r/s")
        return unlimited + STATIC_SERVER.format(folder=folder, port=static)

    proxied = stack.enter_context(serving.nginx(folder, cached, edit))
    return {"hello": hello, "uncached": uncached, "cached": cached, "proxied": proxied, "nginx": static}


def load_all(contenders, pages):
    """Every contender on every page, one after the other, again and again."""
    time.sleep(1.5)  # After this delay, pages may be served from files.
    for path, _ in pages.values():
        for name, port in contenders.items():
            for _ in range(8):
                serving.fetch(port, "/" if name == "hello" else path)
    samples = {page: {name: [] for name in contenders} for page in pages}
    for number in range(1, ROUNDS + 1):
        for page, (path, _) in pages.items():
            progress(f"Round {number} of {ROUNDS}: {page}")
            for name, port in contenders.items():
                seconds = 2 * SECONDS if name == "uncached" else SECONDS
                samples[page][name].append(take_sample(port, "/" if name == "hello" else path, seconds))
    return {
        page: compare(samples[page], queries) | {"served_by_nginx": is_file(contenders["proxied"], path)}
        for page, (path, queries) in pages.items()
    }


def take_sample(port, path, seconds):
    """Load-test a page, again and for longer if a busy machine has answered nothing in that time."""
    sample = serving.load(port, path, seconds)
    serving.fetch(port, path)  # The requests that are still queued would slow down the next contender.
    return sample if sample.rps else take_sample(port, path, 2 * seconds)


def is_file(port, path):
    """Tell whether nginx answers by itself: Django gives each of its responses a reference."""
    response, _ = send_request(port, "GET", path, {})
    return "X-Request-Reference" not in response.headers


def compare(samples, queries):
    medians = {name: serving.median(sample) for name, sample in samples.items()}
    rps = {name: sample.rps for name, sample in medians.items()}
    return {
        **{f"{name}_rps": round(sample.rps, 1) for name, sample in medians.items()},
        **{f"{name}_p99": round(sample.p99, 2) for name, sample in medians.items()},
        "queries": queries,
        "hello_to_uncached": round(rps["hello"] / rps["uncached"], 1),
        "cached_to_hello": round(rps["cached"] / rps["hello"], 2),
        "proxied_to_nginx": round(rps["proxied"] / rps["nginx"], 2),
    }
