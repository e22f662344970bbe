"""Tests that an upload whose content does not match its extension is rejected and not stored."""

import gc
import tracemalloc
import zipfile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st
from wagtail.documents.models import Document
from wagtail.models import Collection

from cms.backoffice.file_types import content_matches_extension
from knowledge.library import upload_validation
from knowledge.models import DocumentVersion, Resource
from tests import files
from tests.images import make_png
from tests.knowledge.drug_factories import create_document
from tests.knowledge.test_library import NOTICE

DISGUISED = {
    "a web page named as a PDF": ("guide.pdf", files.HTML),
    "a web page with a PDF in its middle": ("guide.pdf", files.HTML + files.PDF),
    "a drawing with a script named as a PDF": ("logo.pdf", files.SVG),
    "a program named as a PDF": ("facture.pdf", b"MZ\x90\x00" + bytes(200)),
    "an image named as a PDF": ("affiche.pdf", make_png(10, 10)),
    "nothing": ("vide.pdf", b"\n"),
    "a web page named as a text document": ("lettre.docx", files.HTML),
    "an archive named as a text document": ("lettre.docx", files.make_zip("virus.exe")),
    "a spreadsheet named as a text document": ("lettre.docx", files.XLSX),
    "a text document with macros": ("lettre.docx", files.DOCX_WITH_MACROS),
    "a damaged text document": ("lettre.odt", files.ODT[:60]),
    "a PDF named as an archive": ("tout.zip", files.PDF),
    "an archive hidden behind an image": ("tout.zip", make_png(10, 10) + files.make_zip("a.txt")),
    "a PDF named as a film": ("film.mp4", files.PDF),
    "a web page named as a film": ("film.webm", files.HTML),
    "a program named as a text": ("notes.txt", b"MZ\x90\x00" + bytes(200)),
    "a PDF named as a spreadsheet of text": ("liste.csv", files.PDF),
    "a web page named as a calendar": ("dates.ics", files.HTML),
    "a web page named as subtitles": ("film.vtt", files.HTML),
}
SINCERE = {
    "guide.pdf": files.PDF,
    "LETTRE.DOCX": files.DOCX,
    "tableau.xlsx": files.XLSX,
    "exposé.pptx": files.PPTX,
    "lettre.odt": files.ODT,
    "tableau.ods": files.ODS,
    "tout.zip": files.make_zip("a.txt", "b.txt"),
    "liste.csv": files.CSV_TEXT.encode("utf-8-sig"),
    "ancienne liste.csv": files.CSV_TEXT.encode("cp1252"),
    "export.csv": files.CSV_TEXT.encode("utf-16"),
    "notes.txt": "Réunion du 3 mars".encode(),
    "dates.ics": files.CALENDAR,
    "film.vtt": files.SUBTITLES,
    "film.mp4": files.MP4,
    "film.webm": files.WEBM,
}


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_type_detection_does_not_decompress_the_file(method):
    bomb = SimpleUploadedFile("lettre.odt", files.make_zip_bomb("mimetype", method))
    tracemalloc.start()
    try:
        assert not content_matches_extension(bomb)
        assert tracemalloc.get_traced_memory()[1] < 20_000_000
    finally:
        tracemalloc.stop()


def add(client, name, content, url_name="wagtaildocs:add", title="Guide"):
    data = {"title": title, "tags": "", "collection": Collection.get_first_root_node().pk}
    return client.post(reverse(url_name), data | {"file": SimpleUploadedFile(name, content)})


def test_file_with_misleading_extension_is_rejected():
    for what, (name, content) in DISGUISED.items():
        assert not content_matches_extension(SimpleUploadedFile(name, content)), what


def test_file_matching_its_extension_is_accepted():
    for name, content in SINCERE.items():
        assert content_matches_extension(SimpleUploadedFile(name, content)), name


def test_unsupported_file_type_is_rejected(officer_client, media):
    for name in ["page.html", "logo.svg", "virus.exe", "script.js", "guide.pdf.html", "guide"]:
        response = add(officer_client, name, files.HTML)
        assert response.status_code == 200, name
        assert "w-field__errors" in response.text, name
        assert not Document.objects.exists(), name
        assert not list(media.iterdir()), name


def test_file_name_is_not_accepted_as_title(officer_client, media):
    response = add(officer_client, "guide.pdf", files.PDF, title="Programme journée V3 def (2)")
    assert "est le nom d’un fichier" in response.text
    assert not Document.objects.exists()


