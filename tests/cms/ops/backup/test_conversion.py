"""A SQLite archive is restored on PostgreSQL."""

import sqlite3
from contextlib import closing
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from uuid import UUID

import pytest
from django.db import connection

from association.people.models import Person
from cms.mail.models import Attachment, Message
from cms.ops.backup import conversion
from cms.ops.backup.errors import BackupError
from cms.ops.backup.id_gap import SKIPPED_IDS
from cms.site.search.models import SearchEntry
from tests import scratch
from tests.cms.ops.backup.installation import Installation, add_person

pytestmark = [pytest.mark.django_db, pytest.mark.postgresql]
TRIAL_KEY = "the key of the trial"
SEARCH_SCRIPT = """
from cms.site.search.views import get_suggestions
print([suggestion["title"] for suggestion in get_suggestions("sevr")])
"""


def read_people():
    return list(Person.objects.using(scratch.ALIAS).order_by("pk").values())


@pytest.mark.release
def test_trial_moves_to_postgresql(tmp_path):
    trial_folder = tmp_path / "trial"
    with scratch.new_sqlite(trial_folder) as url:
        trial = Installation(trial_folder, url)
        trial.env["SECRET_KEY"] = TRIAL_KEY
        trial.populate()
        entry = SearchEntry(
            record_id=1, kind="pages", title="Sevrage", folded_title="sevrage", fingerprint="1"
        )
        entry.save(using=scratch.ALIAS)
        Message(address="eva@chu.invalid", message_id="<1@reseau>").save(using=scratch.ALIAS)
        secret = Message(address="eva@chu.invalid", message_id="<2@reseau>", is_secret=True)
        secret.save(using=scratch.ALIAS)
        Attachment(message=secret, name="rappel.ics", content=b"URL:lien").save(using=scratch.ALIAS)
        archive = trial.back_up()
        people = read_people()
        Person.objects.using(scratch.ALIAS).update(last_name="Trop long" * 100)
        invalid_archive = trial.back_up()

    with scratch.copied_database(tmp_path) as url:
        server = Installation(tmp_path, url)
        server.env["SECRET_KEY_FALLBACKS"] = TRIAL_KEY
        before = server.state()
        code, output = server.restore(invalid_archive, "--force")
        assert (code, server.state()) == (1, before)
        assert "La table people_person" in output

        code, output = server.restore(archive, "--force")
        assert code == 0, output
        assert "DATA_KEY_FALLBACKS" in output
        assert (read_people(), server.files()) == (people, trial.files())
        assert add_person("Hugo", "Nouveau").pk > people[-1]["id"] + SKIPPED_IDS
        assert Message.objects.using(scratch.ALIAS).get(is_secret=False).state == "uncertain"
        assert bytes(Attachment.objects.using(scratch.ALIAS).get().content) == b""
        assert "derniers numéros" in output
        assert '{"' not in output
        assert "['Sevrage']" in server.manage("shell", "--no-imports", "--command", SEARCH_SCRIPT)[1]


def copy_value(column_type, value):
    with closing(sqlite3.connect(":memory:")) as source, connection.cursor() as cursor:
        source.execute("CREATE TABLE sample AS SELECT ? AS value", [value])
        cursor.execute(f"CREATE TABLE sample (value {column_type})")
        conversion._copy_table(source, cursor, "sample")
        cursor.execute("SELECT value FROM sample")
        return cursor.fetchone()[0]


@pytest.mark.parametrize(
    ("column_type", "value", "expected"),
    [
        ("boolean", 0, False),
        ("bytea", b"\0\xff", memoryview(b"\0\xff").cast("c")),
        ("date", "2026-02-28", date(2026, 2, 28)),
        ("date", None, None),
        ("inet", "2001:db8::1", "2001:db8::1"),
        ("interval", 90_000_001, timedelta(seconds=90, microseconds=1)),
        ("jsonb", '{"b":1e3,"a":"\\u00e9"}', '{"a": "é", "b": 1000}'),
        ("numeric(8, 2)", 0.1 + 0.2, Decimal("0.30")),
        ("text", "100 %s\\\n", "100 %s\\\n"),
        ("time", "08:30:00", time(8, 30)),
        ("timestamptz", "2026-10-25 01:30:00.000001", datetime(2026, 10, 25, 1, 30, 0, 1, UTC)),
        ("uuid", "0" * 31 + "1", UUID(int=1)),
    ],
)
def test_value_is_converted(column_type, value, expected):
    assert copy_value(column_type, value) == expected


@pytest.mark.parametrize(
    ("column_type", "value"), [("varchar(2)", "ab "), ("numeric(8, 2)", 0.125), ("text", "a\0b")]
)
def test_value_that_postgresql_would_alter_is_refused(column_type, value):
    with pytest.raises(BackupError, match="La table sample"):
        copy_value(column_type, value)
