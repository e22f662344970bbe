"""Tests of detecting SQL statements that may change a page; doubtful ones count as writes."""

import pytest
from django.apps import apps
from django.db import connection

from cms.site.page_cache import process_cache, sql_statements
from cms.site.page_cache.sql_statements import EVERYTHING, UNTRACKED, get_read_tables, get_written_table
from newsletter.sending import delivery_sql

THEME = "pages_theme"
SESSION = "catalogue_coursesession"
SEATS = f"{SESSION}.registered_seats"


@pytest.mark.parametrize(
    ("sql", "table"),
    [
        ('INSERT INTO "pages_newspage" ("a") VALUES (%s)', "pages_newspage"),
        ('insert or ignore into "pages_theme" values (1)', THEME),
        ("UPDATE pages_theme SET name = 'django_session';", THEME),
        ("UPDATE pages_theme SET x = 1; DELETE FROM pages_theme", THEME),
        ('UPDATE ONLY "pages_theme" SET x = 1', THEME),
        ('DELETE FROM "wagtailimages_rendition" WHERE id = 1', "wagtailimages_rendition"),
        (f'UPDATE "{SESSION}" SET "registered_seats" = %s WHERE id = %s', SEATS),
        (f'UPDATE "{SESSION}" SET "registered_seats" = %s, "capacity" = %s WHERE id = %s', SESSION),
        (f'UPDATE "{SESSION}" SET "capacity" = %s WHERE "registered_seats" = %s', SESSION),
    ],
)
def test_write_names_its_table(sql, table):
    assert get_written_table(sql) == table


@pytest.mark.parametrize(
    "sql",
    [
        "DELETE FROM unknown_table",
        'DELETE FROM "public"."pages_theme"',
        "DELETE FROM django_session; DELETE FROM pages_theme",
        "UPDATE pages_theme SET name = 'a;b'",
        'TRUNCATE "django_session", "pages_theme"',
        'WITH moved AS (DELETE FROM "django_session") INSERT INTO pages_theme SELECT 1',
        "COPY pages_theme FROM STDIN",
        'ALTER TABLE "pages_theme" ADD COLUMN x int',
        "MERGE INTO pages_theme USING x ON true",
        "/* a remark */ UPDATE pages_theme SET x = 1",
        "DO $$ BEGIN PERFORM 1; END $$",
        "",
        object(),
    ],
)
def test_statement_that_is_not_understood_changes_everything(sql):
    assert get_written_table(sql) == EVERYTHING


@pytest.mark.parametrize(
    "sql",
    [
        'SELECT * FROM "pages_theme" FOR UPDATE',
        "(SELECT 1) UNION (SELECT 2)",
        "\n  select 1",
        "BEGIN IMMEDIATE",
        "SAVEPOINT s1",
        'ROLLBACK TO SAVEPOINT "s1"',
        "PRAGMA foreign_keys = ON",
        'UPDATE "django_session" SET expire_date = %s',
        'INSERT INTO "wagtailimages_rendition" ("image_id") VALUES (%s)',
        'DELETE FROM "outbox_message" WHERE id = 3',
    ],
)
def test_statements_that_cannot_change_pages(sql):
    assert get_written_table(sql) is None


def test_sending_a_newsletter_changes_no_page():
    """On PostgreSQL, these statements are sent together for each e-mail."""
    statements = (delivery_sql.MARK_ACCEPTED, delivery_sql.EXCLUDE_OPTED_OUT, delivery_sql.MARK_SENDING)
    sql = ";\n".join(delivery_sql.format_statement(text, "postgresql", 60, 2) for text in statements)
    assert get_written_table(sql) is None


def test_default_cache_changes_pages_only_when_wagtail_forgets_the_site_urls():
    sql = 'DELETE FROM "django_cache" WHERE "cache_key" IN (%s)'
    assert get_written_table(sql, [":1:attempts"]) is None
    assert get_written_table(sql, [":2:wagtail_site_root_paths"]) == "wagtailcore_site"


@pytest.mark.parametrize(
    ("sql", "tables"),
    [
        ("SELECT 1", set()),
        (
            "SELECT (WITH a(id) AS (SELECT id FROM pages_theme), b AS (SELECT 1) SELECT 1 FROM a JOIN b)",
            {THEME},
        ),
        ('SELECT 1 FROM "pages_theme" JOIN "auth_group" T3 ON true', {THEME, "auth_group"}),
        ("SELECT (SELECT 1 FROM PAGES_THEME, auth_group)", {THEME, "auth_group"}),
        ('SELECT EXTRACT(YEAR FROM U0."day") FROM "pages_theme" U0 JOIN json_each(x)', {THEME}),
        (f'SELECT COUNT(*) FROM "{SESSION}"', {SESSION}),
        (f'SELECT 1 FROM "{SESSION}" ORDER BY "registered_seats"', {SESSION, SEATS}),
        (f"SELECT * FROM {SESSION}", {SESSION, SEATS}),
        ("SELECT 1 FROM wagtailsearch_indexentry_fts", {"wagtailsearch_indexentry"}),
        ('SELECT "value" FROM "django_cache"', {"wagtailcore_site"}),
        ("SELECT 1 FROM pages_theme, core_auditentry", {THEME, UNTRACKED}),
        ('SELECT 1 FROM "some_view"', {UNTRACKED}),
    ],
)
def test_read_names_all_its_tables(sql, tables):
    assert get_read_tables(sql) == tables


def test_named_tables_exist():
    tables = {model._meta.db_table for model in apps.get_models(include_auto_created=True)}
    named = {*sql_statements.UNTRACKED_TABLES, *sql_statements.BUSY_COLUMNS, *process_cache.REQUEST_TABLES}
    assert named | set(sql_statements.DERIVED_TABLES.values()) <= tables


def test_database_writes_no_table_by_itself(db):
    """A trigger or a cascade would change a table that no statement names. Add it to DERIVED_TABLES."""
    queries = {
        "sqlite": "SELECT name FROM sqlite_master WHERE (type = 'trigger' OR sql LIKE '% ON DELETE %' "
        "OR sql LIKE '% ON UPDATE %') AND name NOT LIKE '%_wagtailsearch_indexentry_fts'",
        "postgresql": "SELECT tgname FROM pg_trigger WHERE NOT tgisinternal UNION SELECT conname "
        "FROM pg_constraint WHERE contype = 'f' AND (confdeltype <> 'a' OR confupdtype <> 'a')",
    }
    with connection.cursor() as cursor:
        cursor.execute(queries[connection.vendor])
        assert cursor.fetchall() == []
