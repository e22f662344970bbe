import pytest

from tests import scratch
from tests.cms.ops.backup.installation import Installation


@pytest.fixture
def installation(db, tmp_path):
    """A separate installation with a few people and files, on a copy of the test database."""
    with scratch.copied_database(tmp_path) as url:
        installation = Installation(tmp_path, url)
        installation.populate()
        yield installation


@pytest.fixture(scope="module")
def damaged_installation(django_db_setup, django_db_blocker, tmp_path_factory):
    """Yield an installation damaged after its backup, and the archive, for tests that modify neither."""
    folder = tmp_path_factory.mktemp("installation")
    with django_db_blocker.unblock(), scratch.copied_database(folder) as url:
        installation = Installation(folder, url)
        installation.populate()
        archive = installation.back_up()
        installation.damage()
        yield installation, archive
