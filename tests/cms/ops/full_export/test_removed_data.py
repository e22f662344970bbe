"""The files that keep the rows of the tables that an upgrade drops."""

import pytest
from django.apps import apps
from django.core.management import call_command

from association.privacy.services.erasure import erase_person
from cms.ops.full_export import removed_data
from tests.factories import OrganisationFactory, PersonFactory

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


def test_command_deletes_the_files():
    OrganisationFactory()
    save_organisations()
    call_command("delete_removed_data")
    assert removed_data.list_files() == []


def test_erasure_of_a_person_reaches_the_files(django_capture_on_commit_callbacks):
    erased = PersonFactory(first_name="Anne", last_name="Duval")
    PersonFactory(first_name="Paul", last_name="Roux")
    OrganisationFactory(display_name="Cabinet Anne Duval", city="Albi")
    save_organisations()
    columns = {"Nom": "last_name", "Prénom": "first_name"}
    removed_data.save_rows("people.Person", "Médecins", columns).code(apps, None)

    with django_capture_on_commit_callbacks(execute=True):
        erase_person(person=erased)

    assert removed_data.read_file("Médecins.csv").decode("utf-8-sig") == "Nom;Prénom\r\nRoux;Paul\r\n"
    assert "Cabinet [effacé];Albi;" in removed_data.read_file("Organisations retirées.csv").decode()
