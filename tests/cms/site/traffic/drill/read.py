"""A process that reads the visit buffer slowly, so that it can be killed or raced midway.

Usage: `python -m tests.cms.site.traffic.drill.read [careless|apart]`. Both options are deliberately faulty:
`careless` reads the file offset without locking it, and `apart` saves the offset in a separate transaction.
"""

import sys
import time

import django

django.setup()

from cms.site.traffic import buffer_reading  # noqa: E402
from cms.site.traffic.models import BufferFile  # noqa: E402
from tests.cms.site.traffic.drill import wait_for_start_signal  # noqa: E402

buffer_reading.CHUNK_BYTES = 400
counted = buffer_reading.count_lines


def count_slowly(lines):
    counted(lines)
    time.sleep(0.02)


def count_without_lock(path, *, pause):
    """Count the next lines, then save the offset, with no lock between the two steps."""
    progress, _ = BufferFile.objects.get_or_create(name=path.name)
    with path.open("rb") as file:
        file.seek(progress.read_offset)
        chunk = file.read(buffer_reading.CHUNK_BYTES)
    complete_lines = chunk[: chunk.rfind(b"\n") + 1]
    counted(complete_lines.splitlines())
    time.sleep(pause)
    BufferFile.objects.filter(name=path.name).update(read_offset=progress.read_offset + len(complete_lines))
    return complete_lines.count(b"\n")


if __name__ == "__main__":
    buffer_reading.count_lines = count_slowly
    if "careless" in sys.argv:
        buffer_reading._load_next_chunk = lambda path: count_without_lock(path, pause=0.02)
    if "apart" in sys.argv:
        buffer_reading._load_next_chunk = lambda path: count_without_lock(path, pause=0.2)
    wait_for_start_signal()
    buffer_reading.read_buffer()
