"""The full export (« Tout exporter »): content, exclusions and access."""

import io
import json
import re
import zipfile
from datetime import date, timedelta
from urllib.parse import quote

import pytest
import time_machine
from django.apps import apps
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.test import Client
from openpyxl import load_workbook
from wagtail.documents import get_document_model

from association.membership.models import Signature
from association.people.models import InterestDeclaration, User
from cms.backoffice.roles import Role
from cms.ops.full_export import removed_data, services, tables
from cms.ops.full_export.models import FullExport
from cms.security.models import SecurityEvent
from cms.site.pages.models import NetworkSettings, StandardPage
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.backoffice.helpers import get_html
from tests.factories import OrganisationFactory, create_member, create_person

pytestmark = pytest.mark.django_db

ADDRESS = "/admin/tout-exporter/"
DOWNLOAD = f"{ADDRESS}archive.zip"


@pytest.fixture
def administrator(staff_client):
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    return client


@pytest.fixture
def prepared(administrator, site, django_capture_on_commit_callbacks):
    """Return a function that requests an export, runs its task and returns the downloaded archive."""

    def prepare():
        with django_capture_on_commit_callbacks(execute=True):
            administrator.post(ADDRESS)
        assert "En attente" in get_html(administrator.get(ADDRESS))
        services.make_export.call(FullExport.objects.get().pk)
        assert "Télécharger l’archive" in get_html(administrator.get(ADDRESS))
        return zipfile.ZipFile(io.BytesIO(administrator.get(DOWNLOAD).getvalue()))

    return prepare


def read_table_rows(archive, place):
    """Return a table of the archive as {header: cell} dicts."""
    headings, *rows = load_workbook(io.BytesIO(archive.read(place))).active.values
    return [dict(zip(headings, row, strict=True)) for row in rows]


def test_export_contains_tables_files_pages_and_index(prepared, site):
    membership = create_member(OrganisationFactory(display_name="Clinique des Pins", finess="090000019"))
    signature = Signature.objects.filter(membership=membership).first()
    signature.scan.save("convention.pdf", ContentFile(b"%PDF signed"))
    guide = get_document_model().objects.create(title="Guide", file=ContentFile(b"%PDF guide", "guide.pdf"))
    link = f'<p><a linktype="document" id="{guide.pk}">Le guide</a></p>'
    page = StandardPage(title="Nos missions", body=[("paragraph", link)])
    site.home.add_child(instance=page)
    removed_data.save_rows("organisations.Organisation", "Anciens", {"Nom": "display_name"}).code(apps, None)

    archive = prepared()
    removed_data.delete_files()
    assert b"Clinique des Pins" in archive.read("Données retirées/Anciens.csv")
    assert b"Anciens.csv" in archive.read("Sommaire.html")
    (organisation,) = read_table_rows(archive, "Tables/Organisations/Organisations.xlsx")
    assert organisation["N° FINESS"] == "090000019"
    (membership_row,) = read_table_rows(archive, "Tables/Adhérents/Adhésions.xlsx")
    assert (membership_row["Organisation (n°)"], membership_row["Organisation"]) == (
        organisation["N°"],
        "Clinique des Pins",
    )
    scans = [row["Exemplaire signé"] for row in read_table_rows(archive, "Tables/Adhérents/Signatures.xlsx")]
    assert b"%PDF signed" in [archive.read(scan) for scan in scans if scan]
    (page_path,) = [name for name in archive.namelist() if name.endswith("nos-missions.html")]
    document_path = f"Fichiers/Documents/{guide.pk} - {guide.filename}"
    assert f'href="../../{quote(document_path)}">Le guide</a>' in archive.read(page_path).decode()
    assert archive.read(document_path) == b"%PDF guide"
    index_html = archive.read("Sommaire.html").decode()
    assert "Clinique" not in index_html
    assert "Adhésions" in index_html
    assert "Nos missions" in index_html
    manifest = json.loads(archive.read("manifest.json"))
    assert manifest.keys() == {"format_version", "version", "made_at"}
    assert manifest["format_version"] == 1


def test_export_excludes_credentials_and_restricted_data_and_is_logged(prepared):
    declarant = create_person(email="eva@chu.invalid", notes="https://reseau.example/seances/jetonjeton/")
    InterestDeclaration.objects.create(
        person=declarant, declared_on=date(2026, 1, 5), valid_until=date(2027, 1, 5), source="papier"
    )
    archive = prepared()
    assert not [name for name in archive.namelist() if "intérêts" in name]
    (person_row,) = read_table_rows(archive, "Tables/Personnes/Personnes.xlsx")
    assert person_row["Notes internes"] == "https://reseau.example/seances/***"
    assert not any(
        "passe" in heading for heading in read_table_rows(archive, "Tables/Personnes/Comptes.xlsx")[0]
    )
    events = SecurityEvent.objects.filter(kind=SecurityEvent.Kind.EXPORTED)
    people_by_table = {
        event.details["file"]: event.person_count for event in events if "file" in event.details
    }
    assert people_by_table["Adresses e-mail"] == 1
    assert {"Personnes", "Pages"} <= people_by_table.keys()
    assert events.filter(details__path=DOWNLOAD).count() == 1


def test_export_excludes_secret_columns():
    secret = re.compile(r"password|token|digest|_hash$|^key|_key$")
    harmless = {
        "file_hash",
        "content_hash",
        "address_hash",
        "holder_name_hash",
        "minutes_hash",
        "signed_hash",
        "key_fingerprint",
    }  # These hash data that is also exported, or cannot be traced without the data key.
    field_labels = {
        f"{model._meta.label_lower}.{field.name}"
        for model in tables.get_exported_models()
        for field in tables.get_exported_fields(model)
        if secret.search(field.name) and field.name not in harmless
    }
    assert field_labels == {
        "care.trialsite.key",  # The name and the town of a site, in lower case.
        "correspondence.correspondence.key",  # It recognises a repeated submission, and opens nothing.
        "editorial.externalurl.digest",
        "sending.trackedlink.key",
    }


def test_table_of_settings_is_named_in_the_singular():
    assert tables.get_table_name(NetworkSettings) == "Identité du réseau"


def test_export_is_private_to_requester_and_expires_after_one_day(
    prepared, administrator, create_staff_user, monkeypatch
):
    monkeypatch.setattr(services, "write_export_archive", lambda *args, **kwargs: None)
    prepared()
    for role, status_code in ((Role.NETWORK_ADMINISTRATOR, 404), (Role.MEMBERSHIP_ADMINISTRATOR, 302)):
        other_client = Client()
        other_client.force_login(create_staff_user(role))
        reauthenticate(other_client)
        assert other_client.get(DOWNLOAD).status_code == status_code
    full_export_record = FullExport.objects.get()
    services.delete_expired_exports()
    assert storages["private"].exists(full_export_record.file_name)
    with time_machine.travel(full_export_record.expires_at + timedelta(minutes=1), tick=False):
        services.delete_expired_exports()
    assert not storages["private"].exists(full_export_record.file_name)
    assert "Télécharger" not in get_html(administrator.get(ADDRESS))


def test_one_export_runs_at_a_time_and_permission_is_rechecked(prepared, administrator):
    user = User.objects.get(pk=administrator.session["_auth_user_id"])
    export = services.request_export(user=user)
    assert "déjà en préparation" in get_html(administrator.post(ADDRESS, follow=True))
    user.groups.clear()
    services.build_archive(export.pk)
    export.refresh_from_db()
    assert export.error
    assert export.size is None
