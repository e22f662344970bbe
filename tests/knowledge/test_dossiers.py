"""Tests that a dossier lists pages, documents and contacts, except those its reader may not open."""

from cms.site.pages.models import StandardPage
from knowledge.models import DossierPage
from tests.knowledge.drug_factories import build_contact, create_document
from tests.public_site import add_page, publish, restrict_to_signed_in


def build_section(title="Étape", text="", pages=(), documents=()):
    return ("section", {"title": title, "text": text, "pages": list(pages), "documents": list(documents)})


def dossier(site, *sections, slug="toxicites", **fields):
    return publish(
        site.home, DossierPage(title="Gérer les toxicités", slug=slug, sections=list(sections), **fields)
    )


def test_a_dossier_shows_its_sections_in_order_with_their_pages_and_documents(client, site):
    form = create_document("Formulaire d’accès au traitement", "formulaire.pdf")
    page = dossier(
        site,
        build_section("Avant", "<p>Lire ceci.</p>", pages=[site.missions]),
        build_section("Pendant", documents=[form]),
        introduction="Tout ce qu’il faut.",
        contacts=[build_contact("Annuaire des référents toxicités")],
    )
    text = client.get(page.url).text
    assert text.index("Avant") < text.index("Missions</a>") < text.index("Pendant") < text.index(form.url)
    for expected in (
        "Tout ce qu’il faut.",
        "Lire ceci.",
        "Annuaire des référents toxicités",
        "tel:+33561000000",
    ):
        assert expected in text


def test_private_items_and_empty_sections_are_hidden(client, site):
    private = add_page(site.about, StandardPage(title="Page réservée", slug="reserve"))
    restrict_to_signed_in(private)
    restricted = create_document("Document réservé", "reserve.pdf", reserved=True)
    page = dossier(site, build_section("Rubrique vide", pages=[private], documents=[restricted]))
    text = client.get(page.url).text
    for title in ("Page réservée", "Document réservé", "Rubrique vide"):
        assert title not in text
    assert "en préparation" in text
