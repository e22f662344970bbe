"""The program behind `maillage run`: a page of progress, then the web server and the worker.

It does not load the apps, so that the address answers at once. Production uses the init system instead.
"""

import fcntl
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Any
from urllib.parse import urlsplit

from cms.core.distribution import BASE_DIR
from cms.ops.installation.progress import read_steps, remove_steps
from cms.ops.installation.progress_page import serve_progress_page

MANAGE = [sys.executable, str(BASE_DIR / "manage.py")]
GUNICORN = [sys.executable, "-P", "-m", "gunicorn", f"--config={BASE_DIR / 'gunicorn.conf.py'}"]
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
POLL_SECONDS = 0.2
#: A process that has not stopped after this time is killed. The next worker takes over an unfinished job.
STOP_SECONDS = 15


def launch(prepare_command: list[str], *, reload: bool = False) -> None:
    """Prepare the site, then serve it until Ctrl-C or until one of its processes fails.

    The environment has DATA_DIR, PORT and SITE_URL. With `reload`, runserver replaces gunicorn.
    """
    for number in STOP_SIGNALS:
        signal.signal(number, _interrupt)
    try:
        with _hold_data_folder(), _listen() as listener:
            _prepare(prepare_command, listener)
            _serve(listener, reload=reload)
    except KeyboardInterrupt:
        _write("\nStopped.\n")


def _interrupt(*args: object) -> None:
    """Raise KeyboardInterrupt only once: a second one would leave processes behind."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def _listen() -> socket.socket:
    address = urlsplit("//" + os.environ.get("BIND", f"127.0.0.1:{os.environ['PORT']}"))
    try:
        return socket.create_server((address.hostname or "", address.port))
    except OSError as error:
        sys.exit(f"{error.strerror}. Choose another port, for example with PORT=8080.")


@contextmanager
def _hold_data_folder() -> Iterator[None]:
    """Create the data folder and lock it during the block: two launchers would migrate the same database."""
    folder = Path(os.environ["DATA_DIR"])
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        lock = (folder / "run.lock").open("w")
    except OSError as error:
        sys.exit(f"{folder} cannot be the data folder: {error.strerror}.")
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit(f"Maillage is already running on {folder}. Stop it first, with Ctrl-C in its terminal.")
        _write(f"Data folder: {folder}\n")
        yield


def _prepare(command: list[str], listener: socket.socket) -> None:
    """Run the command. Its steps go to the page of progress, and its warnings and errors to the terminal."""
    _write(f"Preparing the site. You can already open {os.environ['SITE_URL']}/ ")
    with NamedTemporaryFile() as log:

        def read_log() -> str:
            return Path(log.name).read_text(errors="replace")

        with (
            serve_progress_page(listener, read_log),
            _running(command, stdout=subprocess.DEVNULL, stderr=log) as process,
        ):
            shown_count = 0
            while process.poll() is None:
                step_count = len(read_steps(read_log()))
                _write("." * (step_count - shown_count))
                shown_count = step_count
                time.sleep(POLL_SECONDS)
        _write("\n" + remove_steps(read_log()))
    if process.returncode:
        sys.exit("The site could not be prepared.")


def _serve(listener: socket.socket, *, reload: bool) -> None:
    host, port = listener.getsockname()
    if reload:
        listener.close()
        # Some errors stop runserver instead of waiting for their fix: it is started again.
        restart = ["sh", "-c", 'until "$@"; do sleep 3; done', "sh"]
        web_server = _running([*restart, *MANAGE, "runserver", f"{host}:{port}"])
    else:
        # gunicorn takes over the socket, so that no request is refused while it starts.
        options = ["--preload", "--keep-alive=0", f"--bind=fd://{listener.fileno()}"]
        command = [*GUNICORN, *options, "cms.wsgi"]
        web_server = _running(command, pass_fds=[listener.fileno()], env=_get_gunicorn_environment())
    with web_server as web:
        listener.close()
        with _running([*MANAGE, "announce_site"], stdout=subprocess.PIPE, text=True) as process:
            announcement, _ = process.communicate()
        while not _is_answering(host, port):
            _watch(web)
        with _running([*MANAGE, "worker"]) as worker:
            _write(announcement)
            while True:
                _watch(web, worker)


def _get_gunicorn_environment() -> dict[str, str]:
    """Put the current directory last on the import path, so that a `demo` folder there cannot hide ours.

    gunicorn puts it first, unless it is already listed.
    """
    current = str(Path.cwd())
    return os.environ | {"PWD": current, "PYTHONPATH": os.pathsep.join([*sys.path, current])}


def _is_answering(host: str, port: int) -> bool:
    connection = HTTPConnection(host, port)
    try:
        connection.request("GET", "/", headers={"Host": urlsplit(os.environ["SITE_URL"]).netloc})
        connection.getresponse().read()
    except OSError, HTTPException:
        return False
    finally:
        connection.close()
    return True


def _watch(*processes: subprocess.Popen) -> None:
    """Wait for a moment, and exit if one of the processes has ended."""
    time.sleep(POLL_SECONDS)
    for process in processes:
        if process.poll() is not None:
            sys.exit(f"The site stopped: {process.args!r} ended with code {process.returncode}.")


@contextmanager
def _running(command: list[str], **options: Any) -> Iterator[subprocess.Popen]:
    """Run a command during the block, in a session of its own: Ctrl-C reaches only the launcher."""
    with subprocess.Popen(command, start_new_session=True, **options) as process:  # noqa: S603
        try:
            yield process
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
            try:
                process.wait(STOP_SECONDS)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)


def _write(text: str) -> None:
    sys.stdout.write(text)
    sys.stdout.flush()
