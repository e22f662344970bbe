"""What the system check finds missing in a database, and what the end of `migrate` adds to it."""

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.core.checks import run_checks
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from wagtail.models import Site

from association.organisations.models import Department
from cms.backoffice.roles import Role
from cms.ops.installation.database import set_up_site_after_migrate
from cms.site.pages.models import HomePage

pytestmark = pytest.mark.django_db


def get_messages(**options):
    return [message.msg for message in run_checks(tags=["installation"], **options)]


def finish_migrate(**arguments):
    for app_config in apps.get_app_configs():
        set_up_site_after_migrate(app_config, using="default", **arguments)


def test_check_names_each_missing_part_until_migrate_adds_it():
    connection.cursor().execute("DROP TABLE django_cache")
    Group.objects.filter(name=Role.EDITOR_IN_CHIEF.label).update(name="Autre")
    connection.cursor().execute(f"DELETE FROM {Department._meta.db_table}")
    assert get_messages(databases=["default"]) == [
        "The cache table is missing.",
        "Roles of the staff are missing.",
        "The reference data is missing.",
        "The home page is missing.",
    ]
    finish_migrate(plan=[])
    assert get_messages(databases=["default"]) == []


def test_database_is_checked_only_when_it_is_named_except_in_development(monkeypatch):
    monkeypatch.setattr(connection.introspection, "table_names", list)
    assert "installation.W001" not in [message.id for message in run_checks()]
    assert get_messages(databases=["default"]) == ["The tables of the database are missing."]


def test_flush_and_partial_migrate_create_no_page():
    finish_migrate()
    MigrationRecorder(connection).record_unapplied("sessions", "0001_initial")
    finish_migrate(plan=[])
    assert not HomePage.objects.exists()


def test_migrate_keeps_the_address_of_an_existing_site(site):
    Site.objects.update(hostname="reseau.example")
    finish_migrate(plan=[])
    assert Site.objects.get().hostname == "reseau.example"
