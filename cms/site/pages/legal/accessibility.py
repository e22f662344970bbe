"""Facts about the site's accessibility, from which legal_pages.py drafts the statement of a new site."""

from dataclasses import dataclass
from datetime import date

from django.apps import apps
from wagtail.images.models import Image
from wagtail.models import Page

from cms.site.pages.fields import BodyField


@dataclass(frozen=True)
class AuditResult:
    """The result of a run of `make audit-site`.

    Attributes:
        pages: The number of pages audited.
        lighthouse: The Lighthouse version.
        validator: The W3C validator version.
        accessibility: The lowest accessibility score of all pages, out of 100.
        practices: The lowest best-practices score of all pages, out of 100.
        errors: The number of HTML validation errors.
    """

    on: date
    pages: int
    lighthouse: str
    validator: str
    accessibility: int
    practices: int
    errors: int


#: What `tests/browser/` and `tests/project/markup.py` check.
AUTOMATED_CHECKS = [
    (
        "chaque type de page du site public, vide, pleine ou avec des textes trop longs, et la page "
        "d’erreur 404 : règles d’axe (WCAG 2.0 à 2.2, niveaux A et AA, bonnes pratiques) à 1 280 et à 320 "
        "pixels"
    ),
    "aucun défilement latéral à partir de 320 pixels, et aucun décalage pendant le chargement de la page",
    (
        "structure du HTML : éléments emboîtés, identifiants, noms, un seul titre principal, aucun niveau "
        "de titre sauté"
    ),
    "recherche, ses propositions, filtres, carte, menu et lien d’évitement au clavier seul",
    (
        "menu, recherche, filtres et listes sans scripts ; la carte nécessite JavaScript, le signale et "
        "est accompagnée d’une liste"
    ),
    "connexion, « Mon espace », formulaires en erreur et écrans du back-office propres au logiciel",
    "à l’impression, ce qui est replié à l’écran (réponses, arbres décisionnels en texte) est imprimé",
]

#: What nobody has tested, or cannot be tested automatically.
UNTESTED_ASPECTS = [
    "aucun essai avec un lecteur d’écran (NVDA, VoiceOver, TalkBack), ni par des personnes qui s’en servent",
    "agrandissement du texte seul, couleurs forcées et commande vocale : non testés",
    "contrastes de ce qui est dessiné dans les graphiques et sur la carte : non mesurés",
    "descriptions des images et transcriptions : demandées aux rédacteurs, leur justesse n’est pas connue",
    "balisage des fichiers PDF mis en ligne : non vérifié",
    "écrans du back-office qui sont ceux de Wagtail : non testés",
]

LAST_AUDIT = AuditResult(
    on=date(2027, 1, 1),
    pages=43,
    lighthouse="12.8.2",
    validator="26.10.12",
    accessibility=100,
    practices=100,
    errors=0,
)


def count_images_without_description() -> int:
    """Count the images that have no description to use as alternative text."""
    return Image.objects.filter(description="").count()


def count_pages_with_untranscribed_videos() -> int:
    """Count the live pages that link to an external video without a transcript."""
    count = 0
    for model, name in _get_video_fields():
        for body in model.objects.live().values_list(name, flat=True).iterator():
            if any(_is_untranscribed_external_video(block) for block in body.raw_data):
                count += 1
    return count


def _get_video_fields() -> list[tuple[type[Page], str]]:
    """Return (page model, field name) for each BodyField that accepts video blocks."""
    return [
        (model, field.name)
        for model in apps.get_models()
        for field in model._meta.local_fields
        if isinstance(field, BodyField)
        and issubclass(model, Page)
        and "video" in field.stream_block.child_blocks
    ]


def _is_untranscribed_external_video(block: dict) -> bool:
    value = block["value"] if block["type"] == "video" else {}
    return bool(value.get("url")) and not (value.get("transcript") or "").strip()
