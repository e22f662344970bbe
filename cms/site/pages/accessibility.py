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
        told: The French description, for the statement.
        written: The English description, for the documentation.
        how: The tool or test that performs the check.
    """

    told: str
    written: str
    how: str


@dataclass(frozen=True)
class UntestedAspect:
    """An aspect of accessibility that nobody has tested, or that cannot be tested automatically.

    Attributes:
        told: The French description, for the statement.
        written: The English description, for the documentation.
    """

    told: str
    written: str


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
        "Each page type of the public site, empty, full or with texts too long, and the page of an address "
        "that leads nowhere",
        "axe (WCAG 2.0 to 2.2 A and AA, best practices) at 1280 and 320 pixels: "
        "`tests/browser/test_budgets.py`",
    ),
    AutomatedCheck(
        "aucun défilement latéral à partir de 320 pixels, et aucun décalage pendant le chargement de la page",
        "No sideways scrolling from 320 pixels, nothing that moves while the page comes",
        "the same test",
    ),
    AutomatedCheck(
        "structure du HTML : éléments emboîtés, identifiants, noms, un seul titre principal, aucun "
        "niveau de titre sauté",
        "Sound HTML: nesting, ids, names, one h1, no level of heading left out",
        "`tests/project/markup.py`, a reader of our own; the W3C validator is run apart (below)",
    ),
    AutomatedCheck(
        "recherche, ses propositions, filtres, carte, menu et lien d’évitement au clavier seul",
        "Search, its propositions, filters, map, menu and skip link with the keyboard alone",
        "`test_site_search.py`, `test_knowledge.py`, `test_public_site.py`",
    ),
    AutomatedCheck(
        "menu, recherche, filtres et listes sans scripts ; la carte nécessite JavaScript, le signale et "
        "est accompagnée d’une liste",
        "Menu, search, filters and lists without scripts",
        "the same files; the map needs scripts, says so, and has its list beside it",
    ),
    AutomatedCheck(
        "connexion, « Mon espace », formulaires en erreur et écrans du back-office propres au logiciel",
        "Sign-in, Mon espace, forms in error, and the screens of the back office that are ours",
        "axe in the other files of `tests/browser/`",
    ),
    AutomatedCheck(
        "à l’impression, ce qui est replié à l’écran (réponses, arbres décisionnels en texte) est imprimé",
        "On paper, what is folded on the screen is printed",
        "`test_print.py`",
    ),
]

UNTESTED_ASPECTS = [
    UntestedAspect(
        "aucun essai avec un lecteur d’écran (NVDA, VoiceOver, TalkBack), ni par des personnes qui s’en "
        "servent",
        "**Nothing was tried with a screen reader** (NVDA, VoiceOver, TalkBack), nor by people who use one.",
    ),
    UntestedAspect(
        "agrandissement du texte seul, couleurs forcées et commande vocale : non testés",
        "Zoom of text alone, forced colours and voice control were not tried.",
    ),
    UntestedAspect(
        "contrastes de ce qui est dessiné dans les graphiques et sur la carte : non mesurés",
        "Contrasts of what is drawn in charts and on the map were not measured: axe measures those of text.",
    ),
    UntestedAspect(
        "descriptions des images et transcriptions : demandées aux rédacteurs, leur justesse n’est pas "
        "connue",
        "Alternatives of images and transcriptions are asked of editors; whether they say the right thing is "
        "not known.",
    ),
    UntestedAspect(
        "balisage des fichiers PDF mis en ligne : non vérifié",
        "PDF files the network puts online: their tags are not looked at.",
    ),
    UntestedAspect(
        "écrans du back-office qui sont ceux de Wagtail : non testés",
        "Wagtail's own screens are Wagtail's; what its project knows of them is in its documentation.",
    ),
]

LAST_AUDIT = AuditResult(
    on=date(2026, 12, 25),
    pages=34,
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
    return sum(
        any(_is_untranscribed_external_video(block) for block in body.raw_data)
        for model, name in _get_video_fields()
        for body in model.objects.live().values_list(name, flat=True).iterator()
    )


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
