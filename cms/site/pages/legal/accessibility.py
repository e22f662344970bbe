"""Facts about the site's accessibility, used by the accessibility statement and docs/accessibility.md.

The draft statement of a new site (legal_pages.py) is built from these lists and from the database. A test
compares the lists with the tables in the document.
"""

from dataclasses import dataclass
from datetime import date

from django.apps import apps
from wagtail.images.models import Image
from wagtail.models import Page

from cms.site.pages.fields import BodyField


@dataclass(frozen=True)
class AutomatedCheck:
    """An accessibility check that the test suite runs.

    Attributes:
        text_fr: The French description, for the statement.
        text_en: The English description, for the documentation.
        tool: The tool or test that performs the check.
    """

    text_fr: str
    text_en: str
    tool: str


@dataclass(frozen=True)
class UntestedAspect:
    """An aspect of accessibility that nobody has tested, or that cannot be tested automatically.

    Attributes:
        text_fr: The French description, for the statement.
        text_en: The English description, for the documentation.
    """

    text_fr: str
    text_en: str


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


AUTOMATED_CHECKS = [
    AutomatedCheck(
        "chaque type de page du site public, vide, pleine ou avec des textes trop longs, et la page "
        "d’erreur 404 : règles d’axe (WCAG 2.0 à 2.2, niveaux A et AA, bonnes pratiques) à 1 280 et à 320 "
        "pixels",
        "Each public page type (empty, full and with overlong text), and the 404 page",
        "axe (WCAG 2.0 to 2.2 A and AA, best practices) at 1280 and 320 pixels: "
        "`tests/browser/test_budgets.py`",
    ),
    AutomatedCheck(
        "aucun défilement latéral à partir de 320 pixels, et aucun décalage pendant le chargement de la page",
        "No horizontal scrolling from 320 pixels, no layout shift during loading",
        "the same test",
    ),
    AutomatedCheck(
        "structure du HTML : éléments emboîtés, identifiants, noms, un seul titre principal, aucun "
        "niveau de titre sauté",
        "Valid HTML: nesting, ids, names, one h1, no skipped heading level",
        "`tests/project/markup.py`, our own parser; the W3C validator is run separately (below)",
    ),
    AutomatedCheck(
        "recherche, ses propositions, filtres, carte, menu et lien d’évitement au clavier seul",
        "Keyboard-only use of search, suggestions, filters, map, menu and skip link",
        "`test_site_search.py`, `test_knowledge.py`, `test_public_site.py`",
    ),
    AutomatedCheck(
        "menu, recherche, filtres et listes sans scripts ; la carte nécessite JavaScript, le signale et "
        "est accompagnée d’une liste",
        "Menu, search, filters and lists without JavaScript",
        "the same files; the map needs JavaScript, says so, and comes with a list",
    ),
    AutomatedCheck(
        "connexion, « Mon espace », formulaires en erreur et écrans du back-office propres au logiciel",
        "Sign-in, Mon espace, forms with errors, and our own back-office screens",
        "axe in the other files of `tests/browser/`",
    ),
    AutomatedCheck(
        "à l’impression, ce qui est replié à l’écran (réponses, arbres décisionnels en texte) est imprimé",
        "Collapsed content is expanded when printing",
        "`test_print.py`",
    ),
]

UNTESTED_ASPECTS = [
    UntestedAspect(
        "aucun essai avec un lecteur d’écran (NVDA, VoiceOver, TalkBack), ni par des personnes qui s’en "
        "servent",
        "**Nothing was tested with a screen reader** (NVDA, VoiceOver, TalkBack), or by screen reader users.",
    ),
    UntestedAspect(
        "agrandissement du texte seul, couleurs forcées et commande vocale : non testés",
        "Text-only zoom, forced colours and voice control were not tested.",
    ),
    UntestedAspect(
        "contrastes de ce qui est dessiné dans les graphiques et sur la carte : non mesurés",
        "Contrast in charts and on the map was not measured: axe measures only text contrast.",
    ),
    UntestedAspect(
        "descriptions des images et transcriptions : demandées aux rédacteurs, leur justesse n’est pas "
        "connue",
        "Editors are asked for alternative text and transcripts, but their accuracy is not checked.",
    ),
    UntestedAspect(
        "balisage des fichiers PDF mis en ligne : non vérifié",
        "The tags of uploaded PDF files are not checked.",
    ),
    UntestedAspect(
        "écrans du back-office qui sont ceux de Wagtail : non testés",
        "Wagtail's own screens were not tested: see Wagtail's documentation.",
    ),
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
