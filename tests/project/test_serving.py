"""Tests that start, use and stop real gunicorn and worker processes, as in `make run` and in a deployment."""

import json
import os
import signal
import socket
import subprocess
import sys
import time
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection
from http.cookiejar import CookieJar
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, Request, build_opener, urlopen

import pytest
from django.conf import settings
from django.contrib.auth.hashers import make_password
from django.contrib.auth.models import Group
from django.db import connection
from django_tasks_db.models import DBTaskResult

from association.people.models import User
from benchmarks.bench_start import find_site_processes
from benchmarks.serving import free_port
from cms.ops.jobs.models import Worker
from tests import scratch
from tests.scratch import ALIAS

pytestmark = pytest.mark.slow

PASSWORD = "un mot de passe de test"


@pytest.fixture
def url(db, tmp_path):
    with scratch.copied_database(tmp_path) as url:
        yield url


@pytest.fixture
def processes():
    """Collect the processes that a test starts and stop them at teardown, even on failure."""
    started = []
    yield started
    for process in started:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait(timeout=10)


def environment(folder, url, port, **more):
    programs = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    return scratch.build_environment(folder, url, PATH=programs, PORT=str(port), **more)


def launch(command, env, processes):
    process = subprocess.Popen(
        command, env=env, cwd=settings.BASE_DIR, start_new_session=True, stdout=subprocess.DEVNULL
    )
    processes.append(process)
    return process


def health(port):
    """Return the JSON body of /health/, or None if the server does not respond."""
    try:
        with urlopen(f"http://localhost:{port}/health/", timeout=10) as response:
            return json.load(response)
    except HTTPError as error:
        with error:
            return json.load(error)
    except URLError, ConnectionError, TimeoutError:
        return None


def wait_until(condition, seconds=60):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if result := condition():
            return result
        time.sleep(0.2)
    return pytest.fail("waited in vain")


def is_healthy(port):
    return (health(port) or {}).get("ok")


#: A preparation that stays on its first step until it reads its exit code.
PREPARATION = """
from cms.ops.installation.progress import StepReporter
StepReporter().begin("Cotisations", 1, 2)
raise SystemExit(int(input()))
"""
LAUNCH = "import sys; from cms.ops.installation.launcher import launch; launch(sys.argv[1:])"


def get_progress_page(port):
    with closing(HTTPConnection("127.0.0.1", port)) as link, suppress(ConnectionError):
        link.request("GET", "/")
        return link.getresponse().read().decode()
    return ""


@contextmanager
def make_run(folder, url, port):
    """Start the launcher of `make run`, yield its process, and check that it leaves no other behind."""
    env = environment(folder, url, port, SITE_URL=f"http://localhost:{port}")
    arguments = ["-c", LAUNCH, sys.executable, "-c", PREPARATION]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with scratch.start_python(*arguments, env=env, text=True, bufsize=1, **pipes) as launcher:
        try:
            yield launcher
        finally:
            launcher.terminate()
    assert not find_site_processes(folder)


def test_make_run_shows_its_progress_then_serves_and_ctrl_c_stops_all_processes(url, tmp_path):
    port = free_port()
    with make_run(tmp_path, url, port) as launcher:
        wait_until(lambda: "Cotisations…" in get_progress_page(port))
        launcher.stdin.write("0\n")
        wait_until(lambda: "Cotisations…" not in get_progress_page(port))
        wait_until(lambda: is_healthy(port))
        with urlopen(f"http://localhost:{port}/compte/login/") as page:
            assert "X-Request-Reference" in page.headers

        launcher.send_signal(signal.SIGINT)
        output, _ = launcher.communicate(timeout=20)
    assert launcher.returncode == 0
    assert f"Data folder: {tmp_path}" in output
    assert f"Back office  http://localhost:{port}/admin/" in output
    assert "Create the first administrator" in output
    assert "INFO" not in output
    assert "WARNING" not in output
    assert not Worker.objects.using(ALIAS).filter(stopped_at=None).exists()


def test_ctrl_c_stops_the_preparation(tmp_path):
    port = free_port()
    with make_run(tmp_path, "", port) as launcher:
        wait_until(lambda: "Cotisations…" in get_progress_page(port))
        launcher.send_signal(signal.SIGINT)
        assert launcher.wait(timeout=20) == 0
        assert "Traceback" not in launcher.stdout.read()


def test_failed_preparation_shows_its_error(tmp_path):
    with make_run(tmp_path, "", free_port()) as launcher:
        output, _ = launcher.communicate("not a number\n", timeout=20)
    assert launcher.returncode == 1
    assert "ValueError" in output


def test_make_run_says_what_to_do_when_its_port_is_taken(tmp_path):
    port = free_port()
    with socket.create_server(("127.0.0.1", port)), make_run(tmp_path, "", port) as launcher:
        output, _ = launcher.communicate(timeout=20)
    assert "Choose another port" in output


