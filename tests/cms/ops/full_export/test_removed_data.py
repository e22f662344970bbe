"""The files that keep the rows of the tables that an upgrade drops."""

import pytest
from django.apps import apps
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.ops.full_export import removed_data
from tests.association.people.accounts.helpers import reauthenticate
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def no_file_left():
    yield
    removed_data.delete_files()


def save_organisations():
    columns = {"Nom": "display_name", "Commune": "city", "Personnalité": "kind"}
    removed_data.save_rows("organisations.Organisation", "Organisations retirées", columns).code(apps, None)


def test_empty_table_leaves_no_file():
    save_organisations()
    assert removed_data.list_files() == []


def test_second_attempt_of_a_migration_replaces_its_file():
    organisation = OrganisationFactory(display_name="=Clinique A", city="Albi")
    save_organisations()
    save_organisations()
    assert removed_data.list_files() == ["Organisations retirées.csv"]
    lines = removed_data.read_file("Organisations retirées.csv").decode("utf-8-sig").splitlines()
    assert lines == ["Nom;Commune;Personnalité", f"'=Clinique A;Albi;{organisation.get_kind_display()}"]


def test_administrator_is_told_then_downloads_and_deletes_the_file(staff_client):
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("removed_data")
    OrganisationFactory(display_name="Clinique A")
    save_organisations()
    assert "Organisations retirées.csv" in client.get(reverse("wagtailadmin_home")).text
    assert "Organisations retirées.csv" in client.get(reverse("full_export")).text
    reauthenticate(client)
    assert "Clinique A" in client.get(url, {"file": "Organisations retirées.csv"}).text
    assert client.get(url, {"file": "../removed/Organisations retirées.csv"}).status_code == 302
    client.post(url)
    assert "retirées par la mise à jour" not in client.get(reverse("wagtailadmin_home")).text
