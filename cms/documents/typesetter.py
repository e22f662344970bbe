"""A Typst subprocess with memory and time limits.

The cost of typesetting a text or an image cannot be predicted, so an expensive document must kill this
subprocess rather than the web server. It is started for the first document and reused, for one document at a
time.
"""

import atexit
import pickle
import resource
import signal
import subprocess
import sys
import threading
from collections.abc import Iterable
from contextlib import suppress
from io import BufferedReader
from pathlib import Path
from subprocess import DEVNULL, PIPE
from typing import IO, cast

#: The limits for one document. The largest bundle that pdf_bundle.py allows needs about 400 MB.
MAX_MEMORY_BYTES = 700_000_000
MAX_SECONDS = 30
#: How long a request waits for the subprocess to be free. It blocks a web server thread meanwhile.
LOCK_TIMEOUT_SECONDS = 10
#: Typst caches its results. Above this memory use, the subprocess is restarted to release them.
MAX_IDLE_MEMORY_BYTES = 250_000_000


class TypesettingError(Exception):
    """A failure to produce a document. `hints` holds the hints that Typst added to its message."""

    def __init__(self, message: str, hints: Iterable[str] = ()) -> None:
        super().__init__(message)
        self.hints = list(hints)


class TypesettingLimitError(TypesettingError):
    """A document exceeded the memory or time limit, or waited too long for another one to finish."""


class Typesetter:
    """A client of the Typst subprocess, which can only use the fonts in the `fonts` folder."""

    def __init__(self, fonts: Path) -> None:
        # With -I (isolated mode), neither this folder nor the environment affects what is imported.
        self.command = [sys.executable, "-I", __file__, str(fonts)]
        self.process: subprocess.Popen[bytes] | None = None
        self.lock = threading.Lock()
        atexit.register(self.stop)

    def typeset(self, **arguments: object) -> bytes:
        """Run `typst.compile` with these arguments in the subprocess, and return the document.

        Raises:
            TypesettingError: Typst failed, or a limit was exceeded.
        """
        if not self.lock.acquire(timeout=LOCK_TIMEOUT_SECONDS):
            raise TypesettingLimitError("Typst is busy")
        try:
            document, error = self._run_job(arguments)
        finally:
            self.lock.release()
        if error:
            raise TypesettingError(*error)
        return cast(bytes, document)

    def _run_job(self, arguments: dict) -> tuple[bytes | None, tuple[str, list[str]] | None]:
        """Send one job to the subprocess, and return (document, None) or (None, (message, hints))."""
        process = self.process if self.process and self.process.poll() is None else self.start()
        stdin = cast(IO[bytes], process.stdin)
        stdout = cast(IO[bytes], process.stdout)
        resident_bytes = None
        try:
            _send((arguments, MAX_MEMORY_BYTES, MAX_SECONDS), stdin)
            document, error, resident_bytes = pickle.load(stdout)  # noqa: S301 (our own process)
        except EOFError, OSError, pickle.UnpicklingError:
            raise TypesettingLimitError("Typst was stopped") from None
        finally:
            # After a failure, an unread response would be mistaken for that of the next document.
            if resident_bytes is None or resident_bytes > MAX_IDLE_MEMORY_BYTES:
                self.stop()
        return document, error

    def start(self) -> subprocess.Popen[bytes]:
        self.stop()
        # A separate session lets the current document finish when the web server is asked to stop.
        self.process = subprocess.Popen(  # noqa: S603
            self.command, stdin=PIPE, stdout=PIPE, stderr=DEVNULL, env={}, start_new_session=True
        )
        return self.process

    def stop(self) -> None:
        if self.process is not None:
            with suppress(OSError), self.process:
                self.process.kill()
            self.process = None


def _send(value: object, pipe: IO[bytes]) -> None:
    pickle.dump(value, pipe)
    pipe.flush()


def _serve(fonts: str) -> None:
    """Run the subprocess: compile the jobs read from stdin until the parent process closes it."""
    import typst

    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # systemd sends it to every process of the service.
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    font_paths = typst.Fonts(include_system_fonts=False, font_paths=[fonts])
    result: tuple[bytes | None, tuple[str, list[str]] | None]
    while cast(BufferedReader, sys.stdin.buffer).peek(1):
        arguments, memory, seconds = pickle.load(sys.stdin.buffer)  # noqa: S301
        with suppress(ValueError):  # macOS does not support this limit.
            resource.setrlimit(resource.RLIMIT_DATA, (memory, resource.getrlimit(resource.RLIMIT_DATA)[1]))
        signal.alarm(seconds)
        try:
            result = typst.compile(**arguments, font_paths=font_paths, ignore_system_fonts=True), None
        except typst.TypstError as error:
            result = None, (str(error), list(error.hints))
        signal.alarm(0)
        _send((*result, _get_resident_bytes()), sys.stdout.buffer)


def _get_resident_bytes() -> int:
    """Return the resident memory of this process, or 0 on a system without /proc."""
    with suppress(OSError), open("/proc/self/statm") as statm:  # noqa: PTH123
        return int(statm.read().split()[1]) * resource.getpagesize()
    return 0


if __name__ == "__main__":
    _serve(sys.argv[1])
