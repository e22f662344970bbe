"""What happens to a write while another one, such as an import, holds SQLite's only lock."""

import sqlite3
from contextlib import closing, contextmanager

import pytest
from django.db import connection
from django.urls import reverse

from association.people.accounts.middleware import LAST_ACTIVITY_KEY
from association.people.models import Profession
from cms.settings.databases import get_database_config

on_sqlite = pytest.mark.skipif(connection.vendor != "sqlite", reason="PostgreSQL locks rows only.")


@pytest.mark.parametrize(("query_seconds", "wait"), [(30, 45), (0, 600)])
def test_worker_outwaits_an_import_and_a_request_answers_before_the_proxy(tmp_path, query_seconds, wait):
    options = get_database_config("", tmp_path, query_seconds)["OPTIONS"]
    with closing(sqlite3.connect(":memory:", timeout=options["timeout"])) as database:
        database.executescript(options["init_command"])
        assert database.execute("PRAGMA busy_timeout").fetchone() == (wait * 1000,)


@contextmanager
def long_import():
    connection.connection.execute("PRAGMA busy_timeout=10")
    try:
        with closing(sqlite3.connect(connection.settings_dict["NAME"])) as importer:
            importer.execute("BEGIN IMMEDIATE")
            yield
    finally:
        connection.connection.execute("PRAGMA busy_timeout=20000")


@on_sqlite
@pytest.mark.django_db(transaction=True)
def test_page_is_read_even_if_the_time_of_the_visit_cannot_be_noted(admin_client, time_machine):
    url = reverse("profession:index")
    admin_client.get(url)
    noted_at = admin_client.session[LAST_ACTIVITY_KEY]
    time_machine.move_to(noted_at + 600)
    with long_import():
        assert admin_client.get(url).status_code == 200
    assert admin_client.session[LAST_ACTIVITY_KEY] == noted_at
    admin_client.get(url)
    assert admin_client.session[LAST_ACTIVITY_KEY] > noted_at


@on_sqlite
@pytest.mark.django_db(transaction=True)
def test_request_that_waited_in_vain_says_so_and_can_be_sent_again(admin_client):
    url = reverse("profession:add")
    data = {"code": "X1", "label": "Socio-esthéticienne", "order": 1}
    admin_client.get(url)
    with long_import():
        response = admin_client.post(url, data)
    assert (response.status_code, "Le site est occupé" in response.text) == (503, True)
    admin_client.post(url, data)
    assert Profession.objects.filter(code="X1").count() == 1
