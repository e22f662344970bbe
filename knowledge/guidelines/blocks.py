"""StreamField blocks of a guideline: sources, clinical situations, decision trees, criteria, attachments."""

from dataclasses import dataclass
from functools import lru_cache
from zlib import crc32

from django.db.models import TextChoices
from django.template.defaultfilters import linebreaksbr
from django.template.loader import render_to_string
from django.utils.html import format_html
from wagtail import blocks
from wagtail.documents.blocks import DocumentChooserBlock

from cms.site.pages.blocks import BODY_BLOCKS, INLINE_FEATURES
from cms.site.pages.blocks.groups import TEXT_BLOCK_GROUP
from cms.site.pages.blocks.pictures import SiteImageChooserBlock
from knowledge.guidelines.tree_outline import hide_outline_syntax, parse_outline

OUTLINE_EXAMPLE = """Le bilan est-il complet ?
- Non -> Compléter le bilan.
- Oui -> La tumeur est-elle opérable ?
-- Oui -> Chirurgie. -> [Suivi]
-- Non -> Discussion en RCP. -> [Suivi]
[Suivi]
Consultation à trois mois."""


class SourceLevel(TextChoices):
    INTERNATIONAL = "international", "Internationale"
    NATIONAL = "national", "Nationale"
    INTERREGIONAL = "interregional", "Interrégionale"
    ARTICLE = "article", "Article, étude"


class CaseClass(TextChoices):
    """How a case is presented at the multidisciplinary meeting (circulaires 2007/357 and 2005/101)."""

    STANDARD = "standard", "Standard"
    DISCUSSED = "discussed", "À discuter"
    RECOURSE = "recourse", "Recours régional"


class SourceBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=250)
    level = blocks.ChoiceBlock(label="portée", choices=SourceLevel.choices)
    publisher = blocks.CharBlock(label="organisme ou auteurs", max_length=200, required=False)
    year = blocks.IntegerBlock(label="année", min_value=1900, max_value=2100, required=False)
    url = blocks.URLBlock(label="adresse", required=False)

    class Meta:
        label = "Source"
        description = "Un texte sur lequel le référentiel s’appuie."
        icon = "openquote"


class SituationBlock(blocks.StructBlock):
    situation = blocks.CharBlock(label="situation clinique", max_length=250)
    case_class = blocks.ChoiceBlock(label="présentation en RCP", choices=CaseClass.choices)
    note = blocks.CharBlock(label="précision", max_length=400, required=False)

    class Meta:
        label = "Situation clinique"
        description = "Une situation, et comment elle se présente en réunion de concertation."
        icon = "clipboard-list"


@dataclass(frozen=True)
class TreeHtml:
    """A decision tree as the reader steps through it, and as a whole."""

    steps: str
    whole: str


@lru_cache(maxsize=128)
def _render_outline(title: str, outline: str) -> TreeHtml:
    """Return the HTML of an outline. It depends only on what was typed, so it outlives the page cache."""
    root = parse_outline(outline, checks_names=False)
    checksum = crc32(f"{title}{outline}".encode())
    context = {"node": root, "tree_id": f"arbre-{checksum:x}"}
    return TreeHtml(
        steps=render_to_string("knowledge/guidelines/blocks/tree_step.html", context),
        whole=render_to_string("knowledge/guidelines/blocks/tree_whole.html", context),
    )


class DecisionTreeBlock(blocks.StructBlock):
    """A tree written as an outline (tree_outline.py), or a picture of a tree with its description."""

    title = blocks.CharBlock(label="titre", max_length=160)
    outline = blocks.TextBlock(
        label="questions et réponses",
        required=False,
        rows=6,
        validators=[parse_outline],
        help_text=format_html(
            "La question, puis une réponse par ligne. Un tiret de plus à chaque niveau. Les branches qui se "
            "rejoignent renvoient à une partie commune, nommée entre crochets. Exemple :<br>{}",
            linebreaksbr(OUTLINE_EXAMPLE),
        ),
    )
    image = SiteImageChooserBlock(label="ou image de l’arbre", required=False)
    text = blocks.RichTextBlock(
        label="description ou remarques",
        features=["bold", "italic", "ul", "ol"],
        required=False,
        help_text="Obligatoire si l’arbre n’est qu’une image, pour les personnes qui ne peuvent pas la voir.",
    )

    class Meta:
        label = "Arbre décisionnel"
        description = "Des questions que le lecteur parcourt pas à pas, ou l’image d’un arbre."
        icon = "site"
        group = TEXT_BLOCK_GROUP
        template = "knowledge/guidelines/blocks/tree.html"

    def get_context(self, value, parent_context=None):
        tree = _render_outline(value["title"], value["outline"]) if value["outline"] else None
        context = {"tree": tree, "is_image_only": bool(value["image"]) and not tree}
        return super().get_context(value, parent_context) | context

    def get_searchable_content(self, value):
        return [hide_outline_syntax(text) for text in super().get_searchable_content(value)]


class CriterionBlock(blocks.StructBlock):
    criterion = blocks.CharBlock(label="critère", max_length=300)
    target = blocks.CharBlock(
        label="cible", max_length=60, required=False, help_text="« 95 % », « 30 jours »."
    )
    source = blocks.CharBlock(label="source des données", max_length=160, required=False)

    class Meta:
        label = "Indicateur de suivi"
        description = "Une mesure de l’application du référentiel."
        icon = "check"


class AttachmentBlock(blocks.StructBlock):
    document = DocumentChooserBlock(label="document")
    note = blocks.CharBlock(label="précision", max_length=200, required=False)

    class Meta:
        label = "Document"
        description = "Un document à télécharger avec le référentiel."
        icon = "doc-full"


def _make_entries_block(label: str, anchor: str) -> blocks.RichTextBlock:
    """Return a block of paragraphs that begin with their number (see sections.py)."""
    return blocks.RichTextBlock(
        label=label,
        features=["h2", "h3", *INLINE_FEATURES],
        icon="list-ol",
        group=TEXT_BLOCK_GROUP,
        template="knowledge/guidelines/blocks/entries.html",
        description="Une liste numérotée à laquelle le texte renvoie par des liens.",
        help_text="Un paragraphe par entrée, commençant par son numéro. Pour renvoyer à la troisième, faites "
        f"dans le texte un lien vers l’ancre « {anchor}-3 ».",
    )


GUIDELINE_BLOCKS = [
    *BODY_BLOCKS,
    ("tree", DecisionTreeBlock()),
    ("references", _make_entries_block("Références", "ref")),
    ("notes", _make_entries_block("Notes", "note")),
]
SOURCE_BLOCKS = [("source", SourceBlock())]
SITUATION_BLOCKS = [("situation", SituationBlock())]
CRITERION_BLOCKS = [("criterion", CriterionBlock())]
ATTACHMENT_BLOCKS = [("document", AttachmentBlock())]
#: The rich text features of the fields that accompany the recommendations.
TEXT_FEATURES = [*INLINE_FEATURES, "ul", "ol"]
