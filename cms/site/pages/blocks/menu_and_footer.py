"""Blocks of the site settings: menu entries, footer columns, social networks."""

from wagtail import blocks
from wagtail.blocks.field_block import CharBlock

from cms.site.pages.blocks.links import LinkBlock, make_block_error

#: The most entries of the main menu, and links of a submenu. Whatever writes a menu must respect them.
MAX_ENTRIES = 20
MAX_SUBENTRIES = 15
#: (value, label) pairs. Each value is also the name of an icon in templates/icons/.
SOCIAL_NETWORKS = [
    ("linkedin", "LinkedIn"),
    ("mastodon", "Mastodon"),
    ("bluesky", "Bluesky"),
    ("youtube", "YouTube"),
    ("peertube", "PeerTube"),
    ("facebook", "Facebook"),
    ("instagram", "Instagram"),
    ("x", "X"),
]
LABEL_HELP = "Par défaut : le titre de la page."
MISSING_LABEL_MESSAGE = "Sans page du site, indiquez le texte à afficher."


class MenuLinkBlock(LinkBlock):
    """A link of a submenu or of the footer. Without a label, it shows the current title of its page."""

    label = CharBlock(label="intitulé", max_length=80, required=False, help_text=LABEL_HELP)

    class Meta:
        form_layout = ["page", "url", "label"]

    def clean(self, value: blocks.StructValue) -> blocks.StructValue:
        value = super().clean(value)
        if not value["page"] and not value["label"]:
            raise make_block_error(label=MISSING_LABEL_MESSAGE)
        return value


class MenuEntryBlock(blocks.StructBlock):
    """A menu entry: a link to a page, a heading with a submenu, or both."""

    page = blocks.PageChooserBlock(label="page du site", required=False)
    label = CharBlock(label="intitulé", max_length=40, required=False, help_text=LABEL_HELP)
    links = blocks.ListBlock(
        MenuLinkBlock(), label="sous-entrées", min_num=0, max_num=MAX_SUBENTRIES, default=[], collapsed=True
    )

    class Meta:
        label = "Entrée"
        description = "Une page du menu et son sous-menu."
        icon = "list-ul"

    def clean(self, value):
        value = super().clean(value)
        if not value["page"] and not value["links"]:
            raise make_block_error(page="Choisissez une page, ou ajoutez des sous-entrées.")
        if not value["page"] and not value["label"]:
            raise make_block_error(label=MISSING_LABEL_MESSAGE)
        return value


class FooterColumnBlock(blocks.StructBlock):
    title = CharBlock(label="titre", max_length=40)
    links = blocks.ListBlock(MenuLinkBlock(), label="liens", min_num=1, max_num=8, collapsed=True)

    class Meta:
        label = "Colonne"
        description = "Un titre et ses liens, au bas de chaque page."
        icon = "list-ul"


class SocialAccountBlock(blocks.StructBlock):
    kind = blocks.ChoiceBlock(label="réseau", choices=SOCIAL_NETWORKS)
    url = blocks.URLBlock(label="adresse du compte")

    class Meta:
        label = "Compte"
        description = "Un compte du réseau sur un réseau social."
        icon = "group"


MENU_BLOCKS = [("entry", MenuEntryBlock())]
FOOTER_BLOCKS = [("column", FooterColumnBlock())]
SOCIAL_BLOCKS = [("account", SocialAccountBlock())]
