"""Helpers that run nginx with the shipped configuration in front of gunicorn, on the test database."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

from django.conf import settings
from django.db import connection

from benchmarks.serving import free_port
from tests import scratch

MAIN = """
daemon off;
worker_processes 1;
pid {folder}/nginx.pid;
error_log {folder}/error.log warn;
events {{ worker_connections 1000; }}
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


def find_nginx():
    """Return the path of nginx, or None. Debian keeps it off the PATH of ordinary users."""
    return shutil.which("nginx", path=f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/local/sbin")


def get_test_database_url():
    """Return the URL of the test database."""
    database = connection.settings_dict
    if connection.vendor == "sqlite":
        return f"sqlite:///{database['NAME']}"
    port = database["PORT"] or 5432
    return (
        f"postgres://{database['USER']}:{database['PASSWORD']}@{database['HOST']}:{port}/{database['NAME']}"
    )


def get(port, path="/", method="GET", **headers):
    """Send one request without cookies and return `(response, text)`."""
    http_connection = HTTPConnection("localhost", port, timeout=90)
    try:
        http_connection.request(
            method, path, headers={name.replace("_", "-"): text for name, text in headers.items()}
        )
        response = http_connection.getresponse()
        return response, response.read().decode()
    finally:
        http_connection.close()


def wait_for_port(port):
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        with closing(socket.socket()) as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.1)
    raise TimeoutError(f"nobody listens on {port}")


@contextmanager
def run_process(command, **options):
    process = subprocess.Popen(command, start_new_session=True, **options)
    try:
        yield process
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait(timeout=10)


def get_site_environment(folder, port, **more):
    """Return the environment for gunicorn and commands: `make run` settings on the test database."""
    return scratch.build_environment(
        folder,
        get_test_database_url(),
        PATH=f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        PORT=str(port),
        SECRET_KEY=settings.SECRET_KEY,
        PAGES_DIR=str(folder / "pages"),
        PAGE_FILES="1",
        LOG_LEVEL="ERROR",
        **more,
    )


def write_configuration(folder, env, *arguments):
    """Write the nginx configuration with `manage.py nginx_conf`, as an administrator would."""
    result = subprocess.run(
        [sys.executable, "manage.py", "nginx_conf", "--logs", str(folder), *arguments],
        env=env,
        cwd=settings.BASE_DIR,
        check=True,
        capture_output=True,
        text=True,
    )
    write_nginx_files(folder, result.stdout)


def write_nginx_files(folder, configuration):
    """Write the site's nginx configuration, and a main nginx.conf that includes it."""
    (folder / "maillage.conf").write_text(configuration)
    (folder / "nginx.conf").write_text(MAIN.format(folder=folder))


@contextmanager
def run_nginx_and_gunicorn(folder, **more):
    """Run both servers and yield `(nginx port, gunicorn port)`."""
    gunicorn_port = free_port()
    nginx_port = free_port()
    env = get_site_environment(folder, gunicorn_port, **more)
    write_configuration(
        folder, env, "--plain", f"127.0.0.1:{nginx_port}", "--upstream", f"127.0.0.1:{gunicorn_port}"
    )
    folder.chmod(0o755)
    gunicorn = [sys.executable, "-m", "gunicorn", "cms.wsgi"]
    with (
        run_process(gunicorn, env=env, cwd=settings.BASE_DIR, stdout=subprocess.DEVNULL),
        run_process([find_nginx(), "-c", str(folder / "nginx.conf"), "-e", str(folder / "error.log")]),
    ):
        wait_for_port(gunicorn_port)
        wait_for_port(nginx_port)
        get(gunicorn_port, "/health/")  # gunicorn listens before its workers have loaded the site.
        yield nginx_port, gunicorn_port
