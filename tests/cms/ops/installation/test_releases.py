"""Tests of the upgrade from each release (docs/releasing.md)."""

import pytest

from tests.cms.ops.installation import releases

VERSIONS = {"1.0.0"} | {path.name.partition("-")[0] for path in releases.RELEASED_DIR.glob("*.sql.xz")}


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("version", sorted(VERSIONS))
def test_database_of_released_version_is_upgraded_and_serves_its_pages(version):
    """Never regenerate the data: a migration that fails on it would also fail on the networks' databases."""
    releases.run_on_empty_site("check_upgrade", version)


def test_released_migrations_and_their_snapshots_are_unchanged():
    """Sites never apply a migration twice, so a correction must be a new migration.

    The snapshots were written from these migrations, and agree with them for as long as neither changes.
    """
    lines = [line.split() for line in releases.CHECKSUMS_PATH.read_text().splitlines()]
    assert {releases.ROOT / name for _, name in lines} > set(releases.SNAPSHOTS_DIR.glob("*.sql"))
    assert [name for checksum, name in lines if releases.get_checksum(releases.ROOT / name) != checksum] == []
