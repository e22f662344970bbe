import pytest

from tests import scratch


@pytest.fixture
def scratch_database(db, tmp_path):
    """Yield the URL of a copy of the test database that subprocesses can write to."""
    with scratch.copied_database(tmp_path) as url:
        yield url


@pytest.fixture
def drill(scratch_database, tmp_path):
    """Return a helper that starts subprocesses with the drill settings and reads the log that they write."""
    return Drill(tmp_path, scratch_database)


class Drill:
    def __init__(self, folder, url):
        self.folder = folder
        self.env = scratch.build_environment(
            folder, url, DJANGO_SETTINGS_MODULE="tests.cms.ops.jobs.drill.settings"
        )

    def python(self, *arguments, **options):
        return scratch.start_python(*arguments, env=self.env, **options)

    def manage(self, *arguments, **options):
        return scratch.start_command(*arguments, env=self.env, **options)

    def journal(self):
        path = self.folder / "journal.txt"
        return [line.split()[0] for line in path.read_text().splitlines()] if path.exists() else []
