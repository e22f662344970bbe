"""Text blocks: paragraphs, callouts, quotes, accordions."""

from wagtail import blocks

from cms.site.pages.blocks.groups import TEXT_BLOCK_GROUP

TEXT_FEATURES = ["h2", "h3", "h4", "h5", "bold", "italic", "link", "ol", "ul", "document-link"]
INLINE_FEATURES = ["bold", "italic", "link", "document-link"]


class ParagraphBlock(blocks.RichTextBlock):
    """A text. It may stay empty, because a new page starts with one that its author may not need."""

    def __init__(self, **kwargs):
        super().__init__(**{"features": TEXT_FEATURES, "required": False, **kwargs})

    class Meta:
        label = "Texte"
        icon = "pilcrow"
        group = TEXT_BLOCK_GROUP
        template = "cms/site/pages/blocks/paragraph.html"
        description = "Des paragraphes, des intertitres, des listes."
        preview_value = (
            "<h2>Avant la consultation</h2><p>Notez vos questions et venez accompagné si vous le pouvez. "
            "<b>Rien n’est à payer d’avance.</b></p><ul><li>vos ordonnances ;</li><li>vos examens.</li></ul>"
        )


class CalloutBlock(blocks.StructBlock):
    tone = blocks.ChoiceBlock(
        label="type",
        choices=[("info", "Information"), ("warning", "Attention")],
        default="info",
        search_index=False,
    )
    title = blocks.CharBlock(label="titre", required=False, max_length=120)
    text = blocks.RichTextBlock(label="texte", features=[*INLINE_FEATURES, "ul"])

    class Meta:
        label = "Encadré"
        icon = "info-circle"
        group = TEXT_BLOCK_GROUP
        template = "cms/site/pages/blocks/callout.html"
        description = "Une information à ne pas manquer, sur un fond de couleur."
        preview_value = {
            "tone": "warning",
            "title": "Le service déménage",
            "text": "<p>À partir du 1er mars, les consultations ont lieu au deuxième étage.</p>",
        }


class QuoteBlock(blocks.StructBlock):
    text = blocks.TextBlock(label="citation", help_text="Sans guillemets : ils sont ajoutés.")
    author = blocks.CharBlock(label="auteur", required=False, max_length=120)

    class Meta:
        label = "Citation"
        icon = "openquote"
        group = TEXT_BLOCK_GROUP
        template = "cms/site/pages/blocks/quote.html"
        description = "Une citation et son auteur."
        preview_value = {"text": "Personne ne soigne seul.", "author": "Une infirmière coordinatrice"}


class FoldBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=160)
    text = blocks.RichTextBlock(label="texte", features=[*INLINE_FEATURES, "ol", "ul"])

    class Meta:
        label = "Volet"


class AccordionBlock(blocks.StructBlock):
    folds = blocks.ListBlock(FoldBlock(), label="volets", min_num=1, max_num=20)

    class Meta:
        label = "Volets à déplier"
        icon = "collapse-down"
        group = TEXT_BLOCK_GROUP
        template = "cms/site/pages/blocks/accordion.html"
        description = "Des précisions masquées par défaut. N’y placez pas d’information essentielle."
        preview_value = {
            "folds": [
                {
                    "title": "Puis-je venir accompagné ?",
                    "text": "<p>Oui, par la personne de votre choix.</p>",
                },
                {
                    "title": "Que faut-il apporter ?",
                    "text": "<p>Vos ordonnances et vos derniers examens.</p>",
                },
            ]
        }
