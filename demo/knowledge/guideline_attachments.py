"""Fictitious attachments of two demo guidelines."""

from django.utils.text import slugify

from demo.cms.site.pages.text import apply_typography
from demo.knowledge.drugs import create_document, render_demo_pdf

WARNING = "Démonstration : ne pas utiliser pour soigner. Ce document est inventé."
#: Guideline title → (document title, note, sections as (heading, list items)).
DOCUMENTS = {
    "Surveillance à distance entre deux cures": (
        "Carnet de surveillance entre deux cures",
        "À remettre au patient à la première cure.",
        (
            ("Chaque jour", ("La température, matin et soir.", "Ce que vous avez mangé et bu.")),
            ("Appelez le service", ("Au moindre doute.", "Le numéro est écrit sur la couverture du carnet.")),
        ),
    ),
    "Décision partagée : les documents à remettre": (
        "Aide à la décision : mes questions avant de choisir",
        "Une feuille recto verso, à remplir avant la consultation.",
        (
            ("Ce que je veux savoir", ("Quels choix s’offrent à moi ?", "Que se passe-t-il si j’attends ?")),
            ("Ce qui compte pour moi", ("Mon travail.", "Mes proches.", "Ma façon de vivre.")),
        ),
    ),
}


def create_attachments(title, author):
    """Create a guideline's document and return its attachment blocks, or [] if it has none."""
    if title not in DOCUMENTS:
        return []
    name, note, sections = DOCUMENTS[title]
    lists = ((heading, "", items) for heading, items in sections)
    content = render_demo_pdf(name, "Document d’un référentiel", WARNING, *lists)
    created = create_document(name, slugify(name)[:60], content, author)
    return [("document", {"document": created, "note": apply_typography(note)})]
