"""Image blocks."""

from wagtail import blocks
from wagtail.images.blocks import ImageBlock, ImageChooserBlock

from cms.site.pages.blocks.chosen_objects import load_chosen
from cms.site.pages.blocks.groups import MEDIA_BLOCK_GROUP


class SiteImageChooserBlock(ImageChooserBlock):
    """An image chooser that loads its images with their credits and renditions, in two queries."""

    def bulk_to_python(self, values):
        """Return a separate copy of the image for each ID, because each use has its own alt text."""
        ids = [self.pk_field.to_python(value) for value in values]
        rows = self.model_class.objects.select_related("credit").prefetch_related("renditions")
        return load_chosen("image", ids, rows.in_bulk)


class SiteImageBlock(ImageBlock):
    """An image with its alt text."""

    def __init__(self, required=True, **kwargs):
        super().__init__(required, **kwargs)
        self.child_blocks["image"] = SiteImageChooserBlock(required=required)
        self.child_blocks["image"].set_name("image")


class PictureBlock(blocks.StructBlock):
    image = SiteImageBlock(label="image")
    caption = blocks.CharBlock(label="légende", required=False, max_length=500)

    class Meta:
        label = "Image"
        icon = "image"
        group = MEDIA_BLOCK_GROUP
        template = "cms/site/pages/blocks/picture.html"
        description = "Une image et sa légende."
        preview_template = "cms/site/pages/blocks/previews/picture.html"

    def get_context(self, value, parent_context=None):
        context = super().get_context(value, parent_context)
        is_preview = getattr(context.get("request"), "is_preview", False)
        return context | {"can_enlarge": not context.get("printed") and not is_preview}
