"""Image blocks, with credit and licence."""

from django.db.models import prefetch_related_objects
from wagtail import blocks
from wagtail.images.blocks import ImageBlock

from cms.site.pages.blocks.groups import MEDIA_BLOCK_GROUP

LICENCE_CHOICES = [
    ("cc-by", "CC BY 4.0"),
    ("cc-by-sa", "CC BY-SA 4.0"),
    ("cc0", "CC0, domaine public"),
    ("etalab", "Licence Ouverte 2.0"),
    ("reserved", "Tous droits réservés"),
]


class SiteImageBlock(ImageBlock):
    """An image with its alt text. The renditions of several images are prefetched in one query."""

    def bulk_to_python(self, values):
        images = super().bulk_to_python(values)
        prefetch_related_objects([image for image in images if image], "renditions")
        return images


class PictureBlock(blocks.StructBlock):
    image = SiteImageBlock(label="image")
    caption = blocks.CharBlock(label="légende", required=False, max_length=250)
    credit = blocks.CharBlock(
        label="crédit",
        required=False,
        max_length=120,
        help_text="Auteur de l’image, par exemple « Claire Exemple ».",
    )
    licence = blocks.ChoiceBlock(label="licence", required=False, choices=LICENCE_CHOICES)

    class Meta:
        label = "Image"
        icon = "image"
        group = MEDIA_BLOCK_GROUP
        template = "blocks/picture.html"
        description = "Une image, sa légende, son auteur et sa licence."
        preview_template = "blocks/previews/picture.html"

    def get_context(self, value, parent_context=None):
        licence = dict(LICENCE_CHOICES).get(value.get("licence"), "")
        return super().get_context(value, parent_context) | {"licence": licence}
