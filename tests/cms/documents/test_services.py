"""Tests of the store of issued documents, on a kind whose records are organisations."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.organisations.models import Organisation
from cms.backoffice.issued_documents import build_issued_section
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents import kinds, pdf, services
from cms.documents.models import IssuedDocument
from cms.ops.full_export.tables import get_exported_rows
from tests.clock import advance_clock
from tests.factories import OrganisationFactory, UserFactory, now

pytestmark = pytest.mark.django_db

DAY = date(2020, 5, 4)
LETTER = kinds.IssuedKind(
    "test.letter",
    "Lettre",
    render=lambda organisation: organisation.city.encode(),
    can_read=lambda user, organisation: user.is_superuser,
    find_records=lambda: Organisation.objects.exclude(city=""),
    get_issue_date=lambda organisation: DAY,
)
NOTE = replace(LETTER, code="test.note", render=lambda data: str(data).encode(), find_records=None)


@pytest.fixture(autouse=True)
def _kinds(monkeypatch):
    for kind in (LETTER, NOTE):
        monkeypatch.setitem(kinds.issued_kinds, kind.code, kind)


@pytest.fixture
def clinic():
    return OrganisationFactory(city="Albi")


def test_stored_document_keeps_its_bytes_and_its_date_when_its_record_changes(clinic):
    assert (services.read_document(LETTER, clinic), IssuedDocument.objects.count()) == (b"Albi", 0)
    first = services.store_document(kind=LETTER, record=clinic)
    Organisation.objects.update(city="Rodez")
    clinic.refresh_from_db()
    assert services.store_document(kind=LETTER, record=clinic) == first
    assert (services.read_document(LETTER, clinic), first.issued_on) == (b"Albi", DAY)


def test_correction_is_the_next_version_of_its_own_kind_and_key(clinic):
    services.store_document(kind=LETTER, record=clinic)
    services.add_version(kind=NOTE, record=clinic, content=b"Note")
    services.add_version(kind=LETTER, record=clinic, content=b"Autre", key="copie")
    services.add_version(kind=LETTER, record=clinic, content=b"Rodez", reason="Ville")
    versions = [(row.version, row.issued_on, row.read()) for row in services.get_versions(LETTER, clinic)]
    assert versions == [(1, DAY, b"Albi"), (2, today(), b"Rodez")]
    assert services.read_document(LETTER, clinic) == b"Rodez"


def test_document_on_request_is_issued_again_only_if_it_would_differ_and_then_names_the_former(clinic):
    first = services.issue_if_changed(kind=NOTE, record=clinic, data={"sum": 1})
    advance_clock(now() + timedelta(days=3))
    assert services.issue_if_changed(kind=NOTE, record=clinic, data={"sum": 1}) == first
    second = services.issue_if_changed(kind=NOTE, record=clinic, data={"sum": 2})
    assert b"remplace" not in first.read()
    assert f"remplace la version 1 du {french_date(first.issued_on)}" in second.read().decode()


def test_missing_documents_are_stored_once_although_one_cannot_be_rendered(clinic, monkeypatch, caplog):
    broken = OrganisationFactory(city="Illisible")
    OrganisationFactory(city="")
    files = {clinic: b"Albi"}
    monkeypatch.setitem(kinds.issued_kinds, LETTER.code, replace(LETTER, render=files.__getitem__))
    services.add_version(kind=NOTE, record=clinic, content=b"Note")
    assert [services.store_missing_documents(), services.store_missing_documents()] == [1, 0]
    assert [row.record for row in IssuedDocument.objects.filter(kind=LETTER.code)] == [clinic]
    assert f"test.letter {broken.pk}" in caplog.text


def test_files_are_deleted_with_their_record(clinic, django_capture_on_commit_callbacks):
    file = services.store_document(kind=LETTER, record=clinic).file
    with django_capture_on_commit_callbacks(execute=True):
        clinic.delete()
    assert not IssuedDocument.objects.exists()
    assert not file.storage.exists(file.name)


def test_full_export_omits_a_confidential_kind(clinic, monkeypatch):
    monkeypatch.setitem(kinds.issued_kinds, NOTE.code, replace(NOTE, is_confidential=True))
    letter = services.store_document(kind=LETTER, record=clinic)
    services.add_version(kind=NOTE, record=clinic, content=b"Domicile")
    assert list(get_exported_rows(IssuedDocument)) == [letter]


def test_each_version_is_listed_and_served_to_those_whom_its_kind_allows(clinic, staff_client):
    first = services.store_document(kind=LETTER, record=clinic)
    services.add_version(kind=LETTER, record=clinic, content=b"Rodez", reason="Ville")
    section = build_issued_section(clinic, UserFactory(is_superuser=True), LETTER)
    assert [row[2:] for row in section.rows] == [
        ["Remplacé par la version 2", ""],
        ["Dernière version", "Ville"],
    ]
    assert build_issued_section(clinic, UserFactory(), LETTER) is None
    url = reverse("issued_document", args=[first.pk])
    assert staff_client("accountant").get(url).status_code == 302


def test_same_data_and_date_give_the_same_bytes():
    def render(made_on):
        data = {"title": "Relevé", "about": "", "parts": []}
        return pdf.compile("cms/documents/tables.typ", data, made_on=made_on)

    assert render(DAY) == render(DAY) != render(today())
    assert b"D:20200504" in render(DAY)
