"""Runs Typst in a process of its own, with bounded memory and time.

What a text or a picture costs to typeset cannot be told beforehand: one that costs too much stops that
process, not the site. It is started for the first document and kept for the next ones, one at a time.
"""

import atexit
import pickle
import resource
import signal
import subprocess
import sys
import threading
from contextlib import suppress

#: For one document; binding the most that binder.py allows takes some 400 MB.
MOST_BYTES, MOST_SECONDS = 700_000_000, 30
#: For its turn: a page that waits holds a thread of the site.
WAITED_SECONDS = 10
#: Typst keeps what it has computed: beyond this, a new process gives the memory back.
KEPT_BYTES = 250_000_000


class TypesettingError(Exception):
    """Typst made no document. hints: what it adds to its message."""

    def __init__(self, message, hints=()):
        super().__init__(message)
        self.hints = list(hints)


class TooHeavyError(TypesettingError):
    """The document takes more memory or time than is allowed, or another one keeps it waiting."""


class Typesetter:
    """fonts: the folder of the only fonts it has."""

    def __init__(self, fonts):
        # -I: neither this folder nor the environment decides what is imported.
        self.command = [sys.executable, "-I", __file__, str(fonts)]
        self.process, self.turn = None, threading.Lock()
        atexit.register(self.stop)

    def typeset(self, **arguments):
        """The bytes that typst.compile returns for these arguments. Raises TypesettingError."""
        if not self.turn.acquire(timeout=WAITED_SECONDS):
            raise TooHeavyError("Typst is busy")
        try:
            document, error = self.ask(arguments)
        finally:
            self.turn.release()
        if error:
            raise TypesettingError(*error)
        return document

    def ask(self, arguments):
        if self.process is None or self.process.poll() is not None:
            self.start()
        held = None
        try:
            _send((arguments, MOST_BYTES, MOST_SECONDS), self.process.stdin)
            document, error, held = pickle.load(self.process.stdout)  # noqa: S301 (our own process)
        except (EOFError, OSError, pickle.UnpicklingError):
            raise TooHeavyError("Typst was stopped") from None
        finally:
            # An answer that was not read would be taken for that of the next document.
            if held is None or held > KEPT_BYTES:
                self.stop()
        return document, error

    def start(self):
        self.stop()
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
        # In a session of its own: asked to stop, the site finishes its document first.
        self.process = subprocess.Popen(self.command, env={}, start_new_session=True, **pipes)  # noqa: S603

    def stop(self):
        if self.process is not None:
            with suppress(OSError), self.process:
                self.process.kill()
            self.process = None


def _send(value, pipe):
    pickle.dump(value, pipe)
    pipe.flush()


def _serve(fonts):
    """Typeset what comes, until whoever started this process is gone."""
    import typst

    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # systemd sends it to every process of the service
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    ours = {"font_paths": typst.Fonts(include_system_fonts=False, font_paths=[fonts])}
    while sys.stdin.buffer.peek(1):
        arguments, memory, seconds = pickle.load(sys.stdin.buffer)  # noqa: S301
        with suppress(ValueError):  # macOS bounds no memory
            resource.setrlimit(resource.RLIMIT_DATA, (memory, resource.getrlimit(resource.RLIMIT_DATA)[1]))
        signal.alarm(seconds)
        try:
            answer = typst.compile(**arguments, **ours, ignore_system_fonts=True), None
        except typst.TypstError as error:
            answer = None, (str(error), list(error.hints))
        signal.alarm(0)
        _send((*answer, _resident_bytes()), sys.stdout.buffer)


def _resident_bytes():
    """The memory this process holds now; 0 where the system does not say."""
    with suppress(OSError), open("/proc/self/statm") as figures:  # noqa: PTH123
        return int(figures.read().split()[1]) * resource.getpagesize()
    return 0


if __name__ == "__main__":
    _serve(sys.argv[1])
