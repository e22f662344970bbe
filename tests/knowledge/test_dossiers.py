"""Tests that a dossier lists pages, documents and contacts, except those its reader may not open."""

from cms.site.pages.models import StandardPage
from knowledge.models import DossierPage
from tests.knowledge.drug_factories import create_document
from tests.public_site import add_page, publish, restrict_to_signed_in


def build_section(title="Étape", text="", pages=(), documents=()):
    return ("section", {"title": title, "text": text, "pages": list(pages), "documents": list(documents)})


def dossier(site, *sections, slug="toxicites", **fields):
    return publish(
        site.home, DossierPage(title="Gérer les toxicités", slug=slug, sections=list(sections), **fields)
    )


def test_private_items_and_empty_sections_are_hidden(client, site):
    private = add_page(site.about, StandardPage(title="Page réservée", slug="reserve"))
    restrict_to_signed_in(private)
    restricted = create_document("Document réservé", "reserve.pdf", reserved=True)
    page = dossier(site, build_section("Rubrique vide", pages=[private], documents=[restricted]))
    text = client.get(page.url).text
    for title in ("Page réservée", "Document réservé", "Rubrique vide"):
        assert title not in text
    assert "en préparation" in text
