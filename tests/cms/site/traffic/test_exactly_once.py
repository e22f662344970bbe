"""Tests that each visit is counted once when real processes race or are killed."""

import signal
import time

import pytest
from django.utils import timezone

from cms.site.traffic.models import BufferFile, PageVisits
from tests import scratch
from tests.public_site import make_site
from tests.scratch import ALIAS

pytestmark = [pytest.mark.release, pytest.mark.slow]

VISITS = 400


class Drill:
    def __init__(self, folder, url, page):
        self.page = page
        self.folder = folder / "traffic"
        self.line = folder
        self.env = scratch.build_environment(folder, url)

    def write(self, visits=VISITS):
        return scratch.start_python(
            "-m", "tests.cms.site.traffic.drill.write", str(self.page), str(visits), env=self.env
        )

    def read(self, *options):
        return scratch.start_python("-m", "tests.cms.site.traffic.drill.read", *options, env=self.env)

    def go(self, *processes):
        """Wait until the processes are ready, start them together, and return the first."""
        wait_until(lambda: all((self.line / f"ready-{process.pid}").exists() for process in processes))
        (self.line / "go").touch()
        return processes[0]

    def race(self, *processes):
        self.go(*processes)
        assert [process.wait(timeout=120) for process in processes] == [0] * len(processes)

    def fill(self, lines):
        """Write a buffer file of visits, as left by a process that has exited."""
        self.folder.mkdir(mode=0o700, exist_ok=True)
        today = f"{timezone.localdate():%Y-%m-%d}"
        (self.folder / f"{today}-drill.events").write_text(f"p {self.page} {today}\n" * lines)

    def counted(self):
        return sum(PageVisits.objects.using(ALIAS).values_list("count", flat=True))

    def when_some_are_counted(self, more_than=0):
        wait_until(lambda: self.counted() > more_than)


def wait_until(condition):
    deadline = time.monotonic() + 90
    while not condition():
        assert time.monotonic() < deadline, "waited in vain"
        time.sleep(0.005)


@pytest.fixture
def drill(transactional_db, tmp_path):
    page = make_site().missions.pk
    with scratch.copied_database(tmp_path) as url:
        yield Drill(tmp_path, url, page)


def kill(process):
    process.send_signal(signal.SIGKILL)
    process.wait(timeout=10)


def test_concurrent_writers_and_readers_count_each_visit_once(drill):
    drill.race(drill.write(), drill.write(), drill.read(), drill.read())
    drill.race(drill.read())
    assert drill.counted() == 2 * VISITS


def test_two_readers_of_one_file_count_it_once(drill):
    drill.fill(VISITS)
    drill.race(drill.read(), drill.read())
    assert drill.counted() == VISITS


def test_readers_without_lock_count_twice(drill):
    drill.fill(VISITS)
    drill.race(drill.read("careless"), drill.read("careless"))
    assert drill.counted() > VISITS


def test_repeatedly_killed_reader_counts_each_visit_once(drill):
    drill.fill(VISITS)
    for _ in range(3):
        before = drill.counted()
        reader = drill.go(drill.read())
        drill.when_some_are_counted(more_than=before)
        kill(reader)
    assert 0 < drill.counted() < VISITS
    drill.race(drill.read())
    assert drill.counted() == VISITS


def test_killed_reader_saving_offset_late_counts_twice(drill):
    drill.fill(VISITS)
    reader = drill.go(drill.read("apart"))
    drill.when_some_are_counted()
    kill(reader)
    drill.race(drill.read())
    assert drill.counted() > VISITS


def test_visits_from_killed_writer_are_counted(drill):
    writer = drill.go(drill.write(visits=4_000_000))
    wait_until(lambda: any(path.stat().st_size > 8000 for path in drill.folder.glob("*.events")))
    kill(writer)
    (file,) = drill.folder.glob("*.events")
    content = file.read_bytes()[:6000]  # Keep enough lines, with the last one truncated.
    file.write_bytes(content)
    drill.race(drill.read())
    assert drill.counted() == content.count(b"\n")
    assert BufferFile.objects.using(ALIAS).get().read_offset <= 6000
