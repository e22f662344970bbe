"""Terminal output for long commands: the current step, and how long each step took."""

import re
import sys
import time
from typing import NamedTuple

#: The width of the progress bar, in characters.
BAR_WIDTH = 20
STEP_PATTERN = re.compile(r"^  (?P<bar>[█░]*) ?(?P<name>\w[^.\n]*) \.{3,} ", re.MULTILINE)
DURATION_PATTERN = re.compile(r"^ *(\d+,\d s|Prêt en \d+ s\.)\n", re.MULTILINE)


class Step(NamedTuple):
    """A step that has begun, with the number of characters of its progress bar that are filled."""

    name: str
    filled: int


class StepReporter:
    """A reporter that writes one line per step to stderr, and adds the duration when the step ends."""

    started_at = None

    def begin(self, name: str, done: int | None = None, total: int | None = None) -> None:
        """End the previous step and start another. With `total`, show a progress bar of the steps `done`."""
        self.end()
        if total:
            filled = BAR_WIDTH * done // total
            name = f"{'█' * filled}{'░' * (BAR_WIDTH - filled)} {name}"
        sys.stderr.write(f"  {name} ".ljust(62, ".") + " ")
        sys.stderr.flush()
        self.started_at = time.monotonic()

    def end(self) -> None:
        if self.started_at is not None:
            seconds = f"{time.monotonic() - self.started_at:.1f}".replace(".", ",")
            sys.stderr.write(f"{seconds:>5} s\n")
            self.started_at = None


def read_steps(output: str) -> list[Step]:
    """Return the steps that a StepReporter has begun, from the output of its process."""
    return [Step(match["name"], match["bar"].count("█")) for match in STEP_PATTERN.finditer(output)]


def remove_steps(output: str) -> str:
    """Return the output of a process without its steps and durations, which leaves warnings and errors."""
    return DURATION_PATTERN.sub("", STEP_PATTERN.sub("", output))
