"""Download responses for the files of a report edition."""

from django.http import Http404, HttpResponseBase
from django.shortcuts import get_object_or_404

from cms.backoffice.private_files import generated_file_response, stored_file_response
from cms.documents import exports
from cms.documents.blocks import BlockDocument, render_pdf
from cms.documents.word import DOCX_CONTENT_TYPE, render_docx
from observatory.reports import rendering
from observatory.reports.models import Annex, Edition


def render_edition(edition: Edition) -> bytes:
    return render_pdf(rendering.build_document(edition.content, edition.reference, edition.approval))


def download_document(document: BlockDocument, name: str, as_word: bool) -> HttpResponseBase:
    if as_word:
        return generated_file_response(render_docx(document), f"{name}.docx", DOCX_CONTENT_TYPE)
    return generated_file_response(render_pdf(document), f"{name}.pdf")


def download_edition_file(edition: Edition, file_key: str) -> HttpResponseBase:
    """Return one file of an edition as a download. The caller must have checked permissions.

    Args:
        file_key: "pdf", "csv", or "annexe-1", "annexe-2" and so on.

    Raises:
        Http404: The edition has no such file.
    """
    name = f"{edition.kind}-{edition.year}-edition-{edition.number}"
    if file_key == "pdf":
        return stored_file_response(edition.file, f"{name}.pdf", "application/pdf")
    if file_key == "csv":
        return exports.spreadsheet_response(
            "csv", name, rendering.COLUMN_HEADINGS, rendering.get_figure_rows(edition.content), in_memory=True
        )
    annexes = {
        f"annexe-{rank}": annex["key"] for rank, annex in enumerate(edition.content["annexes"], start=1)
    }
    if file_key not in annexes:
        raise Http404
    return stored_file_response(
        get_object_or_404(Annex, pk=annexes[file_key]).file, f"{name}-{file_key}.pdf", "application/pdf"
    )
