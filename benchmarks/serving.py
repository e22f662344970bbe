"""Helpers that start real servers for a benchmark and measure their throughput."""

import os
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlencode

ROOT = Path(__file__).resolve().parent.parent
CONNECTIONS = 8
CONCURRENT_CLIENTS = 16
CSRF_TOKEN = "a" * 32
#: The main configuration file of nginx, with the connection limits that deploy/install sets.
NGINX = """
daemon off;
worker_processes 1;
worker_rlimit_nofile 20000;
pid {folder}/nginx.pid;
error_log {folder}/error.log error;
events {{ worker_connections 8192; }}
http {{
    access_log off;
    client_body_temp_path {folder}/body;
    proxy_temp_path {folder}/proxy;
    fastcgi_temp_path {folder}/fastcgi;
    uwsgi_temp_path {folder}/uwsgi;
    scgi_temp_path {folder}/scgi;
    include {folder}/maillage.conf;
}}
"""


@dataclass(frozen=True)
class Sample:
    """rps: requests per second. p99: milliseconds."""

    rps: float
    p99: float


def median(samples):
    return Sample(
        statistics.median(sample.rps for sample in samples),
        statistics.median(sample.p99 for sample in samples),
    )


def find_program(name):
    """Return the path of a program. Debian keeps nginx out of the PATH of ordinary accounts."""
    return shutil.which(name, path=f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/local/sbin")


def free_port():
    with closing(socket.socket()) as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


@contextmanager
def running(command, port, env=None):
    """Run a server for the length of the block, once it listens. A benchmark that is stopped stops it."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    process = subprocess.Popen(command, env=env, start_new_session=True, stdout=subprocess.DEVNULL)
    try:
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            with closing(socket.socket()) as probe:
                if probe.connect_ex(("127.0.0.1", port)) == 0:
                    break
            time.sleep(0.1)
        else:
            raise TimeoutError(f"{command[0]} does not listen")
        yield
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait(timeout=10)


@contextmanager
def gunicorn(application, **variables):
    """Run gunicorn as in production, with these further environment variables, and yield its port."""
    port = free_port()
    env = os.environ | variables | {"PORT": str(port)}
    with running([sys.executable, "-m", "gunicorn", application], port, env):
        yield port


@contextmanager
def nginx(folder, upstream, edit=None):
    """Run nginx with the shipped configuration in front of the port `upstream`, and yield its own port.

    Args:
        edit: A function that returns a changed copy of the configuration.
    """
    if not find_program("nginx"):
        sys.exit("This benchmark needs nginx: apt-get install nginx")
    port = free_port()
    addresses = ["--plain", f"127.0.0.1:{port}", "--upstream", f"127.0.0.1:{upstream}"]
    shipped = python(os.environ, "manage.py", "nginx_conf", *addresses, "--logs", str(folder))
    folder.chmod(0o755)
    (folder / "maillage.conf").write_text(edit(shipped) if edit else shipped)
    (folder / "nginx.conf").write_text(NGINX.format(folder=folder))
    with running([find_program("nginx"), "-c", f"{folder}/nginx.conf", "-e", f"{folder}/error.log"], port):
        yield port


def answer(port, path):
    """Send a GET request and return (status, body)."""
    with closing(HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
        connection.request("GET", path, headers={"Host": "localhost"})
        response = connection.getresponse()
        return response.status, response.read()


def fetch(port, path):
    """Return the body of a GET response. Raises ValueError unless the status is 200."""
    status, body = answer(port, path)
    if status != 200:
        raise ValueError(f"{path} answered {status}")
    return body


def send_request(port, method, path, headers, body=None):
    """Send a request and return (response, body text). Raises ValueError for a status of 400 or more.

    Each request opens a new connection, as behind nginx (deploy/nginx): the server may have closed an idle
    one, and a POST is never retried.
    """
    with closing(HTTPConnection("127.0.0.1", port, timeout=300)) as connection:
        connection.request(method, path, body, headers | {"Host": "localhost"})
        response = connection.getresponse()
        page = response.read().decode()
    if response.status >= 400:
        raise ValueError(f"{path} answered {response.status}")
    return response, page


def map_concurrently(function, items):
    """Apply a function to the items in a thread pool and return (results, total seconds)."""
    with ThreadPoolExecutor(CONCURRENT_CLIENTS) as pool:
        start = time.perf_counter()
        return list(pool.map(function, items)), time.perf_counter() - start


def post_form(port, path, form, *, visitor=0):
    """Post a form from the IP address of the numbered visitor, and return whether the answer redirects."""
    headers = {
        "Cookie": f"csrftoken={CSRF_TOKEN}",
        "Content-Type": "application/x-www-form-urlencoded",
        "X-Forwarded-For": f"192.0.2.{visitor % 250}",
    }
    body = urlencode(form | {"csrfmiddlewaretoken": CSRF_TOKEN})
    response, _ = send_request(port, "POST", path, headers, body)
    return response.status == 302


def python(env, *arguments):
    """Run Python at the root of the project. Returns what it prints."""
    command = [sys.executable, *arguments]
    return subprocess.run(command, env=env, cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def load(port, path, seconds):
    """Load-test a page over eight connections, with wrk if it is installed, otherwise with threads."""
    if find_program("wrk") and seconds >= 1:
        return _by_wrk(port, path, int(seconds))
    return _by_threads(port, path, seconds)


def _by_wrk(port, path, seconds):
    options = ["-t1", f"-c{CONNECTIONS}", f"-d{seconds}s", "--latency", "-H", "Host: localhost"]
    command = [find_program("wrk"), *options, f"http://127.0.0.1:{port}{path}"]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    if errors := re.search(r"Non-2xx or 3xx responses: (\d+)", output):
        raise ValueError(f"{path}: {errors[1]} refusals")
    rps = float(re.search(r"Requests/sec:\s+([\d.]+)", output)[1])
    number, unit = re.search(r"99%\s+([\d.]+)(us|ms|s|m)", output).groups()
    return Sample(rps, float(number) * {"us": 0.001, "ms": 1, "s": 1_000, "m": 60_000}[unit])


def _by_threads(port, path, seconds):
    """Load-test with threads: good enough for comparisons, but it understates the fastest pages."""
    durations = []
    until = time.monotonic() + seconds

    def ask():
        link = HTTPConnection("127.0.0.1", port, timeout=60)
        while (start := time.monotonic()) < until:
            link.request("GET", path, headers={"Host": "localhost"})
            link.getresponse().read()
            durations.append(time.monotonic() - start)
        link.close()

    threads = [threading.Thread(target=ask) for _ in range(CONNECTIONS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    slowest = sorted(durations)[int(len(durations) * 0.99)]
    return Sample(len(durations) / seconds, slowest * 1000)
