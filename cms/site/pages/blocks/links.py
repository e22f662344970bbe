"""Link and button blocks, and a helper for block validation errors."""

from django.core.exceptions import ValidationError
from django.forms.utils import ErrorList
from wagtail import blocks
from wagtail.blocks.struct_block import StructBlockValidationError

from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP

PAGE_OR_URL_MESSAGE = "Indiquez soit une page du site, soit une adresse."


def make_block_error(**messages: str) -> StructBlockValidationError:
    """Build the validation error of a StructBlock from one message per child block name."""
    return StructBlockValidationError(
        {name: ErrorList([ValidationError(message)]) for name, message in messages.items()}
    )


class LinkBlock(blocks.StructBlock):
    """A labelled link to either a page of the site or a URL, never both."""

    label = blocks.CharBlock(label="texte du lien", max_length=80)
    page = blocks.PageChooserBlock(label="page du site", required=False)
    url = blocks.URLBlock(label="ou adresse", required=False, help_text="https://…")

    class Meta:
        label = "Lien"
        icon = "link"
        template = "cms/site/pages/blocks/link.html"
        description = "Un lien vers une page du site ou vers une adresse."

    def clean(self, value):
        value = super().clean(value)
        if bool(value["page"]) == bool(value["url"]):
            raise make_block_error(page=PAGE_OR_URL_MESSAGE)
        return value


class ButtonBlock(LinkBlock):
    class Meta:
        label = "Bouton"
        icon = "arrow-right"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/button.html"
        description = "Un lien mis en avant : un par page suffit souvent."
        preview_value = {"label": "Prendre rendez-vous", "page": None, "url": "https://exemple.invalid/"}