def test_second_launcher_on_the_same_data_is_refused(tmp_path):
    port = free_port()
    with make_run(tmp_path, "", port):
        wait_until(lambda: "Cotisations…" in get_progress_page(port))
        env = environment(tmp_path, "", free_port(), SITE_URL="http://localhost")
        with scratch.start_python(
            "-c", LAUNCH, "false", env=env, stderr=subprocess.PIPE, text=True
        ) as second:
            _, errors = second.communicate(timeout=20)
    assert f"already running on {tmp_path}" in errors


def test_200_parallel_sqlite_writes_all_succeed(url, tmp_path):
    if connection.vendor != "sqlite":
        pytest.skip("about SQLite: run without DATABASE_URL")
    errors, total = write_in_parallel(url, tmp_path)
    assert (errors, total) == ([], 200)


def write_in_parallel(url, tmp_path):
    """Increment a counter 5 times from 4 processes of 10 threads; return the errors and the total."""
    row = Worker.objects.using(ALIAS).create(kind=Worker.Kind.WORKER, host="essai", pid=0)
    env = scratch.build_environment(tmp_path, url)
    arguments = ["-m", "tests.project.drill", "4", "10", "5", str(row.pk)]
    with scratch.start_python(*arguments, env=env, stdout=subprocess.PIPE, text=True) as writers:
        output, _ = writers.communicate(timeout=120)  # The output ends when the last process has ended.
    assert writers.returncode == 0
    return output.splitlines(), Worker.objects.using(ALIAS).get(pk=row.pk).pid


@pytest.mark.slow
@pytest.mark.postgresql
def test_two_web_and_two_workers_share_one_postgresql(url, tmp_path, processes):
    extra_env = {"DJANGO_SETTINGS_MODULE": "tests.cms.ops.jobs.drill.settings", "WEB_CONCURRENCY": "1"}
    ports = [free_port(), free_port()]
    # All processes share one folder for files and the session key, as hosts share a storage.
    envs = [environment(tmp_path, url, port, **extra_env) for port in ports]
    web_processes = [launch(["gunicorn", "cms.wsgi"], env, processes) for env in envs]
    workers = [launch([sys.executable, "manage.py", "worker"], env, processes) for env in envs]
    for port in ports:
        wait_until(lambda port=port: is_healthy(port))
    wait_until(lambda: Worker.objects.using(ALIAS).alive().count() == 2)

    # Both workers take tasks. Each task and each periodic job runs exactly once.
    tasks = [enqueue(f"pas {number}") for number in range(40)]

    def done():
        return list(DBTaskResult.objects.using(ALIAS).filter(pk__in=tasks, status="SUCCESSFUL"))

    def both_work():
        # A worker busy with periodic jobs may leave the first forty tasks to the other.
        tasks.append(enqueue(f"pas {len(tasks)}"))
        return len({task.worker_ids[0] for task in done()}) == 2

    wait_until(both_work)
    wait_until(lambda: len(done()) == len(tasks))
    assert Group.objects.using(ALIAS).filter(name__startswith="pas ").count() == len(tasks)
    assert {len(task.worker_ids) for task in done()} == {1}
    log_lines = (tmp_path / "journal.txt").read_text().splitlines()
    assert sorted(line.split()[0] for line in log_lines if line.startswith("job-")) == [
        f"job-{number}" for number in range(10)
    ]

    # A session opened on one web process is valid on the other.
    User.objects.using(ALIAS).create(
        email="a@exemple.invalid", password=make_password(PASSWORD), is_superuser=True
    )
    browser = sign_in(ports[0], "a@exemple.invalid")
    with browser.open(f"http://localhost:{ports[1]}/admin/") as page:
        assert page.url.endswith("/admin/")

    # One web process and one worker die; the others keep working.
    os.killpg(web_processes[0].pid, signal.SIGKILL)
    os.killpg(workers[0].pid, signal.SIGKILL)
    last_task_id = enqueue("pas dernier")
    wait_until(lambda: DBTaskResult.objects.using(ALIAS).get(pk=last_task_id).status == "SUCCESSFUL")
    assert is_healthy(ports[1])

    for process in (web_processes[1], workers[1]):
        process.send_signal(signal.SIGTERM)
        assert process.wait(timeout=20) == 0


def enqueue(name):
    task = DBTaskResult.objects.using(ALIAS).create(
        task_path="tests.cms.ops.jobs.drill.tasks.take_short_step",
        args_kwargs={"args": [name], "kwargs": {}},
        backend_name="background",
        run_after=None,
    )
    return task.pk


def sign_in(port, email):
    cookies = CookieJar()
    browser = build_opener(HTTPCookieProcessor(cookies))
    login_url = f"http://localhost:{port}/compte/login/"
    browser.open(login_url).close()
    token = next(cookie.value for cookie in cookies if cookie.name == "csrftoken")
    form = urlencode({"login": email, "password": PASSWORD, "csrfmiddlewaretoken": token})
    browser.open(Request(login_url, form.encode(), headers={"Referer": login_url})).close()
    return browser
