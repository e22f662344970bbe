"""The single PDF that holds all the documents of a meeting."""

from django.core.files.base import ContentFile
from django.core.files.storage import storages

from association.governance.meetings.convocation_document import get_meeting_header_data
from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.services import document_bundles
from cms.documents import pdf_bundle
from tests.association.governance.meetings.scenes import add_document, add_item, create_meeting, update
from tests.cms.documents.pdf_parser import parse_pdf

GUESTS = ["everyone"]
MEMBERS = ["everyone", "body"]


def list_bundles():
    return set(storages["private"].listdir(document_bundles.BUNDLE_STORAGE_FOLDER)[1])


def test_a_bundle_is_built_for_each_audience_that_reads_several_documents_and_follows_their_changes(
    board, empty_storages
):
    document_bundles.build_document_bundles.call()
    add_document(add_item(board, audience="everyone"), "Rapport")
    document = add_document(board.items.get(title="Budget"), "Comptes")
    past_item = add_item(create_meeting(board.body, "closed"))
    for title in ("Un", "Deux"):
        add_document(past_item, title)
    assert document_bundles.get_bundle_path(board, MEMBERS) is None

    for _ in range(2):
        document_bundles.build_document_bundles.call()

    first = list_bundles()
    assert first == {document_bundles.get_bundle_path(board, MEMBERS).rpartition("/")[2]}
    assert document_bundles.get_bundle_path(board, GUESTS) is None

    update(document, title="Comptes corrigés")
    assert document_bundles.get_bundle_path(board, MEMBERS) is None

    document_bundles.build_document_bundles.call()
    assert len(list_bundles()) == 1
    assert list_bundles() != first


def test_documents_too_large_to_merge_are_served_separately(board, typesetting, monkeypatch):
    """Merging a thousand pages would exhaust the worker's memory."""
    content = render_convocation_pdf(board)
    documents = [
        {"title": name, "item": "", "file": ContentFile(content, "a.pdf")} for name in ("Un", "Deux")
    ]
    monkeypatch.setattr(pdf_bundle, "MAX_TOTAL_BYTES", len(content) + 1)
    template = "association/governance/meetings/documents/document_bundle.typ"

    text = parse_pdf(pdf_bundle.build_bundle(template, get_meeting_header_data(board), documents)).words

    assert "Un , page 2" in text
    assert "Deux – à télécharger à part" in text
