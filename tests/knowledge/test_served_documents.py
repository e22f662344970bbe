"""Tests that documents are served with their own content type and cannot run scripts in a browser."""

import pytest
from django.test import Client

from cms.backoffice.file_types import OFFICE_CONTENT_TYPES
from knowledge.library import serving
from tests import files
from tests.public_site import create_public_document


def ask(document):
    """Return the response after consuming its content."""
    response = Client().get(document.url)
    response.body = b"".join(response.streaming_content) if response.streaming else response.content
    return response


@pytest.mark.parametrize(
    ("name", "content", "content_type", "shown"),
    [
        ("guide.pdf", files.PDF, "application/pdf", True),
        ("lettre.docx", files.DOCX, OFFICE_CONTENT_TYPES["docx"], False),
        ("tableau.ods", files.ODS, "application/vnd.oasis.opendocument.spreadsheet", False),
        ("tout.zip", files.make_zip("a.txt"), "application/zip", False),
        ("notes.txt", files.HTML, "text/plain", False),
        ("dates.ics", files.CALENDAR, "text/calendar", False),
        ("film.vtt", files.SUBTITLES, "text/vtt", False),
        ("film.webm", files.WEBM, "video/webm", False),
        ("page.html", files.HTML, "text/html", False),
        ("logo.svg", files.SVG, "image/svg+xml", False),
    ],
)  # fmt: skip
def test_served_document_cannot_run_scripts(db, name, content, content_type, shown):
    """This holds even for an HTML file that bypassed the upload forms."""
    response = ask(create_public_document(name=name, content=content))
    assert response.status_code == 200
    assert response.body == content
    assert response["Content-Type"].partition(";")[0] == content_type
    assert response["X-Content-Type-Options"] == "nosniff"
    assert response["Content-Disposition"].startswith("inline" if shown else "attachment")
    assert response["Content-Security-Policy"] == "default-src 'none'" + ("" if shown else "; sandbox")
    assert "Content-Encoding" not in response


def test_file_missing_from_object_store_returns_404(db, monkeypatch):
    pdf = create_public_document(content=files.PDF)

    def lost(*asked):
        raise FileNotFoundError

    monkeypatch.setattr(serving, "serve", lost)
    assert Client().get(pdf.url).status_code == 404
