"""Tests of upload validation and download permissions of group documents."""

import io
import zipfile
from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from association.groups.models import GroupDocument
from association.groups.services import documents
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.backoffice.uploaded_documents import clean_uploaded_document
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.groups.helpers import create_planned_meeting
from tests.cms.backoffice.helpers import get_html
from tests.files import DOCX, ODT, make_zip
from tests.images import make_png
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

PDF = b"%PDF-1.7 une note"
SCREEN = "/espace/groupes/sein/animer/"


def damaged(method, place, byte):
    """Return an OpenDocument file in which the byte at offset `place` is corrupted."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", method) as zip_file:
        zip_file.writestr("mimetype", "application/vnd.oasis.opendocument.text")
    data = bytearray(buffer.getvalue())
    data[place] = byte
    return bytes(data)


def upload(client, content, name="note.pdf", **fields):
    data = {"title": "Ma note", "file": SimpleUploadedFile(name, content)} | fields
    return client.post(f"{SCREEN}documents/", data, follow=True)


@shared_fixture
def document(workspace):
    return documents.add_document(
        group=workspace.group, title="Ma note", upload=SimpleUploadedFile("x.pdf", PDF)
    )


def address(document):
    return f"/espace/groupes/documents/{document.pk}/"


def test_lead_uploads_document_stored_under_opaque_name(lead_client, workspace):
    assert "Le document est ajouté" in get_html(upload(lead_client, PDF, "Mme Durand.exe"))
    document = GroupDocument.objects.get()
    assert "Durand" not in document.file.name
    response = lead_client.get(address(document))
    assert response["Content-Disposition"] == 'attachment; filename="ma-note.pdf"'
    assert response["X-Content-Type-Options"] == "nosniff"
    assert response.getvalue() == PDF


def test_document_gets_the_extension_of_its_content():
    for content, extension in ((PDF, ".pdf"), (make_png(), ".png"), (DOCX, ".docx"), (ODT, ".odt")):
        assert clean_uploaded_document(SimpleUploadedFile("note.exe", content)).name.endswith(extension)


@pytest.mark.parametrize(
    "content",
    [
        b"<html><script>alert(1)</script>",
        b"MZ\x90\x00",
        b"",
        b"PK\x03\x04 damaged",
        make_zip("[Content_Types].xml", "word/document.xml", "word/vbaProject.bin"),
        make_zip("[Content_Types].xml", "xl/workbook.xml", "xl/macrosheets/sheet1.xml"),
        make_zip("Object 1/Basic/Standard/Module1.xml", mimetype="application/vnd.oasis.opendocument.text"),
        make_zip("Basic/Standard/Module1.xml", mimetype="application/vnd.oasis.opendocument.text"),
        make_zip("mimetype.txt", "index.html"),
        make_zip("x", mimetype="text/html"),
        damaged(zipfile.ZIP_STORED, 40, 255),
        damaged(zipfile.ZIP_STORED, 29, 255),  # Its first entry would start past the end of the file.
        damaged(zipfile.ZIP_DEFLATED, 38, 255),
        damaged(zipfile.ZIP_LZMA, 41, 5),
    ],
)
def test_invalid_content_is_refused_whatever_the_file_name(content):
    with pytest.raises(ValidationError, match="ni un PDF"):
        clean_uploaded_document(SimpleUploadedFile("note.pdf", content))


def test_document_cannot_be_attached_to_meeting_of_another_group(lead_client, workspace):
    own_meeting = create_planned_meeting(workspace.group)
    other_meeting = create_planned_meeting(workspace.other)
    upload(lead_client, PDF, meeting=other_meeting.pk)
    assert not GroupDocument.objects.exists()
    upload(lead_client, PDF, meeting=own_meeting.pk)
    assert GroupDocument.objects.get().meeting == own_meeting
    with pytest.raises(BusinessRuleError, match="appartient à un autre groupe"):
        documents.add_document(
            group=workspace.group, title="x", upload=SimpleUploadedFile("x.pdf", PDF), meeting=other_meeting
        )


def test_only_members_download_a_document(client, workspace, document):
    client.force_login(workspace.marc.user)
    assert client.get(address(document)).getvalue() == PDF
    client.force_login(workspace.lea.user)
    assert client.get(address(document)).status_code == 404


def test_document_has_no_public_url(client, document):
    assert client.get(f"/media/{document.file.name}").status_code == 404


def test_removed_document_is_inaccessible_and_can_be_restored(lead_client, workspace, document):
    page = lead_client.post(f"{SCREEN}documents/{document.pk}/retirer/", follow=True)
    assert "Le document est retiré" in get_html(page) and "Ma note, retiré" in get_html(page)
    assert lead_client.get(address(document)).status_code == 404
    lead_client.post(f"{SCREEN}documents/{document.pk}/remettre/")
    assert lead_client.get(address(document)).getvalue() == PDF
    actions = AuditEntry.objects.filter(action__endswith="_document").values_list("action", flat=True)
    assert sorted(actions) == ["groups.add_document"] * 2 + ["groups.remove_document"]


def test_file_missing_on_disk_returns_404(lead_client, document):
    document.file.storage.delete(document.file.name)
    assert lead_client.get(address(document)).status_code == 404


def test_staff_need_second_factor_and_current_role_to_read_group_files(
    client, workspace, document, create_staff_user, settings
):
    """Otherwise a password alone, or a role that ended yesterday, would give access."""
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    client.force_login(user)
    assert client.get(address(document)).getvalue() == PDF
    settings.SECOND_FACTOR_REQUIRED = True
    assert client.get(address(document)).status_code == 404
    settings.SECOND_FACTOR_REQUIRED = False
    yesterday = timezone.localdate() - timedelta(days=1)
    user.role_assignments.update(start_on=yesterday - timedelta(days=1), end_on=yesterday)
    assert client.get(address(document)).status_code == 404


def test_lead_uploads_are_limited_per_day(lead_client, workspace, set_rate_limit):
    set_rate_limit("group_document", "1/d/user")
    assert [upload(lead_client, PDF).status_code for _ in range(2)] == [200, 429]


def test_erasure_removes_name_from_title_of_removed_document(document):
    GroupDocument.objects.update(title="Note de Xaviera Canari", removed_at=timezone.now())
    erase_person(person=factories.create_person(first_name="Xaviera", last_name="Canari"))
    assert GroupDocument.with_removed.get().title == "Note de [effacé]"