def test_multiple_upload_validates_each_file(officer_client, media):
    """Wagtail's multiple upload view posts each file separately and shows its error below it."""
    data = {"title": "Guide", "collection": Collection.get_first_root_node().pk}
    upload = {"files[]": SimpleUploadedFile("guide.pdf", files.HTML)}
    payload = officer_client.post(reverse("wagtaildocs:add_multiple"), data | upload).json()
    assert payload["success"] is False
    assert "pas celui d’un fichier .pdf" in payload["error_message"]
    assert not Document.objects.exists()
    upload = {"files[]": SimpleUploadedFile("guide.pdf", files.PDF)}
    assert officer_client.post(reverse("wagtaildocs:add_multiple"), data | upload).json()["success"] is True


def test_disguised_file_cannot_replace_a_document(officer_client, media):
    guide = create_document("Guide", "guide.pdf", files.PDF)
    response = officer_client.post(
        reverse("wagtaildocs:edit", args=[guide.pk]),
        {
            "title": "Guide", "tags": "", "collection": guide.collection_id, "replacement_note": "",
            "file": SimpleUploadedFile("guide.pdf", files.HTML),
        },
    )  # fmt: skip
    assert response.status_code == 200
    assert "pas celui d’un fichier .pdf" in response.text
    guide.refresh_from_db()
    with guide.file.open("rb") as stored:
        assert stored.read() == files.PDF
    assert not DocumentVersion.objects.exists()


def test_library_rejects_disguised_file(officer_client, media):
    upload = {"file": SimpleUploadedFile("guide.pdf", files.HTML)}
    response = officer_client.post(reverse("resources:add"), NOTICE | upload)
    assert response.status_code == 200
    assert "pas celui d’un fichier .pdf" in response.text
    assert not Resource.objects.exists()
    assert not Document.objects.exists()


@pytest.mark.parametrize("url_name", ["wagtaildocs:add", "resources:add"])
def test_oversized_document_is_rejected_and_videos_have_higher_limit(
    officer_client, media, monkeypatch, url_name
):
    monkeypatch.setattr(upload_validation, "MAX_DOCUMENT_BYTES", len(files.MP4) - 1)
    extra_fields = NOTICE if url_name == "resources:add" else {}
    data = {"title": "Guide", "tags": "", "collection": Collection.get_first_root_node().pk} | extra_fields
    oversized = files.PDF + bytes(len(files.MP4))
    response = officer_client.post(
        reverse(url_name), data | {"file": SimpleUploadedFile("guide.pdf", oversized)}
    )
    assert response.status_code == 200
    assert "Ce fichier dépasse" in response.text
    assert not Document.objects.exists()
    assert not list(media.iterdir())
    response = officer_client.post(
        reverse(url_name), data | {"file": SimpleUploadedFile("film.mp4", files.MP4)}
    )
    assert response.status_code == 302
    assert Document.objects.get().file_size == len(files.MP4)


def test_oversized_video_is_rejected(officer_client, media, settings):
    settings.WAGTAILDOCS_MAX_UPLOAD_SIZE = len(files.MP4) - 1
    response = add(officer_client, "film.mp4", files.MP4)
    assert response.status_code == 200
    assert "Ce fichier est trop gros" in response.text
    assert not Document.objects.exists()


@given(st.binary(max_size=300), st.sampled_from(sorted(SINCERE)))
def test_type_check_never_raises_on_arbitrary_bytes(content, name):
    upload = SimpleUploadedFile(name, content)
    assert content_matches_extension(upload) in (True, False)
    assert upload.tell() == 0


def test_multiple_upload_replaces_file_name_with_a_title(officer_client, media):
    data = {"title": "Programme journée V3 def (2)", "collection": Collection.get_first_root_node().pk}
    upload = {"files[]": SimpleUploadedFile("guide.pdf", files.PDF)}
    upload_id = officer_client.post(reverse("wagtaildocs:add_multiple"), data | upload).json()[
        "uploaded_file_id"
    ]
    fields = {
        f"uploaded-document-{upload_id}-{name}": value for name, value in (data | {"title": "Guide"}).items()
    }
    response = officer_client.post(
        reverse("wagtaildocs:create_multiple_from_uploaded_document", args=[upload_id]), fields
    )
    assert response.json()["success"] and Document.objects.get().title == "Guide"
    del response
    gc.collect()  # A file left open would now raise a ResourceWarning.
