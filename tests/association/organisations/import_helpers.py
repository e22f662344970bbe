"""Helpers that upload and analyse a national data file."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from cms.imports import analysis, uploads
from cms.imports.formats import get_format


def post_file(client, format_name, name, content, **choices):
    """Submit a file on the upload page and return the HTML of the resulting page."""
    url = reverse("imports:upload", args=[format_name])
    data = {"file": SimpleUploadedFile(name, content), "scope": "facilities"} | choices
    return client.post(url, data, follow=True).text


def stage_file(format_name, name, content, **options):
    """Upload and analyse a file, and return its ImportBatch."""
    file = content if hasattr(content, "read") else SimpleUploadedFile(name, content)
    batch = uploads.receive_file(import_format=get_format(format_name), file=file, user=None, options=options)
    analysis.analyse(batch.pk)
    batch.refresh_from_db()
    return batch
