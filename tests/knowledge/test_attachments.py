"""Tests that a guideline page offers its attachments, and only the public ones."""

from django.urls import reverse

from tests import factories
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


def test_earlier_version_keeps_its_attachments(site, client):
    status = knowledge_factories.publish_next_version(
        knowledge_factories.create_published_guideline(
            site, attachments=[knowledge_factories.build_attachment("Carnet")]
        )
    )
    assert "Carnet" in client.get(f"{status.page.url}versions/1/").text


def test_draft_preview_shows_attachments(site, client):
    status = knowledge_factories.create_draft(
        site, attachments=[knowledge_factories.build_attachment("Carnet")]
    )
    client.force_login(factories.UserFactory(is_superuser=True))
    response = client.get(reverse("wagtailadmin_pages:view_draft", args=[status.page_id]))
    assert response.status_code == 200
    assert "Carnet" in response.text


def test_attachments_heading_is_hidden_without_attachments(site, client):
    without_attachments = knowledge_factories.create_published_guideline(site, attachments=[])
    with_restricted_attachment = knowledge_factories.create_published_guideline(
        site, attachments=joined(create_document("Réservé", reserved=True))
    )
    for status in (without_attachments, with_restricted_attachment):
        assert 'id="documents"' not in client.get(status.page.url).text
