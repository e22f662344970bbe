"""Erasure of a person from imported files."""

import io

import pytest
from openpyxl import Workbook

from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.imports.confirmation import confirm
from cms.imports.models import ImportBatch
from cms.imports.undo import undo
from tests import factories
from tests.cms.imports.helpers import upload

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

TABLE = [["Nom", "Prénom"], ["Merle", "Paul"]]


@pytest.fixture
def xaviera():
    return factories.create_person(first_name="Xaviera", last_name="Canari")


def with_hidden_worksheet(row):
    workbook = Workbook()
    output = io.BytesIO()
    for line in TABLE:
        workbook.active.append(line)
    hidden = workbook.create_sheet("Absences")
    hidden.sheet_state = "hidden"
    hidden.append(row)
    workbook.save(output)
    return output.getvalue()


def test_file_is_deleted_on_confirmation_and_import_stays_undoable(
    django_capture_on_commit_callbacks,
):
    batch = upload("people", TABLE)
    with django_capture_on_commit_callbacks(execute=True):
        assert not confirm(batch=batch, user=None).file
    assert not batch.file.storage.exists(batch.file.name)
    undo(batch=batch, user=None)
    assert not Person.objects.filter(last_name="Merle").exists()


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("titre.csv", lambda person_name: [[f"Liste tenue par {person_name}"], *TABLE]),
        ("feuille.xlsx", lambda person_name: with_hidden_worksheet([*person_name.split(), "congé"])),
    ],
    ids=["a title", "a hidden sheet"],
)
def test_pending_file_naming_person_in_unread_cells_is_deleted(xaviera, name, content):
    matching, other = (
        upload("people", content(person_name), name=name) for person_name in ("Xaviera Canari", "Anne Serin")
    )
    assert (matching.status, other.status) == ("ready", "ready")
    erase_person(person=xaviera)
    assert list(ImportBatch.objects.exclude(file="")) == [other]
    assert ImportBatch.objects.get(status="ready") == other
