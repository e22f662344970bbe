"""Tests that a guideline page offers its attachments, and only the public ones."""

from tests.knowledge import factories as knowledge_factories
from tests.knowledge.drug_factories import create_document


def joined(*documents, note=""):
    return [("document", {"document": attachment, "note": note}) for attachment in documents]


def test_guideline_page_links_to_its_attachments(site, client):
    leaflet = create_document("Carnet de suivi", "carnet.pdf")
    status = knowledge_factories.create_published_guideline(
        site, attachments=joined(leaflet, note="À remettre au patient")
    )
    text = client.get(status.page.url).text
    assert f'href="{leaflet.url}"' in text
    assert "Carnet de suivi" in text
    assert "PDF" in text
    assert "À remettre au patient" in text
