"""Creation of a new database from the schema snapshot."""

import sqlite3

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connections
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from cms.ops.installation import snapshot, sqlite
from cms.ops.installation.progress import remove_steps
from cms.ops.installation.progress_page import render_progress_page
from tests import scratch


@pytest.fixture
def replace_snapshots(tmp_path, settings):
    """Return a function that replaces the project's schema snapshots with the given text."""

    def write(text):
        for vendor in ("sqlite", "postgresql"):
            (tmp_path / f"{vendor}.sql").write_text(text)
        settings.SCHEMA_SNAPSHOTS_DIR = tmp_path

    return write


@pytest.mark.django_db
@pytest.mark.slow
@pytest.mark.real_clock
def test_new_database_has_all_migrations_recorded_as_applied_today(tmp_path):
    with scratch.new_sqlite(tmp_path):
        new_connection = connections[scratch.ALIAS]
        applied = MigrationRecorder(new_connection).applied_migrations()
        assert applied.keys() >= MigrationLoader(None).disk_migrations.keys()
        assert {row.applied.date() for row in applied.values()} == {timezone.now().date()}


@pytest.mark.django_db
@pytest.mark.slow
def test_migration_newer_than_the_snapshot_is_applied_after_it(tmp_path):
    lines = (settings.SCHEMA_SNAPSHOTS_DIR / "sqlite.sql").read_text().splitlines(keepends=True)
    older = [line for line in lines if "django_session" not in line and "'sessions', '0001" not in line]
    (tmp_path / "sqlite.sql").write_text("".join(older))
    with scratch.new_sqlite(tmp_path, SCHEMA_SNAPSHOTS_DIR=str(tmp_path)):
        assert "django_session" in connections[scratch.ALIAS].introspection.table_names()


@pytest.mark.django_db
def test_snapshot_is_not_loaded_into_non_empty_database():
    assert not snapshot.load_if_empty()


@pytest.mark.django_db
def test_snapshot_with_unknown_migration_is_not_loaded(replace_snapshots, monkeypatch):
    monkeypatch.setattr(snapshot.connection.introspection, "table_names", list)
    replace_snapshots(
        "INSERT INTO \"django_migrations\" VALUES (1, 'people', '9999_from_elsewhere', 'a day');\n"
    )
    assert not snapshot.load_if_empty()


@pytest.mark.django_db
@pytest.mark.skipif(connections["default"].vendor != "sqlite", reason="PostgreSQL rolls back by itself")
def test_a_snapshot_that_fails_leaves_an_empty_database(tmp_path, monkeypatch):
    monkeypatch.setattr(sqlite, "connection", connections.create_connection("default"))
    sqlite.connection.settings_dict = sqlite.connection.settings_dict | {
        "NAME": str(tmp_path / "new.sqlite3")
    }
    with pytest.raises(sqlite3.Error):
        sqlite.run("CREATE TABLE one (id integer);\nCREATE TABLE one (id integer);\n")
    assert sqlite.connection.introspection.table_names() == []
    sqlite.connection.close()


@pytest.mark.django_db
def test_setup_prints_each_step_and_its_duration(capsys, settings):
    settings.DEMO = False
    call_command("prepare")
    output = capsys.readouterr().err
    for step in ("Tables de la base", "Rôles du personnel", "Listes de valeurs", "Prêt en"):
        assert step in output
    assert output.count(",") >= 4  # Each duration has a decimal comma, as in "0,3 s".
    assert "Listes de valeurs…" in render_progress_page(output)
    assert remove_steps(f"{output}WARNING Disk full\n") == "WARNING Disk full\n"


@pytest.mark.django_db
def test_database_from_before_the_migrations_were_reset_is_refused_before_any_write(
    django_assert_max_num_queries,
):
    MigrationRecorder(connections["default"]).record_applied("people", "0003_trigram_indexes")
    with django_assert_max_num_queries(5) as queries, pytest.raises(CommandError, match="Maillage 0.4"):
        call_command("prepare")
    assert all(query["sql"].lstrip().startswith("SELECT") for query in queries)
    with pytest.raises(CommandError, match="Maillage 0.4"):
        call_command("check", tag=["database"], database=["default"])  # `migrate` starts with these checks.
