"""Tests of the upgrade from each release (docs/releasing.md)."""

import json

import pytest
from django.db import connection

from tests.cms.ops.installation import contents, releases

VERSIONS = {"1.0.0"} | {path.name.partition("-")[0] for path in releases.RELEASED_DIR.glob("*.sql.xz")}
LATEST_VERSION = max(VERSIONS, key=lambda version: [*map(int, version.split("."))])
#: What the frozen sites changed by being used: their pages, collections, segments and charter.
EDITED_MODELS = ("wagtailcore.", "charter.CharterText", "charter.Commitment", "backoffice.SavedList")
ARCHIVES = [f"{version}-{connection.vendor}" for version in sorted(VERSIONS | {"between"})]


def mark_version(version):
    """Leave most upgrades to `make test-release`, because each takes three or four minutes.

    The first release takes SQLite through every migration. The latest has the most data, and is what the
    PostgreSQL of a server holds.
    """
    usual_version = "1.0.0" if connection.vendor == "sqlite" else LATEST_VERSION
    return pytest.param(version, marks=[] if version == usual_version else [pytest.mark.release])


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.django_db
@pytest.mark.parametrize("version", [mark_version(version) for version in sorted(VERSIONS)])
def test_database_of_released_version_is_upgraded_and_equals_a_new_one(version, tmp_path):
    """Never regenerate the data: a migration that fails on it would also fail on the networks' databases."""
    labels = [label for label in contents.list_filled_models() if not label.startswith(EDITED_MODELS)]
    report_path = tmp_path / "upgraded.json"

    releases.run_on_empty_site("frozen_databases.check_upgrade", version, str(report_path), *labels)

    upgraded = json.loads(report_path.read_text())
    assert len(upgraded["definitions"]) > 1000
    assert upgraded["definitions"] == contents.list_definitions()
    assert {"auth.Permission", "pages.NewsCategory", "pages.Theme"} < set(labels)
    assert upgraded["rows"] == contents.list_rows(labels)


@pytest.mark.slow
@pytest.mark.both_databases
def test_archive_of_each_release_opens_and_lacks_only_later_migrations():
    releases.run_on_empty_site("frozen_archives.check_opening", *ARCHIVES)


@pytest.mark.release
@pytest.mark.both_databases
@pytest.mark.parametrize("name", ARCHIVES)
def test_archive_of_each_release_is_restored_whole(name):
    releases.run_on_empty_site("frozen_archives.check_restore", name)


def test_released_migrations_are_unchanged():
    """Sites never apply a migration twice, so a correction must be a new migration."""
    lines = [line.split() for line in releases.CHECKSUMS_PATH.read_text().splitlines()]
    assert [name for checksum, name in lines if releases.get_checksum(releases.ROOT / name) != checksum] == []
